package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.storage.DamagedException;
import io.craton.hsm.raft.storage.ForcedNewCluster;
import io.craton.hsm.raft.storage.SnapshotCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Copies a new snapshot of one replica, for a backup. */
record SnapshotCopy(GroupReplica replica) {
    /** Takes a snapshot now, copies it and reads the copy. Blocks. */
    ForcedNewCluster.Position to(Path target, Duration deadline) throws IOException {
        if (replica.recovering()) {
            throw new JournalException.Unavailable(
                    "this node is still copying " + replica.group() + " from the others; ask another node");
        }
        Optional<String> damage = replica.health().damage();
        if (damage.isPresent()) {
            throw new JournalException.Unavailable(
                    "the data of this node is damaged; ask another node: " + damage.get());
        }
        long end = System.nanoTime() + deadline.toNanos();
        replica.takeSnapshot(deadline);
        // A new group has nothing in its database yet. It gets an entry within a second.
        while (replica.machine().getLatestSnapshot() == null) {
            if (System.nanoTime() - end > 0) {
                throw new JournalException.Unavailable(
                        "no snapshot of " + replica.group() + " within " + deadline.toSeconds() + " s");
            }
            pause();
            replica.takeSnapshot(deadline);
        }
        ForcedNewCluster.Position position = replica.machine().copyLatestSnapshot(target);
        try {
            SnapshotCheck.check(target, replica.group());
        } catch (DamagedException e) {
            replica.health().reportDamage(String.valueOf(e.getMessage()));
            throw e;
        }
        return position;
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
