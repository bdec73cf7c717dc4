package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.chaos.ChaosRun.Plan;
import io.craton.hsm.ops.chaos.Injection.Target;
import io.craton.hsm.ops.chaos.Step.Task;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the probes on a cluster in which nothing is broken. No group may have an election meanwhile. */
final class SteadyRun {
    /** What makes all nodes slow. */
    enum Condition {
        NONE,
        OVERLOAD,
        SLOW_DISK
    }

    private static final int BUSY_LOOPS_PER_PROCESSOR = 4;
    private static final Duration SLOW_SYNC = Duration.ofMillis(500);
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /** After the start, each group moves to its preferred leader, and repeats a failed attempt after a minute. */
    private static final Duration SETTLED = Duration.ofSeconds(70);

    private static final Duration SETTLING = Duration.ofMinutes(10);

    private final ChaosCluster cluster;
    private final Probes probes;

    /** The highest term of each group that a node has reported. */
    private final Map<String, Long> terms = new TreeMap<>();

    SteadyRun(ChaosCluster cluster, Probes probes) {
        this.cluster = cluster;
        this.probes = probes;
    }

    /** Prints the latencies, and returns the elections and the probes that were never served. */
    List<String> run(Condition condition, Duration time) {
        awaitSettledLeaders(time.compareTo(SETTLED) < 0 ? time : SETTLED);
        System.out.printf(
                "%s for %d s from %s; n%d leads the token, and n%d leads meta%n",
                condition,
                time.toSeconds(),
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                cluster.leader(ChaosCluster.TOKEN_GROUP),
                cluster.leader("meta"));
        List<String> misses = new ArrayList<>();
        long start = System.nanoTime();
        Runnable end = begin(condition, time);
        try {
            while (System.nanoTime() - start < time.toNanos()) {
                ChaosCluster.sleep(INTERVAL);
                misses.addAll(elections());
            }
        } finally {
            end.run();
        }
        List<Step> steps =
                probes.steps().stream().filter(step -> step.end() > start).toList();
        steps.stream()
                .filter(step -> step.task() == Task.UNFINISHED && step.start() < start)
                .forEach(step -> misses.add("n" + step.node() + " " + step.client() + " was never served"));
        // An overloaded node may not have reported its latest term.
        cluster.awaitServing();
        misses.addAll(elections());
        misses.addAll(probes.takeRejections());
        printLatencies(steps);
        if (cluster.roundTrip().isPositive()) {
            System.out.println();
            ChangeLatencies.table(steps, cluster.network()::site, cluster.roundTrip())
                    .forEach(System.out::println);
        }
        return misses;
    }

    /** Measures the real round trip, the loss of each leader's site, and how long a node takes to join. */
    List<String> measureSites(long seed) {
        List<Double> millis = cluster.network().roundTrips(1, cluster.all().getLast());
        double median = millis.get(millis.size() / 2);
        System.out.printf(
                Locale.ROOT,
                "round trip between sites: median %.1f ms, from %.1f to %.1f%n",
                median,
                millis.getFirst(),
                millis.getLast());
        assertThat(median)
                .as("the measured round trip")
                .isGreaterThan(0.9 * cluster.roundTrip().toMillis());

        List<Target> leaders = List.of(Target.TOKEN_LEADER, Target.META_LEADER);
        Plan losses = new Plan(
                seed, ChaosClients.UNTIL_STOPPED, leaders.size(), List.of(Fault.SITE_LOSS), leaders, Duration.ZERO);
        Recoveries recoveries = new ChaosRun(cluster, losses, probes).injectFaults();
        recoveries.print();

        int joining = cluster.prepareNode();
        System.out.printf(
                "n%d joined in %d ms%n", joining, cluster.join(joining, 1).toMillis());
        return recoveries.misses();
    }

    private void awaitSettledLeaders(Duration quiet) {
        long start = System.nanoTime();
        long changed = start;
        while (System.nanoTime() - changed < quiet.toNanos()) {
            if (System.nanoTime() - start > SETTLING.toNanos()) {
                throw new AssertionError("the leaders keep changing");
            }
            changed = elections().isEmpty() ? changed : System.nanoTime();
            ChaosCluster.sleep(INTERVAL);
        }
    }

    /** The changes of terms since the last call. */
    private List<String> elections() {
        List<String> changes = new ArrayList<>();
        for (int node : cluster.all()) {
            for (NodeReport.Group group :
                    cluster.report(node).map(NodeReport::groups).orElse(List.of())) {
                if (group.term() > terms.getOrDefault(group.group(), -1L)) {
                    terms.put(group.group(), group.term());
                    changes.add(group.group() + " is in term " + group.term() + " at "
                            + Instant.now().truncatedTo(ChronoUnit.SECONDS));
                }
            }
        }
        changes.forEach(change -> System.out.println("  " + change));
        return changes;
    }

    /** Returns what ends the condition. */
    private Runnable begin(Condition condition, Duration time) {
        return switch (condition) {
            case NONE -> () -> {};
            case OVERLOAD -> {
                List<Process> loops = Stream.generate(() -> busyLoop(time))
                        .limit((long) BUSY_LOOPS_PER_PROCESSOR
                                * Runtime.getRuntime().availableProcessors())
                        .toList();
                yield () -> loops.forEach(Process::destroy);
            }
            case SLOW_DISK -> {
                cluster.all().forEach(node -> cluster.words(node).syncTakes(SLOW_SYNC));
                yield () -> cluster.all().forEach(node -> cluster.words(node).syncTakes(Duration.ZERO));
            }
        };
    }

    /** Like a node, each loop has a session of its own, because Linux can share the processors out by session. */
    private static Process busyLoop(Duration time) {
        String seconds = String.valueOf(time.plus(INTERVAL).toSeconds());
        try {
            return new ProcessBuilder("setsid", "timeout", seconds, "sha256sum", "/dev/zero").start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void printLatencies(List<Step> steps) {
        Map<String, List<Step>> rows = steps.stream()
                .filter(step -> step.task() != Task.UNFINISHED)
                .collect(Collectors.groupingBy(
                        step -> step.client() + " " + step.task(), TreeMap::new, Collectors.toList()));
        List<Integer> nodes = cluster.all();
        System.out.println("| median / longest in ms |"
                + nodes.stream().map(node -> " n" + node + " |").collect(Collectors.joining()));
        System.out.println("|---".repeat(nodes.size() + 1) + "|");
        rows.forEach((name, row) -> System.out.println(
                "| " + name + " |" + nodes.stream().map(node -> cell(row, node)).collect(Collectors.joining())));
    }

    private static String cell(List<Step> row, int node) {
        List<Double> millis = row.stream()
                .filter(step -> step.node() == node)
                .map(step -> step.duration().toNanos() / 1e6)
                .sorted()
                .toList();
        return millis.isEmpty()
                ? " none |"
                : String.format(Locale.ROOT, " %.1f / %.0f |", millis.get(millis.size() / 2), millis.getLast());
    }
}
