package io.craton.hsm.core.health;

import static io.craton.hsm.core.health.HealthTracker.MIN_PATIENCE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.health.Backlog.Work;
import io.craton.hsm.core.health.HealthTracker.Observation;
import io.craton.hsm.core.health.HealthTracker.Verdict;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the trackers of all nodes in step. A report arrives in the round after it was sent. */
class HealthTrackerTest {
    /** The rounds in which a fault must be found: the patience, and two for the reports. */
    private static final int FOUND = MIN_PATIENCE + 2;

    private static final int MINUTE = 240;
    private static final BiPredicate<String, String> NOTHING = (_, _) -> false;

    private List<String> nodes = List.of("n1", "n2", "n3");
    private final Map<String, HealthTracker> trackers = new HashMap<>();
    private final Map<String, Backlog> backlogs = new HashMap<>();
    private Map<String, Verdict> verdicts = Map.of();
    private BiPredicate<String, String> lostOnActorPort = NOTHING;
    private BiPredicate<String, String> lostOnRaftPort = NOTHING;
    private Duration silenceLimit = Duration.ofMillis(650);
    private String leader = "n1";
    private boolean knowsLeader = true;
    private Map<String, List<Integer>> rebuilding = Map.of();

    /** Every node that any round has found unhealthy, or has chosen as a successor. */
    private final Set<String> everUnhealthy = new TreeSet<>();

    private final Set<String> everSuccessor = new TreeSet<>();

    @Test
    void findsNothingWrongWithAHealthyCluster() {
        run(MINUTE);

        assertThat(everUnhealthy).isEmpty();
        assertThat(everSuccessor).isEmpty();
        assertThat(verdicts.values()).allSatisfy(verdict -> {
            assertThat(verdict.fault()).isEmpty();
            assertThat(verdict.cluster().symptoms()).isEmpty();
            assertThat(verdict.fit()).containsExactlyInAnyOrderElementsOf(nodes);
        });
    }

    @ParameterizedTest
    @EnumSource
    void findsANodeWhoseWorkHasStalled(Work work) {
        run(FOUND);
        backlogs.put("n1", new Backlog(work, "g1", 7));

        run(MIN_PATIENCE - 1);
        assertThat(everUnhealthy).isEmpty();

        run(2);
        assertOnlyUnhealthy("n1", work.symptom());
    }

    @Test
    void doesNotMindABacklogThatMoves() {
        for (int position = 0; position < MINUTE; position++) {
            backlogs.put("n1", new Backlog(Work.COMMIT, "g1", position));
            run(1);
        }

        assertThat(everUnhealthy).isEmpty();
    }

    @Test
    void findsANodeWhoseActorPortIsBlocked() {
        run(FOUND);
        lostOnActorPort = (_, to) -> to.equals("n1");
        run(FOUND);
        leader = "n2";

        assertOnlyUnhealthy("n1", "it loses messages to or from n2, n3 on the actor port");
    }

    @Test
    void aLeaderThatNobodyHearsKnowsItWhenTheOthersDoAndLearnsNoPatienceFromIt() {
        run(FOUND);
        backlogs.put("n1", new Backlog(Work.COMMIT, "g1", 7));
        lostOnActorPort = (from, _) -> from.equals("n1");

        run(FOUND);
        assertThat(verdict("n2").cluster().unhealthy()).containsExactly("n1");
        assertThat(verdict("n1").fault()).isPresent();

        leader = "n2";
        backlogs.clear();
        run(1);
        assertThat(verdict("n1").fault()).isPresent();
        assertThat(verdict("n1").report().patience()).isEqualTo(MIN_PATIENCE);
    }

    @Test
    void aNodeKnowsThatItIsCutOffWhenTheOthersDoIfItsLinksFailInOneDirectionAfterTheOther() {
        run(FOUND);
        lostOnActorPort = (from, _) -> from.equals("n1");
        run(MIN_PATIENCE - 1);
        lostOnActorPort = (from, to) -> from.equals("n1") || to.equals("n1");
        run(3);

        assertThat(verdict("n1").fault()).isPresent();
        assertThat(everUnhealthy).containsExactly("n1");
    }

    @Test
    void doesNotTrustALinkBecauseAnOldReportHasArrivedAfterItsRepair() {
        run(FOUND);
        Verdict beforeTheFault = verdict("n1");
        lostOnActorPort = (from, to) -> from.equals("n1") || to.equals("n1");
        run(2 * MIN_PATIENCE);
        lostOnActorPort = (_, to) -> to.equals("n1");
        verdicts = Map.of("n1", beforeTheFault, "n2", verdict("n2"), "n3", verdict("n3"));

        for (int round = 0; round < FOUND; round++) {
            run(1);
            assertThat(verdict("n2").lost()).containsExactly("n1");
        }

        lostOnActorPort = NOTHING;
        run(FOUND);
        assertThat(verdicts.values()).allMatch(verdict -> verdict.lost().isEmpty());
    }

