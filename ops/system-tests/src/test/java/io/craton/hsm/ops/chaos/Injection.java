package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.api.status.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One occurrence of a fault. The fault tells it which nodes are sick and when, and what the cluster must say. */
final class Injection {
    /** How soon the healthy nodes must serve again. */
    static final Duration RECOVERY = Duration.ofSeconds(5);

    /** The same for each flap of a link, and for each of two cuts. */
    static final Duration RECOVERY_AFTER_CUT = Duration.ofSeconds(2);

    /** Leaves time to see that the healthy nodes keep serving. */
    private static final Duration SHORTEST_SICKNESS = Duration.ofSeconds(10);

    /** The node that a fault is aimed at. */
    enum Target {
        TOKEN_LEADER,
        META_LEADER,
        /** Leads neither {@code meta} nor the group of the probes' token, but may lead another group. */
        FOLLOWER;

        int in(ChaosCluster cluster) {
            int token = cluster.leader(ChaosCluster.TOKEN_GROUP);
            int meta = cluster.leader("meta");
            return switch (this) {
                case TOKEN_LEADER -> token;
                case META_LEADER -> meta;
                case FOLLOWER ->
                    cluster.all().stream()
                            .filter(node -> node != token && node != meta)
                            .findFirst()
                            .orElseThrow();
            };
        }
    }

    private final ChaosCluster cluster;
    private final Random random;
    private final Target target;
    private final @Nullable Probes probes;
    private final List<Outage> outages = new ArrayList<>();
    private final List<String> misses = new ArrayList<>();

    /** @param probes null if the run checks only safety */
    Injection(ChaosCluster cluster, Random random, Target target, @Nullable Probes probes) {
        this.cluster = cluster;
        this.random = random;
        this.target = target;
        this.probes = probes;
    }

    ChaosCluster cluster() {
        return cluster;
    }

    Random random() {
        return random;
    }

    /** The node that the fault is aimed at, as of now. */
    int victim() {
        return target.in(cluster);
    }

    /** The same for a fault that needs a leader. */
    int leader() {
        return target == Target.FOLLOWER ? cluster.leader() : victim();
    }

    /** Runs a fault of one node, during which the others must serve until this one does again. */
    void on(int node, Runnable fault) {
        System.out.printf(
                "  n%d leads %s%n",
                node, cluster.report(node).map(NodeReport::groupsLed).orElse(List.of()));
        during(cluster.allExcept(node), fault);
    }

    /** Runs a fault, during which the healthy nodes must serve until all do again. */
    void during(List<Integer> healthy, Runnable fault) {
        outage(healthy, RECOVERY, () -> {
            fault.run();
            cluster.awaitServing();
        });
    }

    void outage(List<Integer> healthy, Duration limit, Runnable fault) {
        System.out.printf("  at %s, healthy nodes: %s%n", Instant.now().truncatedTo(ChronoUnit.MILLIS), healthy);
        long start = System.nanoTime();
        try {
            fault.run();
        } finally {
            outages.add(new Outage(start, System.nanoTime(), healthy, limit, cluster.roundTrip()));
        }
    }

    /** Makes a node sick until the cluster has said so, and then cures it. */
    void sicken(int node, Runnable cause, Runnable cure) {
        on(node, () -> {
            cause.run();
            try {
                whileSick(node, Injection::idle);
            } finally {
                cure.run();
            }
        });
    }

    /** Repeats {@code meanwhile} until the node has failed its health check and all others have an alert about it. */
    void whileSick(int node, Runnable meanwhile) {
        List<Integer> healthy = cluster.allExcept(node);
        until(
                symptoms -> {
                    symptoms.expectFailedHealthCheck(node, healthy);
                    symptoms.expectAlert(healthy, List.of(node));
                },
                meanwhile);
    }

    /** Waits until each of these nodes has an alert about one of the suspects. */
    void awaitAlerts(List<Integer> at, List<Integer> suspects) {
        until(symptoms -> symptoms.expectAlert(at, suspects), Injection::idle);
    }

    private void until(Consumer<Symptoms> expected, Runnable meanwhile) {
        long end = System.nanoTime() + SHORTEST_SICKNESS.toNanos();
        if (probes == null) {
            while (System.nanoTime() < end) {
                meanwhile.run();
            }
            return;
        }
        try (Symptoms symptoms = new Symptoms(probes)) {
            expected.accept(symptoms);
            while (System.nanoTime() < end || symptoms.arePending()) {
                meanwhile.run();
            }
            misses.addAll(symptoms.misses());
        }
    }

    static void idle() {
        ChaosCluster.sleep(Duration.ofMillis(200));
    }

    List<Outage> outages() {
        return List.copyOf(outages);
    }

    /** The health checks and alerts that did not show the fault. */
    List<String> misses() {
        return List.copyOf(misses);
    }
}
