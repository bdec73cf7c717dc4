package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.TokenView.PinStanding;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The cryptographic module of a node fails while the node leads the tokens and serves an application. */
class FailedNodeTest {
    private static final byte[] DATA = new byte[32];
    private static final long DIGEST = 1;
    private static final OperationSpec SHA_256 = new OperationSpec(Mechanism.SHA256, None.NONE, OperationSpec.NO_KEY);
    private static final Duration BRIEFLY = Duration.ofMillis(300);

    private final FakeCluster cluster = FakeCluster.whoseFirstCanFail();
    private final SlotId slot = cluster.commonSlot();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void anotherNodeExecutesItsFailedRequestsOnce() {
        TestApplication application = new TestApplication(cluster, "n1");
        SessionHandle session = application.openLoggedIn(slot);
        ObjectHandle readable = readableKey(application, session);
        Call generation = application.call();
        KeyPairHandles pair = done(application.ecPair(generation, session, true));
        done(application
                .at()
                .ask(application.call(), new HsmRequest.BeginOperation(session, DIGEST, Operation.DIGEST, SHA_256)));
        assertThat(application.at().isOperational()).isTrue();

        cluster.failModuleOfFirst();

        assertThat(application.at().isOperational()).isFalse();
        assertRefused(application.sign(session, Mechanism.ECDSA, pair.privateKey(), DATA), Fault.DEVICE_ERROR);
        assertRefused(value(application, session, readable), Fault.DEVICE_ERROR);
        assertRefused(feed(application, session), Fault.DEVICE_ERROR);
        // A retry restarts the digest.
        assertRefused(feed(application, session), Fault.OPERATION_NOT_INITIALIZED);

        cluster.consensus().lead("n2");
        application.moveTo("n2");
        assertThat(done(application.ecPair(application.again(generation), session, true)))
                .isEqualTo(pair);
        done(application.sign(session, Mechanism.ECDSA, pair.privateKey(), DATA));
        assertThat(done(value(application, session, readable)))
                .singleElement()
                .isInstanceOf(AttributeAnswer.Material.class);
    }

    @Test
    void aPinThatItCannotCheckWaitsForTheNextLeaderAndCostsNoTry() {
        TestApplication application = new TestApplication(cluster, "n2");
        SessionHandle session = application.open(slot);
        cluster.failModuleOfFirst();

        Call login = application.call(BRIEFLY);
        long before = System.nanoTime();
        assertRefused(logIn(application, login, session), Fault.DEVICE_ERROR);
        assertThat(System.nanoTime() - before).isGreaterThanOrEqualTo(BRIEFLY.toNanos() / 2);
        assertThat(done(application.at().ask(application.call(), new HsmRequest.GetToken(slot)))
                        .userPin())
                .isEqualTo(PinStanding.CLEAR);

        cluster.consensus().lead("n3");
        done(logIn(application, application.again(login), session));
    }

    private static Outcome<Outcome.Unit> logIn(TestApplication application, Call call, SessionHandle session) {
        return application
                .at()
                .ask(call, new HsmRequest.Login(session, Role.USER, application.pin(TestApplication.USER_PIN)));
    }

    private static ObjectHandle readableKey(TestApplication application, SessionHandle session) {
        Attributes template = Attributes.builder()
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.SENSITIVE, false)
                .put(AttributeType.EXTRACTABLE, true)
                .build();
        return done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.GenerateKey(session, Mechanism.GENERIC_SECRET_KEY_GEN, Template.of(template))));
    }

    private static Outcome<List<AttributeAnswer>> value(
            TestApplication application, SessionHandle session, ObjectHandle key) {
        return application
                .at()
                .ask(application.call(), new HsmRequest.GetAttributes(session, key, List.of(AttributeType.VALUE)));
    }

    private static Outcome<byte[]> feed(TestApplication application, SessionHandle session) {
        return application
                .at()
                .ask(application.call(), new HsmRequest.UpdateOperation(session, DIGEST, Slice.of(DATA)));
    }
}
