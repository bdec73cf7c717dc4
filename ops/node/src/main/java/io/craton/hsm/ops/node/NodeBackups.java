package io.craton.hsm.ops.node;

import io.craton.hsm.core.feature.ClusterLevel;
import io.craton.hsm.core.feature.Feature;
import io.craton.hsm.ops.backup.BackupScheduler;
import io.craton.hsm.ops.backup.Backups;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.monitor.AlertMonitor;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.raft.GroupId;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/** Connects the cluster backups to a running node. */
final class NodeBackups {
    private NodeBackups() {}

    /** @param serving empty while the node rejoins the cluster */
    static BackupScheduler scheduler(
            NodeConfiguration configuration,
            NodeFoundation foundation,
            Supplier<Optional<ServingParts>> serving,
            GroupReports groups,
            AlertMonitor monitor) {
        Supplier<ClusterLevel> level = foundation.level()::get;
        return new BackupScheduler(
                configuration.node().name(),
                configuration.backup(),
                new Backups(
                        configuration,
                        foundation.raft(),
                        foundation.clusterKey(),
                        ProgramVersion.number(),
                        level,
                        monitor::backupMade),
                () -> serving.get()
                        .filter(_ -> Feature.BACKUP_MANAGEMENT.isIn(level.get()))
                        .map(ServingParts::backupRuns),
                () -> groups.led().contains(GroupId.META.toString()) && groups.ready(),
                Clock.systemUTC());
    }
}
