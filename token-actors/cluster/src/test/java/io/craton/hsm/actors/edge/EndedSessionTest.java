package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.session.SessionActor;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/** The journal keeps nothing of ended sessions. */
@Timeout(180)
@ExtendWith(FakeCluster.Shared.class)
@Tag("full")
class EndedSessionTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication application;

    EndedSessionTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.slot = cluster.commonSlot();
        this.application = new TestApplication(cluster, "n2");
    }

    @Test
    void forgetsASessionThatIsClosedAndNoOther() {
        SessionHandle closed = withAnObject();
        SessionHandle open = withAnObject();
        application.close(closed);
        awaitForgotten(closed);
        assertThat(cluster.log().last(id(open))).isPositive();
        assertThat(find(open, "an object")).hasSize(1);
    }

    @Test
    void forgetsTheSessionOfAUserWhosePrivateObjectsGoWithIt() {
        List<ILoggingEvent> errors = errorsOf(() -> {
            SessionHandle session = application.openLoggedIn(slot);
            application.create(session, TestApplication.data("secret", false, true));
            application.close(session);
            awaitForgotten(session);
        });
        assertThat(errors).isEmpty();
    }

    @Test
    void forgetsAllSessionsThatAreClosedTogether() {
        SessionHandle first = withAnObject();
        SessionHandle second = withAnObject();
        done(application.at().ask(application.call(), new HsmRequest.CloseAllSessions(slot)));
        awaitForgotten(first);
        awaitForgotten(second);
    }

    @Test
    void forgetsTheSessionsOfAnApplicationThatIsGoneFromItsLastNode() {
        SessionHandle session = withAnObject();
        application.moveTo("n3");
        assertThat(find(session, "an object")).hasSize(1);
        cluster.service("n2").applicationGone(application.id());
        await().during(Duration.ofSeconds(3))
                .atMost(SOON)
                .until(() -> !cluster.log().hasForgotten(id(session)));
        cluster.service("n3").applicationGone(application.id());
        awaitForgotten(session);
    }

    @Test
    void forgetsTheSessionsOfAnApplicationThatIsEvicted() {
        SessionHandle session = withAnObject();
        done(cluster.admin("n1").evictApplication(slot, application.id(), operator(), deadline()));
        awaitForgotten(session);
    }

    @Test
    void forgetsASessionThatIsEvictedAndLeavesTheObjectsOfTheOthers() {
        SessionHandle evicted = application.openLoggedIn(slot);
        application.create(evicted, TestApplication.data("goes", false, true));
        SessionHandle other = application.open(slot);
        application.create(other, TestApplication.data("stays", false, true));
        done(cluster.admin("n1").evictSession(evicted, operator(), deadline()));
        awaitForgotten(evicted);
        assertThat(find(other, "stays")).hasSize(1);
        assertThat(find(other, "goes")).isEmpty();
        assertThat(cluster.log().hasForgotten(id(other))).isFalse();
    }

    @Test
    void triesAgainIfTheJournalDoesNotForget() {
        SessionHandle session = withAnObject();
        cluster.consensus().failToForget(id(session));
        application.close(session);
        await().atMost(SOON).until(() -> cluster.consensus().failedDeletions(id(session)) >= 2);
        cluster.consensus().forgetAgain(id(session));
        awaitForgotten(session);
    }

    @Test
    void aNewLeaderDeletesASessionWhoseEndIsOlderThanTheSnapshotAndNoOther() {
        SlotId fresh = cluster.freshSlot();
        TestApplication.initialize(cluster, fresh);
        SessionHandle open = withAnObject(fresh);
        SessionHandle ended = withAnObject(fresh);
        cluster.consensus().failToForget(id(ended));
        application.close(ended);
        await().atMost(SOON).until(() -> cluster.consensus().failedDeletions(id(ended)) == 5);
        cluster.consensus().forgetAgain(id(ended));
        cluster.ask(fresh, replyTo -> new TokenMessage.Reseal(true, List.of(), replyTo));

        cluster.leadElsewhereThan(cluster.consensus().leader());
        application.open(fresh);

        awaitForgotten(ended);
        assertThat(cluster.log().hasForgotten(id(open))).isFalse();
    }

    @Test
    void resealingDeletesEndedSessionsAndNoOthers() {
        SessionHandle open = withAnObject();
        SessionHandle ended = withAnObject();
        assertDeletedAgainBy(
                ended,
                () -> cluster.ask(slot, replyTo -> new TokenMessage.Reseal(false, List.of(open, ended), replyTo)));
        assertThat(cluster.log().hasForgotten(id(open))).isFalse();
    }

    /** The application used it on another node meanwhile and closed it there. */
    @Test
    void endsTheCopyThatWasLeftBehindWithoutAFaultOfItsOwn() {
        SessionHandle session = withAnObject();
        application.strayTo("n3");
        assertThat(find(session, "an object")).hasSize(1);
        application.close(session);
        awaitForgotten(session);
        application.strayTo("n2");
        long refused = cluster.log().refused();
        List<ILoggingEvent> errors = errorsOf(() -> assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.CreateObject(session, TestApplication.data("late", false, false))),
                Fault.SESSION_HANDLE_INVALID));
        assertThat(cluster.log().refused()).as("the fence").isGreaterThan(refused);
        assertThat(errors).isEmpty();
    }

    private SessionHandle withAnObject() {
        return withAnObject(slot);
    }

    private SessionHandle withAnObject(SlotId token) {
        SessionHandle session = application.open(token);
        application.create(session, TestApplication.data("an object", false, false));
        assertThat(cluster.log().last(id(session))).isPositive();
        return session;
    }

    /** Other tests have objects in the slot, too. */
    private List<ObjectHandle> find(SessionHandle session, String label) {
        return application.find(
                session,
                Attributes.builder()
                        .put(AttributeType.LABEL, TestApplication.text(label))
                        .build());
    }

    /** Closes the session and awaits its deletion, so that only {@code action} can cause another attempt. */
    private void assertDeletedAgainBy(SessionHandle session, Runnable action) {
        application.close(session);
        awaitForgotten(session);
        cluster.consensus().failToForget(id(session));
        action.run();
        await().atMost(SOON).until(() -> cluster.consensus().failedDeletions(id(session)) >= 1);
        cluster.consensus().forgetAgain(id(session));
    }

    private void awaitForgotten(SessionHandle session) {
        await().atMost(SOON).until(() -> cluster.log().hasForgotten(id(session)));
        assertThat(cluster.log().last(id(session))).isZero();
    }

    private String id(SessionHandle session) {
        return SessionActor.persistenceId(cluster.consensus().viewOf("n1"), session, 1);
    }

    private static List<ILoggingEvent> errorsOf(Runnable action) {
        Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        root.addAppender(events);
        try {
            action.run();
        } finally {
            root.detachAppender(events);
        }
        return events.list.stream()
                .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                .toList();
    }

    private RequestId operator() {
        return new RequestId(
                cluster.service("n1").admit(new Peer.Named("app-0", "user 0")).application(), 1);
    }

    private static long deadline() {
        return System.nanoTime() + SOON.toNanos();
    }
}
