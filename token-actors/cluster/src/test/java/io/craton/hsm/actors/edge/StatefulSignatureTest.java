package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static io.craton.hsm.actors.edge.TestApplication.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FakeCluster.Shared.class)
final class StatefulSignatureTest {
    private static final byte[] DATA = new byte[32];
    private static final int LEAVES = 32;

    private final FakeCluster cluster;
    private final TestApplication application;
    private final SessionHandle session;

    StatefulSignatureTest(FakeCluster cluster) {
        this.cluster = cluster;
        application = new TestApplication(cluster, "n2");
        session = application.openLoggedIn(cluster.commonSlot());
        cluster.setStatefulSigning(cluster.commonSlot(), true);
    }

    private <R> Outcome<R> ask(HsmRequest<R> request) {
        return application.at().ask(application.call(), request);
    }

    /** The public key is a session object, so it is derived from the stored private key. */
    private Outcome<KeyPairHandles> generate(String scheme, Attributes.Builder more) {
        Attributes template = more.putAll(
                        StatefulScheme.named(KeyType.HSS, scheme).orElseThrow().attributes())
                .put(AttributeType.TOKEN, true)
                .build();
        return ask(new HsmRequest.GenerateKeyPair(
                session, Mechanism.HSS_KEY_PAIR_GEN, Template.of(Attributes.NONE), Template.of(template)));
    }

    private KeyPairHandles pair() {
        return done(generate("H5/W2", Attributes.builder()));
    }

    private Outcome<byte[]> sign(KeyPairHandles pair) {
        return application.sign(session, Mechanism.HSS, pair.privateKey(), DATA);
    }

    private static int leaf(Outcome<byte[]> signature) {
        return ByteBuffer.wrap(done(signature)).getInt(Integer.BYTES);
    }

    private void assertRemaining(KeyPairHandles pair, long expected) {
        assertThat(done(ask(new HsmRequest.GetAttributes(
                        session, pair.privateKey(), List.of(AttributeType.HSS_KEYS_REMAINING)))))
                .containsExactly(new AttributeAnswer.Value(AttributeValue.of(expected)));
    }

    private void changeLeader() {
        cluster.leadElsewhereThan(cluster.consensus().leader());
    }

    @Test
    void usesEachLeafOnceOnAnyNodeUntilTheKeyIsExhausted() {
        KeyPairHandles pair = pair();
        assertRemaining(pair, LEAVES);
        List<Integer> leaves = new ArrayList<>();
        for (Outcome<byte[]> signature = sign(pair);
                signature.isDone() && leaves.size() <= LEAVES;
                signature = sign(pair)) {
            leaves.add(leaf(signature));
            done(application.verify(session, Mechanism.HSS, pair.publicKey(), DATA, done(signature)));
            application.moveTo(FakeCluster.NODES.get(leaves.size() % FakeCluster.NODES.size()));
            if (leaves.size() == 10) {
                changeLeader();
            }
        }

        // A request for a leaf that is sent again, to a new or a slow leader, can waste one.
        assertThat(leaves).isSorted().doesNotHaveDuplicates().hasSizeBetween(LEAVES * 3 / 4, LEAVES);
        assertRemaining(pair, 0);
        assertRefused(sign(pair), Fault.KEY_EXHAUSTED);
    }

    @Test
    void usesNoLeafOnAnyLeaderWhileSigningIsOff() {
        KeyPairHandles pair = pair();
        cluster.setStatefulSigning(cluster.commonSlot(), false);
        changeLeader();

        assertRefused(sign(pair), Fault.STATEFUL_SIGNING_OFF);
        assertRemaining(pair, LEAVES);
    }