    @Test
    void findsANodeThatSendsNoReports() {
        run(FOUND);
        lostOnActorPort = (from, _) -> from.equals("n1");
        run(FOUND);
        leader = "n2";

        assertOnlyUnhealthy("n1", "it loses messages to or from n2, n3 on the actor port");
    }

    @Test
    void findsANodeThatLosesMessagesInADifferentDirectionOnEachLink() {
        run(MINUTE);
        lostOnActorPort = (from, to) -> Set.of("n2 n1", "n1 n3").contains(from + " " + to);
        run(FOUND + 1);

        assertThat(verdict("n2").cluster().unhealthy()).containsExactly("n1");
        assertThat(verdict("n3").cluster().unhealthy()).containsExactly("n1");
        run(MINUTE);
        assertThat(everSuccessor).isEmpty();
    }

    @Test
    void findsANodeWhoseRaftPortIsBlocked() {
        run(FOUND);
        lostOnRaftPort = (_, to) -> to.equals("n1");
        run(FOUND);
        leader = "n2";

        assertOnlyUnhealthy("n1", "it loses messages to or from n2, n3 on the Raft port");
    }

    @Test
    void reportsNoSymptomOfANodeThatIsGone() {
        run(FOUND);
        cut((a, b) -> a.equals("n3") || b.equals("n3"));
        run(MINUTE);

        assertThat(everUnhealthy).containsExactly("n3");
        assertThat(everSuccessor).isEmpty();
        assertThat(verdict("n1").cluster().symptoms()).isEmpty();
        assertThat(verdict("n3").cluster().symptoms()).containsOnlyKeys("n3");
    }

    @Test
    void handsOverToTheNodeThatReachesBothEndsOfABrokenLink() {
        run(HealthTracker.STEADY_ROUNDS);
        cut((a, b) -> Set.of("n1", "n2").containsAll(List.of(a, b)));
        run(2 * MIN_PATIENCE);
        leader = "n3";
        run(MINUTE);

        assertThat(everUnhealthy).isEmpty();
        assertThat(everSuccessor).containsExactly("n3");
        assertThat(verdict("n1").successor()).contains("n3");
        assertThat(verdict("n2").successor()).contains("n3");
        assertThat(verdicts.values()).allMatch(verdict -> verdict.fault().isEmpty());
        assertThat(verdict("n3").fit()).containsExactly("n3");
        assertThat(verdict("n3").cluster().symptoms())
                .containsOnlyKeys("n1", "n2")
                .containsEntry("n1", "it loses messages to or from n2 on the actor and Raft ports");
    }

    @Test
    void handsOverAsSoonIfTheLastReportOfTheLostNodeHadMissedOneMessage() {
        run(HealthTracker.STEADY_ROUNDS);
        lostOnRaftPort = (from, to) -> from.equals("n3") && to.equals("n1");
        run(1);
        lostOnRaftPort = NOTHING;
        run(1);
        cut((a, b) -> Set.of("n1", "n2").containsAll(List.of(a, b)));
        run(2 * MIN_PATIENCE);

        assertThat(verdict("n2").successor()).contains("n3");
    }

    @Test
    void keepsTheLeaderWhileAFlappingNodeReturnsToOneNodeFirst() {
        run(MINUTE);
        for (int flap = 0; flap < 5; flap++) {
            cut((a, b) -> a.equals("n3") || b.equals("n3"));
            run(4);
            cut((a, b) -> Set.of("n1", "n3").containsAll(List.of(a, b)));
            run(2 * MIN_PATIENCE);
        }

        assertThat(everSuccessor).isEmpty();
    }

    @Test
    void keepsTheLeaderIfNoNodeReachesMoreThanItDoes() {
        nodes = List.of("n1", "n2", "n3", "n4", "n5");
        Set<Set<String>> broken = Set.of(Set.of("n1", "n2"), Set.of("n3", "n4"), Set.of("n3", "n5"));
        run(FOUND);
        cut((a, b) -> broken.contains(Set.of(a, b)));
        run(MINUTE);

        assertThat(verdict("n1").successor()).isEmpty();
    }

    @Test
    void findsTwoUnhealthyNodesOfFive() {
        nodes = List.of("n1", "n2", "n3", "n4", "n5");
        run(FOUND);
        backlogs.put("n1", new Backlog(Work.DISK, "g1", 7));
        lostOnActorPort = (_, to) -> to.equals("n2");
        run(FOUND);

        assertThat(verdict("n5").cluster().unhealthy()).containsExactly("n1", "n2");
    }

