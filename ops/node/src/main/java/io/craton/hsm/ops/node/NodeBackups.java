package io.craton.hsm.ops.node;

import io.craton.hsm.actors.HsmNode;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.backup.BackupRuns;
import io.craton.hsm.ops.backup.BackupSchedule;
import io.craton.hsm.ops.backup.BackupScheduler;
import io.craton.hsm.ops.backup.Backups;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.raft.GroupId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Connects the cluster backups to a running node. */
final class NodeBackups {
    private NodeBackups() {}

    static TokenBackups ofTokens(NodeConfiguration configuration, NodeFoundation foundation, HsmNode node) {
        return new TokenBackups(
                node.wholeTokens(),
                foundation.crypto(),
                node.custodian(),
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
            Consumer<Instant> made) {
        // A node with a wrong clock must not date a backup in the future, where it would always be the newest.
        ClusterTime clock = TimeOfDay.CLOCK;
        return new BackupScheduler(
                configuration.node().name(),
                new Backups(
                        configuration,
                        foundation.raft(),
                        foundation.clusterKey(),
                        ProgramVersion.number(),
                        clock,
                        made,
                        () -> serving.get()
                                .map(parts -> parts.services().keyReplacement().unusedKeys())
                                .orElse(List.of())),
                () -> serving.get()
                        .map(ServingParts::agreed)
                        .map(agreed -> new BackupScheduler.States(
                                agreed.state(BackupSchedule.KIND), agreed.state(BackupRuns.KIND))),
                () -> groups.led().contains(GroupId.META.toString()) && groups.ready(),
                clock,
                foundation.audit().operators());
    }
}
