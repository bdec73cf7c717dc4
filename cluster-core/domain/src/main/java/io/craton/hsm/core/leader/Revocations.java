package io.craton.hsm.core.leader;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.lease.LateHolders;
import io.craton.hsm.core.lease.LeaseLedger;
import io.craton.hsm.core.lease.RecentRevocations;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.lease.Settlement;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The revocations of one token in one term. Notifies lease holders until they confirm, and holds back the replies that
 * must wait for that. It does not read the token's state, so it may be called during a write. Not thread-safe.
 */
public final class Revocations {
    /** The timer runs only while a revocation is unsettled. */
    private static final Duration TICK = Duration.ofMillis(20);

    private static final long RESEND_NANOS = 200_000_000L;

    /** The nodes that may hold leases. Messages to them may be lost. */
    public interface Holders {
        List<String> nodes();

        /** False for a node that has no vote in the token's group, or whose link is known to be broken. */
        boolean isEligible(String node);

        /** Whether {@code heard} includes every node that may hold a lease from an earlier leader; false if unknown. */
        boolean coversEarlierHolders(Set<String> heard);

        /** A time before which every lease of an earlier leader was asked for; empty if unknown. */
        OptionalLong predecessorsStoppedNanos();

        void revoke(String node, Revocation taken);

        /** Tells a node what has settled, so that the next leader need not establish it again. */
        void settled(String node, long stamp);
    }

    private final long term;
    private final Holders holders;
    private final Timers timers;
    private final LeaseLedger ledger;
    private final Settlement settlement;
    private final LateHolders late = new LateHolders();
    private final RecentRevocations recent = new RecentRevocations();

    private Consumer<Revocation> ownCache = _ -> {};
    private long sentNanos;
    private boolean isTicking;

    /** @param sinceNanos the time since which only this instance has granted leases on the token */
    public Revocations(long term, long sinceNanos, Holders holders, Timers timers) {
        this.term = term;
        this.holders = holders;
        this.timers = timers;
        this.ledger = new LeaseLedger(holders::coversEarlierHolders, sinceNanos);
        this.settlement = new Settlement(ledger);
        this.sentNanos = timers.nanoTime();
    }

    /**
     * The previous leader's revocations up to {@code stamp} may be unsettled. One node must report them settled, or all
     * must confirm.
     */
    void begin(long stamp) {
        if (stamp > Revocation.NO_STAMP) {
            announce(Revocation.everything(stamp));
        }
    }

    /** Whether the node may get a lease now; see {@link LateHolders}. If it has missed a revocation, it is told again. */
    public boolean mayGrant(String node, long heldStamp) {
        if (!holders.isEligible(node)) {
            return false;
        }
        late.missedStamp(node, heldStamp).ifPresent(stamp -> holders.revoke(node, Revocation.everything(stamp)));
        return late.mayHaveLease(node, heldStamp, timers.nanoTime());
    }

    /** Records a grant and returns its number. */
    public long granted(String node, long heldStamp, long grantStamp) {
        return ledger.granted(node, heldStamp, grantStamp, timers.nanoTime());
    }

    /** What a grant carries for a node that has this stamp; see {@link RecentRevocations#after}. */
    public List<Revocation> missedAt(long heldStamp) {
        return recent.after(heldStamp);
    }

    /** See {@link LeaseLedger#givenBack}. */
    public void givenBack(String node, long grantTerm, long grant) {
        if (grantTerm == term) {
            ledger.givenBack(node, grant, timers.nanoTime());
            release();
        }
    }

    /** The node has applied all revocations up to {@code stamp}, and knows those up to {@code settledStamp} as settled. */
    public void confirmed(String node, long stamp, long settledStamp) {
        ledger.confirmed(node, stamp);
        ledger.settled(settledStamp);
        release();
    }

    /** Shows each later revocation to a cache of the leader itself. */
    public void showTo(Consumer<Revocation> cache) {
        ownCache = cache;
    }

    void announce(Revocation taken) {
        ownCache.accept(taken);
        recent.add(taken);
        settlement.add(taken);
        send(taken);
        release();
    }

    /** Selects the unsettled revocations that a search or lookup by the application may reveal. */
    public Predicate<Revocation> shownBy(ReadSet read, ApplicationId application) {
        return taken -> taken.isShownTo(application) || read.overlaps(taken.marks());
    }

    /** Runs {@code answer} once all revocations up to {@code stamp} have taken effect. */
    void whenSettled(long stamp, Runnable answer) {
        settlement.whenSettled(stamp, answer);
        release();
    }

    /**
     * Holds back a reply; see {@link Settlement#defers}.
     *
     * @param again is asked only if the reply must wait
     */
    boolean defers(Predicate<Revocation> shown, Supplier<Runnable> again) {
        boolean deferred = settlement.unsettled().stream().anyMatch(shown) && settlement.defers(shown, again.get());
        if (deferred) {
            release();
        }
        return deferred;
    }

    /** Resends unconfirmed revocations, and releases replies that were waiting for leases that have expired. */
    private void tick() {
        isTicking = false;
        release();
        settlement.unsettled().stream().findFirst().ifPresent(this::noteLateHolders);
        if (timers.nanoTime() - sentNanos >= RESEND_NANOS) {
            sentNanos = timers.nanoTime();
            settlement.unsettled().forEach(this::send);
        }
    }

    private void noteLateHolders(Revocation oldest) {
        long now = timers.nanoTime();
        ledger.unconfirmed(oldest.toStamp(), holders.nodes(), now)
                .forEach(node -> late.waitsFor(node, oldest.toStamp(), now));
    }

    private void send(Revocation taken) {
        List<String> everyone = holders.nodes();
        ledger.unconfirmed(taken.toStamp(), everyone, timers.nanoTime()).forEach(node -> holders.revoke(node, taken));
    }

    private void release() {
        holders.predecessorsStoppedNanos().ifPresent(ledger::predecessorsStopped);
        if (settlement.release(timers.nanoTime())) {
            holders.nodes().forEach(node -> holders.settled(node, ledger.settledStamp()));
        }
        if (!settlement.isIdle() && !isTicking) {
            isTicking = true;
            timers.schedule(TICK, this::tick);
        }
    }
}
