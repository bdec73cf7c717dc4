package io.craton.hsm.actors.journal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The latest changes of an agreed state, oldest first. They are stored with the state, so that every leader recognises
 * a change that is sent again.
 */
public record RecentChanges(List<ChangeId> changes) {
    /** Far more than one state gets while a node repeats a request. */
    public static final int MAX_CHANGES = 1_024;

    public static final RecentChanges NONE = new RecentChanges(List.of());

    /**
     * Identifies a change. It is written together with the change's events.
     *
     * @param version of the state from which the change was computed; only one change of each version is committed
     * @param random distinguishes the changes that compete for this version
     */
    public record ChangeId(long version, long random) {
        static final int BYTES = 2 * Long.BYTES;

        byte[] encode() {
            return ByteBuffer.allocate(BYTES).putLong(version).putLong(random).array();
        }

        static ChangeId decode(ByteBuffer bytes) {
            return new ChangeId(bytes.getLong(), bytes.getLong());
        }
    }

    public RecentChanges {
        changes = List.copyOf(changes);
    }

    public RecentChanges plus(ChangeId committed) {
        return new RecentChanges(Stream.concat(changes.stream(), Stream.of(committed))
                .skip(changes.size() < MAX_CHANGES ? 0 : 1)
                .toList());
    }

    public boolean contains(ChangeId change) {
        return changes.contains(change);
    }

    /** Whether the change would no longer be in this list if it had been committed. */
    public boolean isTooOld(ChangeId change) {
        return changes.size() == MAX_CHANGES
                && change.version() < changes.getFirst().version();
    }

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + changes.size() * ChangeId.BYTES)
                .putInt(changes.size());
        changes.forEach(change -> bytes.put(change.encode()));
        return bytes.array();
    }

    static RecentChanges decode(ByteBuffer bytes) {
        List<ChangeId> changes = new ArrayList<>();
        for (int left = bytes.getInt(); left > 0; left--) {
            changes.add(ChangeId.decode(bytes));
        }
        return new RecentChanges(changes);
    }
}
