package io.craton.hsm.raft.workaround;

import java.util.Arrays;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;

/**
 * Stops the election timer of learners, to avoid a deadlock. Ratis runs the timer although a learner does not need it.
 * When the learner is promoted, Ratis holds the replica's lock while it waits for the timer thread to end, and that
 * thread may be waiting for the same lock ({@code ServerState.updateConfiguration}, 3.3.0). The replica would never
 * answer its leader again. Promotion starts a new timer.
 *
 * @param threads the threads of the server
 */
public record LearnerTimers(ThreadGroup threads) {
    private static final int SPARE = 16;

    public void stop(RaftServer.Division division) {
        if (!isLearner(division)) {
            return;
        }
        String timerName = division.getMemberId() + "-FollowerState";
        Thread[] found = new Thread[threads.activeCount() + SPARE];
        threads.enumerate(found);
        Arrays.stream(found)
                .filter(Objects::nonNull)
                .filter(thread -> thread.getName().equals(timerName))
                // Check again: promotion starts a timer with the same name after the role has changed.
                .filter(_ -> isLearner(division))
                .forEach(Thread::interrupt);
    }

    private static boolean isLearner(RaftServer.Division division) {
        return division.getInfo().getCurrentRole() == RaftPeerRole.LISTENER;
    }
}
