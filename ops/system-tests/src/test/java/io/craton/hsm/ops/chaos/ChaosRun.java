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
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Runs clients while injecting faults chosen from a seed, then checks what the clients observed. */
final class ChaosRun {
    private static final int CLIENTS = 6;
    private static final Duration ROUND = Duration.ofSeconds(2);
    /** Longer than a lease, so that a delay is not attributed to the next fault. */
    private static final Duration CALM = Duration.ofSeconds(6);

    /**
     * @param observations everything that clients observed, including the final reads
     * @param pauses for each injected fault, the longest time in milliseconds that any client went without a successful
     *     reply, measured until six seconds after all nodes served again
     * @param violations the labels whose observations are not linearizable
     */
    record Findings(List<Observation> observations, Map<Fault, List<Long>> pauses, List<String> violations) {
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

    private record InjectedFault(Fault fault, long start, long end) {}

    private final ChaosCluster cluster;
    private final long seed;
    private final Duration time;
    private final List<Fault> kinds;

    ChaosRun(ChaosCluster cluster, long seed, Duration time, List<Fault> kinds) {
        this.cluster = cluster;
        this.seed = seed;
        this.time = time;
        this.kinds = kinds;
    }

    Findings run() {
        ChaosClients.Work work = new ChaosClients.Work(CLIENTS, seed, time);
        List<Path> ofWorkers = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            int first = 1 + client % cluster.all().size();
            ofWorkers.add(cluster.clients().start("work", Token.SHARED, client, first, work));
        }
        List<Path> ofOthers = new ArrayList<>();
        cluster.all()
                .forEach(node -> ofOthers.add(cluster.clients().start("sign", Token.SHARED, node - 1, node, work)));
        cluster.all()
                .forEach(node -> ofOthers.add(cluster.clients().start("session", Token.SHARED, node - 1, node, work)));
        cluster.all()
                .forEach(node -> ofOthers.add(cluster.clients().start("leaves", Token.SHARED, node - 1, node, work)));
        ofOthers.add(cluster.clients().start("login", Token.LOGINS, 0, 1, work));
        List<Observation> all = new ArrayList<>();
        List<InjectedFault> injected = new ArrayList<>();
        AssertionError stuck = null;
        try (RoamingClient roaming = RoamingClient.start(cluster, seed)) {
            try {
                inject(injected);
            } catch (AssertionError e) {
                stuck = e;
            }
            all.addAll(roaming.finish());
        }
        cluster.clients().finish(time.plusMinutes(2));
        List<List<Observation>> workers = ofWorkers.stream().map(ChaosRun::read).toList();
        workers.forEach(all::addAll);
        ofOthers.forEach(each -> all.addAll(read(each)));
        cluster.clients().hoardings().forEach(each -> all.addAll(read(each)));
        List<String> violations = violations(all);
        // A violation is more informative than a node that fails to recover or respond.
        if (violations.isEmpty()) {
            if (stuck != null) {
                throw stuck;
            }
            assertThat(cluster.outOfMemory()).isEmpty();
            requireSignatures(injected, all);
            lookAtEveryNode(all);
            violations = violations(all);
        }
        return new Findings(all, pauses(injected, workers), violations);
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
                        .noneMatch(each -> each.start() > during.start() && each.end() < during.end() - CALM.toNanos()))
                .isEmpty();
    }

    private void lookAtEveryNode(List<Observation> all) {
        int rounds = (int) (time.toMillis() / ROUND.toMillis()) + 1;
        for (int node : cluster.all()) {
            all.addAll(read(cluster.clients().look(node, CLIENTS, rounds)));
        }
    }

    /** Injects every kind of fault once before repeating any. */
    private void inject(List<InjectedFault> injected) {
        // Unmixed, neighbouring seeds would all begin with the same fault.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Fault> left = new ArrayList<>();
        long end = System.nanoTime() + time.toNanos();
        ChaosCluster.sleep(CALM);
        while (System.nanoTime() < end) {
            if (left.isEmpty()) {
                left.addAll(kinds);
            }
            Fault fault = left.remove(random.nextInt(left.size()));
            System.out.printf("%d. %s ...%n", injected.size() + 1, fault.words());
            long start = System.nanoTime();
            fault.inject(cluster, random);
            cluster.awaitServing();
            ChaosCluster.sleep(CALM);
            // The first scrub of a node may have found damage meanwhile.
            cluster.awaitServing();
            injected.add(new InjectedFault(fault, start, System.nanoTime()));
        }
    }

    static List<Observation> read(Path history) {
        try {
            return Files.readAllLines(history).stream().map(Observation::parse).toList();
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

    /** System.nanoTime and the clients' CLOCK_MONOTONIC are the same clock. */
    private static Map<Fault, List<Long>> pauses(List<InjectedFault> injected, List<List<Observation>> ofClients) {
        Map<Fault, List<Long>> pauses = new EnumMap<>(Fault.class);
        for (InjectedFault each : injected) {
            long longest = ofClients.stream()
                    .mapToLong(client -> longestPause(client, each))
                    .max()
                    .orElse(0);
            pauses.computeIfAbsent(each.fault(), _ -> new ArrayList<>())
                    .add(Duration.ofNanos(longest).toMillis());
        }
        return pauses;
    }

    private static long longestPause(List<Observation> client, InjectedFault during) {
        long longest = 0;
        long last = during.start();
        for (Observation each : client) {
            if (each.result() != Result.UNKNOWN && each.end() > during.start() && last < during.end()) {
                longest = Math.max(longest, Math.min(each.end(), during.end()) - last);
                last = each.end();
            }
        }
        return longest;
    }
}
