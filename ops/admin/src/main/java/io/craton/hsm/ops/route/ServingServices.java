package io.craton.hsm.ops.route;

import io.craton.hsm.actors.access.ApplicationTraffic;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.usage.KeyUseCollector;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.keys.lifecycle.KeyGrants;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.keyring.KeyProtectionService;
import io.craton.hsm.ops.keyring.KeyReplacement;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.upgrade.ClusterUpgrade;

/**
 * The services that need the node's actor system. If the node has to rejoin the cluster, it replaces all of them, so do
 * not keep one beyond a request.
 *
 * @param hsm every request to a token goes through this, and is checked and audited
 * @param admin the status of nodes and tokens, and changes of the cluster
 * @param applications the registry of applications
 * @param keyGrants the grants that a rotation or rename must keep working
 * @param upgrade reads and raises the cluster's feature level
 * @param keyReplacement the cluster key and its replacement
 * @param keyProtection the protection of the cluster key files, and the unsealing of other nodes
 * @param attestation the key that signs statements about keys
 * @param memory the heap and the memory budgets of this node
 * @param keyUses the counts of key uses on this node
 * @param traffic the calls of each application on this node
 */
public record ServingServices(
        HsmService hsm,
        AdminService admin,
        OperatorSignInService signIn,
        ApprovalService approvals,
        ApplicationService applications,
        KeyGrants keyGrants,
        TokenBackups tokenBackups,
        ClusterUpgrade upgrade,
        KeyReplacement keyReplacement,
        KeyProtectionService keyProtection,
        AttestationService attestation,
        NodeMemory memory,
        KeyUseCollector keyUses,
        ApplicationTraffic traffic) {}
