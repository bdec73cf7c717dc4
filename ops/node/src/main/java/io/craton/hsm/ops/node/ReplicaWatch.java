package io.craton.hsm.ops.node;

import io.craton.hsm.ops.node.leader.LeadershipHandOver;
import io.craton.hsm.raft.StorageStatus;
import io.craton.hsm.raft.replica.RaftNode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks every second whether a replica of this node has stopped, and returns groups to their preferred leaders. */
final class ReplicaWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaWatch.class);
    private static final long INTERVAL_MILLIS = 1_000;

    private final RaftNode raft;
    private final GroupReports groups;
    private final DataDisk disk;
    private final BooleanSupplier isLeaving;
    private final LeadershipHandOver handOver;
    private final Runnable closeListeners;
    private final CompletableFuture<String> restart = new CompletableFuture<>();

    /** Used only by the timer's thread. */
    private boolean handedOver;

    /** @param isLeaving whether the node is being removed, which also stops its replicas */
    ReplicaWatch(
            RaftNode raft,
            GroupReports groups,
            DataDisk disk,
            BooleanSupplier isLeaving,
            LeadershipHandOver handOver,
            Runnable closeListeners) {
        this.raft = raft;
        this.groups = groups;
        this.disk = disk;
        this.isLeaving = isLeaving;
        this.handOver = handOver;
        this.closeListeners = closeListeners;
    }

    void start(ScheduledExecutorService timer) {
        var _ = timer.scheduleWithFixedDelay(this::poll, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Completes with the reason when only a restart of the process can bring a replica back. */
    CompletionStage<String> restart() {
        return restart;
    }

    private void poll() {
        try {
            if (!isLeaving.getAsBoolean() && groups.dead().isPresent()) {
                handleStoppedReplica();
            }
            handOver.rebalance();
        } catch (RuntimeException e) {
            LOG.warn("the periodic check of the replicas failed: {}", e.toString());
        }
    }

    /** Until a restart can help, the node stays up without applications, so that it can report the fault. */
    private void handleStoppedReplica() {
        StorageStatus storage = raft.storage();
        if (storage.needsRestart() && disk.problem().isEmpty()) {
            restart.complete(String.join("; ", storage.faults()));
            return;
        }
        // The other nodes come first, because closing waits for running requests.
        if (!handedOver) {
            handedOver = true;
            handOver.all();
        }
        closeListeners.run();
    }
}
