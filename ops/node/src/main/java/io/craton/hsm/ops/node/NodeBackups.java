package io.craton.hsm.ops.node;

import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.ops.backup.BackupScheduler;
import io.craton.hsm.ops.backup.Backups;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.monitor.AlertMonitor;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.raft.GroupId;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Connects the cluster backups to a running node. */
final class NodeBackups {
    private NodeBackups() {}

    static TokenBackups ofTokens(NodeConfiguration configuration, NodeFoundation foundation, ServingParts parts) {
        return new TokenBackups(
                parts.node().wholeTokens(),
                foundation.crypto(),
                parts.node().custodian(),
                foundation.clusterKey(),
                configuration.cluster().name(),
                ProgramVersion.number(),
                configuration.crypto().pinIterations());
    }

    /** @param serving empty while the node rejoins the cluster */
    static BackupScheduler scheduler(
            NodeConfiguration configuration,
            NodeFoundation foundation,
            Supplier<Optional<ServingParts>> serving,
            GroupReports groups,
            AlertMonitor monitor) {
        // A node with a wrong clock must not date a backup in the future, where it would always be the newest.
        ClusterTime clock = new ServingTime(serving);
        return new BackupScheduler(
                configuration.node().name(),
                configuration.backup(),
                new Backups(
                        configuration,
                        foundation.raft(),
                        foundation.clusterKey(),
                        ProgramVersion.number(),
                        clock,
                        monitor::backupMade),
                () -> serving.get().map(ServingParts::backupStates),
                () -> groups.led().contains(GroupId.META.toString()) && groups.ready(),
                clock,
                foundation.audit().operators());
    }

    /** The node's own clock while it rejoins the cluster. */
    private record ServingTime(Supplier<Optional<ServingParts>> serving) implements ClusterTime {
        private Optional<ClusterTime> time() {
            return serving.get().map(parts -> parts.admin().time());
        }

        @Override
        public boolean isAgreed() {
            return time().filter(ClusterTime::isAgreed).isPresent();
        }

        @Override
        public Instant instant() {
            return time().map(ClusterTime::instant).orElseGet(Instant::now);
        }
    }
}
