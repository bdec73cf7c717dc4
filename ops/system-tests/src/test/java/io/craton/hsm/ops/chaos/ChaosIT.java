package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.formats.log.Search;
import io.craton.hsm.ops.chaos.BrokenBuild.Mistake;
import io.craton.hsm.ops.chaos.ChaosClients.Token;
import io.craton.hsm.ops.chaos.ChaosClients.Work;
import io.craton.hsm.ops.chaos.ChaosCluster.Setup;
import io.craton.hsm.ops.chaos.ChaosRun.Findings;
import io.craton.hsm.ops.chaos.ChaosRun.Plan;
import io.craton.hsm.ops.chaos.Injection.Target;
import io.craton.hsm.ops.chaos.Observation.Act;
import io.craton.hsm.ops.chaos.Observation.Result;
import io.craton.hsm.ops.chaos.SteadyRun.Condition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a cluster under faults. Each option of {@code bin/chaos} is the property {@code craton.chaos.OPTION}. */
@Tag("own-cluster")
class ChaosIT {
    private static final long SEED = Long.getLong("craton.chaos.seed", System.nanoTime() & 0xffff);
    private static final Duration TIME =
            Duration.ofSeconds(Integer.getInteger("craton.chaos.seconds", Boolean.getBoolean("craton.long") ? 60 : 20));
    private static final int NODES = Integer.getInteger("craton.chaos.nodes", 3);
    private static final @Nullable Integer COUNT = Integer.getInteger("craton.chaos.count");
    private static final Duration DELAY = Duration.ofMillis(Integer.getInteger("craton.chaos.delay", 0));
    private static final List<Condition> STEADY = chosen("steady", Condition.class, List.of());

    /** In {@code bin/test}, other tests take the processors, so that only safety can be checked. */
    private static final boolean IS_REQUESTED = COUNT != null || System.getProperty("craton.chaos.seconds") != null;

    /** Times can be checked only if the applications leave the nodes enough processor time to recover. */
    private static final Duration PAUSE = IS_REQUESTED ? Probe.sharedAmong(NODES, Work.LIGHT) : Work.BUSY;

    private static final boolean IS_STEADY = DELAY.isPositive() || !STEADY.isEmpty();

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration GUESSING = Duration.ofSeconds(90);
    /** How long to wait for an application to leave a failed node before the next node is tried. */
    private static final Duration MOVING = Duration.ofSeconds(15);
    /** About 400 lines of a history. */
    private static final int PROGRESS_BYTES = 24_000;
    /** The number of violations that are printed. The logs contain all of them. */
    private static final int SHOWN = 5;

    private static final int RUNS_PER_MISTAKE = 5;

    /** Comma-separated {@link BrokenBuild.Mistake} names. If set, the run must detect these bugs. */
    private static final String BROKEN =
            System.getProperty("craton.chaos.broken", Boolean.getBoolean("craton.long") ? "all" : "");

    @Test
    void staysLinearizableAndAvailableUnderFaults() throws IOException, InterruptedException {
        assumeTrue(System.getProperty("craton.chaos.broken") == null && !IS_STEADY, "another kind of run was chosen");
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces take root");
        Plan plan = plan();
        boolean canStick = plan.kinds().stream().anyMatch(Fault::needsStuckMethod);
        ChaosCluster cluster = ChaosCluster.start(new Setup(NODES, null, canStick, false, Duration.ZERO));
        try (Probes probes = IS_REQUESTED ? new Probes(cluster) : null;
                ApprovedSigners signers = ApprovedSigners.start(cluster);
                RepeatingClient repeating = RepeatingClient.start(cluster)) {
            System.out.printf("seed %d, %d nodes%n", SEED, NODES);
            if (probes != null) {
                probes.start();
            }
            Findings findings = new ChaosRun(cluster, plan, probes).run();
            print(findings);
            System.out.println(cluster.disks());
            List<String> repetitions = repeating.finish();
            signers.finish();
            assertThat(repetitions).as("repeated changes, seed %d", SEED).isEmpty();
            requireSafety(cluster, findings);
            assertThat(findings.recoveries().misses()).as("seed %d", SEED).isEmpty();
        } finally {
            cluster.logs().keep(ChaosCluster.LOGS);
            cluster.close();
        }
    }

