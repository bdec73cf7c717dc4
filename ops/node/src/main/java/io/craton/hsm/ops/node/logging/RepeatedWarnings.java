package io.craton.hsm.ops.node.logging;

import java.util.LinkedHashMap;
import java.util.OptionalInt;
import java.util.SequencedMap;

/** Limits how often the same warning is logged, so that a lasting fault does not bury other messages. Thread-safe. */
final class RepeatedWarnings {
    static final int PER_WINDOW = 3;
    static final long WINDOW_MILLIS = 60_000;

    /** The warning that was first seen longest ago is forgotten. */
    static final int MAX_WARNINGS = 256;

    private record Window(long startMillis, int count) {}

    private final SequencedMap<String, Window> windows = new LinkedHashMap<>();

    /** Returns empty if the warning must be omitted, and otherwise how many were omitted since it was last logged. */
    synchronized OptionalInt admit(String warning, long nowMillis) {
        Window window = windows.getOrDefault(warning, new Window(nowMillis, 0));
        // The clock may also have been set back.
        if (Math.abs(nowMillis - window.startMillis()) >= WINDOW_MILLIS) {
            windows.put(warning, new Window(nowMillis, 1));
            return OptionalInt.of(Math.max(0, window.count() - PER_WINDOW));
        }
        windows.put(warning, new Window(window.startMillis(), window.count() + 1));
        if (windows.size() > MAX_WARNINGS) {
            windows.pollFirstEntry();
        }
        return window.count() < PER_WINDOW ? OptionalInt.of(0) : OptionalInt.empty();
    }
}
