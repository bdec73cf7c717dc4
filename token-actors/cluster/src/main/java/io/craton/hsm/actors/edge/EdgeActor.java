package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.actors.edge.session.EdgeToken;
import io.craton.hsm.actors.edge.session.Residencies;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.session.SessionActor;
import io.craton.hsm.actors.session.SessionMessage;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lease.Invalidation;
import io.craton.hsm.core.lease.LeaseDurations;
import io.craton.hsm.core.residency.ResidencyMachine.Event;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One per node. Hosts its session actors, renews its leases and receives revocations from leaders. */
final class EdgeActor extends AbstractBehavior<EdgeMessage> {
    private static final Logger LOG = LoggerFactory.getLogger(EdgeActor.class);

    private final EdgeWiring wiring;

    static Behavior<EdgeMessage> create(EdgeWiring wiring) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(EdgeMessage.Renew.RENEW, LeaseDurations.RENEWAL);
            return new EdgeActor(context, wiring);
        }));
    }

    private EdgeActor(ActorContext<EdgeMessage> context, EdgeWiring wiring) {
        super(context);
        this.wiring = wiring;
    }

    @Override
    public Receive<EdgeMessage> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::handle)
                .onSignal(Terminated.class, this::stopped)
                .build();
    }

    /**
     * Handles a stopped session actor. A failure means that the journal rejected its write, usually because the session
     * moved.
     */
    private Behavior<EdgeMessage> stopped(Terminated actor) {
        if (actor instanceof ChildFailed failed) {
            Throwable failure = failed.getCause();
            LOG.info(
                    "a session's copy on this node has stopped: {}",
                    String.valueOf(failure.getCause() == null ? failure : failure.getCause()));
        }
        return this;
    }

    private Behavior<EdgeMessage> handle(EdgeMessage message) {
        switch (message) {
            case EdgeMessage.Revoke it -> revoke(it);
            case EdgeMessage.Invalidate it -> invalidate(it);
            case EdgeMessage.RecallUses it -> wiring.limits().recalled(it);
            case EdgeMessage.Evict it -> evict(it);
            case EdgeMessage.Host it -> host(it);
            case EdgeMessage.Settled(SlotId slot, long stamp) -> {
                if (isKnown(slot)) {
                    wiring.registry().token(slot).settled(stamp);
                }
            }
            case EdgeMessage.Renew _ -> wiring.leases().renewOrRelease();
        }
        return this;
    }

    private boolean isKnown(SlotId slot) {
        boolean known = wiring.registry().isKnownSlot(slot);
        if (!known) {
            LOG.warn("ignoring a leader's message for unknown slot {}", slot.value());
        }
        return known;
    }

    private void revoke(EdgeMessage.Revoke it) {
        if (!isKnown(it.slot())) {
            return;
        }
        EdgeToken token = wiring.registry().token(it.slot());
        if (token.revoked(it.term(), it.revocation())) {
            // This does not wait for the commit. The logout request does, in ObjectService.loggedOut.
            it.revocation()
                    .loggedOut()
                    .forEach(application -> wiring.registry().residencies().sessionsOf(application, it.slot()).stream()
                            .forEach(session -> session.changes().loggedOut()));
        }
        it.confirmTo()
                .tell(new TokenMessage.ConfirmRevocation(
                        wiring.consensus().self(), token.stamp(), token.settledStamp()));
    }

    private void invalidate(EdgeMessage.Invalidate it) {
        if (isKnown(it.slot())) {
            Invalidation invalidation = it.invalidation();
            wiring.registry().token(it.slot()).searches().invalidate(invalidation, System.nanoTime());
            it.confirmTo()
                    .tell(new TokenMessage.ConfirmInvalidation(
                            wiring.consensus().self(), invalidation.term(), invalidation.toVersion()));
        }
    }

    private void evict(EdgeMessage.Evict it) {
        if (isKnown(it.slot())) {
            Residencies residencies = wiring.registry().residencies();
            residencies.sessionsOf(it.application(), it.slot()).stream()
                    .map(EdgeSession::handle)
                    .filter(here ->
                            it.session().isEmpty() || here.equals(it.session().get()))
                    .forEach(here -> residencies.happened(it.application(), new Event.Ended(here)));
        }
    }

    private void host(EdgeMessage.Host it) {
        Consensus consensus = wiring.consensus();
        ActorRef<SessionMessage> actor = getContext()
                .spawnAnonymous(SessionActor.create(
                        consensus,
                        it.session(),
                        consensus.groupOf(it.session().slot()),
                        !it.hasJournal(),
                        it.listener()));
        getContext().watch(actor);
        it.started().accept(actor);
    }
}
