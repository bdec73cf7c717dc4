package io.craton.hsm.raft.storage;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupStatus;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * The last log entry applied to a database. It is stored in the same batch as the changes of that entry.
 *
 * @param term term of the last entry that changed the database, 0 if none
 * @param index its index, -1 if none
 * @param digest SHA-256 chain over all changes so far; equal on all replicas at the same index
 */
public record AppliedPosition(long term, long index, byte[] digest) {
    static final AppliedPosition NONE = new AppliedPosition(0, -1, new byte[32]);

    private static final byte VERSION = 1;

    AppliedPosition after(long newTerm, long newIndex, Mutations mutations) {
        MessageDigest sha = sha256();
        sha.update(digest);
        sha.update(ByteBuffer.allocate(16).putLong(newTerm).putLong(newIndex).array());
        for (Mutations.Range range : mutations.ranges()) {
            sha.update(ByteBuffer.allocate(8)
                    .putInt(range.from().length)
                    .putInt(range.to().length)
                    .array());
            sha.update(range.from());
            sha.update(range.to());
        }
        for (Map.Entry<byte[], Optional<byte[]>> change : mutations.changes().entrySet()) {
            int length = change.getValue().map(v -> v.length).orElse(-1);
            sha.update(ByteBuffer.allocate(8)
                    .putInt(change.getKey().length)
                    .putInt(length)
                    .array());
            sha.update(change.getKey());
            change.getValue().ifPresent(sha::update);
        }
        return new AppliedPosition(newTerm, newIndex, sha.digest());
    }

    /** Advances the mark over entries that change nothing. */
    AppliedPosition at(long newTerm, long newIndex) {
        return new AppliedPosition(newTerm, newIndex, digest);
    }

    public GroupStatus.StateDigest state() {
        return new GroupStatus.StateDigest(index, HexFormat.of().formatHex(digest));
    }

    byte[] encode() {
        return ByteBuffer.allocate(49)
                .put(VERSION)
                .putLong(term)
                .putLong(index)
                .put(digest)
                .array();
    }

    static AppliedPosition decode(byte[] stored) {
        if (stored.length != 49 || stored[0] != VERSION) {
            throw new IllegalStateException("the journal database was written by a newer version of Craton HSM");
        }
        ByteBuffer in = ByteBuffer.wrap(stored, 1, 16);
        return new AppliedPosition(in.getLong(), in.getLong(), Arrays.copyOfRange(stored, 17, 49));
    }

    /** Identifies the cluster and group that own a database, so that the wrong database is never opened. */
    static byte[] owner(String clusterName, GroupId group) {
        return (clusterName + "\n" + group).getBytes(StandardCharsets.UTF_8);
    }

    /** Whether a database belongs to {@code group} of some cluster. */
    static boolean isOwner(byte[] owner, GroupId group) {
        return new String(owner, StandardCharsets.UTF_8).endsWith("\n" + group);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AppliedPosition(long t, long i, byte[] d)
                && term == t
                && index == i
                && Arrays.equals(digest, d);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(index);
    }

    @Override
    public String toString() {
        return "(t:" + term + ", i:" + index + ", " + HexFormat.of().formatHex(digest, 0, 8) + ")";
    }
}
