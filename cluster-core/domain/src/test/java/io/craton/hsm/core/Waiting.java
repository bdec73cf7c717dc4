package io.craton.hsm.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that an action does not wait for a timer. A busy machine can delay any single run, but code that waits for the
 * timer is slow in every run, so one fast run is the proof.
 */
public final class Waiting {
    private static final int RUNS_MAX = 5;

    private Waiting() {}

    /** Sets up one run, which is not timed, and returns the action to time. */
    @FunctionalInterface
    public interface Setup {
        Runnable prepare() throws Exception;
    }

    /** Fails if the action takes at least {@code timer} in each of several runs. */
    public static void assertDoesNotWaitFor(Duration timer, Setup setup) throws Exception {
        List<Duration> runs = new ArrayList<>();
        while (runs.size() < RUNS_MAX) {
            Runnable action = setup.prepare();
            long start = System.nanoTime();
            action.run();
            runs.add(Duration.ofNanos(System.nanoTime() - start));
            if (runs.getLast().compareTo(timer) < 0) {
                return;
            }
        }
        throw new AssertionError("every run took at least " + timer + ": " + runs);
    }
}
