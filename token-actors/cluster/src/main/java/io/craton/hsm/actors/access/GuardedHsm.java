package io.craton.hsm.actors.access;

import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.access.TokenBucket;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.RequestDescription;
import io.craton.hsm.core.id.SlotId;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Checks what each request {@linkplain RequestDescription needs} against the policy of its principal, and counts calls and rejections.
 * The edge behind it checks the grants on objects. Thread-safe.
 */
public final class GuardedHsm extends ForwardingHsm {
    /** Enough for one call per second, and well below the 2.5 s after which the client library tries another node. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ApplicationTraffic traffic = new ApplicationTraffic();
    private final RateSharing sharing;

    /** Starts the actor that receives the rate reports of other nodes. It ends with the system. */
    public GuardedHsm(HsmService next, NodeSystem system) {
        super(next);
        this.sharing = new RateSharing(system, traffic);
    }

    public ApplicationTraffic traffic() {
        return traffic;
    }

    @Override
    public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
        ApplicationMeter meter = traffic.meter(ApplicationTraffic.nameOf(call.principal()));
        meter.calls.increment();
        Outcome<R> outcome =
                call.policy().isUnrestricted() ? next.ask(call, request) : askRestricted(call, request, meter);
        if (outcome instanceof Outcome.Refused<R>(Fault fault, var _)
                && (fault == Fault.PIN_INCORRECT || fault == Fault.PIN_LOCKED)) {
            meter.wrongPins.increment();
        }
        return outcome;
    }

    private <R> Outcome<R> askRestricted(Call call, HsmRequest<R> request, ApplicationMeter meter) {
        try (request) {
            Outcome<R> outcome =
                    admit(call, RequestDescription.of(request), meter).flatMap(_ -> next.ask(call, request));
            Optional<Denial> denial = Denial.of(outcome).filter(it -> !it.awaitsApprovers());
            if (denial.isPresent()) {
                (denial.get().isRateLimit() ? meter.throttled : meter.denied).increment();
            }
            return outcome;
        }
    }

    private Outcome<Outcome.Unit> admit(Call call, RequestDescription needed, ApplicationMeter meter) {
        AccessPolicy policy = call.policy();
        SlotId slot = needed.slot();
        if (slot == null) {
            return Outcome.OK;
        }
        if (!policy.sees(slot)) {
            return Outcome.refused(needed.missing(), Denial.SLOT_NOT_GRANTED);
        }
        Rates rates = policy.rates();
        return switch (needed.need()) {
            case UNLIMITED -> Outcome.OK;
            case OFFICER ->
                policy.permitsAny(Right.SO, slot)
                        ? Outcome.OK
                        : Outcome.refused(Fault.ACTION_PROHIBITED, Denial.SO_NOT_GRANTED);
            case SIGNATURE ->
                limit(call, meter, meter.signatures, rates.signaturesPerSecond(), Denial.SIGNATURE_RATE_EXCEEDED);
            case OPERATION ->
                limit(call, meter, meter.operations, rates.operationsPerSecond(), Denial.OPERATION_RATE_EXCEEDED);
        };
    }

    /** A call waits at most half of its remaining time, and holds no crypto permit meanwhile. */
    private Outcome<Outcome.Unit> limit(
            Call call, ApplicationMeter meter, ApplicationMeter.Limit limit, int perSecond, Denial reason) {
        if (perSecond == Rates.NO_LIMIT) {
            return Outcome.OK;
        }
        long cost = TokenBucket.costNanos(perSecond);
        long now = System.nanoTime();
        long wait = limit.bucket().reserve(cost, Math.min(MAX_WAIT_NANOS, call.remainingNanos() / 2), now);
        if (wait == TokenBucket.REFUSED) {
            return Outcome.refused(Fault.DEVICE_MEMORY, reason);
        }
        limit.unreportedNanos().addAndGet(cost);
        sharing.reportSoon();
        if (wait == 0) {
            return Outcome.OK;
        }
        meter.delayed.increment();
        return waitUntil(now + wait);
    }

    private static Outcome<Outcome.Unit> waitUntil(long endNanos) {
        for (long left = endNanos - System.nanoTime(); left > 0; left = endNanos - System.nanoTime()) {
            LockSupport.parkNanos(left);
            if (Thread.currentThread().isInterrupted()) {
                return Outcome.refused(Fault.DEVICE_ERROR);
            }
        }
        return Outcome.OK;
    }
}
