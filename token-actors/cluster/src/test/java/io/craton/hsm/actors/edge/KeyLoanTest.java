package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.USER_PIN;
import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.TokenView.PinStanding;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys with CKA_ALWAYS_AUTHENTICATE. */
@ExtendWith(FakeCluster.Shared.class)
class KeyLoanTest {
    private static final byte[] DATA = "what is signed".getBytes(StandardCharsets.UTF_8);
    private static final byte[] OTHER = "something else".getBytes(StandardCharsets.UTF_8);

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication application;
    private final SessionHandle session;

    KeyLoanTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        this.application = new TestApplication(cluster, "n2");
        this.session = application.openLoggedIn(slot);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void signsOnceForEachPin(boolean onToken) {
        KeyPairHandles pair = askingPair(onToken);
        ObjectHandle key = pair.privateKey();
        assertRefused(sign(key, 0, DATA), Fault.USER_NOT_LOGGED_IN);
        assertRefused(sign(key, 1, DATA), Fault.USER_NOT_LOGGED_IN);

        done(logIn(key, 1, USER_PIN));
        byte[] signature = done(sign(key, 1, DATA));
        done(application.verify(session, Mechanism.ECDSA_SHA256, pair.publicKey(), DATA, signature));
        assertRefused(sign(key, 1, OTHER), Fault.USER_NOT_LOGGED_IN);
        assertRefused(sign(key, 2, DATA), Fault.USER_NOT_LOGGED_IN);
    }

    @Test
    void succeedsWhicheverNodesReceiveLoginSignatureAndRetry() {
        ObjectHandle key = askingPair(true).privateKey();
        Call login = application.call();
        done(application.at().ask(login, new HsmRequest.LoginForUse(session, key, 7, application.pin(USER_PIN))));
        cluster.leadElsewhereThan(cluster.consensus().leader());
        application.moveTo("n3");
        done(application
                .at()
                .ask(application.again(login), new HsmRequest.LoginForUse(session, key, 7, application.pin(USER_PIN))));

        Call signing = application.call();
        done(application.at().ask(signing, new HsmRequest.Sign(session, use(key, 7), Slice.of(DATA))));
        cluster.leadElsewhereThan(cluster.consensus().leader());
        application.moveTo("n1");
        done(application
                .at()
                .ask(application.again(signing), new HsmRequest.Sign(session, use(key, 7), Slice.of(DATA))));
        assertRefused(
                application
                        .at()
                        .ask(application.again(signing), new HsmRequest.Sign(session, use(key, 7), Slice.of(OTHER))),
                Fault.USER_NOT_LOGGED_IN);
        done(application
                .at()
                .ask(application.again(login), new HsmRequest.LoginForUse(session, key, 7, application.pin(USER_PIN))));
        assertRefused(sign(key, 7, OTHER), Fault.USER_NOT_LOGGED_IN);
    }

    @Test
    void signsInPartsOnceAndAgainOnAnotherNodeWhenOneIsLost() {
        ObjectHandle key = askingPair(true).privateKey();
        assertRefused(begin(key, 1, 5), Fault.USER_NOT_LOGGED_IN);
        done(logIn(key, 5, USER_PIN));
        done(signInParts(key, 2, 5, DATA));
        application.moveTo("n1");
        done(signInParts(key, 3, 5, DATA));
        assertRefused(signInParts(key, 4, 5, OTHER), Fault.USER_NOT_LOGGED_IN);
    }

