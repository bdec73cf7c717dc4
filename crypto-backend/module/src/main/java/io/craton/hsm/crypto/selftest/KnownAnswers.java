package io.craton.hsm.crypto.selftest;

import static io.craton.hsm.core.Octets.ofHex;
import static io.craton.hsm.crypto.selftest.Example.early;
import static io.craton.hsm.crypto.selftest.Example.onUse;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KdfField;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.backend.Pbkdf2;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import io.craton.hsm.crypto.engine.OctetKeyPrimitives;
import io.craton.hsm.crypto.engine.PasswordKeys;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.integrity.FileIntegrity;
import io.craton.hsm.crypto.random.KnownDrbg;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * The one list of algorithm self-tests, with a test for each direction (FIPS 140-3 IG 10.3.A). The module runs it, and
 * the log, the status and the security policy show it. One algorithm of each kind is tested at startup, so that a
 * damaged backend is found early; the others before their first use. Key pairs have the pairwise test instead.
 */
public final class KnownAnswers {
    private static final String ABC = text("abc");
    private static final String TEST = text("Test");
    private static final String SAMPLE = text("sample");
    private static final String RSA_SOURCE = "Wycheproof rsa_pkcs1_2048_sig_gen, test 83";
    private static final String PKCS11_SOURCE = "PKCS#11 3.2, section 6.43, example";

    private static final List<KnownAnswer> ALL = Stream.of(
                    digests(),
                    macs(),
                    blockModes(),
                    authenticatedModes(),
                    rsa(),
                    curves(),
                    derivations(),
                    otherDerivations(),
                    octetKeys(),
                    StatefulAnswers.all())
            .flatMap(List::stream)
            .flatMap(Example::tests)
            .toList();

    private KnownAnswers() {}

    public static List<KnownAnswer> all() {
        return ALL;
    }

    public static List<KnownAnswer> atStart() {
        return ALL.stream().filter(KnownAnswer::atStart).toList();
    }

    public static List<KnownAnswer> later() {
        return ALL.stream().filter(it -> !it.atStart()).toList();
    }

    private static List<Example> digests() {
        return List.of(
                early(Mechanism.SHA256, "FIPS 180-4").digests(ABC, KnownAnswerData.SHA256_ABC),
                early(Mechanism.SHA_1, "FIPS 180-4").digests(ABC, KnownAnswerData.SHA_1_ABC),
                onUse(Mechanism.SHA224, "FIPS 180-4").digests(ABC, KnownAnswerData.SHA224_ABC),
                onUse(Mechanism.SHA384, "FIPS 180-4").digests(ABC, KnownAnswerData.SHA384_ABC),
                early(Mechanism.SHA512, "FIPS 180-4").digests(ABC, KnownAnswerData.SHA512_ABC),
                onUse(Mechanism.SHA512_224, "FIPS 180-4").digests(ABC, KnownAnswerData.SHA512_224_ABC),
                onUse(Mechanism.SHA512_256, "FIPS 180-4").digests(ABC, KnownAnswerData.SHA512_256_ABC),
                onUse(Mechanism.SHA3_224, "FIPS 202").digests(ABC, KnownAnswerData.SHA3_224_ABC),
                early(Mechanism.SHA3_256, "FIPS 202").digests(ABC, KnownAnswerData.SHA3_256_ABC),
                onUse(Mechanism.SHA3_384, "FIPS 202").digests(ABC, KnownAnswerData.SHA3_384_ABC),
                onUse(Mechanism.SHA3_512, "FIPS 202").digests(ABC, KnownAnswerData.SHA3_512_ABC));
    }

