package io.craton.hsm.formats.log;

import io.craton.hsm.formats.record.AuditRecord;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Follows this node's log and delivers each matching record once, oldest first. Not thread-safe. */
public final class Follower {
    private final LogReader reader;
    private final LongSupplier last;
    private final Search search;
    private long reached;

    /** @param last the sequence number of the last durable record */
    Follower(LogReader reader, LongSupplier last, Search search, long after) {
        this.reader = reader;
        this.last = last;
        this.search = search;
        this.reached = after;
    }

    /** Receives records one at a time. An exception stops the read. */
    @FunctionalInterface
    public interface Found {
        void accept(AuditRecord record) throws IOException;
    }

    /**
     * Delivers the records written since the last call. Nothing is buffered, so {@code found} sets the pace.
     *
     * @throws AuditLogException if a line is not a valid record
     */
    public void read(Found found) throws IOException, AuditLogException {
        long newest = last.getAsLong();
        if (newest <= reached) {
            return;
        }
        reader.read(reached + 1, newest, (_, line) -> {
            Optional<AuditRecord> record =
                    AuditRecord.parse(line).filter(it -> search.matches(it) && !search.hides(it));
            if (record.isPresent()) {
                found.accept(record.get());
            }
        });
        reached = newest;
    }
}
