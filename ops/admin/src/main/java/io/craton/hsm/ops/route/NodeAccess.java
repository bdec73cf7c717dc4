package io.craton.hsm.ops.route;

import io.craton.hsm.actors.access.ApplicationCounts;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.usage.KeyUseCollector;
import io.craton.hsm.audit.AuditLogService;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.keys.lifecycle.KeyGrants;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.backup.BackupScheduler;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.devices.DeviceService;
import io.craton.hsm.ops.keyring.KeyProtectionService;
import io.craton.hsm.ops.keyring.KeyReplacement;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.upgrade.ClusterUpgrade;
import io.craton.hsm.raft.StorageStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The API's view of the running node. A service is empty while the node starts or rejoins the cluster. Thread-safe. */
public interface NodeAccess {
    Optional<AdminService> admin();

    Optional<HsmService> hsm();

    /** Why the node does not serve applications. Anyone may read this, so it names no other node. */
    default Optional<String> whyNotServing() {
        return Optional.empty();
    }

    /** The operator sign-in service. */
    Optional<OperatorSignInService> operators();

    /** Roles, sign-in providers and approval rules. A running node always has them, even while it rejoins. */
    default Optional<OperatorSettingsService> operatorSettings() {
        return Optional.empty();
    }

    /** The approval rules in force. */
    default ApprovalRules approvalRules() {
        return operatorSettings()
                .map(service -> service.current().settings().approvals())
                .orElse(ApprovalRules.STANDARD);
    }

    /** The approval service. */
    Optional<ApprovalService> approvals();

    /** The CA certificates of the nodes in PEM, which clients must trust. */
    default String authorities() {
        return "";
    }

    /** The registry of applications. */
    default Optional<ApplicationService> applications() {
        return Optional.empty();
    }

    /** The backups of single tokens. */
    default Optional<TokenBackups> tokenBackups() {
        return Optional.empty();
    }

    /** The cluster backups and their schedule. A running node always has them, even while it rejoins. */
    default Optional<BackupScheduler> backups() {
        return Optional.empty();
    }

    /** Runs this node's known-answer tests again; {@link #self} then has the results. May block for seconds. */
    void repeatSelfTests();

    /** Reads and raises the cluster's feature level. */
    Optional<ClusterUpgrade> upgrade();

    /** The cluster's key and its replacement. */
    Optional<KeyReplacement> keys();

    /** The protection of the cluster key files, and the unsealing of other nodes. */
    default Optional<KeyProtectionService> keyProtection() {
        return Optional.empty();
    }

    /** The members that are known to be sealed. Does not block. */
    default Set<String> sealedNodes() {
        return keyProtection().map(KeyProtectionService::sealedNodes).orElse(Set.of());
    }

    /** The attestation key, which signs statements. */
    default Optional<AttestationService> attestation() {
        return Optional.empty();
    }

    /** The condition of this node's replicas on disk. Does not block. */
    default Optional<StorageStatus> storage() {
        return Optional.empty();
    }

    /** The devices that keep the keys of tokens. A running node always has this service. */
    default Optional<DeviceService> devices() {
        return Optional.empty();
    }

    /** The active alerts. */
    AlertBoard alerts();

    /** The certificates of operators and applications, with their expiry. */
    default Optional<ClientCertificateService> clientCertificates() {
        return Optional.empty();
    }

    /** The heap and the memory budgets of this node. */
    default Optional<NodeMemory> memory() {
        return Optional.empty();
    }

    /** The counts of key uses on this node. */
    default Optional<KeyUseCollector> keyUses() {
        return Optional.empty();
    }

    /** The calls of each application on this node, the busiest first. Does not block. */
    default List<ApplicationCounts> applicationCounts() {
        return List.of();
    }

    /** The audit logs. */
    AuditLogService audit();

    /** A counter that increases with every token change applied on this node. Does not block. */
    long tokenChanges();

    /** Describes this node from local state. Does not block. */
    NodeDescription self();

    /** Whether this node serves and is not draining. A running node answers this without a whole description. */
    default boolean isReady() {
        NodeDescription self = self();
        return self.serving() && !self.draining();
    }

    /** A rotation or rename is refused while the node does not know the applications yet. */
    default KeyGrants keyGrants() {
        return new KeyGrants(
                () -> applications().orElseThrow(ServingNode::starting).policies());
    }
}
