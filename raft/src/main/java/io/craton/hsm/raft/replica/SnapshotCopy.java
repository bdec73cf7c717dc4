package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.storage.Refounding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Copies a new snapshot of one replica, for a backup. */
record SnapshotCopy(GroupReplica replica) {
    /** Takes a snapshot now and copies it. Blocks. */
    Refounding.Position to(Path target, Duration deadline) throws IOException {
        long end = System.nanoTime() + deadline.toNanos();
        replica.takeSnapshot(deadline);
        // Ratis takes no snapshot of a group with only one entry. A new group gets its second within a second.
        while (replica.machine().getLatestSnapshot() == null) {
            if (System.nanoTime() - end > 0) {
                throw new JournalException.Unavailable(
                        "no snapshot of " + replica.group() + " within " + deadline.toSeconds() + " s");
            }
            pause();
            replica.takeSnapshot(deadline);
        }
        return replica.machine().copyLatestSnapshot(target);
    }

    private void pause() {
        try {
            Thread.sleep(200);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JournalException.Unavailable("interrupted while a snapshot of " + replica.group() + " was taken");
        }
    }
}
