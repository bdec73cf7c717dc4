package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SmallRecord;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The persisted format of {@link AuditTree} and its events: a version byte followed by the fields in order. Bytes and
 * strings are length-prefixed. Equal values have equal bytes. Decoding validates everything and throws {@link
 * CorruptRecordException}. Stateless.
 */
public final class AuditTreeCodec {
    private static final int VERSION = 1;
    private static final String WHAT = "audit tree";
    private static final int MAX_BYTES = 900 * 1024;
    private static final int MAX_FIELD_BYTES = 16 * 1024;

    private static final int JOINED = 1;
    private static final int ANCHORED = 2;
    private static final int PROPOSED = 3;
    private static final int COSIGNED = 4;
    private static final int RENEWED = 5;

    private AuditTreeCodec() {}

    public static byte[] encode(AuditTree tree) {
        return SmallRecord.write(VERSION, out -> {
            out.writeLong(tree.before().size());
            for (Octets root : tree.before().roots()) {
                write(out, root);
            }
            out.writeShort(tree.recent().size());
            for (Anchor.Signed anchor : tree.recent()) {
                write(out, anchor.line());
            }
            out.writeByte(tree.logs().size());
            for (var entry : tree.logs().entrySet()) {
                AuditTree.NodeLog log = entry.getValue();
                out.writeUTF(entry.getKey());
                write(out, log.key());
                out.writeLong(log.last());
                write(out, log.head());
                out.writeLong(log.time().getEpochSecond());
                out.writeInt(log.time().getNano());
                out.writeUTF(log.broken());
            }
            write(out, tree.checkpoint());
            write(out, tree.signed());
        });
    }

    public static AuditTree decode(byte[] bytes) {
        return read(bytes, in -> {
            long size = in.readLong();
            Check.that(size >= 0, WHAT + ": negative size");
            List<Octets> roots = new ArrayList<>();
            for (int i = 0; i < Long.bitCount(size); i++) {
                roots.add(octets(in));
            }
            int count = in.readUnsignedShort();
            Check.that(count <= AuditTree.MAX_RECENT, WHAT + ": too many anchors");
            List<Anchor.Signed> recent = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                recent.add(Anchor.parse(octets(in).toByteArray()));
            }
            int nodes = in.readUnsignedByte();
            Check.that(nodes <= AuditTree.MAX_NODES, WHAT + ": too many nodes");
            SortedMap<String, AuditTree.NodeLog> logs = new TreeMap<>();
            for (int i = 0; i < nodes; i++) {
                String node = in.readUTF();
                Check.that(logs.isEmpty() || logs.lastKey().compareTo(node) < 0, WHAT + ": names out of order");
                logs.put(
                        node,
                        new AuditTree.NodeLog(
                                key(in),
                                in.readLong(),
                                octets(in),
                                Instant.ofEpochSecond(in.readLong(), in.readInt()),
                                in.readUTF()));
            }
            return new AuditTree(new CompactRange(size, roots), recent, logs, checkpoint(in), checkpoint(in));
        });
    }

    public static byte[] encodeEvent(AuditTreeEvent event) {
        return SmallRecord.write(VERSION, out -> {
            switch (event) {
                case AuditTreeEvent.Joined(String node, NoteKey key) -> {
                    out.writeByte(JOINED);
                    out.writeUTF(node);
                    write(out, key);
                }
                case AuditTreeEvent.Anchored(Anchor.Signed anchor) -> {
                    out.writeByte(ANCHORED);
                    write(out, anchor.line());
                }
                case AuditTreeEvent.Proposed(String origin) -> {
                    out.writeByte(PROPOSED);
                    out.writeUTF(origin);
                }
                case AuditTreeEvent.Cosigned(long size, Checkpoint.Cosignature signature) -> {
                    out.writeByte(COSIGNED);
                    out.writeLong(size);
                    write(out, signature);
                }
                case AuditTreeEvent.Renewed(String node) -> {
                    out.writeByte(RENEWED);
                    out.writeUTF(node);
                }
            }
        });
    }

    public static AuditTreeEvent decodeEvent(byte[] bytes) {
        return read(bytes, in -> switch (in.readUnsignedByte()) {
            case JOINED -> new AuditTreeEvent.Joined(in.readUTF(), key(in));
            case ANCHORED -> new AuditTreeEvent.Anchored(Anchor.parse(octets(in).toByteArray()));
            case PROPOSED -> new AuditTreeEvent.Proposed(in.readUTF());
            case COSIGNED -> new AuditTreeEvent.Cosigned(in.readLong(), signature(in));
            case RENEWED -> new AuditTreeEvent.Renewed(in.readUTF());
            default -> throw new CorruptRecordException(WHAT + ": unknown event type");
        });
    }

    private static void write(DataOutputStream out, Octets octets) throws IOException {
        out.writeShort(octets.length());
        out.write(octets.toByteArray());
    }

    private static Octets octets(DataInputStream in) throws IOException {
        int length = in.readUnsignedShort();
        Check.that(length <= MAX_FIELD_BYTES, WHAT + ": field too long");
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return Octets.wrap(bytes);
    }

    private static void write(DataOutputStream out, NoteKey key) throws IOException {
        out.writeUTF(key.name());
        write(out, key.publicKey());
    }

    private static NoteKey key(DataInputStream in) throws IOException {
        return new NoteKey(in.readUTF(), octets(in));
    }

    private static void write(DataOutputStream out, Checkpoint.Signed signed) throws IOException {
        out.writeUTF(signed.checkpoint().origin());
        out.writeLong(signed.checkpoint().size());
        write(out, signed.checkpoint().root());
        out.writeByte(signed.signatures().size());
        for (Checkpoint.Cosignature signature : signed.signatures()) {
            write(out, signature);
        }
    }

    private static Checkpoint.Signed checkpoint(DataInputStream in) throws IOException {
        Checkpoint checkpoint = new Checkpoint(in.readUTF(), in.readLong(), octets(in));
        int count = in.readUnsignedByte();
        Check.that(count <= AuditTree.MAX_NODES, WHAT + ": too many signatures");
        List<Checkpoint.Cosignature> signatures = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            signatures.add(signature(in));
        }
        return new Checkpoint.Signed(checkpoint, signatures);
    }

    private static void write(DataOutputStream out, Checkpoint.Cosignature signature) throws IOException {
        out.writeUTF(signature.name());
        write(out, signature.value());
    }

    private static Checkpoint.Cosignature signature(DataInputStream in) throws IOException {
        return new Checkpoint.Cosignature(in.readUTF(), octets(in));
    }

    private static <T> T read(byte[] bytes, SmallRecord.Reading<T> fields) {
        Check.that(bytes.length <= MAX_BYTES, WHAT + ": too long");
        try {
            return SmallRecord.read(WHAT, VERSION, bytes, fields);
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new CorruptRecordException(WHAT + ": invalid value", e);
        }
    }
}
