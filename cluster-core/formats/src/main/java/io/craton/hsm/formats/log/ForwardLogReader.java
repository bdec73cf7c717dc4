package io.craton.hsm.formats.log;

import io.craton.hsm.formats.log.AuditFiles.Part;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the segments of a log that cover a time range, in steps of bounded duration. Immutable. */
public final class ForwardLogReader {
    /** The position before the first step. */
    public static final long START = 0;

    /** Records get their time before they are queued, so the times in a log are not exactly in order. */
    public static final Duration DISORDER = Duration.ofMinutes(1);

    private static final int RECORDS_BETWEEN_CLOCK_READS = 1_024;

    /**
     * The position after a step.
     *
     * @param next the first record of the next step
     * @param read the number of records that the step read
     * @param remaining an estimate of the records that are left; 0 only at the end
     */
    public record Position(long next, long read, long remaining) {}

    private final List<Part> parts;
    private final long last;
    private final boolean skipsByTime;

    /** @param last the number of the last record, if it is known; only for the estimate */
    ForwardLogReader(List<Part> parts, long last, boolean skipsByTime) {
        this.skipsByTime = skipsByTime;
        this.parts = parts;
        this.last = last;
    }

    /**
     * Runs one step, which reads at least one record. It also passes records that are outside the time range.
     *
     * @param visitor returns false to end the step after this record
     */
    public Position read(Instant since, Instant until, long from, Duration budget, Predicate<RecordLine> visitor)
            throws IOException {
        int end = skipsByTime ? Part.countBefore(parts, until.plus(DISORDER)) : parts.size();
        int index = from == START && skipsByTime
                ? Math.max(0, Part.countBefore(parts, since.minus(DISORDER)) - 1)
                : (int) Math.max(
                        0, parts.stream().filter(it -> it.first() <= from).count() - 1);
        long lastInRange = end < parts.size() ? parts.get(end).first() - 1 : last;
        long deadline = System.nanoTime() + budget.toNanos();
        long read = 0;
        for (; index < end; index++) {
            Part part = parts.get(index);
            try (Lines lines = SegmentFiles.read(part.file())) {
                for (Optional<byte[]> bytes = part.next(lines); bytes.isPresent(); bytes = part.next(lines)) {
                    RecordLine line = RecordLine.of(bytes.get()).orElse(null);
                    if (line == null || line.sequence() < from) {
                        continue;
                    }
                    read++;
                    if (!visitor.test(line)
                            || read % RECORDS_BETWEEN_CLOCK_READS == 0 && System.nanoTime() - deadline > 0) {
                        return new Position(line.sequence() + 1, read, Math.max(1, lastInRange - line.sequence()));
                    }
                }
            }
        }
        return new Position(lastInRange + 1, read, 0);
    }
}