    private static void requireSafety(ChaosCluster cluster, Findings findings) {
        assertThat(findings.violations()).as("seed %d", SEED).isEmpty();
        assertThat(findings.observations().size() - findings.unanswered())
                .isGreaterThan(COUNT == null ? TIME.toSeconds() * 10 : COUNT * 100);
        // In a short run, a single outage can take all the time after the key was generated.
        if (COUNT == null ? TIME.toSeconds() >= 60 : COUNT >= 3) {
            assertThat(findings.observations())
                    .as("signatures of the HSS key")
                    .anyMatch(each -> each.act() == Act.LEAF && each.result() == Result.OK);
        }
        if (cluster.clients().receipts().restored() == 0) {
            receiptsRestoreChanges(cluster, node -> cluster.network().isolate(node));
        }
        System.out.println(cluster.clients().receipts());
        assertThat(destroyedKeySigns(cluster)).isFalse();
        replicasHoldTheSame(cluster);
        everyKeyMadeIsOnRecord(cluster, findings.observations());
        wrongPinsAreCountedTogether(cluster);
    }

    @Test
    void aSlowClusterHasNoElection() {
        assumeTrue(IS_STEADY, "takes minutes: bin/chaos --steady, or --delay");
        ChaosCluster cluster = ChaosCluster.start(new Setup(NODES, null, false, true, DELAY));
        try (Probes probes = new Probes(cluster)) {
            probes.start();
            List<String> misses = new ArrayList<>();
            SteadyRun run = new SteadyRun(cluster, probes);
            for (Condition condition : STEADY.isEmpty() ? List.of(Condition.NONE) : STEADY) {
                misses.addAll(run.run(condition, TIME));
            }
            if (DELAY.isPositive()) {
                misses.addAll(run.measureSites(SEED));
            }
            assertThat(ChaosRun.violations(probes.finish())).isEmpty();
            assertThat(misses).isEmpty();
        } finally {
            cluster.logs().keep(ChaosCluster.LOGS);
            cluster.close();
        }
    }

    @Test
    @Tag("long")
    void sessionObjectsSurviveANodeThatDiesBetweenReplyAndCommit() {
        assumeTrue(!IS_REQUESTED, "bin/chaos only causes the faults it is given");
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces take root");
        ChaosCluster cluster = ChaosCluster.start(Setup.of(NODES));
        try {
            receiptsRestoreChanges(cluster, node -> Fault.killBeforeCommit(cluster, node));
            System.out.println(cluster.clients().receipts());
        } finally {
            cluster.logs().keep(ChaosCluster.LOGS.resolve("before-commit"));
            cluster.close();
        }
    }

    /**
     * Makes one node after another fail under an application that changes session objects, until a receipt has restored
     * a change. Usually the first node is enough.
     */
    private static void receiptsRestoreChanges(ChaosCluster cluster, IntConsumer fail) {
        ChaosClients clients = cluster.clients();
        List<Integer> nodes = cluster.all();
        int client = nodes.getLast();
        Path history = clients.start(
                "session",
                Token.SHARED,
                client,
                nodes.getFirst(),
                new Work(client + 1, SEED, ChaosClients.UNTIL_STOPPED));
        for (int round = 0; round < 2 * nodes.size() && clients.receipts().restored() == 0; round++) {
            awaitProgress(history);
            fail.accept(nodes.get(round % nodes.size()));
            long end = System.nanoTime() + MOVING.toNanos();
            while (clients.receipts().restored() == 0 && System.nanoTime() < end) {
                ChaosCluster.sleep(Duration.ofMillis(100));
            }
            cluster.network().heal();
            cluster.awaitServing();
        }
        awaitProgress(history);
        clients.stop();
        clients.finish(GUESSING);
        assertThat(ChaosRun.violations(ChaosRun.read(history))).isEmpty();
        assertThat(clients.receipts().restored()).isPositive();
    }

    /** Waits until the application has read all keys that it remembers now. */
    private static void awaitProgress(Path history) {
        long before = history.toFile().length();
        await().atMost(GUESSING).until(() -> history.toFile().length() > before + PROGRESS_BYTES);
    }

