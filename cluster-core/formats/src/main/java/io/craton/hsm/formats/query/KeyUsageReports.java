package io.craton.hsm.formats.query;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * The unfinished key usage reports of this node. A report advances only during a request, so an abandoned one costs
 * nothing but memory. Thread-safe.
 */
public final class KeyUsageReports {
    /** Beyond this, the report that has waited longest is dropped. */
    static final int MAX_UNFINISHED = 16;

    /** A request starts no further step after this time. */
    static final Duration REQUEST_TIME = Duration.ofSeconds(3);

    /** @param next continues the report, once; empty if it is finished */
    public record Progress(KeyUsageSearch.Report report, Optional<String> next) {}

    private final NodeLogs logs;
    private final LongSupplier nanos;
    private final SequencedMap<String, KeyUsageSearch> unfinished = new LinkedHashMap<>();

    public KeyUsageReports(NodeLogs logs, LongSupplier nanos) {
        this.logs = logs;
        this.nanos = nanos;
    }

    /** Blocks for a few seconds. */
    public Progress begin(KeyQuery query) {
        return advance(new KeyUsageSearch(logs, query));
    }

    /** Blocks for a few seconds. Empty if this node does not have the report. */
    public Optional<Progress> resume(String next) {
        return take(next).map(this::advance);
    }

    private Progress advance(KeyUsageSearch search) {
        long from = nanos.getAsLong();
        KeyUsageSearch.Report report = search.step();
        while (!report.isFinished() && nanos.getAsLong() - from < REQUEST_TIME.toNanos()) {
            report = search.step();
        }
        return new Progress(report, report.isFinished() ? Optional.empty() : Optional.of(keep(search)));
    }

    /** Removes the search, so that only one request at a time has it. */
    private synchronized Optional<KeyUsageSearch> take(String next) {
        return Optional.ofNullable(unfinished.remove(next));
    }

    private synchronized String keep(KeyUsageSearch search) {
        String next = UUID.randomUUID().toString();
        unfinished.put(next, search);
        if (unfinished.size() > MAX_UNFINISHED) {
            unfinished.pollFirstEntry();
        }
        return next;
    }
}
