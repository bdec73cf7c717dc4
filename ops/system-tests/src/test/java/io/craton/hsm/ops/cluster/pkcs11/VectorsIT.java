package io.craton.hsm.ops.cluster.pkcs11;

import static io.craton.hsm.ops.cluster.pkcs11.VectorProgram.parameters;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.crypto.Vectors;
import io.craton.hsm.crypto.Vectors.Case;
import io.craton.hsm.crypto.Vectors.Trial;
import io.craton.hsm.crypto.Vectors.Verdict;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Ckg;
import io.craton.hsm.gateway.wire.Ckk;
import io.craton.hsm.gateway.wire.Ckm;
import io.craton.hsm.gateway.wire.Cko;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.cluster.pkcs11.VectorProgram.Answer;
import io.craton.hsm.ops.cluster.pkcs11.VectorProgram.Key;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs external test vectors through the client library and a cluster: valid cases must produce the right output and
 * invalid ones must be refused. The backends are tested with the same vectors, so one case of each kind is enough to
 * test the path to them. {@code -Dcraton.long=true} runs all cases.
 */
@Tag("cluster")
@Tag("full")
class VectorsIT {
    private static final String NONE = ".";

    /** The name of the implementation under test. */
    private static final String LIBRARY = "the PKCS#11 library";

    /** The return values with which a valid case may be refused because its size, curve or parameter is unsupported. */
    private static final Set<Long> NOT_OFFERED = Set.of(
            Ckr.KEY_SIZE_RANGE, Ckr.MECHANISM_PARAM_INVALID, Ckr.ATTRIBUTE_VALUE_INVALID, Ckr.CURVE_NOT_SUPPORTED);

    private record Digest(long hash, long mask, long rsa, long pss, long ecdsa) {}

    private static final Map<String, Digest> DIGESTS = Map.of(
            "SHA-1",
            new Digest(Ckm.SHA_1, Ckg.MGF1_SHA1, Ckm.SHA1_RSA_PKCS, Ckm.SHA1_RSA_PKCS_PSS, Ckm.ECDSA_SHA1),
            "SHA-224",
            new Digest(Ckm.SHA224, Ckg.MGF1_SHA224, Ckm.SHA224_RSA_PKCS, Ckm.SHA224_RSA_PKCS_PSS, Ckm.ECDSA_SHA224),
            "SHA-256",
            new Digest(Ckm.SHA256, Ckg.MGF1_SHA256, Ckm.SHA256_RSA_PKCS, Ckm.SHA256_RSA_PKCS_PSS, Ckm.ECDSA_SHA256),
            "SHA-384",
            new Digest(Ckm.SHA384, Ckg.MGF1_SHA384, Ckm.SHA384_RSA_PKCS, Ckm.SHA384_RSA_PKCS_PSS, Ckm.ECDSA_SHA384),
            "SHA-512",
            new Digest(Ckm.SHA512, Ckg.MGF1_SHA512, Ckm.SHA512_RSA_PKCS, Ckm.SHA512_RSA_PKCS_PSS, Ckm.ECDSA_SHA512),
            "SHA3-256",
            new Digest(
                    Ckm.SHA3_256,
                    Ckg.MGF1_SHA3_256,
                    Ckm.SHA3_256_RSA_PKCS,
                    Ckm.SHA3_256_RSA_PKCS_PSS,
                    Ckm.ECDSA_SHA3_256),
            "SHA3-512",
            new Digest(
                    Ckm.SHA3_512,
                    Ckg.MGF1_SHA3_512,
                    Ckm.SHA3_512_RSA_PKCS,
                    Ckm.SHA3_512_RSA_PKCS_PSS,
                    Ckm.ECDSA_SHA3_512));

    private static VectorProgram program;

    @BeforeAll
    static void start() {
        Vectors.root(); // skips with a message if there are no vectors
        program = new VectorProgram(TestCluster.shared());
    }

    @AfterAll
    static void stop() {
        if (program != null) {
            program.close();
        }
    }

    /** Runs all cases, or one of each mechanism and kind of result. */
    private static void run(String what, List<Case> cases, Trial trial) {
        Set<String> done = new HashSet<>();
        Vectors.run(what, LIBRARY, cases, vector -> {
            String kind = kindOf(vector);
            if (!Vectors.IS_WHOLE && done.contains(kind)) {
                return Verdict.notOffered("left to a long run");
            }
            Verdict verdict = trial.run(vector);
            if (verdict.equals(Verdict.RAN)) {
                done.add(kind);
            }
            return verdict;
        });
    }

