package io.craton.hsm.raft.election;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Takes the steps that a follower takes when its election timer expires, under the same lock and conditions. Ratis 3.3.0
 * has no API for this, so its methods are called by reflection. Thread-safe.
 */
final class FollowerControl {
    private final Method getRole = method("RaftServerImpl", "getRole");
    private final Method getState = method("RaftServerImpl", "getState");
    private final Method changeToCandidate = method("RaftServerImpl", "changeToCandidate", boolean.class);
    private final Method getFollowerState = method("RoleInfo", "getFollowerState");
    private final Method hasTimedOut = method("FollowerState", "roleChangeChecking", TimeDuration.class);
    private final Method setLeader = method("ServerState", "setLeader", RaftPeerId.class, Object.class);

    /** See {@link EarlyElection.Follower#isIdleFor}. Takes no lock. */
    boolean isIdleFor(RaftServer.Division division, Duration time) {
        TimeDuration timeout = TimeDuration.valueOf(time.toMillis(), TimeUnit.MILLISECONDS);
        return ((Optional<?>) call(getFollowerState, call(getRole, division)))
                .filter(timer -> (Boolean) call(hasTimedOut, timer, timeout))
                .isPresent();
    }

    EarlyElection.Follower inTerm(RaftServer.Division division, long term, BooleanSupplier hasJustVoted) {
        return new EarlyElection.Follower() {
            @Override
            public boolean isIdleFor(Duration time) {
                return follows() && FollowerControl.this.isIdleFor(division, time);
            }

            @Override
            public boolean hasJustVoted() {
                return hasJustVoted.getAsBoolean();
            }

            @Override
            public void forgetLeader() {
                synchronized (division) {
                    if (follows()) {
                        call(setLeader, call(getState, division), null, "the end of its process");
                    }
                }
            }

            @Override
            public boolean standIfIdleFor(Duration time) {
                synchronized (division) {
                    boolean stands = isIdleFor(time);
                    if (stands) {
                        call(changeToCandidate, division, false); // true would skip the pre-vote
                    }
                    return stands;
                }
            }

            private boolean follows() {
                return division.getInfo().isFollower() && division.getInfo().getCurrentTerm() == term;
            }
        };
    }

    private static Method method(String type, String name, Class<?>... parameters) {
        try {
            Method method =
                    Class.forName("org.apache.ratis.server.impl." + type).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported Ratis version: cannot start its elections", e);
        }
    }

    private static Object call(Method method, Object target, @Nullable Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Ratis failed in " + method.getName(), e);
        }
    }
}
