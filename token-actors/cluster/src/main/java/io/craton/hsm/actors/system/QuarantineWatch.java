package io.craton.hsm.actors.system;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.Props;
import org.apache.pekko.remote.UniqueAddress;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the actor system if another node has quarantined it, so that the node starts a new one. Pekko does this only if
 * both have joined the cluster. It can also quarantine a peer before that, if their first handshake times out while the
 * peer's name does not resolve. The two could then never exchange messages.
 */
final class QuarantineWatch extends AbstractActor {
    /** Longer than a system takes to stop. A stopping system quarantines all others, which is harmless. */
    static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(QuarantineWatch.class);

    private record Report(long incarnation, long nanos) {}

    private final Duration patience;

    /** The first report from the latest incarnation of each node. A node repeats it for each message that it drops. */
    private final Map<Address, Report> first = new HashMap<>();

    private QuarantineWatch(Duration patience) {
        this.patience = patience;
    }

    static void begin(ActorSystem system, Duration patience) {
        ActorRef watch = system.actorOf(Props.create(QuarantineWatch.class, () -> new QuarantineWatch(patience)));
        system.getEventStream().subscribe(watch, ThisActorSystemQuarantinedEvent.class);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(ThisActorSystemQuarantinedEvent.class, event -> quarantinedBy(event.remoteAddress()))
                .build();
    }

    private void quarantinedBy(UniqueAddress peer) {
        Report earlier = first.get(peer.address());
        if (earlier == null || earlier.incarnation() != peer.uid()) {
            first.put(peer.address(), new Report(peer.uid(), System.nanoTime()));
        } else if (System.nanoTime() - earlier.nanos() >= patience.toNanos()) {
            LOG.warn("{} no longer accepts messages from this actor system; restarting it", peer.address());
            var _ = CoordinatedShutdown.get(getContext().getSystem()).runAll(CoordinatedShutdown.unknownReason());
            getContext().stop(getSelf());
        }
    }
}