    @Test
    void aPinIsSpentOnACiphertextThatIsNoneToo() {
        Attributes publicKey =
                Attributes.builder().put(AttributeType.MODULUS_BITS, 2048).build();
        ObjectHandle key =
                askingPair(Mechanism.RSA_PKCS_KEY_PAIR_GEN, publicKey).privateKey();
        done(logIn(key, 1, USER_PIN));
        OperationSpec use = new OperationSpec(
                Mechanism.RSA_PKCS_OAEP,
                new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_256, Octets.EMPTY),
                key,
                login(1));
        byte[] garbage = new byte[256];
        garbage[255] = 1;
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.Decrypt(session, use, Slice.of(garbage))),
                Fault.ENCRYPTED_DATA_INVALID);
        garbage[255] = 2;
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.Decrypt(session, use, Slice.of(garbage))),
                Fault.USER_NOT_LOGGED_IN);
    }

    @Test
    void noNodeIsGivenTheKeyBeforeItsUserHasGivenThePin() {
        ObjectHandle key = askingPair(true).privateKey();
        TokenReply leased = cluster.ask(
                slot, replyTo -> new TokenMessage.LeaseObject(application.id(), session, key, "n2", true, 0, replyTo));
        assertThat(leased)
                .isInstanceOfSatisfying(
                        TokenReply.LeasedObject.class,
                        object -> assertThat(object.material()).isEmpty());
        assertThat(cluster.ask(slot, replyTo -> lend(key, replyTo)))
                .isEqualTo(new TokenReply.Refusal(Fault.USER_NOT_LOGGED_IN));
        done(logIn(key, 1, USER_PIN));
        assertThat(cluster.ask(slot, replyTo -> lend(key, replyTo)))
                .isInstanceOfSatisfying(
                        TokenReply.LeasedObject.class,
                        object -> assertThat(object.material()).isPresent());
    }

    private TokenMessage lend(ObjectHandle key, ActorRef<TokenReply> replyTo) {
        return new TokenMessage.LendKey(application.id(), session, key, 1, replyTo);
    }

    @Test
    void countsWrongPinsAndKeepsTheLogin() {
        ObjectHandle key = askingPair(true).privateKey();
        assertRefused(logIn(key, 1, "wrong pin"), Fault.PIN_INCORRECT);
        assertThat(done(application.at().ask(application.call(), new HsmRequest.GetToken(slot)))
                        .userPin())
                .isEqualTo(PinStanding.COUNT_LOW);
        assertRefused(sign(key, 1, DATA), Fault.USER_NOT_LOGGED_IN);
        assertThat(application.view(session).login()).isPresent();
        done(logIn(key, 1, USER_PIN));
        assertThat(done(application.at().ask(application.call(), new HsmRequest.GetToken(slot)))
                        .userPin())
                .isEqualTo(PinStanding.CLEAR);
        done(sign(key, 1, DATA));
    }

    @Test
    void refusesAContextLoginForAnOrdinaryKey() {
        ObjectHandle key = application.ecPair(session, true).privateKey();
        assertRefused(logIn(key, 1, USER_PIN), Fault.OPERATION_NOT_INITIALIZED);
        assertRefused(logIn(new ObjectHandle(0), 1, USER_PIN), Fault.OPERATION_NOT_INITIALIZED);
        done(sign(key, 0, DATA));
    }

    /** The function has no point at which the PIN could be entered. */
    @Test
    void derivesNothing() {
        KeyPairHandles pair = askingPair(true);
        Octets peer = done(application
                        .at()
                        .ask(application.call(), new HsmRequest.GetPublicAttributes(session, pair.publicKey())))
                .bytes(AttributeType.EC_POINT)
                .orElseThrow();
        OperationSpec use = new OperationSpec(
                Mechanism.ECDH1_DERIVE, new MechanismParameters.Ecdh(null, Octets.EMPTY, peer), pair.privateKey());
        assertRefused(
                application
                        .at()
                        .ask(application.call(), new HsmRequest.DeriveKey(session, use, Template.of(Attributes.NONE))),
                Fault.USER_NOT_LOGGED_IN);
    }

    private KeyPairHandles askingPair(boolean onToken) {
        return askingPair(Mechanism.EC_KEY_PAIR_GEN, curve(onToken));
    }

    private static Attributes curve(boolean onToken) {
        return Attributes.builder()
                .put(AttributeType.TOKEN, onToken)
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
    }

    private KeyPairHandles askingPair(Mechanism mechanism, Attributes publicKey) {
        return done(generate(mechanism, publicKey));
    }

    private Outcome<KeyPairHandles> generate(Mechanism mechanism, Attributes publicKey) {
        Attributes privateKey = Attributes.builder()
                .put(AttributeType.TOKEN, publicKey.flag(AttributeType.TOKEN))
                .put(AttributeType.ALWAYS_AUTHENTICATE, true)
                .put(AttributeType.SIGN, true)
                .put(AttributeType.DECRYPT, true)
                .put(AttributeType.DERIVE, true)
                .build();
        return application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.GenerateKeyPair(
                                session, mechanism, Template.of(publicKey), Template.of(privateKey)));
    }

    private Outcome<Outcome.Unit> logIn(ObjectHandle key, long use, String pin) {
        return application
                .at()
                .ask(application.call(), new HsmRequest.LoginForUse(session, key, use, application.pin(pin)));
    }

    private static Optional<OperationSpec.Login> login(long use) {
        return use == 0 ? Optional.empty() : Optional.of(new OperationSpec.Login(use, Octets.EMPTY));
    }

    private static OperationSpec use(ObjectHandle key, long use) {
        return new OperationSpec(Mechanism.ECDSA_SHA256, None.NONE, key, login(use));
    }

    private Outcome<byte[]> sign(ObjectHandle key, long use, byte[] data) {
        return application.at().ask(application.call(), new HsmRequest.Sign(session, use(key, use), Slice.of(data)));
    }

    private Outcome<Outcome.Unit> begin(ObjectHandle key, long number, long use) {
        return application
                .at()
                .ask(application.call(), new HsmRequest.BeginOperation(session, number, Operation.SIGN, use(key, use)));
    }

    private Outcome<byte[]> signInParts(ObjectHandle key, long number, long use, byte[] data) {
        return begin(key, number, use)
                .flatMap(_ -> application
                        .at()
                        .ask(application.call(), new HsmRequest.UpdateOperation(session, number, Slice.of(data, 0, 4))))
                .flatMap(_ -> application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.UpdateOperation(session, number, Slice.of(data, 4, data.length - 4))))
                .flatMap(
                        _ -> application.at().ask(application.call(), new HsmRequest.FinishOperation(session, number)));
    }
}
