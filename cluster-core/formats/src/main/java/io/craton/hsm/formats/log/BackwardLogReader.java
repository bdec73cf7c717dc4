package io.craton.hsm.formats.log;

import io.craton.hsm.formats.log.AuditFiles.Part;
import io.craton.hsm.formats.record.AuditRecord;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Finds one page of records by reading the log backwards. After {@link #TIMEOUT} it returns a short page with the
 * position to continue from. Not thread-safe.
 */
final class BackwardLogReader {
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The chunk size for reading an uncompressed segment. */
    static final long STEP_BYTES = 2L * 1024 * 1024;

    private final Search search;
    private final RecordLine.Cache<Boolean> matches;
    private final int limit;
    private final long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
    private final List<AuditRecord> found = new ArrayList<>();

    /** The sequence number of the oldest record examined so far. */
    private long reached;

    /** The time of that record. */
    private Instant reachedTime = Instant.EPOCH;

    /** @param before only records with a lower sequence number are returned */
    BackwardLogReader(Search search, long before, int limit) {
        this.search = search;
        this.matches = new RecordLine.Cache<>(record -> search.matchesContent(record) && !search.hides(record));
        this.reached = before;
        this.limit = limit;
    }

    /** @param parts the segments, oldest first */
    AuditFiles.Page in(List<Part> parts) throws IOException {
        Instant until = search.until();
        int end = until == null ? parts.size() : Part.countBefore(parts, until);
        for (Part part : parts.subList(0, end).reversed()) {
            if (part.first() < reached && !scan(part)) {
                return new AuditFiles.Page(List.copyOf(found), reached, reachedTime);
            }
        }
        return new AuditFiles.Page(List.copyOf(found), AuditFiles.Page.NO_MORE, reachedTime);
    }

    /** @return whether to continue with older segments */
    private boolean scan(Part part) throws IOException {
        for (long to = part.bytes(); to > 0; ) {
            long from = part.isCompressed() ? 0 : Math.max(0, to - STEP_BYTES);
            Optional<RecordLine> oldest = scan(part, from, to);
            if (found.size() == limit) {
                reached = found.getLast().sequence();
                reachedTime = found.getLast().time();
                return false;
            }
            if (oldest.filter(this::isTooOld).isPresent()) {
                reached = AuditFiles.Page.NO_MORE;
                return false;
            }
            if (oldest.filter(this::isBefore).isPresent()) {
                reached = oldest.get().sequence();
                reachedTime = oldest.get().time();
                if (System.nanoTime() - deadlineNanos > 0) {
                    return false;
                }
            }
            to = from;
        }
        return true;
    }

    private boolean isBefore(RecordLine record) {
        return record.sequence() < reached;
    }

    private boolean isTooOld(RecordLine record) {
        Instant since = search.since();
        return since != null && record.time().isBefore(since);
    }

    /**
     * Scans the lines that start within a byte range.
     *
     * @return the first valid record in the range
     */
    private Optional<RecordLine> scan(Part part, long from, long to) throws IOException {
        Optional<RecordLine> oldest = Optional.empty();
        Deque<RecordLine> latest = new ArrayDeque<>();
        try (Lines lines = SegmentFiles.read(part.file(), from)) {
            while (part.isCompressed() || lines.wholeBytes() < to) {
                Optional<byte[]> line = lines.next();
                if (line.isEmpty()) {
                    break;
                }
                Optional<RecordLine> record = RecordLine.of(line.get());
                oldest = oldest.or(() -> record);
                if (oldest.isPresent() && !isBefore(oldest.get())) {
                    break;
                }
                record.filter(this::isWanted).ifPresent(latest::addFirst);
                if (latest.size() > limit - found.size()) {
                    latest.removeLast();
                }
            }
        }
        latest.forEach(line -> line.parse().ifPresent(found::add));
        return oldest;
    }

    private boolean isWanted(RecordLine record) {
        return isBefore(record)
                && search.covers(record.time())
                && matches.apply(record).orElse(false);
    }
}
