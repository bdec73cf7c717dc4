package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.chaos.ChaosClients.Token;
import io.craton.hsm.ops.chaos.Observation.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs clients while injecting faults chosen from a seed, then checks what the clients observed. */
final class ChaosRun {
    private static final int CLIENTS = 6;
    private static final Duration ROUND = Duration.ofSeconds(2);
    /** Longer than a lease, so that a delay is not attributed to the next fault. */
    private static final Duration CALM = Duration.ofSeconds(6);

    /** The least time from the moment when all nodes serve again to the next fault. */
    private static final Duration SHORTEST_GAP = Duration.ofSeconds(2);

    /** Self-tests and the first HSS key overload the nodes, which then wait longer before they replace a leader. */
    private static final Duration WARM_UP = Duration.ofSeconds(40);

    /**
     * @param observations everything that clients observed, including the final reads
     * @param recoveries empty for a run without probes
     * @param violations the labels whose observations are not linearizable
     */
    record Findings(List<Observation> observations, Recoveries recoveries, List<String> violations) {
        /** Calls that ended with an error. */
        long unanswered() {
            return observations.stream()
                    .filter(each -> each.result() == Result.UNKNOWN)
                    .count();
        }

        /** The observations of a label, with times in milliseconds since the first call. */
        List<String> of(String label) {
            long begin =
                    observations.stream().mapToLong(Observation::start).min().orElse(0);
            return observations.stream()
                    .filter(each -> each.label().equals(label))
                    .sorted(Comparator.comparingLong(Observation::start))
                    .map(each -> "%9.1f %9.1f %s %x %s"
                            .formatted(
                                    (each.start() - begin) / 1e6,
                                    (each.end() - begin) / 1e6,
                                    each.act().word(),
                                    each.value(),
                                    each.result()))
                    .toList();
        }
    }

    /** @param end when all nodes served again */
    private record InjectedFault(Fault fault, long start, long end, List<Integer> victims) {}

    /**
     * The run ends after {@code time} or after {@code count} faults, whichever comes first.
     *
     * @param targets each kind of fault is aimed at these in turn
     * @param pause between the calls of the applications
     */
    record Plan(
            long seed, Duration time, int count, List<Fault> kinds, List<Injection.Target> targets, Duration pause) {}

    private final ChaosCluster cluster;
    private final Plan plan;
    private final @Nullable Probes probes;
    private final Recoveries recoveries = new Recoveries();
    private final List<InjectedFault> injected = new ArrayList<>();

    /** @param probes running probes, or null to check only safety */
    ChaosRun(ChaosCluster cluster, Plan plan, @Nullable Probes probes) {
        this.cluster = cluster;
        this.plan = plan;
        this.probes = probes;
    }

    Findings run() {
        long start = System.nanoTime();
        List<Path> histories = startApplications();
        List<Observation> all = new ArrayList<>();
        AssertionError stuck = null;
        try (RoamingClient roaming =
                RoamingClient.start(cluster, plan.seed(), plan.pause().multipliedBy(3))) {
            try {
                ChaosCluster.sleep(warmUp());
                injectFaults();
            } catch (AssertionError e) {
                stuck = e;
            }
            all.addAll(roaming.finish());
        }
        if (probes != null) {
            recoveries.print();
            all.addAll(probes.finish());
        }
        cluster.clients().stop();
        cluster.clients().finish(Duration.ofMinutes(2));
        int rounds = (int) ((System.nanoTime() - start) / ROUND.toNanos()) + 1;
        histories.forEach(each -> all.addAll(read(each)));
        cluster.clients().hoardings().forEach(each -> all.addAll(read(each)));
        List<String> violations = violations(all);
        // A violation is more informative than a node that fails to recover or respond.
        if (violations.isEmpty()) {
            if (stuck != null) {
                throw stuck;
            }
            assertThat(cluster.logs().outOfMemory()).isEmpty();
            requireSignatures(injected, all);
            cluster.all().forEach(node -> all.addAll(read(cluster.clients().look(node, CLIENTS, rounds))));
            violations = violations(all);
        }
        return new Findings(all, recoveries, violations);
    }

