package io.craton.hsm.ops.audit;

import io.craton.hsm.core.access.Denial;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;

/**
 * Limits the audit records of denied calls, so that an application cannot fill the disk with them. Each application and
 * reason has its own limit, so a flood of one kind does not hide the others. Thread-safe.
 */
final class DenialLimiter {
    static final int MAX_RECORDS = 20;
    static final Duration WINDOW = Duration.ofMinutes(1);

    /** The window that was not used for the longest time is dropped. */
    static final int MAX_WINDOWS = 4_096;

    private record Key(String application, Denial reason) {}

    private record Window(Instant start, int recorded, long suppressed) {}

    private final SequencedMap<Key, Window> windows = new LinkedHashMap<>();

    /** Empty if this denial gets no record. Otherwise the number of denials without a record since the last record. */
    synchronized OptionalLong admit(String application, Denial reason, Instant now) {
        Key key = new Key(application, reason);
        Window window = windows.getOrDefault(key, new Window(now, 0, 0));
        if (Duration.between(window.start(), now).abs().compareTo(WINDOW) >= 0) {
            window = new Window(now, 0, window.suppressed());
        }
        boolean isRecorded = window.recorded() < MAX_RECORDS;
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
