package io.craton.hsm.raft.workaround;

import java.lang.reflect.Field;
import java.util.List;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Opens the state of a leader, for tests that cause what Ratis does only in a race. */
public final class RatisLeaders {
    private RatisLeaders() {}

    public static LeaderState state(RaftServer.Division leader) {
        return (LeaderState) RatisStaging.leaderState(leader).orElseThrow();
    }

    /** The leader's own list, which may be changed. */
    @SuppressWarnings("unchecked")
    public static List<LogAppender> appenders(RaftServer.Division leader) throws ReflectiveOperationException {
        return (List<LogAppender>) read(read(state(leader), "senders"), "senders");
    }

    static Object read(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
