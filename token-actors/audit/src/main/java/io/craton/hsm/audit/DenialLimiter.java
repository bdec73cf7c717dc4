package io.craton.hsm.audit;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;

/**
 * Limits the audit records of refused requests, so that a caller cannot fill the log with them. Each caller and reason
 * has its own limit, so a flood of one kind does not hide the others. Thread-safe.
 */
final class DenialLimiter {
    /** The limit for one application or address. */
    static final int MAX_RECORDS = 20;

    /** The window of an application. */
    static final Duration WINDOW = Duration.ofMinutes(1);

    /** The window that was not used for the longest time is dropped. */
    static final int MAX_WINDOWS = 4_096;

    private record Key(String caller, Object reason) {}

    private record Window(Instant start, int recorded, long suppressed) {}

    private final SequencedMap<Key, Window> windows = new LinkedHashMap<>();
    private final int maxRecords;
    private final Duration length;

    /** The limits for applications. */
    DenialLimiter() {
        this(MAX_RECORDS, WINDOW);
    }

    DenialLimiter(int maxRecords, Duration window) {
        this.maxRecords = maxRecords;
        this.length = window;
    }

    /** Empty if this denial gets no record. Otherwise the number of denials without a record since the last record. */
    synchronized OptionalLong admit(String caller, Object reason, Instant now) {
        Key key = new Key(caller, reason);
        Window window = windows.getOrDefault(key, new Window(now, 0, 0));
        if (Duration.between(window.start(), now).abs().compareTo(length) >= 0) {
            window = new Window(now, 0, window.suppressed());
        }
        boolean isRecorded = window.recorded() < maxRecords;
        windows.putLast(
                key,
                isRecorded
                        ? new Window(window.start(), window.recorded() + 1, 0)
                        : new Window(window.start(), window.recorded(), window.suppressed() + 1));
        if (windows.size() > MAX_WINDOWS) {
            windows.pollFirstEntry();
        }
        return isRecorded ? OptionalLong.of(window.suppressed()) : OptionalLong.empty();
    }
}
