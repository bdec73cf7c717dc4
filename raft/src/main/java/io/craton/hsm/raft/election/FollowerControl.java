package io.craton.hsm.raft.election;

import io.craton.hsm.raft.workaround.RatisElections;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftServer;

/**
 * Takes the steps that a follower takes when its election timer expires, under the same lock and conditions.
 * Thread-safe.
 */
final class FollowerControl {
    private FollowerControl() {}

    static EarlyElection.Follower inTerm(RaftServer.Division division, long term, BooleanSupplier hasJustVoted) {
        return new EarlyElection.Follower() {
            @Override
            public boolean isIdleFor(Duration time) {
                return follows() && RatisElections.isIdleFor(division, time);
            }

            @Override
            public boolean hasJustVoted() {
                return hasJustVoted.getAsBoolean();
            }

            @Override
            public void forgetLeader() {
                synchronized (division) {
                    if (follows()) {
                        RatisElections.forgetLeader(division, "the end of its process");
                    }
                }
            }

            @Override
            public boolean startPreVoteIfIdleFor(Duration time) {
                synchronized (division) {
                    boolean stands = isIdleFor(time);
                    if (stands) {
                        RatisElections.startPreVote(division);
                    }
                    return stands;
                }
            }

            private boolean follows() {
                return division.getInfo().isFollower() && division.getInfo().getCurrentTerm() == term;
            }
        };
    }
}
