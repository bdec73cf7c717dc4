package io.craton.hsm.core.lease;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tracks revocations that are not settled yet, and the answers that wait for them. No answer may reveal a revocation
 * before it is settled. Otherwise an application could learn that a key is gone, and then see a disconnected node sign
 * with it. Not thread-safe: one token actor owns it.
 */
public final class Settlement {
    private record Waiting(long stamp, Runnable answer) {}

    private final LeaseLedger ledger;
    private final List<Revocation> unsettled = new ArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>();

    public Settlement(LeaseLedger ledger) {
        this.ledger = ledger;
    }

    /** Adds a revocation. It must be later than all earlier ones. */
    public void add(Revocation revocation) {
        unsettled.add(revocation);
    }

    public List<Revocation> unsettled() {
        return List.copyOf(unsettled);
    }

    /** Runs {@code answer} once all revocations up to {@code stamp} are settled. */
    public void whenSettled(long stamp, Runnable answer) {
        waiting.add(new Waiting(stamp, answer));
    }

    /**
     * Delays an answer that would reveal an unsettled revocation.
     *
     * @param shown whether the answer reveals a revocation
     * @param again run once those revocations are settled; there may be new ones by then
     * @return false if the answer may be sent at once
     */
    public boolean defers(Predicate<Revocation> shown, Runnable again) {
        long stamp = unsettled.stream()
                .filter(shown)
                .mapToLong(Revocation::toStamp)
                .max()
                .orElse(Revocation.NO_STAMP);
        if (stamp == Revocation.NO_STAMP) {
            return false;
        }
        whenSettled(stamp, again);
        return true;
    }

    /** Runs the answers that no longer have to wait. Returns whether any revocation became settled. */
    public boolean release(long nowNanos) {
        boolean progressed = false;
        while (!unsettled.isEmpty() && ledger.isSettled(unsettled.getFirst().toStamp(), nowNanos)) {
            ledger.settled(unsettled.removeFirst().toStamp());
            progressed = true;
        }
        List<Runnable> released = new ArrayList<>();
        Iterator<Waiting> each = waiting.iterator();
        while (each.hasNext()) {
            Waiting next = each.next();
            if (ledger.isSettled(next.stamp(), nowNanos)) {
                released.add(next.answer());
                each.remove();
            }
        }
        released.forEach(Runnable::run);
        return progressed;
    }

    public boolean isIdle() {
        return unsettled.isEmpty() && waiting.isEmpty();
    }
}
