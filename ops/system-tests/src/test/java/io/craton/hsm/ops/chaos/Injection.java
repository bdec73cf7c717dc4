package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.api.status.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One occurrence of a fault. The fault tells it which nodes are sick and when, and what the cluster must say. */
final class Injection {
    /** How soon the healthy nodes must serve again. */
    static final Duration RECOVERY = Duration.ofSeconds(5);

    /** The same for each flap of a link, and for each of two cuts. */
    private static final Duration RECOVERY_AFTER_CUT = Duration.ofSeconds(2);

    /** Added to the limit for links: a reset, the handshakes of TCP and TLS, and the first message. */
    private static final int LINK_ROUND_TRIPS = 4;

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
    private final List<Integer> spared;
    private final @Nullable Probes probes;
    private final List<Outage> outages = new ArrayList<>();
    private final List<String> misses = new ArrayList<>();
    private final List<Links.Recovery> repairs = new ArrayList<>();

    /**
     * @param spared the nodes that the fault avoids if it can, because the previous one has just hit them
     * @param probes null if the run checks only safety
     */
    Injection(ChaosCluster cluster, Random random, Target target, List<Integer> spared, @Nullable Probes probes) {
        this.cluster = cluster;
        this.random = random;
        this.target = target;
        this.spared = spared;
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
        return orAnother(target.in(cluster));
    }

    /** The same for a fault that needs a leader. */
    int leader() {
        return target == Target.FOLLOWER ? orAnother(cluster.leader()) : victim();
    }

    /** One of these nodes, at random. */
    int anyOf(List<Integer> nodes) {
        int drawn = nodes.get(random.nextInt(nodes.size()));
        return firstNotSpared(drawn, nodes);
    }

    private int orAnother(int node) {
        return firstNotSpared(node, spared.contains(node) ? leaderFirst() : List.of());
    }

    private List<Integer> leaderFirst() {
        return Stream.concat(Stream.of(cluster.leader()), cluster.all().stream())
                .toList();
    }

    private int firstNotSpared(int preferred, List<Integer> others) {
        return Stream.concat(Stream.of(preferred), others.stream())
                .filter(node -> !spared.contains(node))
                .findFirst()
                .orElse(preferred);
    }

    /** The nodes that were sick last; empty if that was true of all or none. */
    List<Integer> lastVictims() {
        List<Integer> healthy = outages.getLast().healthy();
        return cluster.all().stream()
                .filter(node -> !healthy.isEmpty() && !healthy.contains(node))
                .toList();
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
            awaitLinks(System.nanoTime());
            cluster.awaitServing();
        });
    }

    /** Measures how soon the links work again after a repair, which was at this value of {@link System#nanoTime}. */
    void awaitLinks(long repaired) {
        if (probes != null) {
            Links.Recovery links = Links.awaitWorking(cluster, repaired);
            repairs.add(links);
            if (!links.late().isEmpty() && links.time().compareTo(linkLimit()) > 0) {
                misses.add("the links took %d ms after the repair: %s"
                        .formatted(links.time().toMillis(), String.join("; ", links.late())));
            }
        }
    }

    private Duration linkLimit() {
        return Links.LIMIT.plus(cluster.roundTrip().multipliedBy(LINK_ROUND_TRIPS));
    }

    /** How long the links took after each repair. */
    List<Duration> linkRecoveries() {
        return repairs.stream().map(Links.Recovery::time).toList();
    }

    /** Cuts a node off. That takes a command on each node, and the time counts from the last one. */
    void cutOff(int node, Runnable untilRepaired) {
        cluster.network().isolate(node);
        outage(cluster.allExcept(node), RECOVERY_AFTER_CUT, untilRepaired);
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

    /** The health checks and alerts that did not show the fault, and the links that came back late. */
    List<String> misses() {
        return List.copyOf(misses);
    }
}
