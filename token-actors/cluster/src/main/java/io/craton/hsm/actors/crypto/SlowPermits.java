package io.craton.hsm.actors.crypto;

import io.craton.hsm.actors.crypto.CryptoPermits.Admission;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.OwnerId;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The permits for slow work. One request can keep its permit until its deadline, so taking turns is not enough: each
 * owner may hold only a share, and there is one permit more than that. Thread-safe.
 */
final class SlowPermits {
    private static final class Share {
        final CryptoPermits permits;

        /** Running and waiting. Guarded by {@link SlowPermits#shares}. */
        int requests;

        Share(CryptoPermits permits) {
            this.permits = permits;
        }
    }

    private final int each;
    private final int maxWaitingEach;
    private final CryptoPermits all;

    /** Only owners that have requests. Guarded by itself. */
    private final Map<OwnerId, Share> shares = new HashMap<>();

    /**
     * @param each how many permits one owner may hold
     * @param maxWaitingEach requests of one application that may wait for its owner's share
     */
    SlowPermits(int each, int maxWaitingEach) {
        this.each = each;
        this.maxWaitingEach = maxWaitingEach;
        this.all = new CryptoPermits(each + 1, each);
    }

    /** As {@link CryptoPermits#enter}. */
    Admission enter(ApplicationId application, long deadlineNanos) {
        CryptoPermits own = join(application.owner());
        Admission admission = own.enter(application, deadlineNanos);
        if (admission == Admission.ADMITTED) {
            admission = all.enter(application, deadlineNanos);
            if (admission != Admission.ADMITTED) {
                own.leave();
            }
        }
        if (admission != Admission.ADMITTED) {
            var _ = depart(application.owner());
        }
        return admission;
    }

    void leave(ApplicationId application) {
        all.leave();
        depart(application.owner()).leave();
    }

    private CryptoPermits join(OwnerId owner) {
        synchronized (shares) {
            Share share = shares.computeIfAbsent(owner, _ -> new Share(new CryptoPermits(each, maxWaitingEach)));
            share.requests++;
            return share.permits;
        }
    }

    private CryptoPermits depart(OwnerId owner) {
        synchronized (shares) {
            Share share = Objects.requireNonNull(shares.get(owner));
            if (--share.requests == 0) {
                shares.remove(owner);
            }
            return share.permits;
        }
    }

    int taken() {
        return all.taken();
    }

    int waiting() {
        synchronized (shares) {
            return all.waiting()
                    + shares.values().stream()
                            .mapToInt(it -> it.permits.waiting())
                            .sum();
        }
    }
}
