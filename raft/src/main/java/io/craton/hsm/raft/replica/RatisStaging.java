package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.RatisFields.field;

import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the timeout for a node that is being added. If that node does not answer, Ratis checks it only when writes
 * pause ({@code LeaderStateImpl.EventProcessor}, 3.3.0). A busy leader would refuse all transfers and membership changes
 * for the rest of its term. Thread-safe.
 */
final class RatisStaging {
    private RatisStaging() {}

    /** Makes a leader that is adding a node check that node's progress, on the leader's own thread. */
    static void check(RaftServer.Division division) {
        try {
            Object leader = leaderState(division);
            if (leader != null && field(leader, "stagingState").get(leader) != null) {
                Object queue = field(leader, "eventQueue").get(leader);
                Object event = field(leader, "checkStagingEvent").get(leader);
                Method submit = queue.getClass().getDeclaredMethod("submit", event.getClass());
                submit.setAccessible(true);
                submit.invoke(queue, event);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported Ratis version: cannot check its membership change", e);
        }
    }

    /** Returns null unless the replica leads. */
    static @Nullable Object leaderState(RaftServer.Division division) throws ReflectiveOperationException {
        Object role = field(division, "role").get(division);
        return ((AtomicReference<?>) field(role, "leaderState").get(role)).get();
    }
}
