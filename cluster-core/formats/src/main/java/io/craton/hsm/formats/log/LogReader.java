package io.craton.hsm.formats.log;

import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.ChainLink;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads records from this node's log. It remembers its position, so sequential reads do not rescan a segment. Not
 * thread-safe.
 */
public final class LogReader {
    private final Path directory;
    private Position reached = new Position(Path.of(""), 0, 0);

    /** The offset of a record in its segment. */
    private record Position(Path file, long record, long offset) {}

    public LogReader(Path directory) {
        this.directory = directory;
    }

    /** Receives records one at a time. */
    @FunctionalInterface
    public interface Reading {
        void accept(ChainLink link, byte[] line) throws IOException;
    }

    /**
     * Reads the durable records from {@code first} to {@code last}. If the log starts later, reads from its start.
     *
     * @throws AuditLogException if a line is not a valid record
     */
    public void read(long first, long last, Reading reading) throws IOException, AuditLogException {
        List<Path> all = SegmentFiles.log(directory);
        int start = 0;
        while (start + 1 < all.size() && SegmentFiles.first(all.get(start + 1)) <= first) {
            start++;
        }
        for (Path file : all.subList(start, all.size())) {
            try (Lines lines = SegmentFiles.read(file, offset(file, first))) {
                for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
                    ChainLink link = ChainLink.of(line.get());
                    if (link.sequence() > last) {
                        return;
                    }
                    if (link.sequence() >= first) {
                        reading.accept(link, line.get());
                    }
                    reached = new Position(file, link.sequence() + 1, lines.wholeBytes());
                }
            } catch (CorruptRecordException e) {
                throw new AuditLogException("the audit log was changed: " + file + ": " + e.getMessage(), e);
            }
        }
    }

    /** An offset before which all records are older than {@code first}. */
    private long offset(Path file, long first) {
        return reached.file().equals(file) && reached.record() <= first ? reached.offset() : 0;
    }

    /**
     * Returns the records from {@code first} to the durable {@code head}. If {@code first} is outside the log, starts
     * at the nearest record.
     *
     * @throws AuditLogException if the records do not form a chain that ends at {@code head}
     */
    public Batch from(long first, ChainHead head) throws IOException, AuditLogException {
        Joined joined = new Joined(head.node());
        read(Math.clamp(first, 1, head.sequence()), head.sequence(), joined);
        Batch batch = joined.batch;
        if (batch == null || !batch.head().equals(head)) {
            throw new AuditLogException("the audit log does not end with record " + head.sequence() + " on disk");
        }
        return batch;
    }

    private static final class Joined implements Reading {
        private final String node;
        private @Nullable Batch batch;

        Joined(String node) {
            this.node = node;
        }

        @Override
        public void accept(ChainLink link, byte[] line) {
            Batch before =
                    batch == null ? Batch.after(new ChainHead(node, link.sequence() - 1, link.previous())) : batch;
            batch = before.plus(List.of(before.head().after(line)));
        }
    }
}
