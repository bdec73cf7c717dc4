package io.craton.hsm.raft.workaround;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;

/**
 * Lets a replica close although the thread that applies its entries has failed meanwhile, as it does on a full disk.
 * Ratis waits until that thread has applied all committed entries ({@code StateMachineUpdater.stopAndJoin}, 3.3.1). The
 * thread would spin forever, and the replica would keep its files open. Thread-safe.
 */
public final class FailedUpdater {
    private FailedUpdater() {}

    /** Call periodically, also while the server closes. Does not block. */
    public static void stop(RaftServer.Division division) {
        if (division.getInfo().getLifeCycleState() != LifeCycle.State.CLOSING) {
            return;
        }
        Object updater = PrivateMember.STATE_UPDATER.call(PrivateMember.SERVER_STATE.get(division));
        @SuppressWarnings("unchecked") // as declared
        var stopIndex = (AtomicReference<Long>) PrivateMember.UPDATER_STOP_INDEX.get(updater);
        // Without an index, nobody waits for the thread yet, and Ratis stops it correctly.
        if (stopIndex.get() != null
                && PrivateMember.UPDATER_STATE.get(updater).equals(PrivateMember.UPDATER_FAILED.get(null))) {
            stopIndex.set(RaftLog.INVALID_LOG_INDEX);
        }
    }
}