    @Test
    void blamesNobodyWithoutAHealthyMajority() {
        run(FOUND);
        backlogs.put("n1", new Backlog(Work.COMMIT, "g1", 7));
        backlogs.put("n2", new Backlog(Work.DISK, "g1", 7));
        run(MINUTE);

        assertThat(everUnhealthy).isEmpty();
        assertThat(verdicts.values()).allMatch(verdict -> verdict.fault().isEmpty());
    }

    @Test
    void keepsAStalledLeaderOnlyInTheGroupsWhereTheOthersCannotElectAnother() {
        rebuilding = Map.of("n2", List.of(1));
        run(FOUND);
        backlogs.put("n1", new Backlog(Work.DISK, "g1", 7));

        run(MINUTE);
        assertThat(verdict("n1").fault()).contains(Work.DISK.symptom());
        assertThat(verdict("n3").cluster().replaceableIn(1)).isEmpty();
        assertThat(verdict("n3").cluster().replaceableIn(2)).containsExactly("n1");

        rebuilding = Map.of();
        run(2);
        assertThat(verdict("n3").cluster().replaceableIn(1)).containsExactly("n1");
    }

    @Test
    void learnsOfAStallFromAnotherNodeIfItMissesTheReports() {
        run(FOUND);
        backlogs.put("n1", new Backlog(Work.COMMIT, "g1", 7));
        lostOnActorPort = (from, to) -> from.equals("n1") && to.equals("n2");

        run(MIN_PATIENCE + 2);

        assertThat(verdict("n2").cluster().unhealthy()).containsExactly("n1");
        assertThat(verdict("n3").cluster().unhealthy()).containsExactly("n1");
    }

