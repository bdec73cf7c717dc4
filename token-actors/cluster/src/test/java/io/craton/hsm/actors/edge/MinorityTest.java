package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.data;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.Waiting;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What applications get from a partitioned node: n2 refuses, and n3 keeps serving public objects. */
@ExtendWith(FakeCluster.Shared.class)
class MinorityTest {
    private static final byte[] DATA = {1, 2, 3};
    private static final Duration AT_ONCE = Duration.ofSeconds(2);

    private final FakeCluster cluster;
    private final SlotId slot;

    MinorityTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.slot = cluster.freshSlot();
        cluster.consensus().lead("n1");
        TestApplication.initialize(cluster, slot);
    }

    @AfterEach
    void heal() {
        cluster.heal("n2");
        cluster.heal("n3");
    }

    @Test
    void refusesAtOnceWhatNeedsALeaderAndContinuesWithTheNextCall() throws Exception {
        TestApplication here = new TestApplication(cluster, "n2");
        SessionHandle session = here.openLoggedIn(slot);
        KeyPairHandles pair = here.ecPair(session, true);
        ObjectHandle ofSession = here.hmacKey(session, false);
        byte[] signature = done(here.sign(session, Mechanism.ECDSA, pair.privateKey(), new byte[32]));
        cutOff("n2", here, session, pair.privateKey());

        TestApplication withoutSession = new TestApplication(cluster, "n2");
        assertThat(done(here.at().mechanisms(withoutSession.call(), slot)))
                .isEqualTo(done(here.at().mechanisms(here.call(), slot)));

        Waiting.assertDoesNotWaitFor(AT_ONCE, () -> () -> {
            assertRefused(here.at().ask(here.call(), new HsmRequest.OpenSession(slot, false)), Fault.NO_MAJORITY);
            assertRefused(here.at().ask(here.call(), new HsmRequest.GetToken(slot)), Fault.NO_MAJORITY);
            assertRefused(here.at().ask(here.call(), new HsmRequest.GetSession(session)), Fault.NO_MAJORITY);
            assertRefused(
                    here.verify(session, Mechanism.ECDSA, pair.publicKey(), new byte[32], signature),
                    Fault.NO_MAJORITY);
            assertRefused(find(here, session, Attributes.NONE), Fault.NO_MAJORITY);
            assertRefused(
                    here.at().ask(here.call(), new HsmRequest.CreateObject(session, data("new", false, false))),
                    Fault.NO_MAJORITY);
            assertRefused(here.sign(session, Mechanism.SHA256_HMAC, ofSession, DATA), Fault.NO_MAJORITY);
        });

        cluster.heal("n2");
        done(here.sign(session, Mechanism.ECDSA, pair.privateKey(), new byte[32]));
        done(here.sign(session, Mechanism.SHA256_HMAC, ofSession, DATA));
        assertThat(here.view(session).login()).isPresent();
    }

    @Test
    void verifiesWithPublicKeysAndUsesNoOthers() {
        TestApplication here = new TestApplication(cluster, "n3");
        TestApplication elsewhere = new TestApplication(cluster, "n1");
        SessionHandle session = here.openLoggedIn(slot);
        SessionHandle away = elsewhere.openLoggedIn(slot);
        KeyPairHandles pair = here.ecPair(session, true);
        ObjectHandle ofSession = here.hmacKey(session, false);
        byte[] digest = new byte[32];
        byte[] signature = done(here.sign(session, Mechanism.ECDSA, pair.privateKey(), digest));
        cutOff("n3", here, session, pair.privateKey());

        done(here.verify(session, Mechanism.ECDSA, pair.publicKey(), digest, signature));
        digest[0] = 1;
        assertRefused(
                here.verify(session, Mechanism.ECDSA, pair.publicKey(), digest, signature), Fault.SIGNATURE_INVALID);
        done(here.at().ask(here.call(), new HsmRequest.Digest(session, Mechanism.SHA256, Slice.of(DATA))));
        done(here.at().ask(here.call(), new HsmRequest.GenerateRandom(session, 16)));
        assertRefused(here.sign(session, Mechanism.SHA256_HMAC, ofSession, DATA), Fault.NO_MAJORITY);
        assertRefused(
                here.at()
                        .ask(
                                here.call(),
                                new HsmRequest.BeginOperation(
                                        session,
                                        1,
                                        Operation.SIGN,
                                        new OperationSpec(Mechanism.SHA256_HMAC, None.NONE, ofSession))),
                Fault.NO_MAJORITY);

        // The others destroy it, and this node cannot know.
        done(elsewhere.at().ask(elsewhere.call(), new HsmRequest.DestroyObject(away, pair.publicKey())));
        digest[0] = 0;
        done(here.verify(session, Mechanism.ECDSA, pair.publicKey(), digest, signature));
        cluster.heal("n3");
        assertRefused(
                here.verify(session, Mechanism.ECDSA, pair.publicKey(), digest, signature), Fault.KEY_HANDLE_INVALID);
    }

    @Test
    void showsPublicObjectsChangesNothingAndDeniesNothing() {
        TestApplication here = new TestApplication(cluster, "n3");
        SessionHandle session = here.openLoggedIn(slot);
        ObjectHandle open = here.create(session, data("open", true, false));
        ObjectHandle ofSession = here.create(session, data("of the session", false, false));
        ObjectHandle hidden = here.create(session, data("hidden", true, true));
        KeyPairHandles pair = here.ecPair(session, true);
        cutOff("n3", here, session, pair.privateKey());

        assertThat(here.find(session)).containsExactly(open, pair.publicKey(), ofSession);
        assertThat(done(here.at()
                        .ask(here.call(), new HsmRequest.GetAttributes(session, open, List.of(AttributeType.VALUE)))))
                .containsExactly(new AttributeAnswer.Value(AttributeValue.of(text("value of open"))));
        Attributes privateKeys =
                Attributes.builder().put(ObjectClass.PRIVATE_KEY).build();
        assertRefused(find(here, session, privateKeys), Fault.NO_MAJORITY);
        assertRefused(
                here.at().ask(here.call(), new HsmRequest.GetPublicAttributes(session, hidden)), Fault.NO_MAJORITY);
        assertRefused(
                here.at()
                        .ask(
                                here.call(),
                                new HsmRequest.GetPublicAttributes(session, new ObjectHandle(hidden.value() + 100))),
                Fault.NO_MAJORITY);
        assertRefused(here.at().ask(here.call(), new HsmRequest.DestroyObject(session, open)), Fault.NO_MAJORITY);
        assertRefused(here.at().ask(here.call(), new HsmRequest.DestroyObject(session, ofSession)), Fault.NO_MAJORITY);
        assertRefused(
                here.at()
                        .ask(
                                here.call(),
                                new HsmRequest.SetAttributes(
                                        session,
                                        open,
                                        Template.of(Attributes.builder()
                                                .put(AttributeType.LABEL, text("other"))
                                                .build()))),
                Fault.NO_MAJORITY);
    }

    private static Outcome<FoundObjects> find(TestApplication here, SessionHandle session, Attributes wanted) {
        return here.at()
                .ask(here.call(), new HsmRequest.FindObjects(session, Template.of(wanted), FoundObjects.START, 10));
    }

    /** Partitions the node and waits until it has noticed and its last lease has expired. */
    private void cutOff(String node, TestApplication here, SessionHandle session, ObjectHandle privateKey) {
        cluster.cut(node);
        cluster.consensus().giveUpMajority(node);
        await().atMost(Duration.ofSeconds(20))
                .until(() -> here.sign(session, Mechanism.ECDSA, privateKey, new byte[32])
                        .equals(Outcome.refused(Fault.NO_MAJORITY)));
    }
}