    /**
     * Cuts off the leader under an application that can only sign there, until the other nodes have destroyed its key.
     * Random faults seldom do this: applications move away, and on a busy machine the fault ends before the key does.
     */
    private static boolean destroyedKeySigns(ChaosCluster cluster) {
        ChaosClients clients = cluster.clients();
        Work work = new Work(2, SEED, ChaosClients.UNTIL_STOPPED);
        int leader = cluster.leader();
        Path signer = clients.start("lease", Token.SHARED, 0, List.of(leader), work);
        awaitCall(signer, call -> call.act() == Act.SIGN && call.result() == Result.OK);

        cluster.network().isolate(leader);
        Path destroyer = clients.start("lease", Token.SHARED, 1, cluster.allExcept(leader), work);
        Observation gone =
                awaitCall(destroyer, call -> call.act() == Act.FIND && call.result() == Result.OK && call.value() == 0);
        awaitCall(signer, call -> call.start() > gone.end());
        cluster.network().heal();
        cluster.awaitServing();
        clients.finish(GUESSING);

        List<Observation> calls = Stream.of(signer, destroyer)
                .flatMap(history -> ChaosRun.read(history).stream())
                .filter(call -> call.label().equals("leased"))
                .toList();
        return !Linearizability.holds(calls);
    }