    @Test
    void doesNotBelieveOneNodeThatAWorkingNodeHasStalled() {
        run(FOUND);
        HealthReport honest = verdict("n3").report();
        HealthReport accusing = new HealthReport(
                "n3", honest.silences(), honest.unheard(), List.of(), List.of("n1"), MIN_PATIENCE, false, List.of());

        ClusterHealth atN2 = new ClusterHealth(
                verdict("n2").report(), List.of(verdict("n1").report(), accusing), nodes, MIN_PATIENCE);

        assertThat(atN2.unhealthy()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {FOUND, HealthTracker.WARM_UP_ROUNDS})
    void toleratesLongerStallsWhenSeveralDisksAreSlow(int roundsSinceTheStart) {
        run(roundsSinceTheStart);
        stall(2, "n1", "n2");
        stall(MIN_PATIENCE + 2, "n1");

        assertThat(everUnhealthy).isEmpty();
    }

    @Test
    void toleratesLongerStallsOnOverloadedMachines() {
        silenceLimit = Duration.ofSeconds(2);
        run(FOUND);
        stall(MIN_PATIENCE + 2, "n1");

        assertThat(everUnhealthy).isEmpty();
    }

    @Test
    void doesNotLetOneNodeTeachTheOthersPatience() {
        for (int i = 0; i < 10; i++) {
            stall(MIN_PATIENCE - 1, "n1");
        }
        backlogs.put("n1", new Backlog(Work.DISK, "g1", 7));
        run(FOUND);

        assertThat(verdict("n2").cluster().unhealthy()).containsExactly("n1");
    }

    @Test
    void learnsNoPatienceFromANodeThatHasJustStarted() {
        run(HealthTracker.WARM_UP_ROUNDS);
        trackers.remove("n2");
        run(FOUND);
        assertThat(verdicts.values()).allMatch(it -> it.cluster().warmingUp().equals(Set.of("n2")));
        stall(2, "n1", "n2");
        backlogs.put("n1", new Backlog(Work.DISK, "g1", 7));
        run(MIN_PATIENCE + 1);

        assertThat(verdict("n2").cluster().unhealthy()).containsExactly("n1");
        assertThat(verdict("n3").cluster().unhealthy()).containsExactly("n1");
    }

    @Test
    void forgetsLongFaultsWithinSeconds() {
        stall(MINUTE, "n1", "n2");
        run(30);
        backlogs.put("n3", new Backlog(Work.DISK, "g1", 7));
        run(FOUND);

        assertThat(verdict("n1").cluster().unhealthy()).containsExactly("n3");
    }

    @Test
    void findsASilentNodeAsSoonJustAfterAllDisksHaveStalled() {
        run(FOUND);
        stall(MINUTE, "n1", "n2", "n3");
        lostOnActorPort = (from, to) -> from.equals("n1") || to.equals("n1");
        run(FOUND);

        assertThat(verdict("n2").cluster().unhealthy()).containsExactly("n1");
        assertThat(verdict("n3").cluster().unhealthy()).containsExactly("n1");
    }

    @Test
    void toleratesLongerSilencesWhenDisksStaySlow() {
        for (int round = 0; round < MINUTE; round += 5) {
            stall(3, "n1", "n2", "n3");
        }
        lostOnActorPort = (from, _) -> from.equals("n1");
        run(FOUND);

        assertThat(everUnhealthy).isEmpty();
    }

    @Test
    void toleratesLongerSilencesOnOverloadedMachines() {
        run(FOUND);
        silenceLimit = Duration.ofSeconds(2);
        run(2);
        lostOnActorPort = (from, _) -> from.equals("n1");
        run(FOUND);

        assertThat(everUnhealthy).isEmpty();
    }

    @Test
    void letsWorkThatIsSlowOnEveryLeaderFinishInTheEnd() {
        int slow = 2 * MIN_PATIENCE + 2;
        run(FOUND);
        for (String node : List.of("n1", "n2", "n3", "n1")) {
            stall(slow, node);
        }
        everUnhealthy.clear();
        stall(slow, "n2");

        assertThat(everUnhealthy).isEmpty();
    }

    @Test
    void doesNotCountAFlappingNodeAsFit() {
        run(FOUND);
        cut((a, b) -> a.equals("n1") || b.equals("n1"));
        run(MIN_PATIENCE - 1);
        cut(NOTHING);
        run(3);

        assertThat(everUnhealthy).isEmpty();
        assertThat(verdict("n2").fit()).containsExactlyInAnyOrder("n2", "n3");

        run(FOUND);
        assertThat(verdict("n2").fit()).contains("n1");
    }

    private void assertOnlyUnhealthy(String node, String symptom) {
        List<String> others = nodes.stream().filter(it -> !it.equals(node)).toList();
        assertThat(others)
                .allSatisfy(other ->
                        assertThat(verdict(other).cluster().unhealthy()).containsExactly(node));

        run(MINUTE);
        assertThat(everUnhealthy).containsExactly(node);
        assertThat(everSuccessor).isEmpty();
        assertThat(verdict(node).fault()).contains(symptom);
        assertThat(others).map(this::verdict).allSatisfy(verdict -> {
            assertThat(verdict.fault()).isEmpty();
            assertThat(verdict.fit()).containsExactlyInAnyOrderElementsOf(others);
            assertThat(verdict.cluster().symptoms()).isEqualTo(Map.of(node, symptom));
        });

        backlogs.clear();
        cut(NOTHING);
        run(FOUND);
        assertThat(verdict(node).fault()).isEmpty();
        assertThat(verdicts.values())
                .allMatch(verdict -> verdict.cluster().symptoms().isEmpty());
    }

    private void cut(BiPredicate<String, String> links) {
        lostOnActorPort = links;
        lostOnRaftPort = links;
    }

    private void stall(int rounds, String... stalled) {
        List.of(stalled).forEach(node -> backlogs.put(node, new Backlog(Work.DISK, "g1", 7)));
        run(rounds);
        backlogs.clear();
        run(2);
    }

    private Verdict verdict(String node) {
        return requireNonNull(verdicts.get(node));
    }

    @Test
    void aNodeThatKeepsForgettingItsLeaderStillNoticesThatItHasLostIt() {
        run(5);
        lostOnActorPort = (from, to) -> from.equals("n3") || to.equals("n3");

        for (int round = 0; round < 4 * HealthTracker.MIN_PATIENCE; round++) {
            knowsLeader = round % 3 != 0;
            run(1);
        }

        assertThat(verdict("n3").fault()).isPresent();
        assertThat(verdict("n2").fault()).isEmpty();
    }

    private void run(int rounds) {
        for (int i = 0; i < rounds; i++) {
            verdicts = nodes.stream().collect(Collectors.toMap(node -> node, this::round));
            for (Verdict verdict : verdicts.values()) {
                everUnhealthy.addAll(verdict.cluster().unhealthy());
                verdict.successor().ifPresent(everSuccessor::add);
            }
        }
    }

    private Verdict round(String node) {
        List<String> others = nodes.stream().filter(it -> !it.equals(node)).toList();
        return trackers.computeIfAbsent(node, HealthTracker::new)
                .round(new Observation(
                        nodes,
                        others.stream()
                                .filter(from -> verdicts.containsKey(from) && !lostOnActorPort.test(from, node))
                                .map(from -> verdict(from).report())
                                .toList(),
                        others.stream()
                                .filter(from -> !lostOnRaftPort.test(from, node))
                                .collect(Collectors.toSet()),
                        Optional.ofNullable(backlogs.get(node)).stream().toList(),
                        knowsLeader ? Set.of(leader) : Set.of(),
                        silenceLimit,
                        rebuilding.getOrDefault(node, List.of())));
    }
}
