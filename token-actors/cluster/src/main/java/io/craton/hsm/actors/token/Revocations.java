package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lease.LeaseLedger;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.lease.Settlement;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The revocations of one token in one term. Notifies lease holders until they confirm, and holds back the replies that
 * must wait for that. Owned by the token actor; not thread-safe.
 */
final class Revocations {
    /** The timer runs only while a revocation is unsettled. */
    private static final Duration TICK = Duration.ofMillis(50);

    private static final long RESEND_NANOS = 200_000_000L;

    private final TokenEnvironment environment;
    private final SlotId slot;
    private final long term;
    private final ActorRef<TokenMessage> self;
    private final TimerScheduler<TokenMessage> timers;
    private final LeaseLedger ledger;
    private final Settlement settlement;
    private long sentNanos = System.nanoTime();

    /** @param sinceNanos the time since which only this instance has granted leases on the token */
    Revocations(
            TokenEnvironment environment,
            SlotId slot,
            int group,
            long term,
            long sinceNanos,
            ActorRef<TokenMessage> self,
            TimerScheduler<TokenMessage> timers) {
        this.environment = environment;
        this.slot = slot;
        this.term = term;
        this.self = self;
        this.timers = timers;
        this.ledger = new LeaseLedger(heard -> environment.consensus().coversEarlierHolders(group, heard), sinceNanos);
        this.settlement = new Settlement(ledger);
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

    /** Records a grant and returns its number. */
    long granted(String node, long heldStamp) {
        return ledger.granted(node, heldStamp, System.nanoTime());
    }

    void givenBack(TokenMessage.GiveBackLease it) {
        if (it.term() == term) {
            ledger.givenBack(it.node(), it.grant(), System.nanoTime());
            release();
        }
    }

    void confirmed(TokenMessage.ConfirmRevocation it) {
        ledger.confirmed(it.node(), it.stamp());
        ledger.settled(it.settledStamp());
        release();
    }

    /** Notifies the lease holders, which confirm to this actor. */
    void announce(Revocation taken) {
        settlement.add(taken);
        send(taken);
        release();
    }

    /** Runs {@code answer} once all revocations up to {@code stamp} have taken effect. */
    void whenSettled(long stamp, Runnable answer) {
        settlement.whenSettled(stamp, answer);
        release();
    }

    /** Holds back a reply; see {@link Settlement#defers}. */
    boolean defers(Predicate<Revocation> shown, Runnable again) {
        boolean deferred = settlement.defers(shown, again);
        if (deferred) {
            release();
        }
        return deferred;
    }

    /** Resends unconfirmed revocations, and releases replies that were waiting for leases that have expired. */
    void tick() {
        release();
        if (System.nanoTime() - sentNanos >= RESEND_NANOS) {
            sentNanos = System.nanoTime();
            settlement.unsettled().forEach(this::send);
        }
    }

    private void send(Revocation taken) {
        List<String> everyone = environment.nodes().get();
        for (String node : ledger.unconfirmed(taken.toStamp(), everyone, System.nanoTime())) {
            environment
                    .edges()
                    .apply(node)
                    .tell(new EdgeMessage.Revoke(
                            slot,
                            term,
                            taken.fromStamp(),
                            taken.toStamp(),
                            taken.objects(),
                            taken.applications(),
                            taken.loggedOut(),
                            self));
        }
    }

    /** Tells every node what has settled, so that the next leader need not establish it again. */
    private void release() {
        if (settlement.release(System.nanoTime())) {
            EdgeMessage message = new EdgeMessage.Settled(slot, ledger.settledStamp());
            environment
                    .nodes()
                    .get()
                    .forEach(node -> environment.edges().apply(node).tell(message));
        }
        if (!settlement.isIdle() && !timers.isTimerActive(TokenMessage.Internal.Tick.TICK)) {
            timers.startSingleTimer(TokenMessage.Internal.Tick.TICK, TICK);
        }
    }
}