    private static String kindOf(Case vector) {
        return Stream.of("/sha", "/mgfSha", "/curve", "/publicKey/curve", "/parameterSet")
                        .map(field -> vector.group().at(field).asText())
                        .collect(Collectors.joining(" "))
                + " " + vector.text("result");
    }

    /** A case counts as accepted only if it gives the expected output, if it has one. */
    private static Verdict judge(Case vector, Answer answer, String expected) {
        boolean accepted = answer.succeeded() && answer.output().equals(expected);
        String result = vector.text("result");
        if (result.equals("valid") && NOT_OFFERED.contains(answer.code())) {
            return Verdict.notOffered(Ckr.name(answer.code()));
        }
        if (!result.equals("acceptable")) {
            assertThat(accepted)
                    .as(
                            "%s (%s), answered %s %s",
                            vector.text("comment"), result, Ckr.name(answer.code()), answer.output())
                    .isEqualTo(result.equals("valid"));
        }
        return Verdict.RAN;
    }

    private static Verdict judge(Case vector, Answer answer) {
        return judge(vector, answer, "");
    }

    private static Verdict withKey(Key key, Supplier<Verdict> trial) {
        Answer made = program.use(key);
        if (NOT_OFFERED.contains(made.code())) {
            return Verdict.notOffered(Ckr.name(made.code()));
        }
        assertThat(Ckr.name(made.code())).as("the key").isEqualTo("CKR_OK");
        return trial.get();
    }

    // ---- signatures ----

    private static Key rsaPublicKey(JsonNode group) {
        return new Key(Cko.PUBLIC_KEY, Ckk.RSA)
                .flag(Cka.VERIFY, true)
                .unsigned(Cka.MODULUS, group.at("/publicKey/modulus").asText())
                .unsigned(
                        Cka.PUBLIC_EXPONENT,
                        group.at("/publicKey/publicExponent").asText());
    }

    @Test
    void rsaSignaturesWithPkcs1Padding() {
        run("RSA signatures", Vectors.wycheproof("RSASSA-PKCS1-v1_5", "RsassaPkcs1Verify"), vector -> {
            Digest digest = DIGESTS.get(vector.group().path("sha").asText());
            return digest == null
                    ? Verdict.notOffered("hash")
                    : withKey(
                            rsaPublicKey(vector.group()),
                            () -> judge(
                                    vector,
                                    program.run("verify", digest.rsa(), NONE, vector.text("msg"), vector.text("sig"))));
        });
    }

    @Test
    void rsaSignaturesWithPss() {
        run("RSA-PSS signatures", Vectors.wycheproof("RSASSA-PSS", "RsassaPssVerify"), vector -> {
            Digest digest = DIGESTS.get(vector.group().path("sha").asText());
            Digest mask = DIGESTS.get(vector.group().path("mgfSha").asText());
            if (digest == null || mask == null) {
                return Verdict.notOffered("hash or mask");
            }
            String pss = parameters(
                    "pss",
                    Long.toHexString(digest.hash()),
                    Long.toHexString(mask.mask()),
                    vector.group().path("sLen").asInt());
            return withKey(
                    rsaPublicKey(vector.group()),
                    () -> judge(
                            vector, program.run("verify", digest.pss(), pss, vector.text("msg"), vector.text("sig"))));
        });
    }

    @Test
    void ecdsaSignatures() {
        run("ECDSA signatures", Vectors.wycheproof("ECDSA", "EcdsaP1363Verify"), vector -> {
            JsonNode key = vector.group().path("publicKey");
            Digest digest = DIGESTS.get(vector.group().path("sha").asText());
            String curve = parametersOf(key.path("curve").asText());
            if (digest == null || curve.isEmpty()) {
                return Verdict.notOffered("curve or hash");
            }
            Key wanted = new Key(Cko.PUBLIC_KEY, Ckk.EC)
                    .flag(Cka.VERIFY, true)
                    .hex(Cka.EC_PARAMS, curve)
                    .hex(Cka.EC_POINT, octetString(key.path("uncompressed").asText()));
            return withKey(
                    wanted,
                    () -> judge(
                            vector,
                            program.run("verify", digest.ecdsa(), NONE, vector.text("msg"), vector.text("sig"))));
        });
    }

    /** CKA_EC_PARAMS for a curve name in the vectors; empty if the token does not support the curve. */
    private static String parametersOf(String curve) {
        return NamedCurve.named(curve).map(known -> known.ecParams().toHex()).orElse("");
    }

