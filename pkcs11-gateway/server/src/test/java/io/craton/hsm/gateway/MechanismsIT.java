package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.gateway.wire.Ck;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Ckd;
import io.craton.hsm.gateway.wire.Ckg;
import io.craton.hsm.gateway.wire.Ckh;
import io.craton.hsm.gateway.wire.Ckk;
import io.craton.hsm.gateway.wire.Ckm;
import io.craton.hsm.gateway.wire.Cko;
import io.craton.hsm.gateway.wire.Ckp;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Cku;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every mechanism of the catalogue over the wire, with the parameters a client sends. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MechanismsIT {
    private static final Slice BLOCKS =
            Slice.of("thirty-two bytes, thus two blocks".substring(0, 32).getBytes(StandardCharsets.US_ASCII));

    /** The TLS client and server randoms. */
    private static final Slice RANDOMS = Slice.of(new byte[64]);

    /** One parameter set for each key type that is a byte string. */
    private static final List<ParameterSet> OCTETS = List.of(
            ParameterSet.ED25519,
            ParameterSet.X25519,
            ParameterSet.ML_KEM_512,
            ParameterSet.ML_DSA_44,
            ParameterSet.SLH_DSA_SHA2_128F,
            ParameterSet.XWING);

    /** The key, or the public and the private one. */
    private record Keys(long open, long secret) {}

    private final Map<KeyType, Keys> keys = new EnumMap<>(KeyType.class);
    private Keys tlsSecret = new Keys(0, 0);
    private RunningGateway gateway;
    private GatewayClient client;
    private long session;
    private Slice peer = Slice.EMPTY;

    @BeforeAll
    void connect() throws IOException, GatewayStartException {
        gateway = RunningGateway.start();
        gateway.hsm.node.allowStatefulSigning();
        client = gateway.client();
        // The smallest XMSS key takes 2.5 million hashes. The client library waits minutes for a new key, too.
        client.setDeadlineMillis(120_000);
        session = client.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                .session();
        client.get(
                new Request.Login(session, Cku.USER, Slice.of("1234".getBytes(StandardCharsets.US_ASCII))),
                Reply.Login.class);
        keys.put(KeyType.AES, secretKey(Ckm.AES_KEY_GEN, 32));
        keys.put(KeyType.GENERIC_SECRET, secretKey(Ckm.GENERIC_SECRET_KEY_GEN, 32));
        tlsSecret = secretKey(Ckm.GENERIC_SECRET_KEY_GEN, 48);
        keys.put(KeyType.CHACHA20, secretKey(Ckm.CHACHA20_KEY_GEN, 32));
        keys.put(KeyType.HKDF, secretKey(Ckm.HKDF_KEY_GEN, 32));
        keys.put(KeyType.RSA, pair(Ckm.RSA_PKCS_KEY_PAIR_GEN, new WireTemplate().number(Cka.MODULUS_BITS, 2048)));
        keys.put(
                KeyType.EC,
                pair(
                        Ckm.EC_KEY_PAIR_GEN,
                        new WireTemplate()
                                .bytes(
                                        Cka.EC_PARAMS,
                                        NamedCurve.P_521.ecParams().toByteArray())));
        for (ParameterSet set : OCTETS) {
            keys.put(set.keyType(), octets(set));
        }
        keys.put(
                KeyType.HSS,
                stateful(
                        Ckm.HSS_KEY_PAIR_GEN,
                        new WireTemplate(),
                        new WireTemplate()
                                .number(Cka.HSS_LEVELS, 1)
                                .number(Cka.HSS_LMS_TYPES, 5)
                                .number(Cka.HSS_LMOTS_TYPES, 2)));
        keys.put(
                KeyType.XMSS,
                stateful(
                        Ckm.XMSS_KEY_PAIR_GEN, new WireTemplate().number(Cka.PARAMETER_SET, 0x0d), new WireTemplate()));
        keys.put(
                KeyType.XMSSMT,
                stateful(
                        Ckm.XMSSMT_KEY_PAIR_GEN,
                        new WireTemplate().number(Cka.PARAMETER_SET, 0x22),
                        new WireTemplate()));
        peer = read(keysOf(Mechanism.ECDSA).open(), Cka.EC_POINT);
    }

    @AfterAll
    void disconnect() throws IOException {
        try (var _ = gateway;
                var _ = client) {
            assertThat(gateway.metrics().requestsFailed()).isZero();
        }
    }

    private Keys secretKey(long mechanism, int bytes) throws IOException {
        WireTemplate template = new WireTemplate()
                .number(Cka.VALUE_LEN, bytes)
                .flag(Cka.ENCRYPT, true)
                .flag(Cka.DECRYPT, true)
                .flag(Cka.SIGN, true)
                .flag(Cka.VERIFY, true)
                .flag(Cka.WRAP, true)
                .flag(Cka.UNWRAP, true)
                .flag(Cka.DERIVE, true);
        if (mechanism == Ckm.GENERIC_SECRET_KEY_GEN) {
            // Some derivations return a readable key only if the base key is readable too.
            template.flag(Cka.SENSITIVE, false).flag(Cka.EXTRACTABLE, true);
        }
        long key = client.get(
                        new Request.GenerateKey(
                                session, new Wire.MechanismUse(mechanism, Slice.EMPTY), template.attributes()),
                        Reply.GenerateKey.class)
                .object();
        return new Keys(key, key);
    }

    private Keys pair(long mechanism, WireTemplate publicTemplate) throws IOException {
        Reply.GenerateKeyPair pair = client.get(
                new Request.GenerateKeyPair(
                        session,
                        new Wire.MechanismUse(mechanism, Slice.EMPTY),
                        publicTemplate
                                .flag(Cka.VERIFY, true)
                                .flag(Cka.WRAP, true)
                                .flag(Cka.ENCAPSULATE, true)
                                .flag(Cka.ENCRYPT, mechanism == Ckm.RSA_PKCS_KEY_PAIR_GEN)
                                .attributes(),
                        new WireTemplate()
                                .flag(Cka.SIGN, true)
                                .flag(Cka.UNWRAP, true)
                                .flag(Cka.DERIVE, true)
                                .flag(Cka.DECAPSULATE, true)
                                .flag(Cka.DECRYPT, mechanism == Ckm.RSA_PKCS_KEY_PAIR_GEN)
                                .attributes()),
                Reply.GenerateKeyPair.class);
        return new Keys(pair.publicKey(), pair.privateKey());
    }

    private Keys octets(ParameterSet set) throws IOException {
        WireTemplate open = new WireTemplate();
        Reply.GenerateKeyPair pair = client.get(
                new Request.GenerateKeyPair(
                        session,
                        new Wire.MechanismUse(Ckm.numberOf(set.keyType() + "_KEY_PAIR_GEN"), Slice.EMPTY),
                        (set.isCurve()
                                        ? open.bytes(
                                                Cka.EC_PARAMS, set.identifier().toByteArray())
                                        : open.number(Cka.PARAMETER_SET, set.number()))
                                .attributes(),
                        new WireTemplate().attributes()),
                Reply.GenerateKeyPair.class);
        return new Keys(pair.publicKey(), pair.privateKey());
    }

    private Keys stateful(long mechanism, WireTemplate open, WireTemplate secret) throws IOException {
        Reply.GenerateKeyPair pair = client.get(
                new Request.GenerateKeyPair(
                        session,
                        new Wire.MechanismUse(mechanism, Slice.EMPTY),
                        open.attributes(),
                        secret.flag(Cka.TOKEN, true).attributes()),
                Reply.GenerateKeyPair.class);
        return new Keys(pair.publicKey(), pair.privateKey());
    }

    private Slice read(long object, long type) throws IOException {
        return Slice.of(
                client.get(new Request.GetAttributes(session, object, new long[] {type}), Reply.GetAttributes.class)
                        .attributes()
                        .getFirst()
                        .value()
                        .copy());
    }

    private static Slice encoded(Consumer<WireWriter> structure) {
        WireWriter out = new WireWriter();
        structure.accept(out);
        return Slice.of(out.copy());
    }

    private static long digestOf(Hash hash) {
        Mechanism digest = that(Operation.DIGEST)
                .filter(mechanism -> mechanism.hash().equals(Optional.of(hash)))
                .findFirst()
                .orElseThrow();
        return Ckm.numberOf(digest.name());
    }

    private Wire.MechanismUse use(Mechanism mechanism) {
        Hash hash = mechanism.hash().orElse(Hash.SHA_256);
        Slice parameters = switch (mechanism.parameters()) {
            case NONE, ICV_8, ICV_4 -> Slice.EMPTY;
            case IV_16 -> Slice.of(new byte[16]);
            case IV_12 -> Slice.of(new byte[12]);
            case COUNTER -> encoded(new Wire.CounterParameters(64, Slice.of(new byte[16]))::encode);
            case GCM, POLY1305 -> encoded(new Wire.GcmParameters(Slice.of(new byte[12]), BLOCKS, 128)::encode);
            case CCM -> encoded(new Wire.CcmParameters(BLOCKS.length(), Slice.of(new byte[12]), BLOCKS, 16)::encode);
            case MAC_LENGTH -> encoded(new Wire.MacParameters(10)::encode);
            case PSS -> encoded(new Wire.PssParameters(digestOf(hash), Ckg.MGF1_SHA256, 20)::encode);
            case OAEP -> encoded(new Wire.OaepParameters(digestOf(hash), Ckg.MGF1_SHA1, BLOCKS)::encode);
            case ECDH -> encoded(new Wire.EcdhParameters(Ckd.SHA256_KDF, BLOCKS, peer)::encode);
            case EDDSA -> encoded(new Wire.EddsaParameters(true, BLOCKS)::encode);
            case SIGNING_CONTEXT -> encoded(new Wire.SigningParameters(Ckh.HEDGE_REQUIRED, BLOCKS, 0)::encode);
            case DIGEST_CONTEXT ->
                encoded(new Wire.SigningParameters(Ckh.DETERMINISTIC_REQUIRED, BLOCKS, Ckm.SHA256)::encode);
            case HKDF -> encoded(new Wire.HkdfParameters(true, true, Ckm.SHA256, BLOCKS, BLOCKS, 0)::encode);
            case DATA, BLOCKS -> BLOCKS;
            case IV_AND_BLOCKS -> BLOCKS;
            case OTHER_KEY ->
                encoded(new Wire.OtherKeyParameters(keysOf(mechanism).secret())::encode);
            case FIRST_BIT -> encoded(new Wire.FirstBitParameters(21)::encode);
            case RSA_AES -> encoded(new Wire.RsaAesParameters(256, digestOf(hash), Ckg.MGF1_SHA1, BLOCKS)::encode);
            case COUNTER_KDF ->
                encoded(out -> {
                    new Wire.CounterKdfParameters(Ckm.SHA256_HMAC).encode(out);
                    new Wire.KdfField((int) Ck.SP800_108_ITERATION_VARIABLE, false, 32, false, 0, Slice.EMPTY)
                            .encode(out);
                    new Wire.KdfField((int) Ck.SP800_108_BYTE_ARRAY, false, 0, false, 0, BLOCKS).encode(out);
                    new Wire.KdfField((int) Ck.SP800_108_DKM_LENGTH, true, 16, true, 0, Slice.EMPTY).encode(out);
                });
            case TLS_MASTER -> encoded(new Wire.TlsMasterParameters(Ckm.SHA256, RANDOMS)::encode);
            case TLS_EXTENDED_MASTER -> encoded(new Wire.TlsMasterParameters(Ckm.SHA256, BLOCKS)::encode);
            case TLS_KEYS -> encoded(new Wire.TlsKeysParameters(Ckm.SHA256, RANDOMS, 0, 16, 4)::encode);
            case TLS_EXPORT -> encoded(new Wire.TlsExportParameters(Ckm.SHA256, BLOCKS, RANDOMS, true, BLOCKS)::encode);
            case TLS_FINISHED -> encoded(new Wire.TlsFinishedParameters(Ckm.SHA256, 12, false)::encode);
            case PASSWORD -> throw new IllegalArgumentException("a password has a message of its own");
        };
        return new Wire.MechanismUse(Ckm.numberOf(mechanism.name()), parameters);
    }

    static Stream<Mechanism> that(Operation operation) {
        return Stream.of(Mechanism.values()).filter(mechanism -> mechanism.does(operation));
    }

    static Stream<Mechanism> signing() {
        return that(Operation.SIGN);
    }

    static Stream<Mechanism> encrypting() {
        return that(Operation.ENCRYPT);
    }

    private Keys keysOf(Mechanism mechanism) {
        if (mechanism.algorithm() == Algorithm.TLS_PRF) {
            return tlsSecret;
        }
        return Objects.requireNonNull(keys.get(mechanism.keyType().orElseThrow()));
    }

    @ParameterizedTest
    @MethodSource("signing")
    void signsAndVerifies(Mechanism mechanism) throws IOException {
        Keys pair = keysOf(mechanism);
        Slice signature =
                Slice.of(client.get(new Request.Sign(session, use(mechanism), pair.secret(), BLOCKS), Reply.Sign.class)
                        .signature()
                        .copy());
        assertThat(client.code(new Request.Verify(session, use(mechanism), pair.open(), BLOCKS, signature)))
                .isEqualTo(Ckr.OK);
        signature.array()[signature.length() - 1] ^= 1;
        assertThat(client.code(new Request.Verify(session, use(mechanism), pair.open(), BLOCKS, signature)))
                .isEqualTo(Ckr.SIGNATURE_INVALID);
    }

    @ParameterizedTest
    @MethodSource("encrypting")
    void encryptsAndDecrypts(Mechanism mechanism) throws IOException {
        Keys pair = keysOf(mechanism);
        byte[] encrypted = client.get(
                        new Request.Encrypt(session, use(mechanism), pair.open(), BLOCKS), Reply.Encrypt.class)
                .data()
                .copy();
        byte[] decrypted = client.get(
                        new Request.Decrypt(session, use(mechanism), pair.secret(), Slice.of(encrypted)),
                        Reply.Decrypt.class)
                .data()
                .copy();
        // Without padding, RSA gives a number as wide as the modulus.
        int start = mechanism == Mechanism.RSA_X_509 ? decrypted.length - BLOCKS.length() : 0;
        assertThat(Arrays.copyOfRange(decrypted, start, decrypted.length)).isEqualTo(BLOCKS.copy());
    }

    static Stream<Mechanism> wrapping() {
        return that(Operation.WRAP);
    }

    @ParameterizedTest
    @MethodSource("wrapping")
    void wrapsAndUnwrapsAKey(Mechanism mechanism) throws IOException {
        WireTemplate open = new WireTemplate()
                .number(Cka.CLASS, Cko.SECRET_KEY)
                .number(Cka.KEY_TYPE, Ckk.AES)
                .flag(Cka.SENSITIVE, false)
                .flag(Cka.EXTRACTABLE, true);
        Request unwrap = new Request.UnwrapKey(
                session, use(mechanism), keysOf(mechanism).secret(), wrapped(mechanism), open.attributes());
        Reply.UnwrapKey reply = client.get(unwrap, Reply.UnwrapKey.class);
        long key = reply.object();
        Reply.KeyFacts facts = client.get(new Request.KeyFacts(session, key), Reply.KeyFacts.class);
        assertThat(reply).isEqualTo(new Reply.UnwrapKey(key, facts.keyType(), facts.usage(), facts.sizeBytes()));
        assertThat(read(key, Cka.VALUE).copy()).isEqualTo(BLOCKS.copy());
    }

    private Slice wrapped(Mechanism mechanism) throws IOException {
        WireTemplate known = new WireTemplate()
                .number(Cka.CLASS, Cko.SECRET_KEY)
                .number(Cka.KEY_TYPE, Ckk.AES)
                .flag(Cka.EXTRACTABLE, true)
                .bytes(Cka.VALUE, BLOCKS.copy());
        long key = client.get(new Request.CreateObject(session, known.attributes()), Reply.CreateObject.class)
                .object();
        Request wrap =
                new Request.WrapKey(session, use(mechanism), keysOf(mechanism).open(), key);
        return Slice.of(client.get(wrap, Reply.WrapKey.class).data().copy());
    }

    /** The derivations that create one key. */
    static Stream<Mechanism> deriving() {
        return that(Operation.DERIVE).filter(mechanism -> mechanism.parameters() != MechanismParameters.Kind.TLS_KEYS);
    }

    @Test
    void derivesTlsKeysAndIvsInOneCall() throws IOException {
        WireTemplate aes = new WireTemplate().number(Cka.KEY_TYPE, Ckk.AES);
        Request derive = new Request.DeriveTlsKeys(
                session,
                use(Mechanism.TLS12_KEY_AND_MAC_DERIVE),
                keysOf(Mechanism.TLS12_KEY_AND_MAC_DERIVE).secret(),
                aes.attributes());
        Reply.DeriveTlsKeys made = client.get(derive, Reply.DeriveTlsKeys.class);
        assertThat(made.keys()).hasSize(2).doesNotHaveDuplicates();
        assertThat(made.open().length()).isEqualTo(8);
        assertThat(client.code(new Request.DeriveKey(
                        session,
                        use(Mechanism.TLS12_KEY_AND_MAC_DERIVE),
                        keysOf(Mechanism.TLS12_KEY_AND_MAC_DERIVE).secret(),
                        aes.attributes())))
                .isEqualTo(Ckr.MECHANISM_INVALID);
    }

    @ParameterizedTest
    @MethodSource("deriving")
    void derivesTheSameKeyAgain(Mechanism mechanism) throws IOException {
        boolean makesData = mechanism == Mechanism.HKDF_DATA;
        // A derivation that includes the whole base key also has its length.
        boolean isMaster = mechanism.parameters() == MechanismParameters.Kind.TLS_MASTER
                || mechanism.parameters() == MechanismParameters.Kind.TLS_EXTENDED_MASTER;
        boolean isCut =
                !mechanism.algorithm().containsBaseKey() && !isMaster || mechanism == Mechanism.EXTRACT_KEY_FROM_KEY;
        WireTemplate open = new WireTemplate();
        if (makesData) {
            open.number(Cka.CLASS, Cko.DATA);
        } else {
            open.flag(Cka.SENSITIVE, false).flag(Cka.EXTRACTABLE, true);
        }
        if (isCut) {
            open.number(Cka.VALUE_LEN, 16);
        }
        Request derive =
                new Request.DeriveKey(session, use(mechanism), keysOf(mechanism).secret(), open.attributes());
        Slice value = read(client.get(derive, Reply.DeriveKey.class).object(), Cka.VALUE);
        assertThat(value.length()).isGreaterThanOrEqualTo(16);
        assertThat(read(client.get(derive, Reply.DeriveKey.class).object(), Cka.VALUE)
                        .copy())
                .isEqualTo(value.copy());
    }

    static Stream<Mechanism> encapsulating() {
        return that(Operation.ENCAPSULATE);
    }

    @ParameterizedTest
    @MethodSource("encapsulating")
    void thePeerDerivesTheSameKey(Mechanism mechanism) throws IOException {
        Keys pair = keysOf(mechanism);
        // The other side's point is the ciphertext.
        Wire.MechanismUse use = mechanism.algorithm() == Algorithm.ECDH
                ? new Wire.MechanismUse(
                        Ckm.numberOf(mechanism.name()),
                        encoded(new Wire.EcdhParameters(Ckd.SHA256_KDF, BLOCKS, Slice.EMPTY)::encode))
                : use(mechanism);
        WireTemplate open = new WireTemplate()
                .number(Cka.VALUE_LEN, 32)
                .flag(Cka.SENSITIVE, false)
                .flag(Cka.EXTRACTABLE, true);
        Reply.EncapsulateKey made = client.get(
                new Request.EncapsulateKey(session, use, pair.open(), open.attributes()), Reply.EncapsulateKey.class);
        long here = made.object();
        Slice ciphertext = Slice.of(made.ciphertext().copy());
        long there = client.get(
                        new Request.DecapsulateKey(session, use, pair.secret(), ciphertext, open.attributes()),
                        Reply.DecapsulateKey.class)
                .object();
        assertThat(read(there, Cka.VALUE).copy())
                .hasSize(32)
                .isEqualTo(read(here, Cka.VALUE).copy());
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"SHAKE_128", "SHAKE_256"})
    void digests(Hash hash) throws IOException {
        Wire.MechanismUse mechanism = new Wire.MechanismUse(digestOf(hash), Slice.EMPTY);
        assertThat(client.get(new Request.Digest(session, mechanism, BLOCKS), Reply.Digest.class)
                        .digest()
                        .length())
                .isEqualTo(hash.bytes());
    }

    /** RFC 7914, section 11. */
    @Test
    void derivesAKeyFromAPassword() throws IOException {
        WireTemplate open = new WireTemplate()
                .number(Cka.KEY_TYPE, Ckk.AES)
                .number(Cka.VALUE_LEN, 16)
                .flag(Cka.SENSITIVE, false)
                .flag(Cka.EXTRACTABLE, true);
        Slice salt = Slice.of("salt".getBytes(StandardCharsets.US_ASCII));
        Slice password = Slice.of("passwd".getBytes(StandardCharsets.US_ASCII));
        Request make =
                new Request.PasswordKey(session, Ckp.PKCS5_PBKD2_HMAC_SHA256, salt, 1, password, open.attributes());
        Slice value = read(client.get(make, Reply.PasswordKey.class).object(), Cka.VALUE);
        assertThat(HexFormat.of().formatHex(value.copy())).isEqualTo("55ac046e56e3089fec1691c22544b605");
        Request tooOften = new Request.PasswordKey(
                session, Ckp.PKCS5_PBKD2_HMAC_SHA256, salt, 5_000_001, password, open.attributes());
        assertThat(client.code(tooOften)).isEqualTo(Ckr.MECHANISM_PARAM_INVALID);
    }
}
