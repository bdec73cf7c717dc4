package io.craton.hsm.ops.node;

import io.craton.hsm.actors.health.HealthExchange;
import io.craton.hsm.core.health.Backlog;
import io.craton.hsm.core.health.HealthTracker;
import io.craton.hsm.core.health.HealthTracker.Observation;
import io.craton.hsm.core.health.HealthTracker.Verdict;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.replica.RaftNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the rounds of the {@link HealthTracker} on its own thread, and replaces the leaders that it finds unhealthy or
 * badly connected (ADR 54). Thread-safe; no method blocks.
 */
final class HealthMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

    /** A round that takes this long is stuck itself, for example behind a lock that waits for the disk. */
    private static final Duration STUCK = Duration.ofSeconds(10);

    private final RaftNode raft;
    private final Supplier<Optional<Backlog>> audit;
    private final Supplier<Optional<HealthExchange>> exchange;
    private final HealthTracker tracker;
    private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-health").factory());
    private volatile Verdict verdict;
    private volatile long endedNanos = System.nanoTime();

    /** @param exchange empty while the node has no actor system */
    HealthMonitor(RaftNode raft, Supplier<Optional<Backlog>> audit, Supplier<Optional<HealthExchange>> exchange) {
        this.raft = raft;
        this.audit = audit;
        this.exchange = exchange;
        this.tracker = new HealthTracker(raft.name());
        this.verdict = tracker.round(observe(Optional.empty()));
    }

    /** @param handOver transfers the groups that this node leads to the given node; must not block */
    void start(Consumer<String> handOver) {
        long nanos = HealthTracker.ROUND.toNanos();
        var _ = rounds.scheduleWithFixedDelay(() -> round(handOver), 0, nanos, TimeUnit.NANOSECONDS);
    }

    private void round(Consumer<String> handOver) {
        try {
            Optional<HealthExchange> others = exchange.get();
            Verdict before = verdict;
            Observation seen = observe(others);
            Verdict now = tracker.round(seen);
            verdict = now;
            endedNanos = System.nanoTime();
            others.ifPresent(it -> it.send(now.report()));
            raft.standLast(now.cluster().warmingUp());
            if (!now.cluster().unhealthy().isEmpty()) {
                raft.groups().forEach(group -> raft.depose(group, now.cluster().replaceableIn(group.index())));
            }
            now.successor().ifPresent(handOver);
            log(before, now, seen);
        } catch (RuntimeException e) {
            // An uncaught exception would end the rounds.
            LOG.warn("cannot check the health of the nodes: {}", e.toString());
        }
    }

    private Observation observe(Optional<HealthExchange> others) {
        List<Backlog> backlogs = new ArrayList<>(raft.backlogs());
        audit.get().ifPresent(backlogs::add);
        others.ifPresent(it -> backlogs.addAll(it.backlogs()));
        return new Observation(
                raft.voters(GroupId.META),
                others.map(HealthExchange::takeReports).orElseGet(List::of),
                raft.takeSenders(),
                backlogs,
                raft.groups().stream()
                        .flatMap(group -> raft.leader(group).stream())
                        .collect(Collectors.toSet()),
                raft.silenceLimit(),
                raft.recovering().stream().map(GroupId::index).toList());
    }

    private void log(Verdict before, Verdict now, Observation seen) {
        if (before.cluster().stall(raft.name()).isEmpty()
                && now.cluster().stall(raft.name()).isPresent()) {
            LOG.warn(
                    "work on this node has stalled; waiting now: {}",
                    seen.backlogs().stream()
                            .map(it -> it.work() + " " + it.source())
                            .collect(Collectors.joining("; ")));
        }
        for (String node : now.cluster().unhealthy()) {
            if (!before.cluster().unhealthy().contains(node)) {
                LOG.info(
                        "{} must not lead: {}; the limit is {} ms",
                        node,
                        now.cluster().symptom(node).orElse("it does not respond"),
                        now.cluster().limit(node).toMillis());
            }
        }
        if (!now.fault().equals(before.fault())) {
            now.fault()
                    .ifPresentOrElse(
                            fault -> LOG.warn("this node is unhealthy: {}", fault),
                            () -> LOG.info("this node is healthy again"));
        }
    }

    /** The result of the latest round. */
    Verdict verdict() {
        return verdict;
    }

    /** Why clients should leave this node, as a phrase. */
    Optional<String> fault() {
        return System.nanoTime() - endedNanos < STUCK.toNanos()
                ? verdict.fault()
                : Optional.of("its health check is stuck");
    }

    @Override
    public void close() {
        rounds.shutdownNow();
    }
}