    private static Observation awaitCall(Path history, Predicate<Observation> wanted) {
        return await().atMost(GUESSING)
                .until(() -> ChaosRun.read(history).stream().filter(wanted).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    /** A fault run is only meaningful if it detects known bugs. */
    @Test
    void detectsInjectedBugs() {
        assumeTrue(!BROKEN.isEmpty(), "takes minutes: bin/chaos --broken all, or bin/test --long");
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces take root");
        List<Mistake> mistakes = BROKEN.equals("all") ? List.of(Mistake.values()) : named(BROKEN, Mistake.class);
        assertThat(mistakes).allSatisfy(ChaosIT::isNoticed);
    }

    /** Whether a fault exposes a bug depends on what the applications do at that moment, so a run may miss it. */
    private static void isNoticed(Mistake mistake) {
        assertThat(LongStream.range(SEED, SEED + RUNS_PER_MISTAKE).anyMatch(seed -> isNoticed(mistake, seed)))
                .as("%s is noticed in one of %d runs from seed %d", mistake, RUNS_PER_MISTAKE, SEED)
                .isTrue();
    }

    private static boolean isNoticed(Mistake mistake, long seed) {
        ChaosCluster cluster = ChaosCluster.start(new Setup(NODES, mistake, false, false, Duration.ZERO));
        try {
            System.out.printf("%s: seed %d, %d nodes%n", mistake, seed, NODES);
            return switch (mistake) {
                case NO_MAJORITY -> faultsExposeABug(cluster, seed, Fault.ISOLATE_LEADER, Fault.MUTE_LEADER);
                case FENCE_OFF -> faultsExposeABug(cluster, seed, Fault.LOSS, Fault.BROKEN_LINK);
                case LEASE_IGNORED -> destroyedKeySigns(cluster);
                case IDS_IGNORED -> repetitionsChangeAgain(cluster);
            };
        } catch (AssertionError e) {
            // Nodes also fail to serve on an overloaded machine, which says nothing about the checker.
            boolean hasForked = cluster.logs().showAFork();
            System.out.printf(
                    "%s: the run did not finish: %s%n", mistake, hasForked ? "the replicas differ" : e.getMessage());
            return hasForked;
        } finally {
            cluster.logs().keep(ChaosCluster.LOGS.resolve(mistake.name()));
            cluster.close();
        }
    }

    /** Needs no fault, because the client also repeats requests that have succeeded. */
    private static boolean repetitionsChangeAgain(ChaosCluster cluster) {
        try (RepeatingClient repeating = RepeatingClient.start(cluster)) {
            return !repeating.finish().isEmpty();
        }
    }

    private static boolean faultsExposeABug(ChaosCluster cluster, long seed, Fault... faults) {
        Plan plan = new Plan(seed, TIME, Integer.MAX_VALUE, List.of(faults), List.of(Target.TOKEN_LEADER), Work.BUSY);
        Findings findings = new ChaosRun(cluster, plan, null).run();
        print(findings);
        return !findings.violations().isEmpty() || replicasDiffer(cluster);
    }

    private static boolean replicasDiffer(ChaosCluster cluster) {
        try {
            replicasHoldTheSame(cluster);
            return false;
        } catch (AssertionError | ConditionTimeoutException e) {
            System.out.printf("the replicas differ: %s%n", e.getMessage());
            return true;
        }
    }

    /** The cluster is idle, so all replicas must reach the same index and state. */
    private static void replicasHoldTheSame(ChaosCluster cluster) {
        await().atMost(SOON).untilAsserted(() -> {
            List<List<String>> states = cluster.all().stream()
                    .map(node -> cluster.report(node).orElseThrow().groups().stream()
                            .map(group -> group.group() + " " + group.changedIndex() + " " + group.digest())
                            .toList())
                    .toList();
            assertThat(Set.copyOf(states)).hasSize(1);
            assertThat(states.getFirst()).hasSizeGreaterThan(1).allMatch(state -> !state.contains(" -1 "));
        });
    }

    /** Every acknowledged key is in the audit log of the node that replied, despite the faults. */
    private static void everyKeyMadeIsOnRecord(ChaosCluster cluster, List<Observation> observations) {
        // The handle of a token object is twice its number.
        Set<String> made = observations.stream()
                .filter(each -> each.label().equals("made") && each.result() == Result.OK)
                .map(each -> String.valueOf(each.value() << 1))
                .collect(Collectors.toSet());
        assertThat(made).isNotEmpty();
        Optional<List<Path>> logs = cluster.auditLogs();
        if (logs.isEmpty()) {
            System.out.println("the audit log of a node was lost with its disk, so records are not compared with keys");
            return;
        }
        Set<String> recorded = new HashSet<>();
        try {
            for (String operation : List.of("CreateObject", "GenerateKeyPair")) {
                new Search(null, null, null, operation, "Success", null, null, Search.Names.ANY)
                        .in(logs.get(), record -> recorded.addAll(record.objects()) || true);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(recorded).containsAll(made);
        System.out.printf("%d keys were made, and each is on record%n", made.size());
    }

    /**
     * Tries wrong PINs on all nodes while the leader is killed. Each attempt counts once, and then the PIN is locked.
     */
    private static void wrongPinsAreCountedTogether(ChaosCluster cluster) {
        Work work = new Work(cluster.all().getLast(), SEED, GUESSING);
        List<Path> histories = cluster.all().stream()
                .map(node -> cluster.clients().start("guess", Token.GUESSED, node - 1, node, work))
                .toList();
        ChaosCluster.sleep(Duration.ofSeconds(3));
        Fault.killAndStart(cluster, cluster.leader(), Duration.ofMillis(new Random(SEED).nextInt(1_000, 9_000)));
        cluster.clients().finish(GUESSING.plusMinutes(1));
        List<List<Observation>> seen = histories.stream().map(ChaosRun::read).toList();
        List<Observation> all = seen.stream().flatMap(List::stream).toList();
        System.out.printf(
                "wrong PINs: %d looked at, %d without an answer, then locked%n",
                all.stream()
                        .filter(each -> each.act() == Act.TRY && each.result() == Result.OK)
                        .count(),
                all.stream().filter(each -> each.result() == Result.UNKNOWN).count());
        assertThat(Linearizability.holds(all)).as(all.toString()).isTrue();
        assertThat(seen)
                .as("the right PIN, afterwards, is not looked at")
                .allSatisfy(each -> assertThat(each.getLast().act()).isEqualTo(Act.STANDING));
    }

    private static Plan plan() {
        List<Fault> usual = List.copyOf(EnumSet.complementOf(EnumSet.of(Fault.EXCHANGE)));
        return new Plan(
                SEED,
                COUNT == null ? TIME : ChaosClients.UNTIL_STOPPED,
                COUNT == null ? Integer.MAX_VALUE : COUNT,
                chosen("faults", Fault.class, usual),
                chosen("target", Target.class, List.of(Target.values())),
                PAUSE);
    }

    private static <E extends Enum<E>> List<E> chosen(String option, Class<E> type, List<E> otherwise) {
        String names = System.getProperty("craton.chaos." + option, "");
        return names.isEmpty() ? otherwise : named(names, type);
    }

    private static <E extends Enum<E>> List<E> named(String chosen, Class<E> type) {
        return Stream.of(chosen.split(","))
                .map(name -> Enum.valueOf(type, name.toUpperCase(Locale.ROOT).replace('-', '_')))
                .toList();
    }

    private static void print(Findings findings) {
        Map<String, Long> calls = findings.observations().stream()
                .collect(Collectors.groupingBy(each -> each.act().word(), TreeMap::new, Collectors.counting()));
        System.out.printf(
                "%d calls %s, %d of them with an error; violations: %d %s%n",
                findings.observations().size(),
                calls,
                findings.unanswered(),
                findings.violations().size(),
                findings.violations());
        findings.violations().stream().limit(SHOWN).forEach(label -> {
            System.out.println("what was seen of " + label + ", in ms:");
            findings.of(label).forEach(System.out::println);
        });
    }
}
