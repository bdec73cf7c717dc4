package io.craton.hsm.actors.access;

import io.craton.hsm.actors.system.NodeSystem;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Makes rate limits apply to the whole cluster (ADR 22). Every node has a full bucket for each application, and tells
 * the others what it has taken. No call waits for another node, and nothing is sent while no limited application calls.
 * A lost report lets the application make more calls, at most its limit on each node. Thread-safe.
 */
final class RateSharing {
    private static final String ACTOR_NAME = "rates";

    /** How long calls are collected for one report. */
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final NodeSystem system;
    private final ApplicationTraffic traffic;
    private final Function<String, ActorRef<RateReport>> receivers;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    RateSharing(NodeSystem system, ApplicationTraffic traffic) {
        this.system = system;
        this.traffic = traffic;
        this.receivers = system.actorsNamed(ACTOR_NAME);
        system.spawn(ACTOR_NAME, Behaviors.<RateReport>receiveMessage(report -> {
            traffic.charge(report);
            return Behaviors.same();
        }));
    }

    /** Called after a call was taken from a bucket. */
    void reportSoon() {
        if (!isScheduled.get() && isScheduled.compareAndSet(false, true) && !system.isEnding()) {
            var _ = system.system()
                    .scheduler()
                    .scheduleOnce(INTERVAL, this::report, system.system().executionContext());
        }
    }

    private void report() {
        isScheduled.set(false);
        RateReport report = traffic.takeReport();
        if (report.applications().isEmpty()) {
            return;
        }
        for (String node : system.settings().names()) {
            if (!node.equals(system.settings().self())) {
                receivers.apply(node).tell(report);
            }
        }
    }
}