    private static List<Example> macs() {
        return List.of(
                early(Mechanism.SHA256_HMAC, "RFC 4231, section 4.2")
                        .secret(KnownAnswerData.HMAC_KEY)
                        .signs(KnownAnswerData.HMAC_DATA, KnownAnswerData.HMAC_TAG),
                // Our own generator. It runs with every backend, so that no choice of backends can skip it.
                early(Mechanism.SHA256_HMAC, "NIST ACVP hmacDRBG SP800-90Ar1, test 412")
                        .named("HMAC_DRBG")
                        .gives(
                                Operation.GENERATE,
                                KnownAnswerData.DRBG_OUTPUT,
                                _ -> Outcome.done(KnownDrbg.output(KnownAnswerData.DRBG_OUTPUT.length() / 2))),
                early(Mechanism.AES_CMAC, "SP 800-38B, appendix D.3")
                        .aes(KnownAnswerData.CBC_KEY)
                        .signs(KnownAnswerData.CBC_PLAIN.substring(0, 80), "aaf3d8f1de5640c232f5b169b9c911e6"),
                onUse(Mechanism.AES_GMAC, "Wycheproof aes_gmac, test 6")
                        .aes("f543fb6a6673e9df998a3058084dccc1")
                        .with(iv("0e78b2a2250b5dd1daebcb7b"))
                        .signs("8063719e25c0bc9a", "d32c12b4b7845adacadabe2387e243d4"));
    }

    private static List<Example> blockModes() {
        return List.of(
                early(Mechanism.AES_CBC_PAD, "SP 800-38A, section F.2.5")
                        .aes(KnownAnswerData.CBC_KEY)
                        .with(iv(KnownAnswerData.CBC_IV))
                        .encrypts(
                                KnownAnswerData.CBC_PLAIN,
                                KnownAnswerData.CBC_CIPHER + KnownAnswerData.CBC_PADDING_BLOCK),
                onUse(Mechanism.AES_CBC, "SP 800-38A, section F.2.5")
                        .aes(KnownAnswerData.CBC_KEY)
                        .with(iv(KnownAnswerData.CBC_IV))
                        .encrypts(KnownAnswerData.CBC_PLAIN, KnownAnswerData.CBC_CIPHER),
                onUse(Mechanism.AES_ECB, "SP 800-38A, section F.1.5")
                        .aes(KnownAnswerData.CBC_KEY)
                        .encrypts(KnownAnswerData.CBC_PLAIN, KnownAnswerData.ECB_CIPHER),
                early(Mechanism.AES_CTR, "SP 800-38A, section F.5.5")
                        .aes(KnownAnswerData.CBC_KEY)
                        .with(new MechanismParameters.Counter(128, ofHex(KnownAnswerData.CTR_BLOCK)))
                        .encrypts(KnownAnswerData.CBC_PLAIN, KnownAnswerData.CTR_CIPHER),
                onUse(Mechanism.AES_CTS, "RFC 3962, appendix B, in the order of CS1")
                        .aes(text("chicken teriyaki"))
                        .with(iv("00".repeat(16)))
                        .encrypts(text("I would like the "), "97c6353568f2bf8cb4d8a580362da7ff7f"));
    }

    private static List<Example> authenticatedModes() {
        return List.of(
                early(Mechanism.AES_GCM, "McGrew and Viega, test case 16")
                        .aes(KnownAnswerData.GCM_KEY)
                        .with(new MechanismParameters.Gcm(
                                ofHex(KnownAnswerData.GCM_IV), ofHex(KnownAnswerData.GCM_AAD), 128))
                        .encrypts(KnownAnswerData.GCM_PLAIN, KnownAnswerData.GCM_SEALED),
                onUse(Mechanism.AES_CCM, "SP 800-38C, appendix C.2")
                        .with(new MechanismParameters.Ccm(
                                16, ofHex("1011121314151617"), ofHex("000102030405060708090a0b0c0d0e0f"), 6))
                        .aes("404142434445464748494a4b4c4d4e4f")
                        .encrypts("202122232425262728292a2b2c2d2e2f", "d2a1f0e051ea5f62081a7792073d593d1fc64fbfaccd"),
                onUse(Mechanism.CHACHA20_POLY1305, "RFC 8439, section 2.8.2")
                        .key(ExampleKey.secret(KeyType.CHACHA20, KnownAnswerData.CHACHA_KEY))
                        .with(new MechanismParameters.Gcm(
                                ofHex("070000004041424344454647"), ofHex("50515253c0c1c2c3c4c5c6c7"), 128))
                        .encrypts(KnownAnswerData.CHACHA_PLAIN, KnownAnswerData.CHACHA_SEALED),
                early(Mechanism.AES_KEY_WRAP, "RFC 3394, section 4.6")
                        .aes(KnownAnswerData.KW_KEY)
                        .encrypts(KnownAnswerData.KW_PLAIN, KnownAnswerData.KW_WRAPPED),
                onUse(Mechanism.AES_KEY_WRAP_KWP, "RFC 5649, section 6")
                        .aes(KnownAnswerData.KWP_KEY)
                        .encrypts(KnownAnswerData.KWP_PLAIN, KnownAnswerData.KWP_WRAPPED),
                onUse(Mechanism.AES_KEY_WRAP_PKCS7, "RFC 5649, section 6, whose key OpenSSL wrapped with padding")
                        .aes(KnownAnswerData.KWP_KEY)
                        .decrypts(
                                Operation.UNWRAP,
                                "44bfbc91df7939f52728eb0c6287a43cb268367ead991a471290544c21f20477",
                                KnownAnswerData.KWP_PLAIN)
                        .encryptsAndDecrypts(Operation.WRAP, Operation.UNWRAP, KnownAnswerData.KWP_PLAIN));
    }

