package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Something that one computation uses up. It is taken under the crypto permit, right before the computation, so a call
 * that gets no permit costs nothing. Nothing may wait for the token under a permit, which is why the waiting is a step
 * of its own. Not thread-safe.
 */
interface UseReservation {
    /** Waits until {@link #take} is likely to succeed, or refuses. Called without a permit. */
    Outcome<Outcome.Unit> await();

    /** Never waits, and takes only once. If it returns false, {@link #await} is called again. */
    boolean take();

    /** The computation is over, or will not happen. */
    default void end() {}

    /**
     * Computes after all counts are taken.
     *
     * @param withPermit runs its argument under a crypto permit, or refuses
     */
    @SuppressWarnings("ReferenceEquality")
    static <T> Outcome<T> compute(
            Call call,
            List<UseReservation> counts,
            Function<Supplier<Outcome<T>>, Outcome<T>> withPermit,
            Supplier<Outcome<T>> work) {
        // A new object, so that no result of the work is the same.
        Outcome<T> notTaken = Outcome.refused(Fault.KEY_EXHAUSTED);
        try {
            do {
                for (UseReservation count : counts) {
                    Outcome<Outcome.Unit> available = count.await();
                    if (!available.isDone()) {
                        return available.asRefusal();
                    }
                }
                Outcome<T> result = withPermit.apply(() -> takeAll(counts) ? work.get() : notTaken);
                if (result != notTaken) {
                    return result;
                }
            } while (call.remainingNanos() > 0);
            return Outcome.refused(Fault.DEVICE_ERROR);
        } finally {
            counts.forEach(UseReservation::end);
        }
    }

    private static boolean takeAll(List<UseReservation> counts) {
        for (UseReservation count : counts) {
            if (!count.take()) {
                return false;
            }
        }
        return true;
    }
}
