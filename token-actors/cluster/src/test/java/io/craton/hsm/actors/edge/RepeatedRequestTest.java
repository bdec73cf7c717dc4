package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Retried requests, and different requests that reuse a number. */
@ExtendWith(FakeCluster.Shared.class)
class RepeatedRequestTest {
    private static final byte[] DATA = {1, 2, 3};
    private static final Octets ONE = Octets.ofHex("01010101010101010101010101010101");
    private static final Octets OTHER = Octets.ofHex("02020202020202020202020202020202");

    /** A second or more on any machine. */
    private static final int ITERATIONS = 5_000_000;

    private final SlotId slot;
    private final TestApplication application;

    RepeatedRequestTest(FakeCluster cluster) {
        this.slot = cluster.commonSlot();
        this.application = new TestApplication(cluster, "n2");
    }

    private Outcome<ObjectHandle> passwordKey(Call call, SessionHandle session, boolean onToken) {
        return application
                .at()
                .ask(
                        call,
                        new HsmRequest.DerivePasswordKey(
                                session,
                                new MechanismParameters.Password(Hash.SHA_256, ONE, ITERATIONS),
                                application.pin("a password"),
                                Template.of(TestApplication.aes(onToken).toBuilder()
                                        .put(KeyType.AES)
                                        .build())));
    }

    /** The retry's deadline is shorter than the work takes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void returnsTheRecordedResultWithoutRepeatingTheChange(boolean onToken) {
        SessionHandle session = application.openLoggedIn(slot);
        Call call = application.call(ONE);
        long from = System.nanoTime();
        ObjectHandle key = done(passwordKey(call, session, onToken));
        Duration half = Duration.ofNanos((System.nanoTime() - from) / 2);
        assertThat(call.retry().isSet()).isFalse();

        application.strayTo("n3");
        Call again = application.again(call, half);
        assertThat(done(passwordKey(again, session, onToken))).isEqualTo(key);
        assertThat(again.retry().isSet()).isTrue();
        application.close(session);
    }

    @Test
    void createsNothingForACallerThatTimedOut() {
        SessionHandle session = application.openLoggedIn(slot);
        int before = application.find(session).size();
        Attributes template = TestApplication.aes(true);
        Call late = application.call(Duration.ofMillis(-1));
        assertRefused(
                application
                        .at()
                        .ask(late, new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(template))),
                Fault.DEVICE_ERROR);
        assertThat(application.find(session)).hasSize(before);
        application.close(session);
    }

    static Stream<Arguments> pairs() {
        Attributes p256 = Attributes.builder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        Attributes rsa =
                Attributes.builder().put(AttributeType.MODULUS_BITS, 2048).build();
        Attributes mlDsa =
                Attributes.builder().put(AttributeType.PARAMETER_SET, 1).build();
        return Stream.of(
                Arguments.of(Mechanism.EC_KEY_PAIR_GEN, p256, Mechanism.ECDSA_SHA256),
                Arguments.of(Mechanism.RSA_PKCS_KEY_PAIR_GEN, rsa, Mechanism.SHA256_RSA_PKCS),
                Arguments.of(Mechanism.ML_DSA_KEY_PAIR_GEN, mlDsa, Mechanism.ML_DSA));
    }

    /** An attempt that stored only the private key used a different pair than the retry generates. */
    @ParameterizedTest
    @MethodSource("pairs")
    void completesAPairWhosePrivateKeyWasMadeBefore(Mechanism generation, Attributes wanted, Mechanism signing) {
        SessionHandle session = application.openLoggedIn(slot);
        Attributes onToken = wanted.toBuilder().put(AttributeType.TOKEN, true).build();
        ObjectHandle source =
                done(pair(application.call(), session, generation, onToken)).privateKey();
        Call call = application.call();
        ObjectHandle privateKey = done(
                application.at().ask(call, new HsmRequest.CopyObject(session, source, Template.of(Attributes.NONE))));
        KeyPairHandles pair = done(pair(application.again(call), session, generation, onToken));
        assertThat(pair.privateKey()).isEqualTo(privateKey);
        byte[] signature = done(application.sign(session, signing, privateKey, DATA));
        done(application.verify(session, signing, pair.publicKey(), DATA, signature));
        application.close(session);
    }

    /** With the private key in the session. */
    private Outcome<KeyPairHandles> pair(Call call, SessionHandle session, Mechanism generation, Attributes publicKey) {
        return application
                .at()
                .ask(
                        call,
                        new HsmRequest.GenerateKeyPair(
                                session, generation, Template.of(publicKey), Template.of(Attributes.NONE)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusesAnotherRequestUnderTheNumberOfAnAnsweredOne(boolean onToken) {
        SessionHandle session = application.openLoggedIn(slot);
        Call call = application.call(ONE);
        ObjectHandle key = done(application
                .at()
                .ask(
                        call,
                        new HsmRequest.GenerateKey(
                                session, Mechanism.AES_KEY_GEN, Template.of(TestApplication.aes(onToken)))));
        assertRefused(
                application.at().ask(application.as(call, OTHER), new HsmRequest.DestroyObject(session, key)),
                Fault.REQUEST_NUMBER_REUSED);
        assertThat(application.find(session)).contains(key);

        Call destroy = application.call(OTHER);
        done(application.at().ask(destroy, new HsmRequest.DestroyObject(session, key)));
        assertThat(destroy.retry().isSet()).isFalse();
        Call again = application.again(destroy);
        done(application.at().ask(again, new HsmRequest.DestroyObject(session, key)));
        assertThat(again.retry().isSet()).isTrue();
        application.close(session);
    }

    @Test
    void refusesAnotherRequestUnderTheNumberOfALogin() {
        SessionHandle session = application.open(slot);
        Call login = application.call(ONE);
        done(application
                .at()
                .ask(login, new HsmRequest.Login(session, Role.USER, application.pin(TestApplication.USER_PIN))));
        assertRefused(
                application.at().ask(application.as(login, OTHER), new HsmRequest.Logout(session)),
                Fault.REQUEST_NUMBER_REUSED);
        assertThat(application.view(session).login()).contains(Role.USER);
        application.close(session);
    }
}
