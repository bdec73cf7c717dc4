package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.election.HeartbeatSuppression;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts what a {@link HeartbeatSuppression} asks of a leader. */
public final class CountedReplication implements HeartbeatSuppression.Replication {
    public final AtomicInteger answers = new AtomicInteger();
    public final AtomicInteger heartbeats = new AtomicInteger();
    public volatile boolean upToDate = true;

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
