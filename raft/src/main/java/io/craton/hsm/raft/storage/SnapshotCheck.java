package io.craton.hsm.raft.storage;

import io.craton.hsm.raft.GroupId;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Reads everything in the copy of a snapshot. The digests of its files are not enough, because they may have been
 * computed from files that were already damaged. The checksums of the database were computed when the records were
 * written. Memory use does not depend on the size.
 */
public final class SnapshotCheck {
    private SnapshotCheck() {}

    /**
     * Checks the snapshot of every group, and changes nothing.
     *
     * @param snapshots in the format of {@link ForcedNewCluster#fromSnapshots}
     * @throws DamagedException if a snapshot is missing or cannot be restored
     */
    public static void checkAll(Path snapshots, int tokenGroups) throws IOException {
        for (int index = 0; index <= tokenGroups; index++) {
            GroupId group = new GroupId(index);
            check(snapshots.resolve(group.toString()), group);
        }
    }

    /**
     * Checks the latest snapshot in {@code home}, and changes nothing.
     *
     * @throws DamagedException if it is missing or cannot be restored
     */
    public static void check(Path home, GroupId group) throws IOException {
        var _ = checked(home, group);
    }

    static CheckpointStorage.Checkpoint checked(Path home, GroupId group) throws IOException {
        CheckpointStorage.Checkpoint snapshot = CheckpointStorage.latestIn(home)
                .orElseThrow(() -> new DamagedException("there is no snapshot of " + group + " in " + home));
        CheckpointStorage.verify(snapshot);
        String damaged = "the snapshot of " + group + " is damaged: ";
        RocksDB.loadLibrary();
        try (Options options = new Options();
                RocksDB database =
                        RocksDB.openReadOnly(options, snapshot.directory().toString())) {
            database.verifyChecksum();
            checkIdentity(database, group, snapshot.info().getTermIndex());
            new DatabaseView(database, null).visitAll(new Pieces(database));
            return snapshot;
        } catch (RocksDBException e) {
            IOException failure = DatabaseFiles.failure(DatabaseFiles.READ, snapshot.directory(), e);
            throw failure instanceof DamagedException ? new DamagedException(damaged + e.getMessage(), e) : failure;
        } catch (IllegalStateException e) {
            throw new DamagedException(damaged + e.getMessage(), e);
        }
    }

    /** A database whose list of files was cut short opens without an error, in an earlier state. */
    private static void checkIdentity(RocksDB database, GroupId group, TermIndex at) throws RocksDBException {
        byte[] owner = database.get(Keys.OWNER);
        byte[] applied = database.get(Keys.APPLIED);
        AppliedPosition mark = applied == null ? AppliedPosition.NONE : AppliedPosition.decode(applied);
        if (owner == null
                || !AppliedPosition.isOwner(owner, group)
                || mark.term() != at.getTerm()
                || mark.index() != at.getIndex()) {
            throw new IllegalStateException("it does not contain the state after entry " + at.getIndex());
        }
    }

    /** Checks that the snapshots of actors are complete. The iterator has checked the bytes of all records. */
    private record Pieces(RocksDB database) implements JournalStore.RecordVisitor {
        @Override
        public void snapshot(String id, SnapshotRecord snapshot) {
            for (int index = 0; index < snapshot.count(); index++) {
                if (!database.keyExists(Keys.chunk(id, snapshot.upload(), index))) {
                    throw new IllegalStateException("a part of the state of " + id + " is missing");
                }
            }
        }
    }
}
