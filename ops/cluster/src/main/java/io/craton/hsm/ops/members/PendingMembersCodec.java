package io.craton.hsm.ops.members;

import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SmallRecord;
import io.craton.hsm.raft.RaftPeer;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The persisted form of {@link PendingMembers} and its events. Both start with a version byte. A state continues with the
 * epoch, the number of joining nodes and each one's name, host and two ports, and then the number of leaving nodes and each one's
 * name and force flag. An event continues with its type and its fields. Texts have a two-byte length and are modified
 * UTF-8. Equal values encode to equal bytes. Invalid input throws {@link CorruptRecordException}. Stateless.
 */
final class PendingMembersCodec {
    private static final int VERSION = 1;
    private static final String WHAT = "pending members";

    /** More than the maximum size of a group. */
    private static final int MAX_NODES = 64;

    private static final int MAX_BYTES = 16 * 1024;
    private static final int REMOVAL_REQUESTED = 1;
    private static final int REMOVED = 2;
    private static final int ADDITION_REQUESTED = 3;
    private static final int ADDED = 4;

    private PendingMembersCodec() {}

    static byte[] encode(PendingMembers state) {
        return SmallRecord.write(VERSION, out -> {
            out.writeLong(state.epoch());
            out.writeByte(state.joining().size());
            for (RaftPeer peer : state.joining().values()) {
                writePeer(out, peer);
            }
            out.writeByte(state.leaving().size());
            for (var entry : state.leaving().entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeBoolean(entry.getValue());
            }
        });
    }

    static PendingMembers decode(byte[] bytes) {
        return read(bytes, in -> {
            long epoch = in.readLong();
            SortedMap<String, RaftPeer> joining = new TreeMap<>();
            for (int left = count(in); left > 0; left--) {
                RaftPeer peer = peer(in);
                append(joining, peer.name(), peer);
            }
            SortedMap<String, Boolean> leaving = new TreeMap<>();
            for (int left = count(in); left > 0; left--) {
                append(leaving, in.readUTF(), flag(in));
            }
            return new PendingMembers(epoch, joining, leaving);
        });
    }

    private static int count(DataInputStream in) throws IOException {
        int count = in.readUnsignedByte();
        Check.that(count <= MAX_NODES, WHAT + ": too many nodes");
        return count;
    }

    private static <V> void append(SortedMap<String, V> nodes, String name, V value) {
        Check.that(nodes.isEmpty() || nodes.lastKey().compareTo(name) < 0, WHAT + ": names out of order");
        nodes.put(name, value);
    }

    static byte[] encodeEvent(MembershipEvent event) {
        return SmallRecord.write(VERSION, out -> {
            switch (event) {
                case MembershipEvent.AdditionRequested(RaftPeer peer, long epoch) -> {
                    out.writeByte(ADDITION_REQUESTED);
                    writePeer(out, peer);
                    out.writeLong(epoch);
                }
                case MembershipEvent.RemovalRequested(String node, boolean force) -> {
                    out.writeByte(REMOVAL_REQUESTED);
                    out.writeUTF(node);
                    out.writeBoolean(force);
                }
                case MembershipEvent.Added(String node) -> {
                    out.writeByte(ADDED);
                    out.writeUTF(node);
                }
                case MembershipEvent.Removed(String node) -> {
                    out.writeByte(REMOVED);
                    out.writeUTF(node);
                }
            }
        });
    }

    static MembershipEvent decodeEvent(byte[] bytes) {
        return read(bytes, in -> switch (in.readUnsignedByte()) {
            case ADDITION_REQUESTED -> new MembershipEvent.AdditionRequested(peer(in), in.readLong());
            case REMOVAL_REQUESTED -> new MembershipEvent.RemovalRequested(in.readUTF(), flag(in));
            case ADDED -> new MembershipEvent.Added(in.readUTF());
            case REMOVED -> new MembershipEvent.Removed(in.readUTF());
            default -> throw new CorruptRecordException(WHAT + ": unknown event type");
        });
    }

    private static void writePeer(DataOutput out, RaftPeer peer) throws IOException {
        out.writeUTF(peer.name());
        out.writeUTF(peer.host());
        out.writeShort(peer.raftPort());
        out.writeShort(peer.actorPort());
    }

    private static RaftPeer peer(DataInputStream in) throws IOException {
        return new RaftPeer(in.readUTF(), in.readUTF(), in.readUnsignedShort(), in.readUnsignedShort());
    }

    private static boolean flag(DataInputStream in) throws IOException {
        int value = in.readUnsignedByte();
        Check.that(value <= 1, WHAT + ": invalid flag");
        return value == 1;
    }

    private static <T> T read(byte[] bytes, SmallRecord.Reading<T> fields) {
        Check.that(bytes.length <= MAX_BYTES, WHAT + ": too long");
        return SmallRecord.read(WHAT, VERSION, bytes, fields);
    }
}
