package io.craton.hsm.actors.edge.session;

import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.actors.edge.TestApplication;
import io.craton.hsm.actors.view.SessionEntry;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.session.ParkedSessions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node keeps closed sessions for reuse. */
@Timeout(180)
@ExtendWith(FakeCluster.Shared.class)
class SessionParkingTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication application;
    private final SessionHandle first;

    SessionParkingTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.slot = cluster.commonSlot();
        this.application = new TestApplication(cluster, "n2");
        this.first = application.open(slot);
    }

    @Test
    void keepsAResumedSessionOpen() {
        SessionHandle session = reused();
        await().during(ParkedSessions.LIFETIME.multipliedBy(3).dividedBy(2))
                .atMost(SOON)
                .until(() -> sessions().contains(session));
        assertThat(application.view(session).readWrite()).isTrue();
    }

    @Test
    void closesASessionThatIsNotResumedEvenAfterManyLaterRequests() {
        SessionHandle session = parked();
        application.close(application.open(slot));
        await().atMost(SOON).until(() -> sessions().equals(List.of(first)));
        assertThat(resume(application, session)).isFalse();
    }

    @Test
    void parksASessionOnlyWhenItHasNoObjects() {
        SessionHandle session = reused();
        ObjectHandle object = application.create(session, TestApplication.data("parked", false, false));
        assertThat(park(application, session)).isFalse();
        done(application.at().ask(application.call(), new HsmRequest.DestroyObject(session, object)));
        await().atMost(SOON).until(() -> park(application, session));
    }

    @Test
    void parksNoSessionWhoseObjectAnotherSessionHasDestroyed() {
        SessionHandle session = reused();
        ObjectHandle object = application.create(session, TestApplication.data("parked", false, false));
        done(application.at().ask(application.call(), new HsmRequest.DestroyObject(first, object)));
        assertThat(park(application, session)).isFalse();
    }

    @Test
    void parksNoSessionWithAnOperationInProgress() {
        SessionHandle session = reused();
        done(application.login(first, Role.USER, TestApplication.USER_PIN));
        OperationSpec use = new OperationSpec(Mechanism.SHA256_HMAC, None.NONE, application.hmacKey(first, false));
        done(application.at().ask(application.call(), new HsmRequest.BeginOperation(session, 1, Operation.SIGN, use)));
        assertThat(park(application, session)).isFalse();
    }

    @Test
    void parksNeitherTheLastSessionNorThatOfAnotherApplication() {
        SessionHandle session = reused();
        TestApplication stranger = new TestApplication(cluster, "n2");
        stranger.open(slot);
        assertThat(park(stranger, session)).isFalse();
        application.close(first);
        assertThat(park(application, session)).isFalse();
    }

    @Test
    void resumesNoSessionForAnotherApplicationOrAfterAMove() {
        SessionHandle session = parked();
        assertThat(resume(new TestApplication(cluster, "n2"), session)).isFalse();
        application.moveTo("n3");
        assertThat(resume(application, session)).isFalse();
        application.moveTo("n2");
        assertThat(resume(application, session)).isFalse();
    }

    @Test
    void resumesNoSessionThatAnOperatorHasClosed() {
        SessionHandle session = parked();
        RequestId operator = new TestApplication(cluster, "n1").call().request();
        done(cluster.admin("n1").evictSession(session, operator, System.nanoTime() + SOON.toNanos()));
        assertThat(resume(application, session)).isFalse();
    }

    /** Waits until the session's actor has started and the node has a lease. */
    private SessionHandle parked() {
        SessionHandle session = application.open(slot);
        await().atMost(SOON).until(() -> park(application, session));
        return session;
    }

    /** On a busy machine, a session can expire before it is resumed. */
    private SessionHandle reused() {
        while (true) {
            SessionHandle session = parked();
            if (resume(application, session)) {
                return session;
            }
            await().atMost(SOON).until(() -> !sessions().contains(session));
        }
    }

    private static boolean park(TestApplication by, SessionHandle session) {
        return done(by.at().ask(by.call(), new HsmRequest.ParkSession(session)));
    }

    private static boolean resume(TestApplication by, SessionHandle session) {
        return done(by.at().ask(by.call(), new HsmRequest.ResumeSession(session)));
    }

    private List<SessionHandle> sessions() {
        long deadline = System.nanoTime() + SOON.toNanos();
        return done(cluster.admin("n1")
                        .sessions(slot, Optional.of(application.id()), new SessionHandle(0), 10, deadline))
                .entries()
                .stream()
                .map(SessionEntry::session)
                .toList();
    }
}
