package io.craton.hsm.raft.replica;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts what a {@link HeartbeatCover} asks of a leader. */
final class CountedReplication implements HeartbeatCover.Replication {
    final AtomicInteger answers = new AtomicInteger();
    final AtomicInteger heartbeats = new AtomicInteger();
    volatile boolean upToDate = true;

    @Override
    public boolean isUpToDate() {
        return upToDate;
    }

    @Override
    public void answered() {
        answers.incrementAndGet();
    }

    @Override
    public void sendHeartbeat() {
        heartbeats.incrementAndGet();
    }
}
