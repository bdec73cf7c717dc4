package io.craton.hsm.raft.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.rocksdb.RocksDBException;

/**
 * A snapshot of an actor that is read piece by piece.
 *
 * @param upload the id under which its pieces are stored
 * @param sequenceNr sequence number at which the snapshot was taken
 * @param timestamp creation time in milliseconds, by the writer's clock
 * @param pieces the output of {@code SnapshotCodec}; each piece is read from the database on demand
 */
public record StoredSnapshot(UUID upload, long sequenceNr, long timestamp, List<Supplier<byte[]>> pieces) {
    /** The matching snapshot with the highest sequence number, even if another has a later timestamp. */
    static Optional<StoredSnapshot> latest(DatabaseView view, JournalOp.DeleteSnapshots criteria)
            throws RocksDBException {
        Optional<SnapshotRecord> latest = Optional.empty();
        byte[] prefix = Keys.snapshots(criteria.id());
        for (byte[] stored : view.range(prefix, Keys.endOf(prefix)).values()) {
            SnapshotRecord found = SnapshotRecord.decode(stored);
            if (criteria.covers(found.sequenceNr(), found.timestamp())) {
                latest = Optional.of(found);
            }
        }
        return latest.map(found -> found(view, criteria.id(), found));
    }

    private static StoredSnapshot found(DatabaseView view, String id, SnapshotRecord found) {
        List<Supplier<byte[]>> pieces = new ArrayList<>();
        for (int i = 0; i < found.count(); i++) {
            int index = i;
            pieces.add(() -> piece(view, Keys.chunk(id, found.upload(), index)));
        }
        return new StoredSnapshot(found.upload(), found.sequenceNr(), found.timestamp(), pieces);
    }

    private static byte[] piece(DatabaseView view, byte[] key) {
        try {
            byte[] piece = view.get(key);
            if (piece == null) {
                throw new IllegalStateException("a piece of a visible snapshot is missing");
            }
            return piece;
        } catch (RocksDBException e) {
            throw new IllegalStateException("a piece of a snapshot cannot be read", e);
        }
    }
}
