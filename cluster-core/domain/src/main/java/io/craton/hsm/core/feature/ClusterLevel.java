package io.craton.hsm.core.feature;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalInt;

/**
 * The feature level of the cluster. It never decreases.
 *
 * @param level 0 until the cluster has agreed on a level; no feature may be used then
 */
public record ClusterLevel(int level) {
    /** The level without any {@link Feature}. */
    public static final int LOWEST = 1;

    public static final ClusterLevel NONE = new ClusterLevel(0);

    private static final int MAX_LEVEL = 1_000_000;
    private static final byte VERSION = 1;
    private static final int RECORD_BYTES = 1 + Integer.BYTES;

    public ClusterLevel {
        if (level < 0 || level > MAX_LEVEL) {
            throw new IllegalArgumentException("invalid feature level " + level);
        }
    }

    /** The cluster's level was raised to {@code level}. */
    public record Raised(int level) {}

    /**
     * A node of the cluster.
     *
     * @param level the level of its build; empty if it does not answer
     */
    public record Member(String name, OptionalInt level) {
        boolean has(int wanted) {
            return level.isPresent() && level.getAsInt() >= wanted;
        }
    }

    /** The result of a request to raise the level. */
    public sealed interface Decision {
        record Raise(Raised event) implements Decision {}

        /** The level is already high enough. */
        record Nothing() implements Decision {}

        /** @param lacking the members that do not answer or whose build lacks the level; at least one */
        record Refused(List<Member> lacking) implements Decision {}
    }

    /**
     * Decides whether the level may be raised.
     *
     * @param members all nodes of the cluster, with the levels that they report
     */
    public Decision raiseTo(int wanted, List<Member> members) {
        if (wanted <= level) {
            return new Decision.Nothing();
        }
        List<Member> lacking =
                members.stream().filter(member -> !member.has(wanted)).toList();
        return lacking.isEmpty() && !members.isEmpty()
                ? new Decision.Raise(new Raised(wanted))
                : new Decision.Refused(lacking);
    }

    /**
     * The initial level of a new cluster: the lowest level of its nodes. Empty if a node has not answered yet, or the
     * cluster already has a level.
     */
    public OptionalInt founding(List<Member> members) {
        return level == 0 && members.stream().allMatch(member -> member.level().isPresent())
                ? members.stream()
                        .mapToInt(member -> member.level().orElseThrow())
                        .min()
                : OptionalInt.empty();
    }

    public ClusterLevel after(Raised event) {
        return new ClusterLevel(Math.max(level, event.level()));
    }

    /** The persisted form: a version (1) and the level (4, big-endian). */
    public byte[] encode() {
        return encode(level);
    }

    /** @throws IllegalArgumentException if the record is malformed or has another version */
    public static ClusterLevel decode(byte[] bytes) {
        return new ClusterLevel(levelIn(bytes));
    }

    public static byte[] encodeEvent(Raised event) {
        return encode(event.level());
    }

    /** @throws IllegalArgumentException if the record is malformed or has another version */
    public static Raised decodeEvent(byte[] bytes) {
        return new Raised(levelIn(bytes));
    }

    private static byte[] encode(int level) {
        return ByteBuffer.allocate(RECORD_BYTES).put(VERSION).putInt(level).array();
    }

    private static int levelIn(byte[] bytes) {
        if (bytes.length != RECORD_BYTES || bytes[0] != VERSION) {
            throw new IllegalArgumentException("malformed record of the cluster's feature level");
        }
        return ByteBuffer.wrap(bytes).getInt(1);
    }
}
