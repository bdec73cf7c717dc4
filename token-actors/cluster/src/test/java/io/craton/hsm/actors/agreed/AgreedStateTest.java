package io.craton.hsm.actors.agreed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.actors.edge.FakeCluster.Added;
import io.craton.hsm.actors.edge.FakeCluster.Tally;
import io.craton.hsm.actors.edge.LostReply;
import io.craton.hsm.actors.journal.RecentChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(FakeCluster.Shared.class)
class AgreedStateTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final FakeCluster cluster;

    AgreedStateTest(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** Adds one and returns the new sum. */
    private long addOne(String node) throws AgreedState.UnavailableException {
        return cluster.tally(node).change(PATIENCE, tally -> new Change<>(List.of(new Added(1)), tally.sum() + 1));
    }

    private long sumOn(String node) throws AgreedState.UnavailableException {
        return cluster.tally(node).read(PATIENCE).sum();
    }

    @Test
    void isTheSameOnEveryNodeAndUnderEveryLeader() throws Exception {
        long before = sumOn("n1");
        assertThat(addOne("n2")).isEqualTo(before + 1);
        cluster.leadElsewhereThan("n1");
        assertThat(sumOn("n1")).isEqualTo(before + 1);
        assertThat(addOne("n3")).isEqualTo(before + 2);
        for (String node : FakeCluster.NODES) {
            assertThat(sumOn(node)).isEqualTo(before + 2);
        }
    }

    /** Each concurrent change is decided on the state that it is applied to, so every sum is returned exactly once. */
    @Test
    void losesNoChangeWhenAllNodesChangeItAtOnce() throws Exception {
        long before = sumOn("n1");
        List<Future<Long>> sums = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 30; i++) {
                String node = FakeCluster.NODES.get(i % 3);
                sums.add(threads.submit(() -> addOne(node)));
            }
        }
        List<Long> answered = new ArrayList<>();
        for (Future<Long> sum : sums) {
            answered.add(sum.get());
        }
        assertThat(answered)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(before + 1, before + 30).boxed().toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void makesAChangeOnceIfItsReplyIsLostAndAnotherLeaderHasChangedTheState(boolean isSnapshotTaken) throws Exception {
        cluster.consensus().lead("n1");
        long before = sumOn("n2");

        long answer = LostReply.of(cluster.consensus(), "tally", () -> addOne("n2"), () -> {
            cluster.consensus().lead("n3");
            if (isSnapshotTaken) {
                cluster.tally("n3").renew(PATIENCE, _ -> List.of(new Added(1)));
                cluster.consensus().lead("n3");
                return true;
            }
            return addOne("n3");
        });

        assertThat(answer).isEqualTo(before + 1);
        assertThat(sumOn("n1")).isEqualTo(before + 2);
    }

    @Test
    void doesNotTakeTheIdenticalChangeOfAnotherNodeForItsOwn() throws Exception {
        cluster.consensus().lead("n1");
        long before = sumOn("n2");
        cluster.consensus().cut("n2");
        OutcomeCheck neverSent;
        try {
            neverSent = unansweredChange("n2", Duration.ofMillis(1));
        } finally {
            cluster.consensus().heal("n2");
        }

        assertThat(addOne("n1")).isEqualTo(before + 1);

        await().atMost(PATIENCE).until(() -> neverSent.isMade().equals(Optional.of(false)));
    }

    @Test
    @Tag("full")
    void reportsAnUnknownOutcomeInsteadOfRepeatingAChangeThatTheLeaderHasForgotten() throws Exception {
        cluster.consensus().lead("n1");
        long before = sumOn("n2");
        sumOn("n3");

        assertThatThrownBy(() -> LostReply.of(cluster.consensus(), "tally", () -> addOne("n2"), () -> {
                    cluster.consensus().lead("n1");
                    for (int i = 0; i < RecentChanges.MAX_CHANGES; i++) {
                        addOne("n1");
                    }
                    return true;
                }))
                .hasMessageEndingWith("has changed too often to tell whether this change was made");

        assertThat(addOne("n3")).as("from an equally old version").isEqualTo(before + RecentChanges.MAX_CHANGES + 2);
    }

    @Test
    void isFollowedWithoutALeaderUntilItChanges() throws Exception {
        AgreedState<Tally, Added> tally = cluster.tally("n1");
        long before = sumOn("n1");
        assertThat(tally.follow(PATIENCE).sum()).isEqualTo(before);
        assertThat(isKnownWithoutALeader(tally)).isTrue();
        assertThat(addOne("n2")).isEqualTo(before + 1);
        assertThat(tally.follow(PATIENCE).sum()).isEqualTo(before + 1);
    }

    @Test
    void passesOnOnlyItsOwnChanges() throws Exception {
        AtomicInteger told = new AtomicInteger();
        Runnable listener = cluster.tally("n1").onlyOwnChanges(told::incrementAndGet);

        listener.run();
        listener.run();
        assertThat(told).hasValue(1);

        addOne("n1");
        listener.run();
        assertThat(told).hasValue(2);
    }

    @Test
    void isRefreshedWithoutATransferUntilItChanges() throws Exception {
        AgreedState<Tally, Added> tally = cluster.tally("n1");
        Tally before = tally.read(PATIENCE);
        assertThat(tally.refresh(PATIENCE)).isSameAs(before);
        addOne("n2");
        assertThat(tally.refresh(PATIENCE).sum()).isEqualTo(before.sum() + 1);
    }

    private boolean isKnownWithoutALeader(AgreedState<Tally, Added> tally) {
        cluster.consensus().cut("n1");
        try {
            tally.follow(Duration.ofMillis(1));
            return true;
        } catch (AgreedState.UnavailableException e) {
            return false;
        } finally {
            cluster.consensus().heal("n1");
        }
    }

    @Test
    void isRenewedByAnEventThatChangesNothing() throws Exception {
        long before = addOne("n2");
        cluster.tally("n1").renew(PATIENCE, tally -> List.of(new Added(0)));
        assertThat(sumOn("n3")).isEqualTo(before);
        assertThat(addOne("n3")).isEqualTo(before + 1);
    }

    @Test
    void whatChangesNothingIsDecidedOnTheLatestState() throws Exception {
        long before = sumOn("n1");
        addOne("n2");
        assertThat(cluster.tally("n1").<Long>change(PATIENCE, tally -> new Change<>(List.of(), tally.sum())))
                .isEqualTo(before + 1);
    }

    @Test
    void reportsARejectedEventAsRejectedAndKeepsTheState() throws Exception {
        cluster.consensus().lead("n1");
        for (String node : List.of("n1", "n2")) {
            AgreedState<Tally, Duration> unbound = cluster.agreed(node, FakeCluster.UNBOUND);
            assertThatThrownBy(() -> unbound.change(PATIENCE, _ -> new Change<>(List.of(Duration.ofSeconds(1)), true)))
                    .isInstanceOf(AgreedState.UnavailableException.class)
                    .hasMessageStartingWith("the journal rejected the change to the cluster state \"unbound\"");
            assertThat(unbound.read(PATIENCE).sum()).isZero();
        }
    }

    @Test
    void readsAStateAtTheSizeLimitAndReportsALargerOneAsTooLarge() throws Exception {
        cluster.consensus().lead("n1");
        // Asked at the leader: on a busy machine, sending 900 KiB to another node takes longer than one attempt.
        AgreedState<Tally, Added> sized = cluster.agreed("n1", FakeCluster.SIZED);
        sized.change(PATIENCE, _ -> new Change<>(List.of(new Added(AgreedReply.MAX_STATE_BYTES)), true));
        assertThat(sized.read(PATIENCE).sum()).isEqualTo(AgreedReply.MAX_STATE_BYTES);

        sized.change(PATIENCE, _ -> new Change<>(List.of(new Added(1)), true));

        assertThatThrownBy(() -> sized.read(PATIENCE))
                .isInstanceOf(AgreedState.UnavailableException.class)
                .hasMessage("the cluster state \"sized\" exceeds the size limit of 900 KiB");
    }

    @Test
    void tellsAfterwardsWhetherAnUnansweredChangeWasMade() throws Exception {
        cluster.consensus().lead("n1");
        sumOn("n1");
        cluster.consensus().cut("n1");
        OutcomeCheck neverSent = unansweredChange("n1", Duration.ofSeconds(1));
        cluster.consensus().heal("n1");
        cluster.consensus().lead("n1");
        await().atMost(PATIENCE).until(() -> neverSent.isMade().equals(Optional.of(false)));

        cluster.consensus().log().hold();
        OutcomeCheck slow = unansweredChange("n1", Duration.ofSeconds(1));
        cluster.consensus().log().release();
        await().atMost(PATIENCE).until(() -> slow.isMade().orElse(false));
    }

    private OutcomeCheck unansweredChange(String node, Duration timeout) {
        List<OutcomeCheck> checks = new ArrayList<>();
        OutcomeCheck.collect(
                checks::add,
                () -> assertThatThrownBy(() ->
                                cluster.tally(node).change(timeout, _ -> new Change<>(List.of(new Added(1)), true)))
                        .isInstanceOf(AgreedState.UnavailableException.class));
        return checks.getFirst();
    }

    @Test
    void aDeposedLeaderNeitherReadsNorWrites() throws Exception {
        cluster.consensus().lead("n1");
        long before = sumOn("n1");
        cluster.consensus().leadBehindTheBackOfTheOldOne("n2");
        assertThat(addOne("n3")).isEqualTo(before + 1);
        Duration brief = Duration.ofMillis(600);
        assertThatThrownBy(() -> cluster.tally("n1").read(brief))
                .isInstanceOf(AgreedState.UnavailableException.class)
                .hasMessage("no majority of nodes answers");
        assertThatThrownBy(() ->
                        cluster.tally("n1").change(brief, tally -> new Change<>(List.of(new Added(100)), tally.sum())))
                .isInstanceOf(AgreedState.UnavailableException.class);
        cluster.consensus().wakeUp("n1");
        assertThat(sumOn("n1")).isEqualTo(before + 1);
    }
}
