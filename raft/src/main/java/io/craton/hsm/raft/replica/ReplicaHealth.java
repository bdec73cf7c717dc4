package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.StorageStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is wrong with the files of one replica. Faults are never cleared: the next start of the node begins with a new
 * object. Only the first reason of each kind is kept. Thread-safe.
 */
final class ReplicaHealth {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaHealth.class);

    private final GroupId group;
    private final CompletableFuture<String> stopped = new CompletableFuture<>();

    private volatile @Nullable String damage;
    private volatile boolean distrusted;
    private volatile StorageStatus.@Nullable Rebuild rebuild;

    ReplicaHealth(GroupId group) {
        this.group = group;
    }

    /** The replica cannot continue, for example because its disk is full. Its files may be intact. */
    void stop(String reason) {
        if (stopped.complete(reason)) {
            LOG.error("the replica of {} stops: {}", group, reason);
        }
    }

    /**
     * A file has failed a check. The replica can still vote, because a damaged record is never mistaken for data. It
     * hands over its leadership, and is rebuilt as soon as the other voters are a healthy majority.
     */
    synchronized void reportDamage(String reason) {
        if (damage == null) {
            damage = reason;
            LOG.error("the replica of {} is damaged: {}", group, reason);
        }
    }

    /** The replica must stop, and must not start from its files again. */
    void distrust(String reason) {
        reportDamage(reason);
        distrusted = true;
        stop("it will be set aside and rebuilt from the other nodes");
    }

    /** Runs {@code action} once, when the replica must stop. It must not block. */
    void onStop(Runnable action) {
        var _ = stopped.thenRun(action);
    }

    boolean isStopped() {
        return stopped.isDone();
    }

    Optional<String> stopReason() {
        return Optional.ofNullable(stopped.getNow(null));
    }

    Optional<String> damage() {
        return Optional.ofNullable(damage);
    }

    boolean isDistrusted() {
        return distrusted;
    }

    void beginRebuild(String reason) {
        rebuild = new StorageStatus.Rebuild(group, reason, Optional.empty());
    }

    /** Does nothing if the replica was empty for another reason than damage. */
    void endRebuild(Instant now) {
        rebuild().ifPresent(begun -> rebuild = new StorageStatus.Rebuild(group, begun.reason(), Optional.of(now)));
    }

    Optional<StorageStatus.Rebuild> rebuild() {
        return Optional.ofNullable(rebuild);
    }
}
