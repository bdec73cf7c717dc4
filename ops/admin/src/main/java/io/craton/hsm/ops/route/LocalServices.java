package io.craton.hsm.ops.route;

import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.audit.AuditLogService;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.backup.BackupScheduler;
import io.craton.hsm.ops.devices.DeviceService;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.raft.StorageStatus;
import java.util.Optional;

/**
 * The services that a node has as long as its process runs, even while it starts or rejoins the cluster.
 *
 * @param name the node's name in the cluster
 * @param operatorSettings roles, sign-in providers and approval rules
 * @param clientCertificates the certificates of operators and applications, with their expiry
 * @param backups the cluster backups and their schedule
 * @param devices the devices that keep the keys of tokens
 */
public record LocalServices(
        String name,
        Status status,
        OperatorSettingsService operatorSettings,
        ClientCertificateService clientCertificates,
        BackupScheduler backups,
        DeviceService devices,
        AlertBoard alerts,
        AuditLogService audit) {
    /** What the node knows about itself. Only {@link #repeatSelfTests} blocks. Thread-safe. */
    public interface Status {
        NodeDescription describe();

        /** Why the node does not serve applications. Anyone may read this, so it names no other node. */
        Optional<String> whyNotServing();

        /** The condition of its replicas on disk. */
        StorageStatus storage();

        /** A counter that increases with every change of a token that the node applies. */
        long tokenChanges();

        /** The CA certificates of the nodes in PEM, which clients must trust. */
        String authorities();

        /** Runs the known-answer tests again, which can take seconds. {@link #describe} then has the results. */
        void repeatSelfTests();
    }

    /** The approval rules in force. */
    public ApprovalRules approvalRules() {
        return operatorSettings.current().settings().approvals();
    }
}
