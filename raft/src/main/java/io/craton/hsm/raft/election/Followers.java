package io.craton.hsm.raft.election;

import io.craton.hsm.raft.GroupProgress;
import io.craton.hsm.raft.RaftMember;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.jspecify.annotations.Nullable;

/**
 * The progress of the followers of this node's leaders. Ratis creates a record for each follower when a term begins,
 * but exposes only part of it. This class keeps the latest records. Thread-safe.
 */
public final class Followers {
    private record Key(RaftGroupId group, RaftPeerId follower) {}

    /** @param answeredNanos time of its last response as of the previous sample; null before its first response */
    private record Known(
            FollowerInfo info, long sinceNanos, @Nullable Long answeredNanos) {}

    private final Map<Key, Known> known = new ConcurrentHashMap<>();

    public void add(RaftGroupId group, FollowerInfo follower) {
        known.put(new Key(group, follower.getId()), new Known(follower, System.nanoTime(), null));
    }

    /** The progress of {@code member}. Meaningful only while this node leads {@code group}. */
    public Optional<GroupProgress.Member> progress(RaftGroupId group, RaftMember member) {
        return Optional.ofNullable(known.get(new Key(group, RaftPeerId.valueOf(member.name()))))
                .map(k -> new GroupProgress.Member(member, k.info().getMatchIndex(), lastContactMillis(k)));
    }

    /**
     * Records how late followers respond. Gaps longer than {@link ElectionTimeouts#LONGEST} are failures and are
     * ignored.
     */
    void recordDelays(DelayEstimator delays, long heartbeatNanos, long nowNanos) {
        known.replaceAll((_, follower) -> {
            long answered = nowNanos
                    - follower.info().getLastRpcResponseTime().elapsedTime().toLong(TimeUnit.NANOSECONDS);
            if (answered - follower.sinceNanos() <= 0) {
                return follower;
            }
            Long before = follower.answeredNanos();
            if (before != null && answered - before <= ElectionTimeouts.LONGEST.toNanos()) {
                delays.recordMessageDelay(answered - before - heartbeatNanos, nowNanos);
            }
            return new Known(follower.info(), follower.sinceNanos(), answered);
        });
    }

    /** Returns -1 before the first response. Ratis initializes the response time with a fictitious time in the past. */
    private static long lastContactMillis(Known known) {
        long elapsed = known.info().getLastRpcResponseTime().elapsedTimeMs();
        long age = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - known.sinceNanos());
        return elapsed <= age ? elapsed : -1;
    }
}
