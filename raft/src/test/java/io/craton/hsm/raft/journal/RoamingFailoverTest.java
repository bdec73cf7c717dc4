package io.craton.hsm.raft.journal;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.replica.RaftNode;
import io.craton.hsm.raft.replica.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Event-sourced actors on follower nodes while the leader changes. */
class RoamingFailoverTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final TestSystems SYSTEMS = new TestSystems();

    private final String id = PersistenceIds.roaming(G1, UUID.randomUUID().toString());
    private final TestCluster cluster = TestCluster.shared();

    @BeforeEach
    void startActorSystems() {
        SYSTEMS.follow(cluster.nodes());
    }

    @AfterAll
    static void stop() {
        SYSTEMS.close();
    }

    @Test
    void losesAndRepeatsNothingWhenTheLeaderDiesBetweenWrites() {
        RaftNode home = cluster.follower(G1);
        ActorSystem system = SYSTEMS.of(home.name());
        ActorRef<Diary.Command> diary = diary(system);
        IntStream.rangeClosed(1, 20).forEach(i -> add(system, diary, i));

        String dead = cluster.leader(G1).name();
        cluster.stop(dead);
        SYSTEMS.stop(dead);
        IntStream.rangeClosed(21, 40).forEach(i -> add(system, diary, i));

        String other = cluster.nodes().stream()
                .map(RaftNode::name)
                .filter(name -> !name.equals(home.name()))
                .findFirst()
                .orElseThrow();
        assertThat(read(SYSTEMS.of(other), diary(SYSTEMS.of(other)))).isEqualTo(lines(40));
    }

    @Test
    void continuesWritingWhileLeadershipMoves() {
        RaftNode home = cluster.follower(G1);
        ActorSystem system = SYSTEMS.of(home.name());
        ActorRef<Diary.Command> diary = diary(system);
        for (int i = 1; i <= 60; i++) {
            if (i % 20 == 0) {
                RaftNode leader = cluster.leader(G1);
                String next = cluster.follower(G1).name();
                var moved = leader.transferLeadership(G1, next, Duration.ofSeconds(5));
                add(system, diary, i);
                assertThat(moved.toCompletableFuture()).succeedsWithin(PATIENCE);
            } else {
                add(system, diary, i);
            }
        }
        assertThat(read(system, diary(system))).isEqualTo(lines(60));
    }

    @Test
    void stopsTheOldCopyOfAnActorOnceTheNewOneHasWritten() {
        List<ActorSystem> two = cluster.nodes().stream()
                .limit(2)
                .map(node -> SYSTEMS.of(node.name()))
                .toList();
        ActorRef<Diary.Command> old = diary(two.get(0));
        add(two.get(0), old, 1);
        ActorRef<Diary.Command> fresh = diary(two.get(1));
        add(two.get(1), fresh, 2);

        TestKit writer = new TestKit(two.get(0));
        writer.watch(Adapter.toClassic(old));
        old.tell(new Diary.Command.Add("stale", Adapter.toTyped(writer.getRef())));
        writer.expectTerminated(PATIENCE, Adapter.toClassic(old));

        add(two.get(1), fresh, 3);
        assertThat(read(two.get(1), diary(two.get(1)))).isEqualTo(lines(3));
    }

    private ActorRef<Diary.Command> diary(ActorSystem system) {
        return Adapter.spawnAnonymous(system, Diary.behavior(id));
    }

    private static void add(ActorSystem system, ActorRef<Diary.Command> diary, int line) {
        AskPattern.ask(
                        diary,
                        (ActorRef<Done> reply) -> new Diary.Command.Add("line " + line, reply),
                        PATIENCE,
                        Adapter.toTyped(system).scheduler())
                .toCompletableFuture()
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
    }

    private static List<String> read(ActorSystem system, ActorRef<Diary.Command> diary) {
        return AskPattern.ask(
                        diary,
                        Diary.Command.Read::new,
                        PATIENCE,
                        Adapter.toTyped(system).scheduler())
                .toCompletableFuture()
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
    }

    private static List<String> lines(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> "line " + i).toList();
    }
}
