package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.data;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.Busy;
import io.craton.hsm.actors.shard.ShardMessage;
import io.craton.hsm.actors.shard.ToSlot;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.RequestQueue;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Requests arrive faster than a token can commit. */
@ExtendWith(FakeCluster.Shared.class)
class OverloadedTokenTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int FLOOD = 20_000;

    private final FakeCluster cluster;
    private final SlotId slot;
    private final AtomicInteger busy = new AtomicInteger();
    private final AtomicInteger answered = new AtomicInteger();
    private final ActorRef<ShardMessage> guardian;
    private final ActorRef<Object> counter;
    private CompletableFuture<Void> checks = CompletableFuture.completedFuture(null);

    OverloadedTokenTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.slot = cluster.freshSlot();
        cluster.consensus().lead("n1");
        TestApplication.initialize(cluster, slot);
        ActorSystem<?> system = cluster.system("n1").system();
        this.guardian = ActorRefResolver.get(system).resolveActorRef(system.address() + "/user/shard-1");
        this.counter = cluster.system("n1").spawn("replies-" + slot.value(), Behaviors.receiveMessage(reply -> {
            (reply instanceof Busy ? busy : answered).incrementAndGet();
            return Behaviors.same();
        }));
    }

    @AfterEach
    void release() {
        checks.complete(null);
        cluster.log().release();
    }

    /** Returns once the token is writing, which it does until the release. Its reads wait for the voters meanwhile. */
    private void holdACommit() {
        String journal = TokenJournal.persistenceId(cluster.consensus().viewOf("n1"), slot, 1);
        cluster.log().hold();
        send(
                1,
                _ -> new TokenMessage.ReserveEncryptions(
                        Octets.wrap(new byte[16]), cluster.system("n1").system().ignoreRef()));
        await().atMost(PATIENCE).until(() -> cluster.log().isWaiting(journal));
        checks = cluster.consensus().holdChecks();
    }

    private void send(int times, Function<ActorRef<TokenReply>, TokenMessage> message) {
        for (int i = 0; i < times; i++) {
            guardian.tell(new ToSlot(slot.value(), message.apply(counter.narrow())));
        }
    }

    @Test
    void answersEveryRequestOfAFloodDuringOneCommitAndWorksAfterwards() {
        TestApplication greedy = new TestApplication(cluster, "n1");
        SessionHandle session = greedy.open(slot);
        TestApplication other = new TestApplication(cluster, "n2", new Peer.Named("app-1001", "user 1001"));
        holdACommit();

        send(FLOOD, replyTo -> new TokenMessage.ReadSession(greedy.id(), session, replyTo));
        int share = RequestQueue.Limits.DEFAULT.requests() / 2;
        await().atMost(PATIENCE).until(() -> busy.get() >= FLOOD - share);
        send(10, replyTo -> new TokenMessage.View(Optional.of(other.id()), replyTo));
        CompletableFuture<ObjectHandle> turnedAway =
                CompletableFuture.supplyAsync(() -> greedy.create(session, data("first", true, false)), Background.NOW);
        assertThat(answered).hasValue(0);
        release();

        await().atMost(PATIENCE).until(() -> busy.get() + answered.get() == FLOOD + 10);
        assertThat(answered.get()).isBetween(share / 2, share + 10);
        ObjectHandle first = turnedAway.join();
        SessionHandle loggedIn = other.openLoggedIn(slot);
        ObjectHandle second = other.create(loggedIn, data("second", true, true));
        assertThat(other.find(loggedIn)).contains(first, second);
        assertThat(cluster.ask(slot, replyTo -> new TokenMessage.ReadBusiest(0, 10, replyTo)))
                .isInstanceOf(TokenReply.Busiest.class);
        assertThat(cluster.ask(slot, TokenMessage.DescribeToken::new))
                .isInstanceOfSatisfying(
                        TokenReply.Described.class,
                        it -> assertThat(it.token().refusedRequests()).isGreaterThanOrEqualTo(busy.get()));
    }

    @Test
    void admitsOtherApplicationsWhileOneHasUsedUpItsShareWithLargeRequests() {
        TestApplication greedy = new TestApplication(cluster, "n1");
        SessionHandle session = greedy.open(slot);
        ApplicationId other = new TestApplication(cluster, "n1", new Peer.Named("app-1001", "user 1001")).id();
        Attributes large = Attributes.builder()
                .put(AttributeType.VALUE, Octets.wrap(new byte[1 << 19]))
                .build();
        holdACommit();

        send(20, to -> new TokenMessage.FindObjects(greedy.id(), session, large, FoundObjects.START, 1, to));
        await().atMost(PATIENCE).until(() -> busy.get() == 12);
        send(5, replyTo -> new TokenMessage.View(Optional.of(other), replyTo));
        send(1, replyTo -> new TokenMessage.View(Optional.of(greedy.id()), replyTo));
        await().atMost(PATIENCE).until(() -> busy.get() == 13);
        release();

        await().atMost(PATIENCE).until(() -> answered.get() == 8 + 5);
        assertThat(busy).hasValue(13);
    }
}
