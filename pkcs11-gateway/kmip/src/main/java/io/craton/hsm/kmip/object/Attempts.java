package io.craton.hsm.kmip.object;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.keys.managed.ManagedObjects;

/** Prepares a change again for as long as other changes come between its reads and its commit. */
public final class Attempts {
    /** Each failed attempt means that another change of the same object or name has succeeded. */
    private static final int MAX_ATTEMPTS = 64;

    /** Prepares a change, and sends it to the token. */
    public interface Attempt<T> {
        /** In a repeated attempt, what the earlier one has read or assumed is out of date. */
        T make(boolean isRepeated);
    }

    private Attempts() {}

    public static <T> T untilCurrent(Attempt<T> attempt) {
        for (int made = 0; made < MAX_ATTEMPTS; made++) {
            try {
                return attempt.make(made > 0);
            } catch (Refusal refusal) {
                if (!ManagedObjects.isOutdated(refusal)) {
                    throw refusal;
                }
            }
        }
        throw Refusal.conflict("Too many clients are changing the object at the same time. Try again.");
    }
}
