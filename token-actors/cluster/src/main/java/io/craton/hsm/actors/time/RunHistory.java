package io.craton.hsm.actors.time;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.core.Background;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tracks when each run (one process) of a node was last known to be alive, as far as any node knows. The nodes tell
 * each other, so the knowledge outlasts a change of leader and the restart of a node. Times are values of
 * {@link System#nanoTime}. Thread-safe.
 */
public final class RunHistory {
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Beyond this number, the run that ended first is forgotten. */
    static final int MAX_RUNS = 256;

    private static final String ACTOR_NAME = "runs";

    /** Older runs are reported with this age, which is longer than anything waits for a run. */
    private static final long MAX_AGE_MILLIS = Duration.ofDays(1).toMillis();

    /** What a node knows. */
    public record Report(List<Run> runs) implements ClusterMessage {}

    /** @param name as in {@code ResidencyName.run} */
    public record Run(String name, long ageMillis) {}

    private final Map<String, Long> aliveNanos = new HashMap<>();

    /** Exchanges reports with the other nodes until the actor system ends. */
    public void start(NodeSystem system, String ownRun) {
        var _ = system.spawn(ACTOR_NAME, Behaviors.receiveMessage((Report report) -> {
            merge(report, System.nanoTime());
            return Behaviors.same();
        }));
        repeat(system, system.actorsNamed(ACTOR_NAME), ownRun);
    }

    private void repeat(NodeSystem system, Function<String, ActorRef<Report>> nodes, String ownRun) {
        if (system.isEnding()) {
            return;
        }
        Background.after(INTERVAL).execute(() -> repeat(system, nodes, ownRun));
        Report report = report(ownRun, System.nanoTime());
        system.settings().names().forEach(node -> nodes.apply(node).tell(report));
    }

    /** Notes that this node's own run is alive, and returns all that it knows. */
    public synchronized Report report(String ownRun, long nowNanos) {
        alive(ownRun, nowNanos);
        return new Report(aliveNanos.entrySet().stream()
                .map(it -> new Run(it.getKey(), TimeUnit.NANOSECONDS.toMillis(nowNanos - it.getValue())))
                .toList());
    }

    public synchronized void merge(Report report, long nowNanos) {
        report.runs().stream()
                .limit(MAX_RUNS)
                .forEach(run -> alive(
                        run.name(),
                        nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.clamp(run.ageMillis(), 0, MAX_AGE_MILLIS))));
    }

    /** A run that no node knows, as after a restart of all nodes, counts as alive until the first question about it. */
    public synchronized long lastAliveNanos(String run, long nowNanos) {
        Long known = aliveNanos.get(run);
        if (known != null) {
            return known;
        }
        alive(run, nowNanos);
        return nowNanos;
    }

    private void alive(String run, long nanos) {
        aliveNanos.merge(run, nanos, (one, other) -> one - other > 0 ? one : other);
        if (aliveNanos.size() > MAX_RUNS) {
            aliveNanos.remove(
                    Collections.min(aliveNanos.entrySet(), Comparator.comparingLong(it -> it.getValue() - nanos))
                            .getKey());
        }
    }
}