    private List<Path> startApplications() {
        ChaosClients clients = cluster.clients();
        ChaosClients.Work work = new ChaosClients.Work(CLIENTS, plan.seed(), ChaosClients.UNTIL_STOPPED, plan.pause());
        List<Path> histories = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            int first = 1 + client % cluster.all().size();
            histories.add(clients.start("work", Token.SHARED, client, first, work));
        }
        for (String task : List.of("sign", "session")) {
            cluster.all().forEach(node -> histories.add(clients.start(task, Token.SHARED, node - 1, node, work)));
        }
        // A node's first HSS signature takes a processor for a second. If times count, it must not fall into a fault.
        for (int node : cluster.all()) {
            histories.add(
                    probes == null
                            ? clients.start("leaves", Token.SHARED, node - 1, node, work)
                            : clients.start("leaves", Token.SHARED, node - 1, List.of(node), work));
        }
        histories.add(clients.start("login", Token.LOGINS, 0, 1, work));
        return histories;
    }

    /** Faults before the first signature or after the last call are left out, because nobody tried to sign. */
    private static void requireSignatures(List<InjectedFault> injected, List<Observation> all) {
        List<Observation> signatures = all.stream()
                .filter(each -> each.act() == Observation.Act.SIGN && each.result() == Result.OK)
                .toList();
        long first = signatures.stream().mapToLong(Observation::end).min().orElse(Long.MAX_VALUE);
        long last = all.stream().mapToLong(Observation::start).max().orElseThrow();
        assertThat(injected)
                .as("faults during which no application signed")
                .filteredOn(
                        during -> during.fault().requiresSignatures() && during.start() > first && during.end() < last)
                .filteredOn(during -> signatures.stream()
                        .noneMatch(each -> each.start() > during.start() && each.end() < during.end()))
                .isEmpty();
    }

    /** Injects every kind of fault once before repeating any, and returns the recoveries. */
    Recoveries injectFaults() {
        // Unmixed, neighbouring seeds would all begin with the same fault.
        Random random = new Random(new SplittableRandom(plan.seed()).nextLong());
        List<Fault> left = new ArrayList<>();
        Map<Fault, Integer> turns = new EnumMap<>(Fault.class);
        long end = System.nanoTime() + plan.time().toNanos();
        while (System.nanoTime() < end && injected.size() < plan.count()) {
            if (left.isEmpty()) {
                left.addAll(plan.kinds());
            }
            Fault fault = left.remove(random.nextInt(left.size()));
            int turn = turns.merge(fault, random.nextInt(plan.targets().size()), (last, _) -> last + 1);
            inject(fault, plan.targets().get(turn % plan.targets().size()), random);
        }
        if (probes != null) {
            probes.endMovingClients();
        }
        return recoveries;
    }

    /** The pause after all nodes have started. */
    private Duration warmUp() {
        return probes == null ? CALM : WARM_UP;
    }

    /**
     * Every second fault begins a few seconds after the previous one was repaired, and on another node. It finds what
     * that one has left behind. The others wait until no alert is left.
     */
    private void inject(Fault fault, Injection.Target target, Random random) {
        Duration gap = Duration.ofMillis(random.nextLong(SHORTEST_GAP.toMillis(), CALM.toMillis()));
        boolean followsClosely = injected.size() % 2 == 1;
        if (probes != null) {
            prepare(probes, followsClosely);
        }
        String name = (injected.size() + 1) + ". " + fault.option();
        List<Integer> spared = followsClosely ? injected.getLast().victims() : List.of();
        System.out.printf(
                "%s (%s), aimed at %s%s%n",
                name, fault.words(), target, followsClosely ? ", soon after the last one and not at " + spared : "");
        Injection injection = new Injection(cluster, random, target, spared, probes);
        List<Process> before = cluster.processes();
        long start = System.nanoTime();
        fault.inject(injection);
        cluster.awaitServing();
        if (probes != null && fault.damagesAFile()) {
            injection.lastVictims().forEach(node -> Symptoms.awaitScrubbed(probes, node));
        }
        injected.add(new InjectedFault(fault, start, System.nanoTime(), injection.lastVictims()));
        if (Collections.disjoint(before, cluster.processes())) {
            ChaosCluster.sleep(warmUp());
        } else {
            // The first scrub of a node that has started may find damage meanwhile.
            ChaosCluster.sleep(followsClosely || !before.equals(cluster.processes()) ? CALM : gap);
        }
        cluster.awaitServing();
        if (probes != null) {
            recoveries.add(name, fault, injection, probes);
        }
    }

    private void prepare(Probes running, boolean followsClosely) {
        if (followsClosely) {
            Symptoms.awaitRebuilt(running, cluster.leader());
        } else {
            running.endMovingClients();
            Symptoms.awaitNone(running, cluster.all());
            running.startMovingClients();
        }
    }

    /** Leaves out a last line that a running client has not finished. */
    static List<Observation> read(Path history) {
        try {
            String text = Files.readString(history);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(Observation::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The labels whose observations are not linearizable. */
    static List<String> violations(List<Observation> all) {
        Map<String, List<Observation>> byLabel =
                all.stream().collect(Collectors.groupingBy(Observation::label, TreeMap::new, Collectors.toList()));
        return byLabel.entrySet().stream()
                .filter(entry -> !Linearizability.holds(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