    @Test
    void aRepeatedRequestAndAnAbandonedOperationDoNotShareTheirLeaf() {
        KeyPairHandles pair = pair();
        OperationSpec use = new OperationSpec(Mechanism.HSS, MechanismParameters.None.NONE, pair.privateKey());
        Call call = application.call();

        int first = leaf(application.at().ask(call, new HsmRequest.Sign(session, use, Slice.of(DATA))));
        int repeated = leaf(application
                .at()
                .ask(application.again(call), new HsmRequest.Sign(session, use, Slice.of(new byte[1]))));
        done(ask(new HsmRequest.BeginOperation(session, 1, Operation.SIGN, use)));
        done(ask(new HsmRequest.CancelOperation(session, 1)));
        done(ask(new HsmRequest.BeginOperation(session, 2, Operation.SIGN, use)));
        int meanwhile = leaf(sign(pair));
        int inParts = leaf(ask(new HsmRequest.FinishOperation(session, 2)));

        assertThat(List.of(first, repeated, repeated + 1, inParts, meanwhile))
                .isSorted()
                .doesNotHaveDuplicates();
        assertRefused(ask(new HsmRequest.FinishOperation(session, 2)), Fault.OPERATION_NOT_INITIALIZED);
    }

    @Test
    void aCallerCannotChooseTheLeafAndARefusedCallUsesNone() {
        KeyPairHandles pair = pair();
        OperationSpec chosen = new OperationSpec(Mechanism.HSS, new MechanismParameters.Leaf(0), pair.privateKey());

        assertRefused(ask(new HsmRequest.Sign(session, chosen, Slice.of(DATA))), Fault.MECHANISM_PARAM_INVALID);
        assertRefused(application.sign(session, Mechanism.XMSS, pair.privateKey(), DATA), Fault.KEY_TYPE_INCONSISTENT);
        assertRemaining(pair, LEAVES);
    }

    @Test
    void aUsageLimitAndAChangeOfAttributesLeaveTheIndexAlone() {
        KeyPairHandles pair =
                done(generate("H5/W2", Attributes.builder().put(AttributeType.VENDOR_USAGE_LIMITS, text("sign=2"))));
        int first = leaf(sign(pair));
        Attributes renamed =
                Attributes.builder().put(AttributeType.LABEL, text("renamed")).build();
        done(ask(new HsmRequest.SetAttributes(session, pair.privateKey(), Template.of(renamed))));

        assertThat(leaf(sign(pair))).isGreaterThan(first);
        assertRefused(sign(pair), Fault.KEY_EXHAUSTED);
    }

    @Test
    void aKeyThatNeedsThePinUsesALeafOnlyAfterTheLogin() {
        KeyPairHandles pair =
                done(generate("H5/W2", Attributes.builder().put(AttributeType.ALWAYS_AUTHENTICATE, true)));
        OperationSpec use = new OperationSpec(
                Mechanism.HSS,
                MechanismParameters.None.NONE,
                pair.privateKey(),
                Optional.of(new OperationSpec.Login(1, Octets.EMPTY)));

        assertRefused(ask(new HsmRequest.Sign(session, use, Slice.of(DATA))), Fault.USER_NOT_LOGGED_IN);
        assertRemaining(pair, LEAVES);
        done(ask(new HsmRequest.LoginForUse(session, pair.privateKey(), 1, application.pin(TestApplication.USER_PIN))));

        done(ask(new HsmRequest.Sign(session, use, Slice.of(DATA))));
    }

    @Test
    void reportsAtMostThirtyTwoBitsOfRemainingKeys() {
        assertRemaining(done(generate("H5/W2" + "+H5/W2".repeat(6), Attributes.builder())), 0xffff_ffffL);
    }

    @Test
    void neverSignsAgainAfterARestore() {
        KeyPairHandles pair = pair();
        byte[] signature = done(sign(pair));

        cluster.consensus().beginEpoch();
        changeLeader();

        assertRefused(sign(pair), Fault.KEY_EXHAUSTED);
        assertRemaining(pair, 0);
        done(application.verify(session, Mechanism.HSS, pair.publicKey(), DATA, signature));
        done(sign(pair()));
    }
}
