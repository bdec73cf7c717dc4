package io.craton.hsm.raft.journal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.table.RecordChanges;
import io.craton.hsm.core.table.RecordSnapshot;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.storage.Bytes;
import io.craton.hsm.raft.storage.JournalOp;
import io.craton.hsm.raft.storage.RecordBatch;
import io.craton.hsm.raft.storage.StoredSnapshot;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.serialization.Snapshot;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializers;

/**
 * Splits a snapshot into pieces and reassembles it. A snapshot that is serialized as a whole consists of Pekko's
 * envelope of the state and the optional metadata object, split at arbitrary offsets. Of a {@link RecordSnapshot},
 * the generation and the head are split in the same way.
 */
final class SnapshotCodec {
    /** Piece size for snapshots written on the leader's node. */
    private static final int RESIDENT_PIECE_BYTES = 1 << 20;

    /** Piece size for snapshots that may be forwarded to the leader. */
    private static final int ROAMING_PIECE_BYTES = 128 << 10;

    /** The first byte of a snapshot gives its format. */
    private static final byte WHOLE = 1;

    private static final byte WITH_RECORDS = 3;
    private static final int MAX_MANIFEST_BYTES = 4096;

    private final Serialization serialization;

    SnapshotCodec(ActorSystem system) {
        this.serialization = SerializationExtension.get(system);
    }

    /**
     * Returns the pieces in order.
     *
     * @throws JournalException.Invalid if there are too many
     */
    List<JournalOp> encode(SnapshotMetadata metadata, Object state) {
        if (state instanceof RecordSnapshot(long generation, Octets head, RecordChanges changes)) {
            ByteBuffer out = ByteBuffer.allocate(9 + head.length())
                    .put(WITH_RECORDS)
                    .putLong(generation)
                    .put(head.toByteArray());
            return cut(metadata, out.array(), generation, RecordBatch.encode(changes));
        }
        return cut(metadata, whole(metadata, state), 0, List.of());
    }

    private static List<JournalOp> cut(SnapshotMetadata metadata, byte[] whole, long generation, List<byte[]> records) {
        String id = metadata.persistenceId();
        int pieceBytes = PersistenceIds.isResident(id) ? RESIDENT_PIECE_BYTES : ROAMING_PIECE_BYTES;
        int count = Math.max(Math.ceilDiv(whole.length, pieceBytes), records.size());
        if (count > JournalOp.SnapshotChunk.MAX_COUNT) {
            throw new JournalException.Invalid(
                    "a snapshot has " + count + " pieces; at most " + JournalOp.SnapshotChunk.MAX_COUNT);
        }
        UUID upload = UUID.randomUUID();
        ByteBuffer rest = ByteBuffer.wrap(whole);
        List<JournalOp> pieces = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            byte[] bytes = new byte[Math.min(pieceBytes, rest.remaining())];
            rest.get(bytes);
            pieces.add(new JournalOp.SnapshotChunk(
                    id,
                    JournalOp.ANY_TERM,
                    upload,
                    metadata.sequenceNr(),
                    metadata.timestamp(),
                    index,
                    count,
                    bytes,
                    generation,
                    index < records.size() ? records.get(index) : new byte[0]));
        }
        return pieces;
    }

    private byte[] whole(SnapshotMetadata metadata, Object state) {
        byte[] envelope = serialization.serialize(new Snapshot(state)).get();
        if (metadata.metadata().isEmpty()) {
            ByteBuffer out = ByteBuffer.allocate(6 + envelope.length).put(WHOLE);
            return Bytes.putBlock(out, envelope).put((byte) 0).array();
        }
        Object more = metadata.metadata().get();
        var serializer = serialization.findSerializerFor(more);
        String manifest = Serializers.manifestFor(serializer, more);
        byte[] bytes = serializer.toBinary(more);
        ByteBuffer out = ByteBuffer.allocate(16 + envelope.length + 3 * manifest.length() + bytes.length)
                .put(WHOLE);
        Bytes.putBlock(out, envelope).put((byte) 1).putInt(serializer.identifier());
        Bytes.putText(out, manifest);
        return Bytes.written(Bytes.putBlock(out, bytes));
    }

    SelectedSnapshot decode(String persistenceId, StoredSnapshot stored) {
        SnapshotMetadata metadata = new SnapshotMetadata(persistenceId, stored.sequenceNr(), stored.timestamp());
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        stored.pieces().forEach(piece -> whole.writeBytes(piece.get()));
        ByteBuffer in = ByteBuffer.wrap(whole.toByteArray());
        return switch (in.get()) {
            case WHOLE -> decodeWhole(metadata, in);
            case WITH_RECORDS ->
                new SelectedSnapshot(
                        metadata,
                        RecordSnapshot.loaded(in.getLong(), Octets.copyOf(in.array(), in.position(), in.remaining())));
            default -> throw new IllegalStateException("the snapshot was written by a newer version of Craton HSM");
        };
    }

    private SelectedSnapshot decodeWhole(SnapshotMetadata metadata, ByteBuffer in) {
        Object state = serialization
                .deserialize(Bytes.getBlock(in), Snapshot.class)
                .get()
                .data();
        if (in.get() == 0) {
            return new SelectedSnapshot(metadata, state);
        }
        int serializer = in.getInt();
        String manifest = Bytes.getText(in, MAX_MANIFEST_BYTES);
        Object more = serialization
                .deserialize(Bytes.getBlock(in), serializer, manifest)
                .get();
        return new SelectedSnapshot(metadata.withMetadata(more), state);
    }
}
