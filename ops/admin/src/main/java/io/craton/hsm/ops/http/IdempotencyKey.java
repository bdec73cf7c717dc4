package io.craton.hsm.ops.http;

import org.jspecify.annotations.Nullable;

/** The headers {@code Idempotency-Key} and {@code Idempotency-Attempt} of a change. */
record IdempotencyKey(String text, Attempt attempt) {
    /** What the client says about earlier requests with this key. */
    enum Attempt {
        /** Nothing. The answer must be kept, because the node would otherwise execute a repetition. */
        UNSTATED,
        /** There were none, and repetitions will say so. The answer may be dropped early. */
        FIRST,
        /** This is a repetition. It only fetches the first answer, and is never executed. */
        LATER
    }

    static IdempotencyKey of(String text, @Nullable String attemptHeader) {
        if (attemptHeader == null) {
            return new IdempotencyKey(text, Attempt.UNSTATED);
        }
        return new IdempotencyKey(text, attemptHeader.equals("1") ? Attempt.FIRST : Attempt.LATER);
    }
}