    private static String octetString(String content) {
        int length = content.length() / 2;
        return (length < 128 ? "04%02x" : "0481%02x").formatted(length) + content;
    }

    // ---- MACs and ciphers ----

    private static Key secretKey(long type, String value, long... usages) {
        Key key = new Key(Cko.SECRET_KEY, type).hex(Cka.VALUE, value);
        Arrays.stream(usages).forEach(usage -> key.flag(usage, true));
        return key;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"HMACSHA1", "HMACSHA256", "HMACSHA384", "HMACSHA512", "HMACSHA3-256", "HMACSHA3-512", "AES-CMAC"
            })
    void authenticationCodes(String algorithm) {
        long mechanism = switch (algorithm) {
            case "HMACSHA1" -> Ckm.SHA_1_HMAC_GENERAL;
            case "HMACSHA256" -> Ckm.SHA256_HMAC_GENERAL;
            case "HMACSHA384" -> Ckm.SHA384_HMAC_GENERAL;
            case "HMACSHA512" -> Ckm.SHA512_HMAC_GENERAL;
            case "HMACSHA3-256" -> Ckm.SHA3_256_HMAC_GENERAL;
            case "HMACSHA3-512" -> Ckm.SHA3_512_HMAC_GENERAL;
            default -> Ckm.AES_CMAC_GENERAL;
        };
        long type = algorithm.equals("AES-CMAC") ? Ckk.AES : Ckk.GENERIC_SECRET;
        run(algorithm, Vectors.wycheproof(algorithm, "MacTest"), vector -> {
            String length = parameters("mac", vector.group().path("tagSize").asInt() / 8);
            return withKey(
                    secretKey(type, vector.text("key"), Cka.SIGN, Cka.VERIFY),
                    () -> judge(
                            vector, program.run("verify", mechanism, length, vector.text("msg"), vector.text("tag"))));
        });
    }

    @Test
    void gmac() {
        run(
                "AES-GMAC",
                Vectors.wycheproof("AES-GMAC", "MacWithIvTest"),
                vector -> withKey(
                        secretKey(Ckk.AES, vector.text("key"), Cka.SIGN, Cka.VERIFY),
                        () -> judge(
                                vector,
                                program.run(
                                        "verify",
                                        Ckm.AES_GMAC,
                                        parameters("iv", vector.text("iv")),
                                        vector.text("msg"),
                                        vector.text("tag")))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"AES-GCM", "AES-CCM"})
    void authenticatedEncryption(String algorithm) {
        run(algorithm, Vectors.wycheproof(algorithm, "AeadTest"), vector -> {
            int tagBits = vector.group().path("tagSize").asInt();
            String iv = vector.text("iv");
            String aad = vector.text("aad");
            boolean isGcm = algorithm.equals("AES-GCM");
            String parameters = isGcm
                    ? parameters("gcm", iv, aad, tagBits)
                    : parameters("ccm", vector.text("msg").length() / 2, iv, aad, tagBits / 8);
            long mechanism = isGcm ? Ckm.AES_GCM : Ckm.AES_CCM;
            return withKey(secretKey(Ckk.AES, vector.text("key"), Cka.ENCRYPT, Cka.DECRYPT), () -> {
                String sealed = vector.text("ct") + vector.text("tag");
                Verdict opened =
                        judge(vector, program.run("decrypt", mechanism, parameters, sealed), vector.text("msg"));
                return opened.equals(Verdict.RAN) && vector.text("result").equals("valid")
                        ? judge(vector, program.run("encrypt", mechanism, parameters, vector.text("msg")), sealed)
                        : opened;
            });
        });
    }

    /** RFC 8439, section 2.8.2. */
    @Test
    void chaCha20WithPoly1305() {
        String key = "808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9f";
        String parameters = parameters("poly1305", "070000004041424344454647", "50515253c0c1c2c3c4c5c6c7");
        String plain = HexFormat.of()
                .formatHex(("Ladies and Gentlemen of the class of '99: If I could offer you only"
                                + " one tip for the future, sunscreen would be it.")
                        .getBytes(StandardCharsets.US_ASCII));
        assertThat(program.use(secretKey(Ckk.CHACHA20, key, Cka.ENCRYPT, Cka.DECRYPT))
                        .succeeded())
                .isTrue();

        String sealed =
                program.run("encrypt", Ckm.CHACHA20_POLY1305, parameters, plain).output();

        assertThat(sealed).startsWith("d31a8d34648e60db").endsWith("1ae10b594f09e26a7e902ecbd0600691");
        assertThat(program.run("decrypt", Ckm.CHACHA20_POLY1305, parameters, sealed)
                        .output())
                .isEqualTo(plain);
        assertThat(program.run("decrypt", Ckm.CHACHA20_POLY1305, parameters, "00" + sealed)
                        .code())
                .isEqualTo(Ckr.ENCRYPTED_DATA_INVALID);
    }

    @Test
    void cbcWithPadding() {
        run(
                "AES-CBC",
                Vectors.wycheproof("AES-CBC-PKCS5", "IndCpaTest"),
                vector -> withKey(
                        secretKey(Ckk.AES, vector.text("key"), Cka.ENCRYPT, Cka.DECRYPT),
                        () -> judge(
                                vector,
                                program.run(
                                        "decrypt",
                                        Ckm.AES_CBC_PAD,
                                        parameters("iv", vector.text("iv")),
                                        vector.text("ct")),
                                vector.text("msg"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"AES-WRAP", "AES-KWP"})
    void keyWrapping(String algorithm) {
        long mechanism = algorithm.equals("AES-KWP") ? Ckm.AES_KEY_WRAP_KWP : Ckm.AES_KEY_WRAP;
        run(
                algorithm,
                Vectors.wycheproof(algorithm, "KeywrapTest"),
                vector -> withKey(
                        secretKey(Ckk.AES, vector.text("key"), Cka.ENCRYPT, Cka.DECRYPT),
                        () -> judge(
                                vector,
                                program.run("decrypt", mechanism, NONE, vector.text("ct")),
                                vector.text("msg"))));
    }

    // ---- private keys ----

    private static Key rsaPrivateKey(JsonNode key, long usage) {
        Assumptions.assumeTrue(key.has("prime1"), "a revision without the numbers of the key");
        return new Key(Cko.PRIVATE_KEY, Ckk.RSA)
                .flag(usage, true)
                .unsigned(Cka.MODULUS, key.path("modulus").asText())
                .unsigned(Cka.PUBLIC_EXPONENT, key.path("publicExponent").asText())
                .unsigned(Cka.PRIVATE_EXPONENT, key.path("privateExponent").asText())
                .unsigned(Cka.PRIME_1, key.path("prime1").asText())
                .unsigned(Cka.PRIME_2, key.path("prime2").asText())
                .unsigned(Cka.EXPONENT_1, key.path("exponent1").asText())
                .unsigned(Cka.EXPONENT_2, key.path("exponent2").asText())
                .unsigned(Cka.COEFFICIENT, key.path("coefficient").asText());
    }

    @Test
    void rsaDecryptionWithOaep() {
        run("RSA-OAEP", Vectors.wycheproof("RSAES-OAEP", "RsaesOaepDecrypt"), vector -> {
            Digest digest = DIGESTS.get(vector.group().path("sha").asText());
            Digest mask = DIGESTS.get(vector.group().path("mgfSha").asText());
            if (digest == null || mask == null) {
                return Verdict.notOffered("hash or mask");
            }
            String oaep = parameters(
                    "oaep", Long.toHexString(digest.hash()), Long.toHexString(mask.mask()), vector.text("label"));
            return withKey(
                    rsaPrivateKey(vector.group().path("privateKey"), Cka.DECRYPT),
                    () -> judge(
                            vector,
                            program.run("decrypt", Ckm.RSA_PKCS_OAEP, oaep, vector.text("ct")),
                            vector.text("msg")));
        });
    }

    /** Invalid padding yields a substitute message, so only the valid cases can be checked. */
    @Test
    void rsaDecryptionWithPkcs1Padding() {
        run("RSA decryption", Vectors.wycheproof("RSAES-PKCS1-v1_5", "RsaesPkcs1Decrypt"), vector -> {
            if (!vector.text("result").equals("valid")) {
                return Verdict.notOffered("wrong padding, which is not told");
            }
            return withKey(
                    rsaPrivateKey(vector.group().path("privateKey"), Cka.DECRYPT),
                    () -> judge(
                            vector, program.run("decrypt", Ckm.RSA_PKCS, NONE, vector.text("ct")), vector.text("msg")));
        });
    }

    @Test
    void agreementOnEllipticCurves() {
        run("ECDH", Vectors.wycheproof("ECDH", "EcdhEcpointTest"), vector -> {
            String curve = parametersOf(vector.group().path("curve").asText());
            if (curve.isEmpty()) {
                return Verdict.notOffered("curve");
            }
            Key key = new Key(Cko.PRIVATE_KEY, Ckk.EC)
                    .flag(Cka.DERIVE, true)
                    .hex(Cka.EC_PARAMS, curve)
                    .unsigned(Cka.VALUE, vector.text("private"));
            return withKey(
                    key,
                    () -> judge(
                            vector,
                            program.run("derive", Ckm.ECDH1_DERIVE, parameters("ecdh", vector.text("public")), "0"),
                            vector.text("shared")));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHA-1", "SHA-256", "SHA-384", "SHA-512"})
    void hkdf(String hash) {
        String digest =
                Long.toHexString(Objects.requireNonNull(DIGESTS.get(hash)).hash());
        run(
                "HKDF-" + hash,
                Vectors.wycheproof("HKDF-" + hash, "HkdfTest"),
                vector -> withKey(
                        secretKey(Ckk.GENERIC_SECRET, vector.text("ikm"), Cka.DERIVE),
                        () -> judge(
                                vector,
                                program.run(
                                        "derive",
                                        Ckm.HKDF_DERIVE,
                                        parameters("hkdf", digest, vector.text("salt"), vector.text("info")),
                                        vector.text("size")),
                                vector.text("okm"))));
    }

    // ---- keys that are byte strings ----

    private static Key octetKey(long objectClass, ParameterSet set, long type, long usage) {
        Key key = new Key(objectClass, type).flag(usage, true);
        return set.isCurve()
                ? key.hex(Cka.EC_PARAMS, set.identifier().toHex())
                : key.number(Cka.PARAMETER_SET, set.number());
    }

    @Test
    void edwardsSignatures() {
        run("EdDSA signatures", Vectors.wycheproof("EDDSA", "EddsaVerify"), vector -> {
            JsonNode key = vector.group().path("publicKey");
            ParameterSet set =
                    key.path("curve").asText().equals("edwards448") ? ParameterSet.ED448 : ParameterSet.ED25519;
            Key wanted = octetKey(Cko.PUBLIC_KEY, set, Ckk.EC_EDWARDS, Cka.VERIFY)
                    .hex(Cka.EC_POINT, key.path("pk").asText());
            return withKey(
                    wanted,
                    () -> judge(
                            vector, program.run("verify", Ckm.EDDSA, NONE, vector.text("msg"), vector.text("sig"))));
        });
    }

    @Test
    void agreementOnMontgomeryCurves() {
        run("X25519 and X448", Vectors.wycheproof("XDH", "XdhComp"), vector -> {
            boolean isLong = vector.group().path("curve").asText().equals("curve448");
            Key key = octetKey(
                            Cko.PRIVATE_KEY,
                            isLong ? ParameterSet.X448 : ParameterSet.X25519,
                            Ckk.EC_MONTGOMERY,
                            Cka.DERIVE)
                    .hex(Cka.VALUE, vector.text("private"));
            return withKey(
                    key,
                    () -> judge(
                            vector,
                            program.run("derive", Ckm.ECDH1_DERIVE, parameters("ecdh", vector.text("public")), "0"),
                            vector.text("shared")));
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"ML_DSA_44", "ML_DSA_65", "ML_DSA_87"})
    void latticeSignatures(ParameterSet set) {
        String algorithm = set.name().replace('_', '-');
        run(algorithm, Vectors.wycheproof(algorithm, "MlDsaVerify"), vector -> {
            Key key = octetKey(Cko.PUBLIC_KEY, set, Ckk.ML_DSA, Cka.VERIFY)
                    .hex(Cka.VALUE, vector.group().path("publicKey").asText());
            String context = vector.test().path("ctx").asText();
            String parameters = context.isEmpty() ? NONE : parameters("context", context);
            return withKey(
                    key,
                    () -> judge(
                            vector,
                            program.run("verify", Ckm.ML_DSA, parameters, vector.text("msg"), vector.text("sig"))));
        });
    }

    @Test
    void encapsulatedSecrets() {
        run("ML-KEM", Vectors.wycheproof("ML-KEM", "MLKEMTest"), vector -> {
            ParameterSet set = ParameterSet.valueOf(
                    vector.group().path("parameterSet").asText().replace('-', '_'));
            Key key =
                    octetKey(Cko.PRIVATE_KEY, set, Ckk.ML_KEM, Cka.DECAPSULATE).hex(Cka.SEED, vector.text("seed"));
            return withKey(
                    key,
                    () -> judge(
                            vector, program.run("decapsulate", Ckm.ML_KEM, NONE, vector.text("c")), vector.text("K")));
        });
    }
}
