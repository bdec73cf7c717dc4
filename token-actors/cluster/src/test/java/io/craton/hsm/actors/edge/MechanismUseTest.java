package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.operation.DataPlane;
import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Hedge;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.core.secret.Secret;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every mechanism of the catalogue, with token keys and with session keys; one application for all tests. */
@ExtendWith(FakeCluster.Shared.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class MechanismUseTest {
    private static final byte[] DATA = "thirty-two bytes of some content".getBytes(StandardCharsets.US_ASCII);

    private static final OperationSpec SHA_256 = new OperationSpec(Mechanism.SHA256, None.NONE, OperationSpec.NO_KEY);

    /** The keys for a mechanism: a key pair, or the same secret key twice. */
    private record Keys(ObjectHandle open, ObjectHandle secret) {}

    private final TestApplication application;
    private final SessionHandle session;
    private final Map<String, Keys> keys = new HashMap<>();
    private long operations;

    MechanismUseTest(FakeCluster cluster) {
        application = new TestApplication(cluster, "n3");
        session = application.openLoggedIn(cluster.commonSlot());
        cluster.setStatefulSigning(cluster.commonSlot(), true);
        cluster.setPolicy(cluster.commonSlot(), new TokenPolicy(KeyPolicy.STRICT, List.of(Exemption.SHA1_SIGNING)));
    }

    @ParameterizedTest
    @EnumSource(Mechanism.class)
    void works(Mechanism mechanism) {
        if (mechanism.does(Operation.DIGEST)) {
            digests(mechanism);
            return;
        }
        boolean isStateful = mechanism.keyType().orElseThrow().isStateful();
        for (boolean onToken : isStateful ? List.of(true) : List.of(true, false)) {
            Keys own = keys.computeIfAbsent(
                    mechanism.keyType().orElseThrow() + " " + onToken, _ -> make(mechanism, onToken));
            if (mechanism.does(Operation.SIGN)) {
                signs(mechanism, own);
            }
            if (mechanism.does(Operation.SIGN_RECOVER)) {
                signsRecoverably(mechanism, own);
            }
            if (mechanism.does(Operation.ENCRYPT)) {
                encrypts(mechanism, own);
            }
        }
    }

    private Keys make(Mechanism mechanism, boolean onToken) {
        Attributes place =
                Attributes.builder().put(AttributeType.TOKEN, onToken).build();
        return switch (mechanism.keyType().orElseThrow()) {
            case RSA ->
                pair(
                        Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                        place.toBuilder()
                                .put(AttributeType.MODULUS_BITS, 2048)
                                .put(AttributeType.VERIFY_RECOVER, true)
                                .build(),
                        place.toBuilder().put(AttributeType.SIGN_RECOVER, true).build());
            case EC -> {
                KeyPairHandles pair = application.ecPair(session, onToken);
                yield new Keys(pair.publicKey(), pair.privateKey());
            }
            case AES -> secret(Mechanism.AES_KEY_GEN, place);
            case GENERIC_SECRET -> secret(Mechanism.GENERIC_SECRET_KEY_GEN, place);
            case EC_EDWARDS -> octets(ParameterSet.ED25519, place);
            case EC_MONTGOMERY -> octets(ParameterSet.X25519, place);
            case ML_KEM -> octets(ParameterSet.ML_KEM_512, place);
            case ML_DSA -> octets(ParameterSet.ML_DSA_44, place);
            case SLH_DSA -> octets(ParameterSet.SLH_DSA_SHA2_128F, place);
            case CHACHA20 -> secret(Mechanism.CHACHA20_KEY_GEN, place);
            case HKDF -> secret(Mechanism.HKDF_KEY_GEN, place);
            case CRATON_XWING -> octets(ParameterSet.XWING, place);
            case HSS -> stateful(KeyType.HSS, "H5/W2", place);
            case XMSS -> stateful(KeyType.XMSS, "XMSS-SHA2_10_192", place);
            case XMSSMT -> stateful(KeyType.XMSSMT, "XMSSMT-SHA2_20/4_192", place);
            // Each HMAC has its own key generation mechanism, which is used here.
            default -> secret(mechanism, place);
        };
    }

    private Keys pair(Mechanism mechanism, Attributes publicKey, Attributes privateKey) {
        KeyPairHandles pair = done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.GenerateKeyPair(
                                session, mechanism, Template.of(publicKey), Template.of(privateKey))));
        return new Keys(pair.publicKey(), pair.privateKey());
    }

    private Keys octets(ParameterSet set, Attributes place) {
        Attributes.Builder open = place.toBuilder();
        if (set.isCurve()) {
            open.put(AttributeType.EC_PARAMS, set.identifier());
        } else {
            open.put(AttributeType.PARAMETER_SET, set.number());
        }
        return pair(Mechanism.valueOf(set.keyType() + "_KEY_PAIR_GEN"), open.build(), place);
    }

    private Keys stateful(KeyType type, String scheme, Attributes place) {
        Attributes chosen = place.toBuilder()
                .putAll(StatefulScheme.named(type, scheme).orElseThrow().attributes())
                .build();
        return type == KeyType.HSS
                ? pair(Mechanism.HSS_KEY_PAIR_GEN, place, chosen)
                : pair(Mechanism.valueOf(type + "_KEY_PAIR_GEN"), chosen, place);
    }

    private Keys secret(Mechanism mechanism, Attributes place) {
        // The length of a TLS master secret, if the mechanism allows it.
        int bytes = mechanism == Mechanism.GENERIC_SECRET_KEY_GEN ? 48 : 32;
        Attributes.Builder template = place.toBuilder().put(AttributeType.VALUE_LEN, bytes);
        for (AttributeType usage :
                List.of(AttributeType.ENCRYPT, AttributeType.DECRYPT, AttributeType.SIGN, AttributeType.VERIFY)) {
            template.put(usage, true);
        }
        ObjectHandle key = done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.GenerateKey(session, mechanism, Template.of(template.build()))));
        return new Keys(key, key);
    }

    private static MechanismParameters parameters(Mechanism mechanism) {
        Hash hash = mechanism.hash().orElse(Hash.SHA_256);
        return switch (mechanism.parameters()) {
            case NONE, ICV_8, ICV_4 -> None.NONE;
            case IV_16 -> new MechanismParameters.Iv(Octets.wrap(new byte[16]));
            case IV_12 -> new MechanismParameters.Iv(Octets.wrap(new byte[12]));
            case COUNTER -> new MechanismParameters.Counter(8, Octets.wrap(new byte[16]));
            case GCM, POLY1305 -> new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.ofHex("aad0"), 128);
            case CCM -> new MechanismParameters.Ccm(DATA.length, Octets.wrap(new byte[12]), Octets.ofHex("aad0"), 16);
            case MAC_LENGTH -> new MechanismParameters.MacLength(11);
            case PSS -> new MechanismParameters.Pss(hash, hash, hash.bytes());
            case OAEP -> new MechanismParameters.Oaep(hash, hash, Octets.ofHex("1abe10"));
            case EDDSA -> new MechanismParameters.Eddsa(true, Octets.ofHex("c0"));
            case SIGNING_CONTEXT -> new MechanismParameters.SigningContext(Hedge.REQUIRED, Octets.ofHex("c0"));
            case DIGEST_CONTEXT ->
                new MechanismParameters.DigestContext(Hedge.DETERMINISTIC, Octets.EMPTY, Hash.SHA_256);
            case TLS_FINISHED -> new MechanismParameters.TlsFinished(hash, 12, true);
            default -> throw new IllegalArgumentException(mechanism + " is KeyTransportTest's");
        };
    }

    private OperationSpec use(Mechanism mechanism, ObjectHandle key) {
        return new OperationSpec(mechanism, parameters(mechanism), key);
    }

    private Outcome<Outcome.Unit> verify(Mechanism mechanism, ObjectHandle key, byte[] data, byte[] signature) {
        return application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.Verify(session, use(mechanism, key), Slice.of(data), signature));
    }

    private void signs(Mechanism mechanism, Keys keys) {
        byte[] signature = done(application
                .at()
                .ask(application.call(), new HsmRequest.Sign(session, use(mechanism, keys.secret()), Slice.of(DATA))));
        done(verify(mechanism, keys.open(), DATA, signature));
        byte[] other = DATA.clone();
        other[3] ^= 1;
        assertRefused(verify(mechanism, keys.open(), other, signature), Fault.SIGNATURE_INVALID);
        assertRefused(verify(mechanism, keys.open(), DATA, Arrays.copyOf(signature, 5)), Fault.SIGNATURE_LEN_RANGE);
        if (!keys.open().equals(keys.secret())) {
            assertRefused(
                    application
                            .at()
                            .ask(
                                    application.call(),
                                    new HsmRequest.Sign(session, use(mechanism, keys.open()), Slice.of(DATA))),
                    Fault.KEY_FUNCTION_NOT_PERMITTED);
        }
        if (mechanism.isMultiPart()) {
            byte[] inParts = inParts(Operation.SIGN, use(mechanism, keys.secret()), DATA);
            done(verify(mechanism, keys.open(), DATA, inParts));
            verifiesInParts(use(mechanism, keys.open()), signature);
        } else {
            assertRefused(begin(Operation.SIGN, use(mechanism, keys.secret())), Fault.MECHANISM_INVALID);
        }
    }

    private void signsRecoverably(Mechanism mechanism, Keys keys) {
        OperationSpec secret = use(mechanism, keys.secret());
        byte[] signature = done(
                application.at().ask(application.call(), new HsmRequest.SignRecover(session, secret, Slice.of(DATA))));
        OperationSpec open = use(mechanism, keys.open());
        assertThat(lastOf(done(application
                        .at()
                        .ask(application.call(), new HsmRequest.VerifyRecover(session, open, Slice.of(signature))))))
                .isEqualTo(DATA);
        assertRefused(
                application
                        .at()
                        .ask(application.call(), new HsmRequest.VerifyRecover(session, secret, Slice.of(signature))),
                Fault.KEY_FUNCTION_NOT_PERMITTED);
    }

    /** RSA without padding gives a number as wide as the modulus. */
    private static byte[] lastOf(byte[] output) {
        return Arrays.copyOfRange(output, output.length - DATA.length, output.length);
    }

    private void verifiesInParts(OperationSpec use, byte[] signature) {
        done(begin(Operation.VERIFY, use));
        done(application
                .at()
                .ask(application.call(), new HsmRequest.UpdateOperation(session, operations, Slice.of(DATA, 0, 10))));
        done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.UpdateOperation(session, operations, Slice.of(DATA, 10, DATA.length - 10))));
        done(application.at().ask(application.call(), new HsmRequest.FinishVerify(session, operations, signature)));
        done(begin(Operation.VERIFY, use));
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.FinishVerify(session, operations, signature)),
                Fault.SIGNATURE_INVALID);
    }

    private void encrypts(Mechanism mechanism, Keys keys) {
        OperationSpec open = use(mechanism, keys.open());
        OperationSpec secret = use(mechanism, keys.secret());
        byte[] sealed =
                done(application.at().ask(application.call(), new HsmRequest.Encrypt(session, open, Slice.of(DATA))));
        byte[] plain = done(
                application.at().ask(application.call(), new HsmRequest.Decrypt(session, secret, Slice.of(sealed))));
        assertThat(lastOf(plain)).isEqualTo(DATA);
        if (mechanism.isMultiPart()) {
            assertThat(inParts(Operation.ENCRYPT, open, DATA)).isEqualTo(sealed);
            assertThat(inParts(Operation.DECRYPT, secret, sealed)).isEqualTo(DATA);
        }
        MechanismParameters wrong = new MechanismParameters.Iv(Octets.wrap(new byte[5]));
        assertRefused(application.encrypt(session, mechanism, wrong, keys.open(), DATA), Fault.MECHANISM_PARAM_INVALID);
        if (mechanism != Mechanism.AES_CTR) {
            assertRefused(
                    application
                            .at()
                            .ask(
                                    application.call(),
                                    new HsmRequest.Decrypt(session, secret, Slice.of(Arrays.copyOf(sealed, 3)))),
                    Fault.ENCRYPTED_DATA_LEN_RANGE);
        }
    }

    private void digests(Mechanism mechanism) {
        byte[] expected = digest(mechanism.hash().orElseThrow());
        assertThat(done(application
                        .at()
                        .ask(application.call(), new HsmRequest.Digest(session, mechanism, Slice.of(DATA)))))
                .isEqualTo(expected);
        assertThat(inParts(Operation.DIGEST, new OperationSpec(mechanism, None.NONE, OperationSpec.NO_KEY), DATA))
                .isEqualTo(expected);
    }

    private static byte[] digest(Hash hash) {
        try {
            return MessageDigest.getInstance(hash.standardName()).digest(DATA);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private Outcome<Outcome.Unit> begin(Operation operation, OperationSpec use) {
        operations++;
        return application
                .at()
                .ask(application.call(), new HsmRequest.BeginOperation(session, operations, operation, use));
    }

    private byte[] inParts(Operation operation, OperationSpec use, byte[] data) {
        done(begin(operation, use));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int offset = 0; offset < data.length; offset += 7) {
            out.writeBytes(done(application
                    .at()
                    .ask(
                            application.call(),
                            new HsmRequest.UpdateOperation(
                                    session, operations, Slice.of(data, offset, Math.min(7, data.length - offset))))));
        }
        out.writeBytes(
                done(application.at().ask(application.call(), new HsmRequest.FinishOperation(session, operations))));
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.FinishOperation(session, operations)),
                Fault.OPERATION_NOT_INITIALIZED);
        return out.toByteArray();
    }

    @Test
    void anHmacSpecificKeySignsOnlyWithItsMechanism() {
        Attributes place = Attributes.builder().put(AttributeType.TOKEN, false).build();
        ObjectHandle key = secret(Mechanism.SHA256_KEY_GEN, place).secret();
        done(application.sign(session, Mechanism.SHA256_HMAC, key, DATA));
        assertRefused(application.sign(session, Mechanism.SHA384_HMAC, key, DATA), Fault.KEY_TYPE_INCONSISTENT);
    }

    @Test
    void aDigestTakesTheValueOfAKey() {
        byte[] value = Arrays.copyOf(DATA, 20);
        ObjectHandle key = secret(value);
        done(begin(Operation.DIGEST, SHA_256));
        done(application.at().ask(application.call(), new HsmRequest.DigestKey(session, operations, key)));
        done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.UpdateOperation(session, operations, Slice.of(DATA, 20, DATA.length - 20))));
        assertThat(done(application.at().ask(application.call(), new HsmRequest.FinishOperation(session, operations))))
                .isEqualTo(digest(Hash.SHA_256));
    }

    /** What is fed to an encryption comes out of the decryption. */
    @Test
    void nothingButADigestTakesTheValueOfAKey() {
        ObjectHandle key = secret(Arrays.copyOf(DATA, 20));
        done(begin(Operation.ENCRYPT, use(Mechanism.AES_CBC_PAD, application.aesKey(session, false))));
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.DigestKey(session, operations, key)),
                Fault.OPERATION_NOT_INITIALIZED);
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.FinishOperation(session, operations)),
                Fault.OPERATION_NOT_INITIALIZED);
        done(begin(Operation.SIGN, use(Mechanism.SHA256_HMAC, application.hmacKey(session, false))));
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.DigestKey(session, operations, key)),
                Fault.OPERATION_NOT_INITIALIZED);
    }

    @Test
    void withholdsADigestAfterItsKeyIsDestroyed() {
        ObjectHandle key = secret(Arrays.copyOf(DATA, 20));
        done(begin(Operation.DIGEST, SHA_256));
        done(application.at().ask(application.call(), new HsmRequest.DigestKey(session, operations, key)));
        done(application.at().ask(application.call(), new HsmRequest.DestroyObject(session, key)));
        assertRefused(
                application.at().ask(application.call(), new HsmRequest.FinishOperation(session, operations)),
                Fault.KEY_HANDLE_INVALID);
    }

    private ObjectHandle secret(byte[] value) {
        Attributes attributes = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.GENERIC_SECRET)
                .build();
        Secret secret = application.at().secrets().take(value.clone());
        return done(application
                .at()
                .ask(
                        application.call(),
                        new HsmRequest.CreateObject(
                                session, Template.of(attributes, Map.of(AttributeType.VALUE, secret)))));
    }

    @Test
    void boundsTheOperationsOfASessionAndForgetsThoseThatAreCancelled() {
        long first = operations + 1;
        for (int i = 0; i < EdgeSession.MAX_OPERATIONS; i++) {
            done(begin(Operation.DIGEST, SHA_256));
        }
        assertRefused(begin(Operation.DIGEST, SHA_256), Fault.OPERATION_ACTIVE);
        for (long number = first; number < operations; number++) {
            done(application.at().ask(application.call(), new HsmRequest.CancelOperation(session, number)));
            assertRefused(
                    application.at().ask(application.call(), new HsmRequest.FinishOperation(session, number)),
                    Fault.OPERATION_NOT_INITIALIZED);
        }
        done(begin(Operation.DIGEST, SHA_256));
        done(application.at().ask(application.call(), new HsmRequest.FinishOperation(session, operations)));
    }

    @Test
    void givesRandomBytesUpToItsLimit() {
        HsmService service = application.at();
        byte[] some = done(service.ask(application.call(), new HsmRequest.GenerateRandom(session, 32)));
        assertThat(some)
                .hasSize(32)
                .isNotEqualTo(done(service.ask(application.call(), new HsmRequest.GenerateRandom(session, 32))));
        assertThat(done(service.ask(application.call(), new HsmRequest.GenerateRandom(session, DataPlane.MAX_RANDOM))))
                .hasSize(DataPlane.MAX_RANDOM);
        assertRefused(
                service.ask(application.call(), new HsmRequest.GenerateRandom(session, DataPlane.MAX_RANDOM + 1)),
                Fault.ARGUMENTS_BAD);
        assertRefused(service.ask(application.call(), new HsmRequest.GenerateRandom(session, -1)), Fault.ARGUMENTS_BAD);
    }
}
