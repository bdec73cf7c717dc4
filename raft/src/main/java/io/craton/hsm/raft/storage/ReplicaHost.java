package io.craton.hsm.raft.storage;

import java.io.IOException;
import org.apache.ratis.server.storage.RaftStorage;

/** Callbacks to the server that runs the replica. Only {@link #openLog} may block. */
public interface ReplicaHost {
    void leadershipMayHaveChanged();

    /** The files have been checked, and the replica is about to start. */
    void openLog(RaftStorage storage) throws IOException;

    /** The replica cannot continue, and must be stopped. */
    void failed(String reason);

    /** A file of the replica is damaged. */
    void damaged(String reason);

    /** An entry of this size was applied. */
    void applied(int bytes);

    /** For a replica that is opened without a server. */
    ReplicaHost NONE = new ReplicaHost() {
        @Override
        public void leadershipMayHaveChanged() {
            throw new IllegalStateException("an offline replica has no leader");
        }

        @Override
        public void openLog(RaftStorage storage) {
            throw new IllegalStateException("an offline replica does not write a log");
        }

        @Override
        public void failed(String reason) {
            throw new IllegalStateException(reason);
        }

        @Override
        public void damaged(String reason) {
            // The operation that found the damage fails as well.
        }

        @Override
        public void applied(int bytes) {
            // The code that opened the replica decides when to take snapshots.
        }
    };
}