    private static List<Example> rsa() {
        ExampleKey key =
                ExampleKey.pair(KeyType.RSA, rsaAttributes(), KnownAnswerData.bytes(KnownAnswerData.RSA_PKCS8));
        String padded = "0001"
                + "ff"
                        .repeat((KnownAnswerData.RSA_SIGNATURE.length() - KnownAnswerData.RSA_DIGEST_INFO.length()) / 2
                                - 3)
                + "00" + KnownAnswerData.RSA_DIGEST_INFO;
        String hashOfTest = KnownAnswerData.RSA_DIGEST_INFO.substring(KnownAnswerData.RSA_DIGEST_INFO.length() - 64);
        // Without a label, because AWS-LC's provider accepts none.
        var oaep = new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_256, Octets.EMPTY);
        return List.of(
                early(Mechanism.RSA_PKCS, RSA_SOURCE)
                        .key(key)
                        .signs(KnownAnswerData.RSA_DIGEST_INFO, KnownAnswerData.RSA_SIGNATURE),
                early(Mechanism.SHA256_RSA_PKCS, RSA_SOURCE).key(key).signs(TEST, KnownAnswerData.RSA_SIGNATURE),
                onUse(Mechanism.RSA_X_509, RSA_SOURCE).key(key).signs(padded, KnownAnswerData.RSA_SIGNATURE),
                onUse(Mechanism.SHA256_RSA_PKCS_PSS, "Wycheproof rsa_pss_2048_sha256_mgf1_32, test 3")
                        .key(key)
                        .with(new MechanismParameters.Pss(Hash.SHA_256, Hash.SHA_256, 32))
                        .verifies(TEST, KnownAnswerData.PSS_SIGNATURE)
                        .signsAndVerifies(Operation.SIGN, TEST),
                onUse(Mechanism.RSA_PKCS_PSS, "Wycheproof rsa_pss_2048_sha256_mgf1_32, test 3")
                        .key(key)
                        .with(new MechanismParameters.Pss(Hash.SHA_256, Hash.SHA_256, 32))
                        .verifies(hashOfTest, KnownAnswerData.PSS_SIGNATURE)
                        .signsAndVerifies(Operation.SIGN, hashOfTest),
                onUse(Mechanism.RSA_PKCS_OAEP, "Wycheproof rsa_oaep_2048_sha256_mgf1sha256, test 3")
                        .key(key)
                        .with(oaep)
                        .decrypts(Operation.DECRYPT, KnownAnswerData.OAEP_CIPHER, TEST)
                        .encryptsAndDecrypts(Operation.ENCRYPT, Operation.DECRYPT, KnownAnswerData.KWP_PLAIN),
                onUse(Mechanism.RSA_AES_KEY_WRAP, "RFC 5649, section 6, whose key OpenSSL encrypted")
                        .key(key)
                        .with(new MechanismParameters.RsaAes(192, oaep))
                        .decrypts(
                                Operation.UNWRAP,
                                KnownAnswerData.KWP_KEY_UNDER_OAEP + KnownAnswerData.KWP_WRAPPED,
                                KnownAnswerData.KWP_PLAIN)
                        .encryptsAndDecrypts(Operation.WRAP, Operation.UNWRAP, KnownAnswerData.KWP_PLAIN));
    }

    private static List<Example> curves() {
        ExampleKey agreeing = ExampleKey.ec(NamedCurve.P_256, KnownAnswerData.ECDH_SCALAR, KnownAnswerData.ECDH_POINT);
        List<Example> examples = new ArrayList<>(List.of(
                early(Mechanism.ECDH1_DERIVE, "RFC 5903, section 8.1")
                        .key(agreeing)
                        .with(new MechanismParameters.Ecdh(null, Octets.EMPTY, ofHex(KnownAnswerData.ECDH_PEER)))
                        .derives(KnownAnswerData.ECDH_SHARED),
                onUse(Mechanism.ECDH1_DERIVE, "RFC 5903, section 8.1, then OpenSSL's KDF")
                        .named("ECDH1_DERIVE X9.63")
                        .ifOffered(Backend.X963_KDF)
                        .needing(Mechanism.SHA256)
                        .key(agreeing)
                        .with(new MechanismParameters.Ecdh(Hash.SHA_256, ofHex(TEST), ofHex(KnownAnswerData.ECDH_PEER)))
                        .derives(KnownAnswerData.X963_OUTPUT),
                onUse(Mechanism.ECDH1_DERIVE, "RFC 5903, section 8.1, then OpenSSL's KDF")
                        .named("ECDH1_DERIVE SP 800-56C")
                        .needing(Mechanism.SHA256)
                        .key(agreeing)
                        .with(new MechanismParameters.Ecdh(
                                Hash.SHA_256, true, ofHex(TEST), ofHex(KnownAnswerData.ECDH_PEER)))
                        .derives("346b2af047a249328e193ba8f796dbb13bfbf5ca403ed4f089613b92988aea24a6cb95949c094fe2")));
        for (Mechanism mechanism : List.of(Mechanism.ECDSA, Mechanism.ECDSA_SHA256)) {
            String input = mechanism == Mechanism.ECDSA ? KnownAnswerData.SAMPLE_SHA256 : SAMPLE;
            examples.add(early(mechanism, "RFC 6979, section A.2.5")
                    .named(mechanism + " P-256")
                    .key(ExampleKey.ec(NamedCurve.P_256, KnownAnswerData.P256_SCALAR, KnownAnswerData.P256_POINT))
                    .verifies(input, KnownAnswerData.P256_SIGNATURE)
                    .signsAndVerifies(Operation.SIGN, input));
            examples.add(early(mechanism, "RFC 6979, section A.2.6")
                    .named(mechanism + " P-384")
                    .key(ExampleKey.ec(NamedCurve.P_384, KnownAnswerData.P384_SCALAR, KnownAnswerData.P384_POINT))
                    .verifies(input, KnownAnswerData.P384_SIGNATURE)
                    .signsAndVerifies(Operation.SIGN, input));
        }
        return examples;
    }

    /** The inputs are long enough for the lower limits of validated modules. */
    private static List<Example> derivations() {
        return List.of(
                early(Mechanism.HKDF_DERIVE, "RFC 5869, appendix A.1")
                        .secret("0b".repeat(22))
                        .with(new MechanismParameters.Hkdf(
                                true,
                                true,
                                Hash.SHA_256,
                                ofHex("000102030405060708090a0b0c"),
                                null,
                                ofHex("f0f1f2f3f4f5f6f7f8f9")))
                        .derives(KnownAnswerData.HKDF_OUTPUT),
                early(Mechanism.PKCS5_PBKD2, "OpenSSL, with a password and salt of RFC 6070")
                        .gives(Operation.GENERATE, KnownAnswerData.PBKDF2_OUTPUT, KnownAnswers::pbkdf2),
                onUse(Mechanism.SP800_108_COUNTER_KDF, "NIST CAVP, KDFCTR_gen, HMAC_SHA256")
                        .named("SP800_108_COUNTER_KDF HMAC")
                        .secret("dd1d91b7d90b2bd3138533ce92b272fbf8a369316aefe242e659cc0ae238afe0")
                        .with(counterKdf(Hash.SHA_256, KnownAnswerData.KDF_HMAC_FIXED))
                        .derives("10621342bfb0fd40046c0e29f2cfdbf0"),
                onUse(Mechanism.SP800_108_COUNTER_KDF, "NIST CAVP, KDFCTR_gen, CMAC_AES128")
                        .named("SP800_108_COUNTER_KDF CMAC")
                        .ifOffered(Backend.CMAC_KDF)
                        .aes("c10b152e8c97b77e18704e0f0bd38305")
                        .with(counterKdf(null, KnownAnswerData.KDF_CMAC_FIXED))
                        .derives("26faf61908ad9ee881b8305c221db53f"),
                onUse(Mechanism.TLS12_MASTER_KEY_DERIVE, "NIST CAVP, TLS 1.2, SHA-256")
                        .secret(KnownAnswerData.TLS_PREMASTER)
                        .with(new MechanismParameters.TlsMaster(Hash.SHA_256, ofHex(KnownAnswerData.TLS_RANDOMS)))
                        .derives(KnownAnswerData.TLS_MASTER));
    }

    private static List<Example> otherDerivations() {
        var data = new MechanismParameters.Data(ofHex("89abcdef"));
        return List.of(
                onUse(Mechanism.SHA256_KEY_DERIVATION, "FIPS 180-4").secret(ABC).derives(KnownAnswerData.SHA256_ABC),
                onUse(Mechanism.SHAKE_128_KEY_DERIVATION, "FIPS 202")
                        .secret("a3".repeat(200))
                        .derives(KnownAnswerData.SHAKE128_OUTPUT),
                onUse(Mechanism.SHAKE_256_KEY_DERIVATION, "FIPS 202")
                        .secret("a3".repeat(200))
                        .derives(KnownAnswerData.SHAKE256_OUTPUT),
                onUse(Mechanism.CONCATENATE_BASE_AND_DATA, PKCS11_SOURCE)
                        .secret("01234567")
                        .with(data)
                        .derives("0123456789abcdef"),
                onUse(Mechanism.XOR_BASE_AND_DATA, PKCS11_SOURCE)
                        .secret("01234567")
                        .with(data)
                        .derives("88888888"),
                onUse(Mechanism.EXTRACT_KEY_FROM_KEY, PKCS11_SOURCE)
                        .secret("329f84a9")
                        .with(new MechanismParameters.FirstBit(21))
                        .derives("9526"),
                onUse(Mechanism.AES_ECB_ENCRYPT_DATA, "SP 800-38A, section F.1.5")
                        .aes(KnownAnswerData.CBC_KEY)
                        .with(new MechanismParameters.Data(ofHex(KnownAnswerData.CBC_PLAIN)))
                        .derives(KnownAnswerData.ECB_CIPHER),
                onUse(Mechanism.AES_CBC_ENCRYPT_DATA, "SP 800-38A, section F.2.5")
                        .aes(KnownAnswerData.CBC_KEY)
                        .with(new MechanismParameters.IvAndData(
                                ofHex(KnownAnswerData.CBC_IV), ofHex(KnownAnswerData.CBC_PLAIN)))
                        .derives(KnownAnswerData.CBC_CIPHER));
    }

    private static List<Example> octetKeys() {
        return List.of(
                early(Mechanism.EDDSA, "RFC 8032, section 7.1")
                        .key(ExampleKey.octets(ParameterSet.ED25519, KnownAnswerData.ED25519_KEY))
                        .signs("72", KnownAnswerData.ED25519_SIGNATURE),
                early(Mechanism.ECDH1_DERIVE, "RFC 7748, section 6.1")
                        .named("X25519")
                        .needing(Mechanism.EC_MONTGOMERY_KEY_PAIR_GEN)
                        .key(ExampleKey.octets(ParameterSet.X25519, KnownAnswerData.X25519_KEY))
                        .keyGives(Operation.DERIVE, KnownAnswerData.X25519_SHARED, KnownAnswers::x25519),
                early(Mechanism.ML_DSA, "Wycheproof mldsa_44_sign_seed, test 57")
                        .key(ExampleKey.octets(ParameterSet.ML_DSA_44, KnownAnswerData.ML_DSA_SEED))
                        .with(new MechanismParameters.SigningContext(
                                MechanismParameters.Hedge.DETERMINISTIC, Octets.EMPTY))
                        .signsToSha256(text("Hello world"), KnownAnswerData.ML_DSA_SIGNATURE)
                        .signsAndVerifies(Operation.VERIFY, TEST),
                early(Mechanism.ML_KEM, "Wycheproof mlkem_512, test 4")
                        .key(ExampleKey.octets(ParameterSet.ML_KEM_512, KnownAnswerData.ML_KEM_SEED))
                        .encapsulates(KnownAnswerData.ML_KEM_RANDOM, KnownAnswerData.ML_KEM_SECRET),
                onUse(Mechanism.CRATON_XWING, "draft-connolly-cfrg-xwing-kem-10, appendix C")
                        .key(ExampleKey.octets(ParameterSet.XWING, KnownAnswerData.XWING_KEY))
                        .encapsulates(KnownAnswerData.XWING_RANDOM, KnownAnswerData.XWING_SECRET),
                early(Mechanism.SLH_DSA, "NIST ACVP SLH-DSA-keyGen, test 21")
                        .key(ExampleKey.octets(ParameterSet.SLH_DSA_SHA2_128F, KnownAnswerData.SLH_DSA_SEEDS))
                        .keyGives(
                                Operation.GENERATE_KEY_PAIR,
                                KnownAnswerData.SLH_DSA_PUBLIC,
                                OctetKeyPrimitives::publicValue)
                        .signsAndVerifies(Operation.SIGN, TEST));
    }

    private static byte[] x25519(UsableKey key) {
        return OctetKeyPrimitives.agree(key, KnownAnswerData.bytes(KnownAnswerData.X25519_PEER))
                .orElseThrow();
    }

    private static Outcome<byte[]> pbkdf2(KnownAnswer.Candidate candidate) {
        var parameters =
                new MechanismParameters.Password(Hash.SHA_256, ofHex(text("saltSALT".repeat(4) + "salt")), 1000);
        try (Secret password = candidate.secrets().take(ascii("passwordPASSWORDpassword"))) {
            return new PasswordKeys(candidate.backends(), MechanismPolicy.STANDARD)
                    .derive(password, parameters, KnownAnswerData.PBKDF2_OUTPUT.length() / 2, Pbkdf2.TO_THE_END);
        }
    }

    private static MechanismParameters counterKdf(@Nullable Hash hash, String fixed) {
        return new MechanismParameters.CounterKdf(
                hash, List.of(new KdfField.Counter(false, 32), new KdfField.Bytes(ofHex(fixed))));
    }

    private static MechanismParameters iv(String hex) {
        return new MechanismParameters.Iv(ofHex(hex));
    }

    private static String text(String text) {
        return Octets.wrap(ascii(text)).toHex();
    }

    public static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    public static Attributes rsaAttributes() {
        byte[] pkcs8 = KnownAnswerData.bytes(KnownAnswerData.RSA_PKCS8);
        try {
            return Attributes.builder()
                    .put(AttributeType.MODULUS, Octets.wrap(RsaEncoding.field(pkcs8, RsaEncoding.Field.MODULUS)))
                    .put(
                            AttributeType.PUBLIC_EXPONENT,
                            Octets.wrap(RsaEncoding.field(pkcs8, RsaEncoding.Field.PUBLIC_EXPONENT)))
                    .build();
        } catch (Der.MalformedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Tests the HMAC that the file integrity check uses (RFC 4231, section 4.2). */
    public static boolean isIntegrityMacCorrect(Octets answer) {
        Mac mac = FileIntegrity.mac(KnownAnswerData.bytes(KnownAnswerData.HMAC_KEY));
        return answer.equals(Octets.wrap(mac.doFinal(KnownAnswerData.bytes(KnownAnswerData.HMAC_DATA))));
    }
}
