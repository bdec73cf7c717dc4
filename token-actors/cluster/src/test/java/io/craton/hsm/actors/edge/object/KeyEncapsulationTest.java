package io.craton.hsm.actors.edge.object;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.actors.edge.TestApplication;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.EncapsulatedKey;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Key encapsulation and decapsulation. */
@ExtendWith(FakeCluster.Shared.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyEncapsulationTest {
    private final TestApplication application;
    private final SessionHandle session;
    private final KeyPairHandles pair;

    KeyEncapsulationTest(FakeCluster cluster) {
        application = new TestApplication(cluster, "n2");
        session = application.openLoggedIn(cluster.commonSlot());
        pair = pair(Mechanism.ML_KEM_KEY_PAIR_GEN, ParameterSet.ML_KEM_768.number(), Attributes.NONE);
    }

    private KeyPairHandles pair(Mechanism mechanism, int parameterSet, Attributes privateKey) {
        Attributes publicKey = Attributes.builder()
                .put(AttributeType.PARAMETER_SET, parameterSet)
                .build();
        return done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.GenerateKeyPair(
                                session, mechanism, Template.of(publicKey), Template.of(privateKey))));
    }

    private static OperationSpec use(ObjectHandle key) {
        return new OperationSpec(Mechanism.ML_KEM, MechanismParameters.None.NONE, key);
    }

    /** An encapsulation mechanism and the parameters of its key pair. */
    private record Way(
            Mechanism generation, Attributes publicKey, Mechanism mechanism, MechanismParameters parameters) {
        @Override
        public String toString() {
            return generation + " " + mechanism;
        }
    }

    private static Way ecdh(Mechanism generation, Octets curve, Hash kdf) {
        return new Way(
                generation,
                Attributes.builder().put(AttributeType.EC_PARAMS, curve).build(),
                Mechanism.ECDH1_DERIVE,
                new MechanismParameters.Ecdh(kdf, Octets.EMPTY, Octets.EMPTY));
    }

    private static final Way OAEP = new Way(
            Mechanism.RSA_PKCS_KEY_PAIR_GEN,
            Attributes.builder().put(AttributeType.MODULUS_BITS, 2048).build(),
            Mechanism.RSA_PKCS_OAEP,
            new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_256, Octets.EMPTY));

    static List<Way> ways() {
        return List.of(
                OAEP,
                ecdh(Mechanism.EC_KEY_PAIR_GEN, NamedCurve.P_384.ecParams(), Hash.SHA_256),
                ecdh(Mechanism.EC_MONTGOMERY_KEY_PAIR_GEN, ParameterSet.X25519.identifier(), Hash.SHA_512),
                new Way(
                        Mechanism.CRATON_XWING_KEY_PAIR_GEN,
                        Attributes.NONE,
                        Mechanism.CRATON_XWING,
                        MechanismParameters.None.NONE));
    }

    private KeyPairHandles pair(Way way, Attributes privateKey) {
        Attributes open =
                way.publicKey().toBuilder().put(AttributeType.ENCAPSULATE, true).build();
        Attributes secret =
                privateKey.toBuilder().put(AttributeType.DECAPSULATE, true).build();
        return done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.GenerateKeyPair(
                                session, way.generation(), Template.of(open), Template.of(secret))));
    }

    private static Template aesKey(boolean readable) {
        return Template.of(Attributes.builder()
                .put(KeyType.AES)
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.SENSITIVE, !readable)
                .put(AttributeType.EXTRACTABLE, true)
                .build());
    }

    /**
     * The keys are compared by their ciphertexts, because the unwrap policy makes the RSA-encapsulated key sensitive.
     */
    @ParameterizedTest
    @MethodSource("ways")
    void bothSidesDeriveTheSameKeyWithEveryMethod(Way way) {
        KeyPairHandles own = pair(way, Attributes.NONE);
        Call call = application.call();
        OperationSpec toward = new OperationSpec(way.mechanism(), way.parameters(), own.publicKey());
        EncapsulatedKey first =
                done(application.at().ask(call, new HsmRequest.EncapsulateKey(session, toward, aesKey(false))));
        EncapsulatedKey again =
                done(application.at().ask(call, new HsmRequest.EncapsulateKey(session, toward, aesKey(false))));
        assertThat(again.key()).isEqualTo(first.key());
        assertThat(again.ciphertext()).isEqualTo(first.ciphertext());
        OperationSpec back = new OperationSpec(way.mechanism(), way.parameters(), own.privateKey());
        ObjectHandle there = done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.DecapsulateKey(session, back, first.ciphertext(), aesKey(false))));
        MechanismParameters vector = new MechanismParameters.Iv(Octets.wrap(new byte[16]));
        byte[] data = new byte[16];
        assertThat(done(application.encrypt(session, Mechanism.AES_CBC, vector, there, data)))
                .isEqualTo(done(application.encrypt(session, Mechanism.AES_CBC, vector, first.key(), data)));
    }

    /** Otherwise decapsulation could reveal any key that was wrapped for the same pair. */
    @Test
    void rsaUnwrappingFollowsTheUnwrapPolicy() {
        KeyPairHandles own = pair(OAEP, Attributes.NONE);
        EncapsulatedKey sent = done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.EncapsulateKey(
                                session,
                                new OperationSpec(OAEP.mechanism(), OAEP.parameters(), own.publicKey()),
                                aesKey(false))));
        OperationSpec back = new OperationSpec(OAEP.mechanism(), OAEP.parameters(), own.privateKey());
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.DecapsulateKey(session, back, sent.ciphertext(), aesKey(true))),
                Fault.TEMPLATE_INCONSISTENT);
    }

    @Test
    void refusesPeerKeyParametersAndMissingLength() {
        Way way = ways().get(1);
        KeyPairHandles own = pair(way, Attributes.NONE);
        MechanismParameters named = new MechanismParameters.Ecdh(Hash.SHA_256, Octets.EMPTY, Octets.ofHex("04"));
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.EncapsulateKey(
                                        session,
                                        new OperationSpec(way.mechanism(), named, own.publicKey()),
                                        aesKey(false))),
                Fault.MECHANISM_PARAM_INVALID);
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.DecapsulateKey(
                                        session,
                                        new OperationSpec(way.mechanism(), way.parameters(), own.privateKey()),
                                        new byte[97],
                                        aesKey(false))),
                Fault.WRAPPED_KEY_INVALID);
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.EncapsulateKey(
                                        session,
                                        new OperationSpec(
                                                OAEP.mechanism(),
                                                OAEP.parameters(),
                                                pair(OAEP, Attributes.NONE).publicKey()),
                                        Template.of(Attributes.NONE))),
                Fault.TEMPLATE_INCOMPLETE);
    }

    private static Template open(boolean onToken) {
        return Template.of(Attributes.builder()
                .put(KeyType.AES)
                .put(AttributeType.TOKEN, onToken)
                .put(AttributeType.SENSITIVE, false)
                .put(AttributeType.EXTRACTABLE, true)
                .build());
    }

    private Octets value(ObjectHandle key) {
        AttributeAnswer answer = done(application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.GetAttributes(session, key, List.of(AttributeType.VALUE))))
                .getFirst();
        try (Secret secret = ((AttributeAnswer.Material) answer).value()) {
            return secret.withBytes(Octets::copyOf);
        }
    }

    /** After a failover the client resends the request. The ciphertext that it gets must match the stored key. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothSidesHaveTheSameKeyAlsoAfterARepeatedRequest(boolean onToken) {
        Call call = application.call();
        EncapsulatedKey first = done(application
                .at()
                .ask(call, new HsmRequest.EncapsulateKey(session, use(pair.publicKey()), open(onToken))));
        EncapsulatedKey again = done(application
                .at()
                .ask(call, new HsmRequest.EncapsulateKey(session, use(pair.publicKey()), open(onToken))));
        assertThat(again.key()).isEqualTo(first.key());
        assertThat(again.ciphertext()).isEqualTo(first.ciphertext());
        ObjectHandle other = done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.DecapsulateKey(
                                session, use(pair.privateKey()), again.ciphertext(), open(onToken))));
        assertThat(value(other)).isEqualTo(value(first.key()));
    }

    @Test
    void refusesTheWrongHalfAndACiphertextOfAnotherLength() {
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.EncapsulateKey(session, use(pair.privateKey()), open(false))),
                Fault.KEY_FUNCTION_NOT_PERMITTED);
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.DecapsulateKey(
                                        session, use(pair.privateKey()), new byte[12], open(false))),
                Fault.WRAPPED_KEY_LEN_RANGE);
    }

    @Test
    void wrapsAndUnwrapsAHybridPrivateKey() {
        Way way = ways().getLast();
        KeyPairHandles own = pair(
                way, Attributes.builder().put(AttributeType.EXTRACTABLE, true).build());
        Attributes template = Attributes.builder()
                .put(ObjectClass.PRIVATE_KEY)
                .put(KeyType.CRATON_XWING)
                .build();
        ObjectHandle back = wrappedAndUnwrapped(own.privateKey(), template);
        EncapsulatedKey sent = done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.EncapsulateKey(
                                session,
                                new OperationSpec(way.mechanism(), way.parameters(), own.publicKey()),
                                open(false))));
        ObjectHandle there = done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.DecapsulateKey(
                                session,
                                new OperationSpec(way.mechanism(), way.parameters(), back),
                                sent.ciphertext(),
                                open(false))));
        assertThat(value(there)).isEqualTo(value(sent.key()));
    }

    private ObjectHandle wrappedAndUnwrapped(ObjectHandle key, Attributes template) {
        Attributes wrapping = Attributes.builder()
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.WRAP, true)
                .put(AttributeType.UNWRAP, true)
                .build();
        ObjectHandle under = done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(wrapping))));
        OperationSpec use = new OperationSpec(Mechanism.AES_KEY_WRAP_KWP, MechanismParameters.None.NONE, under);
        byte[] wrapped = done(application.at().ask(application.call(), new HsmRequest.WrapKey(session, use, key)));
        return done(application
                .at()
                .ask(application.call(), new HsmRequest.UnwrapKey(session, use, wrapped, Template.of(template))));
    }

    @Test
    void anUnwrappedPrivateKeyWithASeedSigns() {
        KeyPairHandles signing = pair(
                Mechanism.ML_DSA_KEY_PAIR_GEN,
                ParameterSet.ML_DSA_65.number(),
                Attributes.builder().put(AttributeType.EXTRACTABLE, true).build());
        Attributes template = Attributes.builder()
                .put(ObjectClass.PRIVATE_KEY)
                .put(KeyType.ML_DSA)
                .build();
        ObjectHandle again = wrappedAndUnwrapped(signing.privateKey(), template);
        byte[] data = {1, 2, 3};
        byte[] signature = done(application.sign(session, Mechanism.ML_DSA, again, data));
        done(application.verify(session, Mechanism.ML_DSA, signing.publicKey(), data, signature));
    }
}
