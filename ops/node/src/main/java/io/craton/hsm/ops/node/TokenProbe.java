package io.craton.hsm.ops.node;

import java.time.Duration;

/**
 * Decides from repeated questions to all tokens whether a node can serve them. One thread records the answers; any thread
 * may read the verdict.
 */
final class TokenProbe {
    /** The pause after a question that every token has answered. */
    static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Failures for less than this are expected, for example while a leader is elected and loads its tokens. */
    static final Duration GRACE = Duration.ofSeconds(15);

    private static final Duration FIRST_RETRY = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private volatile boolean answering;
    private boolean everAnswered;
    private boolean failing;
    private long failingSinceNanos;

    /** Records the result of a question, and returns the pause before the next. */
    Duration record(boolean allAnswered, long nowNanos) {
        if (allAnswered) {
            answering = true;
            everAnswered = true;
        } else if (!failing) {
            failingSinceNanos = nowNanos;
        } else if (nowNanos - failingSinceNanos >= GRACE.toNanos()) {
            answering = false;
        }
        failing = !allAnswered;
        if (allAnswered) {
            return INTERVAL;
        }
        return everAnswered ? RETRY : FIRST_RETRY;
    }

    boolean hasEverAnswered() {
        return everAnswered;
    }

    /** False until every token has answered, and while a token has not answered for {@link #GRACE}. */
    boolean isAnswering() {
        return answering;
    }
}
