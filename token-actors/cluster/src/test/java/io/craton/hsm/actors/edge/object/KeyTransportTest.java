package io.craton.hsm.actors.edge.object;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.actors.edge.TestApplication;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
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
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Key wrapping, unwrapping and derivation. */
@ExtendWith(FakeCluster.Shared.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyTransportTest {
    private static final byte[] DATA = "what is signed".getBytes(StandardCharsets.US_ASCII);

    private final TestApplication application;
    private final SessionHandle session;

    KeyTransportTest(FakeCluster cluster) {
        application = new TestApplication(cluster, "n2");
        session = application.openLoggedIn(cluster.commonSlot());
    }

    static Stream<Mechanism> wrapping() {
        return Stream.of(Mechanism.values()).filter(mechanism -> mechanism.does(Operation.WRAP));
    }

    private static Attributes.Builder usable(AttributeType... usages) {
        Attributes.Builder key = Attributes.builder();
        for (AttributeType usage : usages) {
            key.put(usage, true);
        }
        return key;
    }

    /** A template for an extractable, non-sensitive key. */
    private static Attributes.Builder open() {
        return Attributes.builder().put(AttributeType.SENSITIVE, false).put(AttributeType.EXTRACTABLE, true);
    }

    private KeyPairHandles pair(Mechanism mechanism, Attributes publicKey, Attributes privateKey) {
        return done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.GenerateKeyPair(
                                session, mechanism, Template.of(publicKey), Template.of(privateKey))));
    }

    private ObjectHandle secret(Mechanism mechanism, Attributes.Builder template) {
        Attributes attributes = template.put(AttributeType.VALUE_LEN, 32).build();
        return done(application
                .at()
                .ask(application.call(), new HsmRequest.GenerateKey(session, mechanism, Template.of(attributes))));
    }

    private Octets value(ObjectHandle object, AttributeType type) {
        AttributeAnswer answer = done(application
                        .at()
                        .ask(application.call(), new HsmRequest.GetAttributes(session, object, List.of(type))))
                .getFirst();
        return switch (answer) {
            case AttributeAnswer.Value(AttributeValue.Bytes(Octets value)) -> value;
            case AttributeAnswer.Material(Secret secret) -> {
                try (secret) {
                    yield secret.withBytes(Octets::copyOf);
                }
            }
            default -> throw new AssertionError(answer);
        };
    }

    private Outcome<byte[]> wrap(OperationSpec use, ObjectHandle key) {
        return application.at().ask(application.call(), new HsmRequest.WrapKey(session, use, key));
    }

    private Outcome<ObjectHandle> unwrap(OperationSpec use, byte[] wrapped, Attributes template) {
        return application
                .at()
                .ask(application.call(), new HsmRequest.UnwrapKey(session, use, wrapped, Template.of(template)));
    }

    private static MechanismParameters parameters(Mechanism mechanism) {
        return switch (mechanism.parameters()) {
            case IV_16 -> new MechanismParameters.Iv(Octets.wrap(new byte[16]));
            case GCM -> new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.ofHex("b0"), 128);
            case CCM -> new MechanismParameters.Ccm(0, Octets.wrap(new byte[12]), Octets.ofHex("b0"), 16);
            case RSA_AES ->
                new MechanismParameters.RsaAes(
                        256, new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_1, Octets.EMPTY));
            case OAEP -> new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_256, Octets.EMPTY);
            default -> MechanismParameters.None.NONE;
        };
    }

    @ParameterizedTest
    @MethodSource("wrapping")
    void unwrappingRestoresTheWrappedKey(Mechanism mechanism) {
        KeyPairHandles keys;
        if (mechanism.accepts(KeyType.RSA)) {
            Attributes publicKey = usable(AttributeType.WRAP)
                    .put(AttributeType.MODULUS_BITS, 2048)
                    .build();
            keys = pair(
                    Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                    publicKey,
                    usable(AttributeType.UNWRAP).build());
        } else {
            // A key that wraps sensitive keys may not be used with padding.
            ObjectHandle key = secret(
                    Mechanism.AES_KEY_GEN,
                    usable(AttributeType.WRAP, AttributeType.UNWRAP)
                            .put(
                                    AttributeType.EXTRACTABLE,
                                    !mechanism.algorithm().unwrapsSafely()));
            keys = new KeyPairHandles(key, key);
        }
        OperationSpec wrapping = new OperationSpec(mechanism, parameters(mechanism), keys.publicKey());
        ObjectHandle key = secret(Mechanism.AES_KEY_GEN, open());
        byte[] wrapped = done(wrap(wrapping, key));
        OperationSpec unwrapping = new OperationSpec(mechanism, parameters(mechanism), keys.privateKey());
        Attributes.Builder template =
                Attributes.builder().put(ObjectClass.SECRET_KEY).put(KeyType.AES);
        ObjectHandle again = done(unwrap(unwrapping, wrapped, template.build()));
        assertThat(value(again, AttributeType.CHECK_VALUE)).isEqualTo(value(key, AttributeType.CHECK_VALUE));
        assertRefused(
                unwrap(unwrapping, wrapped, template.putAll(open().build()).build()), Fault.TEMPLATE_INCONSISTENT);
        assertRefused(wrap(wrapping, secret(Mechanism.AES_KEY_GEN, usable())), Fault.KEY_UNEXTRACTABLE);
    }

    @ParameterizedTest
    @EnumSource(names = {"EC", "RSA"})
    void anUnwrappedPrivateKeySigns(KeyType type) {
        ObjectHandle wrappingKey = secret(Mechanism.AES_KEY_GEN, usable(AttributeType.WRAP, AttributeType.UNWRAP));
        OperationSpec use = new OperationSpec(Mechanism.AES_KEY_WRAP_KWP, MechanismParameters.None.NONE, wrappingKey);
        boolean isEc = type == KeyType.EC;
        Attributes publicKey = isEc
                ? Attributes.builder()
                        .put(AttributeType.EC_PARAMS, NamedCurve.P_384.ecParams())
                        .build()
                : Attributes.builder().put(AttributeType.MODULUS_BITS, 2048).build();
        KeyPairHandles pair =
                pair(isEc ? Mechanism.EC_KEY_PAIR_GEN : Mechanism.RSA_PKCS_KEY_PAIR_GEN, publicKey, open().build());
        byte[] wrapped = done(wrap(use, pair.privateKey()));
        Attributes template =
                Attributes.builder().put(ObjectClass.PRIVATE_KEY).put(type).build();
        ObjectHandle again = done(unwrap(use, wrapped, template));
        Mechanism mechanism = isEc ? Mechanism.ECDSA_SHA384 : Mechanism.SHA384_RSA_PKCS;
        byte[] signature = done(application.sign(session, mechanism, again, DATA));
        done(application.verify(session, mechanism, pair.publicKey(), DATA, signature));

        wrapped[9] ^= 1;
        assertRefused(unwrap(use, wrapped, template), Fault.WRAPPED_KEY_INVALID);
        assertRefused(unwrap(use, new byte[7], template), Fault.WRAPPED_KEY_LEN_RANGE);
        assertRefused(
                unwrap(use, done(wrap(use, secret(Mechanism.AES_KEY_GEN, open()))), template),
                Fault.WRAPPED_KEY_INVALID);
    }

    @Test
    void aSensitiveKeyCannotBeExtractedIndirectly() {
        ObjectHandle key = secret(Mechanism.AES_KEY_GEN, usable(AttributeType.EXTRACTABLE));
        ObjectHandle wrappingKey = secret(Mechanism.AES_KEY_GEN, usable(AttributeType.WRAP));
        ObjectHandle couldLeave = secret(Mechanism.AES_KEY_GEN, usable(AttributeType.WRAP, AttributeType.EXTRACTABLE));
        MechanismParameters none = MechanismParameters.None.NONE;
        assertThat(done(wrap(new OperationSpec(Mechanism.AES_KEY_WRAP, none, wrappingKey), key)))
                .hasSize(40);
        assertRefused(wrap(new OperationSpec(Mechanism.AES_KEY_WRAP, none, couldLeave), key), Fault.KEY_NOT_WRAPPABLE);
        Template decrypts = Template.of(usable(AttributeType.DECRYPT).build());
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.SetAttributes(session, wrappingKey, decrypts)),
                Fault.ATTRIBUTE_READ_ONLY);
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.CopyObject(session, wrappingKey, decrypts)),
                Fault.ATTRIBUTE_READ_ONLY);
        ObjectHandle versatile = secret(Mechanism.AES_KEY_GEN, usable(AttributeType.WRAP, AttributeType.DECRYPT));
        assertRefused(wrap(new OperationSpec(Mechanism.AES_KEY_WRAP, none, versatile), key), Fault.KEY_NOT_WRAPPABLE);
    }

    @Test
    void namesWhatIsWrongWithAWrappingKey() {
        ObjectHandle key = secret(Mechanism.AES_KEY_GEN, open());
        ObjectHandle generic = secret(Mechanism.GENERIC_SECRET_KEY_GEN, usable(AttributeType.WRAP));
        MechanismParameters none = MechanismParameters.None.NONE;
        assertRefused(
                wrap(new OperationSpec(Mechanism.AES_KEY_WRAP, none, ObjectHandle.ofToken(77_776)), key),
                Fault.WRAPPING_KEY_HANDLE_INVALID);
        assertRefused(
                wrap(new OperationSpec(Mechanism.AES_KEY_WRAP, none, generic), key),
                Fault.WRAPPING_KEY_TYPE_INCONSISTENT);
        assertRefused(
                wrap(new OperationSpec(Mechanism.AES_KEY_WRAP, none, key), key), Fault.KEY_FUNCTION_NOT_PERMITTED);
        assertRefused(
                wrap(new OperationSpec(Mechanism.AES_KEY_WRAP, none, key), ObjectHandle.ofToken(77_776)),
                Fault.KEY_HANDLE_INVALID);
    }

    private ObjectHandle derive(OperationSpec use, Attributes template) {
        return done(application
                .at()
                .ask(application.call(), new HsmRequest.DeriveKey(session, use, Template.of(template))));
    }

    @Test
    void bothSidesOfAnAgreementHaveTheSameKey() {
        Attributes curve = Attributes.builder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        Attributes deriving = usable(AttributeType.DERIVE).build();
        KeyPairHandles one = pair(Mechanism.EC_KEY_PAIR_GEN, curve, deriving);
        KeyPairHandles other = pair(Mechanism.EC_KEY_PAIR_GEN, curve, deriving);
        Attributes aes =
                open().put(KeyType.AES).put(AttributeType.VALUE_LEN, 16).build();
        for (Hash kdf : new Hash[] {null, Hash.SHA_256}) {
            MechanismParameters toOther =
                    new MechanismParameters.Ecdh(kdf, Octets.EMPTY, value(other.publicKey(), AttributeType.EC_POINT));
            MechanismParameters toOne =
                    new MechanismParameters.Ecdh(kdf, Octets.EMPTY, value(one.publicKey(), AttributeType.EC_POINT));
            ObjectHandle here = derive(new OperationSpec(Mechanism.ECDH1_DERIVE, toOther, one.privateKey()), aes);
            ObjectHandle there = derive(new OperationSpec(Mechanism.ECDH1_DERIVE, toOne, other.privateKey()), aes);
            assertThat(value(here, AttributeType.VALUE).length()).isEqualTo(16);
            assertThat(value(here, AttributeType.VALUE)).isEqualTo(value(there, AttributeType.VALUE));
        }
    }

    @Test
    void derivesAsManyBytesAsThereAreIfTheTemplateDoesNotSay() {
        ObjectHandle base = secret(Mechanism.GENERIC_SECRET_KEY_GEN, usable(AttributeType.DERIVE));
        MechanismParameters hkdf =
                new MechanismParameters.Hkdf(true, true, Hash.SHA_384, Octets.EMPTY, null, Octets.EMPTY);
        OperationSpec use = new OperationSpec(Mechanism.HKDF_DERIVE, hkdf, base);
        assertThat(value(derive(use, open().build()), AttributeType.VALUE).length())
                .isEqualTo(48);
        assertRefused(
                application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.DeriveKey(
                                        session,
                                        use,
                                        Template.of(open().put(KeyType.AES)
                                                .put(AttributeType.VALUE_LEN, 17)
                                                .build()))),
                Fault.KEY_SIZE_RANGE);
    }

    private static Attributes.Builder deriving() {
        return usable(AttributeType.DERIVE);
    }

    private Outcome<ObjectHandle> tryToDerive(OperationSpec use, Attributes template) {
        return application.at().ask(application.call(), new HsmRequest.DeriveKey(session, use, Template.of(template)));
    }

    private static OperationSpec with(Mechanism mechanism, MechanismParameters parameters, ObjectHandle key) {
        return new OperationSpec(mechanism, parameters, key);
    }

    @Test
    void hkdfTakesItsSaltFromAKeyAndCreatesDataToo() {
        ObjectHandle base = secret(Mechanism.HKDF_KEY_GEN, deriving());
        ObjectHandle salt = secret(Mechanism.GENERIC_SECRET_KEY_GEN, open().put(AttributeType.DERIVE, true));
        MechanismParameters ofKey =
                new MechanismParameters.Hkdf(true, true, Hash.SHA_256, Octets.EMPTY, salt, Octets.ofHex("1f"));
        MechanismParameters given = new MechanismParameters.Hkdf(
                true, true, Hash.SHA_256, value(salt, AttributeType.VALUE), null, Octets.ofHex("1f"));
        Attributes wanted = open().put(AttributeType.VALUE_LEN, 20).build();
        Octets expected = value(derive(with(Mechanism.HKDF_DERIVE, given, base), wanted), AttributeType.VALUE);
        assertThat(value(derive(with(Mechanism.HKDF_DERIVE, ofKey, base), wanted), AttributeType.VALUE))
                .isEqualTo(expected);
        // As SunPKCS11 asks for it.
        Attributes data = Attributes.builder()
                .put(ObjectClass.DATA)
                .put(KeyType.GENERIC_SECRET)
                .put(AttributeType.VALUE_LEN, 20)
                .build();
        assertThat(value(derive(with(Mechanism.HKDF_DATA, ofKey, base), data), AttributeType.VALUE))
                .isEqualTo(expected);
        ObjectHandle unable = secret(Mechanism.GENERIC_SECRET_KEY_GEN, open());
        assertRefused(
                tryToDerive(
                        with(
                                Mechanism.HKDF_DERIVE,
                                new MechanismParameters.Hkdf(
                                        true, true, Hash.SHA_256, Octets.EMPTY, unable, Octets.EMPTY),
                                base),
                        wanted),
                Fault.KEY_FUNCTION_NOT_PERMITTED);
    }

    @Test
    void keysAreJoinedAndStayAsSecretAsTheyWere() {
        ObjectHandle readable = secret(Mechanism.GENERIC_SECRET_KEY_GEN, open().put(AttributeType.DERIVE, true));
        ObjectHandle secret = secret(Mechanism.GENERIC_SECRET_KEY_GEN, deriving());
        Octets value = value(readable, AttributeType.VALUE);
        OperationSpec twice =
                with(Mechanism.CONCATENATE_BASE_AND_KEY, new MechanismParameters.OtherKey(readable), readable);
        assertThat(value(derive(twice, open().build()), AttributeType.VALUE).toHex())
                .isEqualTo(value.toHex() + value.toHex());
        OperationSpec joined =
                with(Mechanism.CONCATENATE_BASE_AND_KEY, new MechanismParameters.OtherKey(secret), readable);
        assertRefused(tryToDerive(joined, open().build()), Fault.TEMPLATE_INCONSISTENT);
        ObjectHandle both = derive(joined, Attributes.NONE);
        assertThat(done(application
                        .at()
                        .ask(
                                application.call(),
                                new HsmRequest.GetAttributes(session, both, List.of(AttributeType.VALUE)))))
                .containsExactly(new AttributeAnswer.Sensitive());
    }

    /** If one byte of a key is unknown, 256 signatures reveal it, and so on byte by byte. */
    @Test
    void noPartOfASecretKeyBecomesAKey() {
        ObjectHandle secret = secret(Mechanism.GENERIC_SECRET_KEY_GEN, deriving());
        Attributes oneByte =
                Attributes.builder().put(AttributeType.VALUE_LEN, 1).build();
        assertRefused(
                tryToDerive(with(Mechanism.EXTRACT_KEY_FROM_KEY, new MechanismParameters.FirstBit(0), secret), oneByte),
                Fault.KEY_FUNCTION_NOT_PERMITTED);
        MechanismParameters byteOfData = new MechanismParameters.Data(Octets.ofHex("00"));
        for (Mechanism mechanism : List.of(
                Mechanism.CONCATENATE_BASE_AND_DATA,
                Mechanism.CONCATENATE_DATA_AND_BASE,
                Mechanism.XOR_BASE_AND_DATA)) {
            assertRefused(tryToDerive(with(mechanism, byteOfData, secret), oneByte), Fault.KEY_SIZE_RANGE);
        }
    }

    @Test
    void derivesTheSameKeyFromAPasswordAsOtherImplementations() {
        byte[] password = "passwd".getBytes(StandardCharsets.US_ASCII);
        MechanismParameters.Password parameters = new MechanismParameters.Password(
                Hash.SHA_256, Octets.copyOf("salt".getBytes(StandardCharsets.US_ASCII)), 1);
        Attributes template =
                open().put(KeyType.AES).put(AttributeType.VALUE_LEN, 32).build();
        ObjectHandle key = done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.DerivePasswordKey(
                                session,
                                parameters,
                                application.at().secrets().take(password),
                                Template.of(template))));
        // RFC 7914, section 11
        assertThat(value(key, AttributeType.VALUE).toHex())
                .isEqualTo("55ac046e56e3089fec1691c22544b605f94185216dde0465e68b9d57c20dacbc");
    }
}
