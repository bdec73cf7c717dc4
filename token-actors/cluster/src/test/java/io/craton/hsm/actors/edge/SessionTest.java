package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.session.SessionActor;
import io.craton.hsm.actors.shard.RouterLimits;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.ApplicationTicket;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.SessionView;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FakeCluster.Shared.class)
class SessionTest {
    private static final byte[] DATA = {1, 2, 3};

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication application;

    SessionTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.slot = cluster.commonSlot();
        this.application = new TestApplication(cluster, "n2");
    }

    @Test
    void showsASessionOnEveryNodeAlike() {
        SessionHandle session = application.openReadOnly(slot);
        SessionView expected = new SessionView(slot, false, Optional.empty());
        for (String node : FakeCluster.NODES) {
            application.moveTo(node);
            assertThat(application.view(session)).isEqualTo(expected);
        }
        application.close(session);
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.GetSession(session)),
                Fault.SESSION_HANDLE_INVALID);
    }

    @Test
    void refusesSlotsAndSessionsThatAreNone() {
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.OpenSession(FakeCluster.MISSING_SLOT, true)),
                Fault.SLOT_ID_INVALID);
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.GetToken(FakeCluster.MISSING_SLOT)),
                Fault.SLOT_ID_INVALID);
        for (long handle :
                new long[] {0, 1, -1, 200, SessionHandle.of(slot, 1_000_000).value()}) {
            assertRefused(
                    application.at().ask(application.call(), new HsmRequest.GetSession(new SessionHandle(handle))),
                    Fault.SESSION_HANDLE_INVALID);
            assertRefused(
                    application.at().ask(application.call(), new HsmRequest.CloseSession(new SessionHandle(handle))),
                    Fault.SESSION_HANDLE_INVALID);
            assertRefused(
                    application
                            .at()
                            .ask(application.call(), new HsmRequest.GenerateRandom(new SessionHandle(handle), 4)),
                    Fault.SESSION_HANDLE_INVALID);
        }
    }

    @Test
    void refusesTheSessionOfAnotherApplicationOnEveryNode() {
        SessionHandle session = application.openLoggedIn(slot);
        ObjectHandle key = application.hmacKey(session, false);
        TestApplication stranger = new TestApplication(cluster, "n2");
        SessionHandle own = stranger.open(slot);
        for (String node : FakeCluster.NODES) {
            stranger.moveTo(node);
            assertRefused(
                    stranger.at().ask(stranger.call(), new HsmRequest.GetSession(session)),
                    Fault.SESSION_HANDLE_INVALID);
            assertRefused(
                    stranger.at().ask(stranger.call(), new HsmRequest.CloseSession(session)),
                    Fault.SESSION_HANDLE_INVALID);
            assertRefused(
                    stranger.at().ask(stranger.call(), new HsmRequest.Logout(session)), Fault.SESSION_HANDLE_INVALID);
            assertRefused(stranger.sign(session, Mechanism.SHA256_HMAC, key, DATA), Fault.SESSION_HANDLE_INVALID);
            assertRefused(stranger.sign(own, Mechanism.SHA256_HMAC, key, DATA), Fault.KEY_HANDLE_INVALID);
            assertRefused(
                    stranger.at().ask(stranger.call(), new HsmRequest.DestroyObject(own, key)),
                    Fault.OBJECT_HANDLE_INVALID);
        }
        assertThat(stranger.view(own).login())
                .as("a login is of one application")
                .isEmpty();
        done(application.sign(session, Mechanism.SHA256_HMAC, key, DATA));
    }

    @Test
    void answersARepeatedRequestWithTheFirstResultOnAnyNodeAndAfterTheLeaderMoved() {
        Call open = application.call();
        SessionHandle session = done(application.at().ask(open, new HsmRequest.OpenSession(slot, true)));
        assertThat(done(application.at().ask(application.again(open), new HsmRequest.OpenSession(slot, true))))
                .isEqualTo(session);
        done(application.login(session, Role.USER, TestApplication.USER_PIN));

        Call generate = application.call();
        KeyPairHandles pair = done(application.ecPair(generate, session, true));
        assertThat(done(application.ecPair(application.again(generate), session, true)))
                .isEqualTo(pair);
        application.strayTo("n3");
        assertThat(done(application.ecPair(application.again(generate), session, true)))
                .isEqualTo(pair);
        cluster.leadElsewhereThan("n3");
        assertThat(done(application.ecPair(application.again(generate), session, true)))
                .isEqualTo(pair);
        assertThat(application.ecPair(session, true).privateKey().value())
                .as("nothing was made twice")
                .isEqualTo(pair.privateKey().value() + 4);

        Call create = application.call();
        ObjectHandle object = done(application.at().ask(create, new HsmRequest.CreateObject(session, data())));
        application.strayTo("n2");
        assertThat(done(application.at().ask(application.again(create), new HsmRequest.CreateObject(session, data()))))
                .as("also from the copy that stayed on n2, which is stale")
                .isEqualTo(object);
        Call destroy = application.call();
        done(application.at().ask(destroy, new HsmRequest.DestroyObject(session, object)));
        application.moveTo("n1");
        done(application.at().ask(application.again(destroy), new HsmRequest.DestroyObject(session, object)));
        application.close(session);
    }

    @Test
    void answersARepeatedChangeWithTheFirstResultAlthoughItsObjectIsGone() {
        SessionHandle session = application.openLoggedIn(slot);
        ObjectHandle object = application.create(session, data());
        Attributes label = Attributes.builder()
                .put(AttributeType.LABEL, AttributeValue.of(Octets.ofHex("41")))
                .build();
        HsmRequest.SetAttributes rename = new HsmRequest.SetAttributes(session, object, Template.of(label));
        Call first = application.call();
        done(application.at().ask(first, rename));
        done(application.at().ask(application.call(), new HsmRequest.DestroyObject(session, object)));
        application.moveTo("n3");

        done(application.at().ask(application.again(first), rename));

        assertRefused(application.at().ask(application.call(), rename), Fault.OBJECT_HANDLE_INVALID);
        application.close(session);
    }

    /** The node fails during the logout, before the session's journal has recorded it. */
    @Test
    void doesNotBringBackPrivateObjectsWhenANodeFailsDuringALogout() {
        SessionHandle session = application.openLoggedIn(slot);
        String journal = SessionActor.persistenceId(cluster.consensus().viewOf("n2"), session, 1);
        application.create(session, data());
        Call logout = application.call(Duration.ofSeconds(2));
        cluster.log().hold(journal);
        var _ = application.at().ask(logout, new HsmRequest.Logout(session));
        application.moveTo("n3");
        cluster.log().lose(journal);
        done(application.at().ask(application.again(logout), new HsmRequest.Logout(session)));
        done(application.login(session, Role.USER, TestApplication.USER_PIN));
        assertThat(find(session, "repeated")).isEmpty();
        application.close(session);
    }

    private static Template data() {
        return TestApplication.data("repeated", false, true);
    }

    @Test
    void takesASessionOverWithItsLoginAndItsObjects() {
        SessionHandle session = application.openLoggedIn(slot);
        ObjectHandle key = application.hmacKey(session, false);
        byte[] mac = done(application.sign(session, Mechanism.SHA256_HMAC, key, DATA));
        ObjectHandle open = application.create(session, TestApplication.data("travels", false, false));
        application.moveTo("n3");
        assertThat(application.view(session)).isEqualTo(new SessionView(slot, true, Optional.of(Role.USER)));
        assertThat(done(application.sign(session, Mechanism.SHA256_HMAC, key, DATA)))
                .isEqualTo(mac);
        assertThat(find(session, "travels")).containsExactly(open);
        ObjectHandle more = application.create(session, TestApplication.data("travels", false, false));
        assertThat(more.value()).isGreaterThan(open.value());
        application.moveTo("n1");
        cluster.leadElsewhereThan("n1");
        assertThat(find(session, "travels")).containsExactly(open, more);
        assertThat(done(application.sign(session, Mechanism.SHA256_HMAC, key, DATA)))
                .isEqualTo(mac);
    }

    /** The search runs in a session without objects, before any other session is used on that node. */
    @Test
    void takesOverOnlyTheSessionsWithObjectsIfAnApplicationHasMany() {
        SlotId own = cluster.freshSlot();
        TestApplication many = new TestApplication(cluster, "n1");
        many.initToken(own);
        List<SessionHandle> sessions = Stream.generate(() -> many.open(own))
                .limit(2 * SessionRegistry.MAX_PARALLEL_ARRIVALS)
                .toList();
        ObjectHandle first = many.create(sessions.get(1), TestApplication.data("first", false, false));

        many.moveTo("n2");
        assertThat(many.find(sessions.getFirst())).containsExactly(first);
        Consensus replica = cluster.consensus().viewOf("n2");
        assertThat(sessions.stream()
                        .filter(it ->
                                SessionActor.inReplica(replica, it, 1).host().isPresent()))
                .hasSizeLessThanOrEqualTo(3);

        ObjectHandle second = many.create(sessions.get(2), TestApplication.data("second", false, false));
        assertThat(many.find(sessions.getFirst())).containsExactly(first, second);
        many.moveTo("n1");
        done(many.at().ask(many.call(), new HsmRequest.DestroyObject(sessions.get(1), first)));
        ObjectHandle third = many.create(sessions.get(3), TestApplication.data("third", false, false));
        assertThat(many.find(sessions.getFirst())).containsExactly(second, third);
        many.moveTo("n2");
        assertThat(many.find(sessions.getFirst())).containsExactly(second, third);

        done(many.at().ask(many.call(), new HsmRequest.CloseAllSessions(own)));
        assertThat(many.at().sessions(Set.of(many.id()), Set.of())).isZero();
    }

    @Test
    void findsTheObjectsOfEverySessionAfterAMove() {
        SessionHandle bare = application.open(slot);
        List<ObjectHandle> made = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            made.add(application.create(application.open(slot), TestApplication.data("scattered", false, false)));
        }
        SessionHandle closed = application.open(slot);
        application.create(closed, TestApplication.data("scattered", false, false));
        application.moveTo("n3");
        application.close(closed);
        assertThat(find(bare, "scattered")).containsExactlyElementsOf(made);
        application.moveTo("n1");
        assertThat(find(bare, "scattered")).containsExactlyElementsOf(made);
    }

    /** On the first node the copies are still there, since an idle connection of the application kept them. */
    @Test
    void seesOnItsReturnToANodeWhatItDidElsewhere() {
        SessionHandle session = application.open(slot);
        SessionHandle other = application.open(slot);
        ObjectHandle first = application.create(session, TestApplication.data("roams", false, false));
        application.moveTo("n3");
        ObjectHandle second = application.create(session, TestApplication.data("roams", false, false));
        ObjectHandle third = application.create(other, TestApplication.data("roams", false, false));
        done(application.at().ask(application.call(), new HsmRequest.DestroyObject(session, first)));
        application.moveTo("n2");
        assertThat(done(application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.GetAttributes(session, second, List.of(AttributeType.LABEL)))))
                .hasSize(1);
        assertThat(find(session, "roams")).containsExactly(second, third);
    }

    /** Its first call there opens a session, which reveals nothing about its other sessions. */
    @Test
    void findsTheObjectsOfEverySessionInOneItOpensAfterAMove() {
        ObjectHandle made = application.create(application.open(slot), TestApplication.data("before", false, false));
        application.moveTo("n3");
        SessionHandle fresh = application.open(slot);
        assertThat(find(fresh, "before")).containsExactly(made);
    }

    /** An application that knows only one node returns to it without a move, however often the node restarts. */
    @Test
    void findsTheObjectsOfEverySessionOnANodeThatKnowsNothingOfTheApplicationAnyMore() {
        ObjectHandle made = application.create(application.open(slot), TestApplication.data("kept", false, false));
        application.strayTo("n3");
        assertThat(find(application.open(slot), "kept")).containsExactly(made);
    }

    /** The request reached the node twice, and the second reply arrives while the session is in use. */
    @Test
    void keepsTheObjectsOfASessionWhoseOpeningIsAnsweredTwice() {
        Call open = application.call();
        SessionHandle session = done(application.at().ask(open, new HsmRequest.OpenSession(slot, true)));
        ObjectHandle made = application.create(session, TestApplication.data("between", false, false));
        assertThat(done(application.at().ask(application.again(open), new HsmRequest.OpenSession(slot, true))))
                .isEqualTo(session);
        assertThat(find(session, "between")).containsExactly(made);
    }

    /** The copy on n2 notices that the session has moved only when the logout makes it destroy private objects. */
    @Test
    void findsTheObjectsOfASessionWhoseCopyHereHasStopped() {
        SessionHandle taken = application.openLoggedIn(slot);
        SessionHandle other = application.open(slot);
        ObjectHandle first = application.create(taken, TestApplication.data("taken", false, false));
        application.create(taken, TestApplication.data("taken", false, true));
        application.strayTo("n3");
        ObjectHandle second = application.create(taken, TestApplication.data("taken", false, false));
        application.strayTo("n2");
        long refused = cluster.log().refused();
        application.logout(other);
        await().until(() -> cluster.log().refused() > refused);
        await().untilAsserted(() -> assertThat(find(other, "taken")).containsExactly(first, second));
    }

    /** The stale copy cannot write, so the session is reloaded before the request is executed. */
    @Test
    void refusesTheWriteOfACopyThatWasLeftBehind() {
        SessionHandle session = application.open(slot);
        ObjectHandle first = application.create(session, TestApplication.data("first", false, false));
        application.strayTo("n3");
        ObjectHandle second = application.create(session, TestApplication.data("second", false, false));
        done(application.at().ask(application.call(), new HsmRequest.DestroyObject(session, first)));
        long refused = cluster.log().refused();
        application.strayTo("n2");
        ObjectHandle third = application.create(session, TestApplication.data("late", false, false));
        assertThat(cluster.log().refused()).as("the fence").isGreaterThan(refused);
        assertThat(third.value()).as("after the second, once").isEqualTo(second.value() + 2);
        assertThat(find(session, "second")).containsExactly(second);
        assertThat(find(session, "first")).isEmpty();
    }

    @Test
    void closesTheSessionsOfAnApplicationThatIsGoneAndLogsItOut() {
        SessionHandle session = application.openLoggedIn(slot);
        SessionHandle other = application.open(slot);
        application.at().applicationGone(application.id());
        // Its own calls would bring it back.
        await().until(() -> placesOf(application, slot), List::isEmpty);
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.GetSession(session)),
                Fault.SESSION_HANDLE_INVALID);
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.GetSession(other)),
                Fault.SESSION_HANDLE_INVALID);
        SessionHandle fresh = application.open(slot);
        assertThat(application.view(fresh).login()).isEmpty();
    }

    /** The previous node may be dead and would never report it. */
    @Test
    void closesTheSessionsOfAnApplicationThatHasEndedWhereverItWas() {
        SessionHandle session = application.openLoggedIn(slot);
        application.moveTo("n3");
        application.view(session);
        await().until(() -> placesOf(application, slot), List.of("n2", "n3")::equals);
        application.at().applicationEnded(application.id());
        await().until(() -> placesOf(application, slot), List::isEmpty);
    }

    @Test
    void closesTheSessionsOfAnApplicationThatFinalisesRightAfterAFailover() {
        application.openLoggedIn(slot);
        application.moveTo("n3");
        assertThat(placesOf(application, slot)).containsExactly("n2");
        application.at().applicationEnded(application.id());
        await().until(() -> placesOf(application, slot), List::isEmpty);
    }

    @Test
    void keepsTheSessionsOfAnApplicationThatIsStillOnAnotherNode() {
        SessionHandle session = application.openLoggedIn(slot);
        application.moveTo("n3");
        application.view(session);
        cluster.service("n2").applicationGone(application.id());
        await().during(Duration.ofMillis(500))
                .untilAsserted(
                        () -> assertThat(application.view(session).login()).contains(Role.USER));
        cluster.service("n3").applicationGone(application.id());
        application.moveTo("n1");
        await().untilAsserted(() -> assertRefused(
                application.at().ask(application.call(), new HsmRequest.GetSession(session)),
                Fault.SESSION_HANDLE_INVALID));
    }

    /** Its node was partitioned, so the detach arrives only after the application has returned. */
    @Test
    void keepsTheSessionsOfAnApplicationThatIsBackOnTheNodeItHadLeft() {
        cluster.leadElsewhereThan("n2");
        SessionHandle session = application.openLoggedIn(slot);
        application.moveTo("n3");
        application.view(session);
        cluster.loseMessagesOf("n2");
        cluster.service("n2").applicationGone(application.id());
        cluster.heal("n2");
        application.moveTo("n2");
        application.view(session);
        cluster.service("n3").applicationGone(application.id());
        await().during(RouterLimits.DEFAULT.attemptTimeout().multipliedBy(2))
                .untilAsserted(
                        () -> assertThat(application.view(session).login()).contains(Role.USER));
    }

    /** The next leader may receive the detach and the attach in either order. */
    @Test
    void keepsTheSessionsOfAnApplicationThatMovedWithoutALeader() {
        SessionHandle session = application.openLoggedIn(slot);
        cluster.leadElsewhereThan("n1");
        cluster.service("n2").applicationGone(application.id());
        await().during(Duration.ofMillis(500)).until(() -> placesOf(application, slot), List.of("n2")::equals);
        application.moveTo("n3");
        assertThat(application.view(session).login()).contains(Role.USER);
        await().until(() -> placesOf(application, slot), List.of("n3")::equals);
    }

    /** The old node soon counts it as gone, and only one token has seen it on the new node. */
    @Test
    void keepsTheSessionsOfAnApplicationOnTokensItHasNotUsedSinceItMoved() {
        SlotId other = cluster.freshSlot();
        application.initToken(other);
        SessionHandle unused = application.open(other);
        SessionHandle used = application.open(slot);
        application.moveTo("n3");
        application.view(used);
        await().until(() -> placesOf(application, other), nodes -> nodes.contains("n3"));
        cluster.service("n2").applicationGone(application.id());
        await().until(() -> placesOf(application, other), List.of("n3")::equals);
        assertThat(application.view(unused).slot()).isEqualTo(other);
        cluster.service("n3").applicationGone(application.id());
        await().until(() -> placesOf(application, other), List::isEmpty);
    }

    private List<String> placesOf(TestApplication who, SlotId where) {
        long deadline = System.nanoTime() + Duration.ofSeconds(5).toNanos();
        return done(cluster.admin("n1").applications(where, Optional.empty(), 1_000, deadline)).entries().stream()
                .filter(view -> view.application().equals(who.id()))
                .flatMap(view -> view.nodes().stream())
                .toList();
    }

    @Test
    void logsOutWithTheLastSession() {
        SessionHandle first = application.openLoggedIn(slot);
        SessionHandle second = application.open(slot);
        application.close(first);
        assertThat(application.view(second).login()).contains(Role.USER);
        done(application.at().ask(application.call(), new HsmRequest.CloseAllSessions(slot)));
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.GetSession(second)),
                Fault.SESSION_HANDLE_INVALID);
        SessionHandle third = application.open(slot);
        assertThat(third.counter()).as("no handle twice").isGreaterThan(second.counter());
        assertThat(application.view(third).login()).isEmpty();
    }

    @Test
    void knowsItsOwnTicketsOnEveryNodeAndNoOthers() {
        ApplicationTicket ticket = cluster.service("n1").admit(new Peer.Named("app-1000", "user 1000"));
        assertThat(cluster.service("n3").isGenuine(ticket, new Peer.Named("app-1000", "user 1000")))
                .isTrue();
        assertThat(cluster.service("n3").isGenuine(ticket, new Peer.Named("app-1001", "user 1001")))
                .isFalse();
        byte[] proof = ticket.proof().toByteArray();
        proof[0] ^= 1;
        ApplicationTicket forged = new ApplicationTicket(ticket.application(), Octets.wrap(proof));
        assertThat(cluster.service("n1").isGenuine(forged, new Peer.Named("app-1000", "user 1000")))
                .isFalse();
        assertThat(cluster.service("n1")
                        .isGenuine(
                                new ApplicationTicket(ticket.application(), Octets.EMPTY),
                                new Peer.Named("app-1000", "user 1000")))
                .isFalse();
        assertThat(cluster.service("n1").admit(new Peer.Named("app-1000", "user 1000")))
                .isNotEqualTo(ticket);
    }

    @Test
    void recognisesANamedApplicationFromAnySource() {
        ApplicationTicket ticket = cluster.service("n1").admit(new Peer.Named("web", "user 33"));
        assertThat(cluster.service("n2").isGenuine(ticket, new Peer.Named("web", "192.0.2.7")))
                .isTrue();
        assertThat(cluster.service("n2").isGenuine(ticket, new Peer.Named("mail", "user 33")))
                .isFalse();
        assertThat(cluster.service("n2").isGenuine(ticket, new Peer.Named("app-33", "user 33")))
                .isFalse();
    }

    private List<ObjectHandle> find(SessionHandle session, String label) {
        Attributes wanted = Attributes.builder()
                .put(AttributeType.LABEL, TestApplication.text(label))
                .build();
        return application.find(session, wanted);
    }
}
