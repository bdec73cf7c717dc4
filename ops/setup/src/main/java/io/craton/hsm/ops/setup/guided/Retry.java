package io.craton.hsm.ops.setup.guided;

import io.craton.hsm.ops.setup.files.SetupException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Repeats a step until it is done, and reports each new reason for waiting. */
record Retry(Duration timeout, Consumer<String> progress) {
    static final Duration LOCAL = Duration.ofMillis(500);

    /** For steps that make requests to the cluster. */
    static final Duration REMOTE = Duration.ofSeconds(3);

    /** One attempt. */
    interface Step {
        /** Returns what it waits for; empty when it is done. */
        Optional<String> attempt() throws InterruptedException;
    }

    void until(Duration interval, Step step) throws InterruptedException {
        long start = System.nanoTime();
        String reported = "";
        for (Optional<String> obstacle = step.attempt(); obstacle.isPresent(); obstacle = step.attempt()) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new SetupException("timed out after " + timeout.toSeconds() + " s: " + obstacle.get()
                        + "; run the same command again to continue");
            }
            if (!obstacle.get().equals(reported)) {
                reported = obstacle.get();
                progress.accept("  waiting: " + reported);
            }
            Thread.sleep(interval);
        }
    }
}
