package io.craton.hsm.raft.storage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The sequence numbers and latest writes of one persistence id.
 *
 * @param last highest sequence number ever written; never decreases
 * @param deletedTo events up to this number are deleted; at most {@code last}, or {@link #FORGOTTEN}
 * @param recent the latest writes, oldest first; used to detect retries
 */
public record JournalHead(long last, long deletedTo, List<Accepted> recent) {
    /**
     * Writes remembered per id. A writer has only one write in flight, so one would be enough for its own retries. The
     * others detect a late retry from a writer that has been replaced.
     */
    static final int REMEMBERED_WRITES = 4;

    /** Value of {@code deletedTo} for a forgotten id: it has no events and accepts no writes. */
    static final long FORGOTTEN = Long.MAX_VALUE;

    public static final JournalHead EMPTY = new JournalHead(0, 0, List.of());

    private static final byte VERSION = 1;

    /** A write that is part of the history. */
    record Accepted(UUID writer, long from, long to) {}

    public boolean forgotten() {
        return deletedTo == FORGOTTEN;
    }

    boolean accepted(JournalOp.Write write) {
        return recent.contains(new Accepted(write.writer(), write.from(), write.to()));
    }

    JournalHead after(JournalOp.Write write) {
        List<Accepted> writes = new ArrayList<>(recent);
        if (writes.size() == REMEMBERED_WRITES) {
            writes.removeFirst();
        }
        writes.add(new Accepted(write.writer(), write.from(), write.to()));
        return new JournalHead(write.to(), deletedTo, List.copyOf(writes));
    }

    JournalHead deletedTo(long sequenceNr) {
        return new JournalHead(last, sequenceNr, recent);
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(18 + 32 * recent.size());
        out.put(VERSION).putLong(last).putLong(deletedTo).put((byte) recent.size());
        for (Accepted write : recent) {
            Bytes.putUuid(out, write.writer()).putLong(write.from()).putLong(write.to());
        }
        return out.array();
    }

    static JournalHead decode(byte @Nullable [] stored) {
        if (stored == null) {
            return EMPTY;
        }
        ByteBuffer in = ByteBuffer.wrap(stored);
        if (in.get() != VERSION) {
            throw new IllegalStateException("the journal database was written by a newer version of Craton HSM");
        }
        long last = in.getLong();
        long deletedTo = in.getLong();
        List<Accepted> recent = new ArrayList<>();
        for (int i = in.get(); i > 0; i--) {
            recent.add(new Accepted(Bytes.getUuid(in), in.getLong(), in.getLong()));
        }
        return new JournalHead(last, deletedTo, List.copyOf(recent));
    }
}
