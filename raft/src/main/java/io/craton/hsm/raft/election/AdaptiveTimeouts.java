package io.craton.hsm.raft.election;

import io.craton.hsm.raft.workaround.RatisElections;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures how late heartbeats and timers are on this node, and lengthens the election timeouts of its replicas while
 * it is overloaded. Its timer also paces the shared heartbeats, which saves the wake-ups of another. Thread-safe.
 */
public final class AdaptiveTimeouts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdaptiveTimeouts.class);

    private final ElectionTimeouts base;
    private final Followers followers;
    private final long heartbeatNanos;
    private final DelayEstimator delays = new DelayEstimator(System.nanoTime());
    private final LeaderHeartbeats leaders;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("raft-heartbeats").factory());
    private volatile Runnable heartbeat = () -> {};
    private long ticks; // only on the timer's thread

    public AdaptiveTimeouts(ElectionTimeouts base, Followers followers) {
        this.base = base;
        this.followers = followers;
        this.heartbeatNanos = TimeUnit.MILLISECONDS.toNanos(base.heartbeatMillis());
        this.leaders = new LeaderHeartbeats(delays, heartbeatNanos);
    }

    /** Call before any replica is created. */
    public void start() {
        delays.begin(System.nanoTime());
        long tick = Math.min(DelayEstimator.TICK.toNanos(), heartbeatNanos / 2);
        long ticksPerHeartbeat = heartbeatNanos / tick;
        var _ = timer.scheduleWithFixedDelay(() -> tick(ticksPerHeartbeat), tick, tick, TimeUnit.NANOSECONDS);
    }

    /** Runs {@code task} in every heartbeat interval. It must not block, because that would count as a delay. */
    public void everyHeartbeat(Runnable task) {
        heartbeat = task;
    }

    /** Must not throw: an exception would cancel the timer and stop all delay measurements. */
    private void tick(long ticksPerHeartbeat) {
        delays.tick(System.nanoTime());
        try {
            followers.recordDelays(delays, heartbeatNanos, System.nanoTime());
            if (++ticks % ticksPerHeartbeat == 0) {
                heartbeat.run();
            }
        } catch (RuntimeException e) {
            LOG.warn("the periodic work for heartbeats failed: {}", e.toString());
        }
    }

    /** The interceptor that must see every call from a leader. */
    public LeaderHeartbeats leaders() {
        return leaders;
    }

    /** The current election timeouts. */
    ElectionTimeouts current() {
        return base.forDelay(delay());
    }

    Duration delay() {
        return Duration.ofNanos(delays.delayNanos(System.nanoTime()));
    }

    /** How long a follower now waits for a silent leader. */
    public Duration silenceLimit() {
        return base.silenceLimit(delay());
    }

    /** Records how long this node took to store a vote. An election must outlast that on the other nodes. */
    public void storedVote(Duration time) {
        delays.recordOwnDelay(time.toNanos(), System.nanoTime());
    }

    /** Makes a replica read its timeouts from this object. */
    public void install(RaftServer.Division division) {
        leaders.add(division.getMemberId().getGroupId(), division.getInfo()::getCurrentTerm);
        RatisElections.setTimeouts(division, new Properties(division.properties()));
    }

    /** Call only after the replicas have stopped: without the timer, all timeouts grow. */
    @Override
    public void close() {
        timer.shutdownNow();
    }

    /**
     * Ratis reads the minimum and then the maximum each time it picks a timeout. The values decay too slowly for the
     * maximum to drop below the minimum that was just read.
     */
    private final class Properties implements DivisionProperties {
        private final DivisionProperties configured;

        Properties(DivisionProperties configured) {
            this.configured = configured;
        }

        @Override
        public TimeDuration minRpcTimeout() {
            return TimeDuration.valueOf(current().minMillis(), TimeUnit.MILLISECONDS);
        }

        @Override
        public TimeDuration maxRpcTimeout() {
            return TimeDuration.valueOf(current().maxMillis(), TimeUnit.MILLISECONDS);
        }

        @Override
        public TimeDuration rpcSleepTime() {
            return configured.rpcSleepTime();
        }

        @Override
        public TimeDuration rpcSlownessTimeout() {
            return configured.rpcSlownessTimeout();
        }
    }
}
