package io.craton.hsm.actors.health;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.system.WatchedMailbox;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.health.Backlog;
import io.craton.hsm.core.health.HealthReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sends this node's {@link HealthReport} to the other nodes, and collects theirs. Reports take the same connections and
 * threads as requests to tokens, so they stop when those do. Thread-safe; no method blocks.
 */
public final class HealthExchange {
    private static final String ACTOR_NAME = "health";

    /**
     * One report in this many is padded, to find links that lose only large packets. So are the reports about new
     * trouble, so that all such links of a node fail at about the same time. On a link that may have this fault, all are
     * padded. Otherwise it would seem to work whenever its stalled connection has been replaced.
     */
    private static final int PADDED_EVERY = 16;

    /** Larger than a jumbo frame. */
    private static final Octets PADDING = Octets.wrap(new byte[10_000]);

    /**
     * @param run differs between the starts of the sender
     * @param number counts the reports of this run
     * @param padding has no meaning
     */
    public record Envelope(HealthReport report, long run, long number, Octets padding) implements ClusterMessage {

        /** A connection that was replaced during a fault can still deliver its reports after the repair. */
        boolean isOutdatedBy(Envelope other) {
            return run == other.run && number <= other.number;
        }
    }

    private final NodeSystem system;
    private final Function<String, ActorRef<Envelope>> others;
    private final Map<String, HealthReport> received = new ConcurrentHashMap<>();
    private final AtomicLong sent = new AtomicLong();
    private final long run = ThreadLocalRandom.current().nextLong();

    /** For each node. Only the actor uses it. */
    private final Map<String, Envelope> latest = new HashMap<>();

    private HealthExchange(NodeSystem system) {
        this.system = system;
        this.others = system.actorsNamed(ACTOR_NAME);
    }

    /** Starts the actor that receives reports. It ends with the system. */
    public static HealthExchange start(NodeSystem system) {
        HealthExchange exchange = new HealthExchange(system);
        var _ = system.spawn(ACTOR_NAME, Behaviors.receiveMessage((Envelope it) -> {
            exchange.receive(it);
            return Behaviors.same();
        }));
        return exchange;
    }

    void receive(Envelope envelope) {
        String node = envelope.report().node();
        Envelope before = latest.get(node);
        if (peers().contains(node) && (before == null || !envelope.isOutdatedBy(before))) {
            latest.put(node, envelope);
            received.put(node, envelope.report());
        }
    }

    public void send(HealthReport report) {
        long number = sent.incrementAndGet();
        boolean isPadded = number % PADDED_EVERY == 0 || report.hasNewProblem();
        for (String node : peers()) {
            Octets padding = isPadded || report.mayLoseLargePackets(node) ? PADDING : Octets.EMPTY;
            others.apply(node).tell(new Envelope(report, run, number, padding));
        }
    }

    private List<String> peers() {
        return system.settings().names().stream()
                .filter(node -> !node.equals(system.settings().self()))
                .toList();
    }

    /** The latest report of each node that has sent any since the previous call. */
    public List<HealthReport> takeReports() {
        return received.keySet().stream()
                .flatMap(node -> Optional.ofNullable(received.remove(node)).stream())
                .toList();
    }

    /** The actors of this node that have work to do. */
    public List<Backlog> backlogs() {
        return WatchedMailbox.backlogs(system.system());
    }
}
