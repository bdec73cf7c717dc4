package io.craton.hsm.crypto.selftest;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import io.craton.hsm.crypto.engine.Operations;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.integrity.FileIntegrity;
import io.craton.hsm.crypto.random.KnownDrbg;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.crypto.Mac;

/**
 * The known-answer tests that every backend must pass at startup, at least one for each mechanism with deterministic
 * output. ECDSA signing is randomised, so its test verifies a known signature and a newly created one. Key pair
 * generation is covered by the pairwise consistency test instead.
 */
public final class KnownAnswers {
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;
    private static final byte[] SAMPLE = ascii("sample");
    private static final byte[] TEST = ascii("Test");

    private KnownAnswers() {}

    public static List<KnownAnswer> atStart() {
        return Stream.concat(own().stream(), FirstUseAnswers.early().stream()).toList();
    }

    private static List<KnownAnswer> own() {
        return List.of(
                answer(Mechanism.SHA256, "FIPS 180-4", KnownAnswerData.SHA256_ABC, KnownAnswers::sha256),
                answer(Mechanism.SHA256_HMAC, "RFC 4231, section 4.2", KnownAnswerData.HMAC_TAG, KnownAnswers::hmac),
                answer(
                        Mechanism.AES_GCM,
                        "McGrew and Viega, test case 16",
                        KnownAnswerData.GCM_SEALED,
                        KnownAnswers::gcm),
                answer(
                        Mechanism.AES_CBC_PAD,
                        "SP 800-38A, section F.2.5",
                        KnownAnswerData.CBC_CIPHER,
                        KnownAnswers::cbc),
                answer(
                        Mechanism.RSA_PKCS,
                        "Wycheproof rsa_pkcs1_2048_sig_gen, test 83",
                        KnownAnswerData.RSA_SIGNATURE,
                        (candidate, answer) -> rsa(
                                candidate,
                                Mechanism.RSA_PKCS,
                                KnownAnswerData.bytes(KnownAnswerData.RSA_DIGEST_INFO),
                                answer)),
                answer(
                        Mechanism.SHA256_RSA_PKCS,
                        "Wycheproof rsa_pkcs1_2048_sig_gen, test 83",
                        KnownAnswerData.RSA_SIGNATURE,
                        (candidate, answer) -> rsa(candidate, Mechanism.SHA256_RSA_PKCS, TEST, answer)),
                ecdsa(Mechanism.ECDSA, EcCurve.of(NamedCurve.P_256), "A.2.5", KnownAnswerData.P256_SIGNATURE),
                ecdsa(Mechanism.ECDSA_SHA256, EcCurve.of(NamedCurve.P_256), "A.2.5", KnownAnswerData.P256_SIGNATURE),
                ecdsa(Mechanism.ECDSA, EcCurve.of(NamedCurve.P_384), "A.2.6", KnownAnswerData.P384_SIGNATURE),
                ecdsa(Mechanism.ECDSA_SHA256, EcCurve.of(NamedCurve.P_384), "A.2.6", KnownAnswerData.P384_SIGNATURE),
                OctetKeyAnswers.ed25519(),
                drbg());
    }

    /**
     * Tests our own generator, which uses the JDK's HMAC. It runs with every backend, so that no backend selection can
     * skip it.
     */
    private static KnownAnswer drbg() {
        return new KnownAnswer(
                "HMAC_DRBG",
                Mechanism.SHA256_HMAC,
                Mechanism.SHA256_HMAC,
                "NIST ACVP hmacDRBG SP800-90Ar1, test 412",
                Octets.ofHex(KnownAnswerData.DRBG_OUTPUT),
                (_, answer) -> Outcome.done(Arrays.equals(KnownDrbg.output(answer.length), answer)));
    }

    private static KnownAnswer ecdsa(Mechanism mechanism, EcCurve curve, String section, String signature) {
        boolean isP256 = curve == EcCurve.of(NamedCurve.P_256);
        return new KnownAnswer(
                mechanism + (isP256 ? " P-256" : " P-384"),
                mechanism,
                mechanism,
                "RFC 6979, section " + section,
                Octets.ofHex(signature),
                (candidate, answer) ->
                        isP256 ? p256(candidate, mechanism, answer) : p384(candidate, mechanism, answer));
    }

    static KnownAnswer answer(Mechanism mechanism, String source, String hex, KnownAnswer.Trial trial) {
        return new KnownAnswer(mechanism.name(), mechanism, mechanism, source, Octets.ofHex(hex), trial);
    }

    public static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static Outcome<Boolean> sha256(KnownAnswer.Candidate candidate, byte[] answer) {
        return candidate
                .operations()
                .digest(Mechanism.SHA256, ascii("abc"), 0, 3)
                .map(digest -> Arrays.equals(digest, answer));
    }

    private static Outcome<Boolean> hmac(KnownAnswer.Candidate candidate, byte[] answer) {
        byte[] data = KnownAnswerData.bytes(KnownAnswerData.HMAC_DATA);
        return with(
                candidate,
                KeyType.GENERIC_SECRET,
                KnownAnswerData.bytes(KnownAnswerData.HMAC_KEY),
                key -> candidate
                        .operations()
                        .sign(key, Mechanism.SHA256_HMAC, NONE, data, 0, data.length)
                        .map(tag -> Arrays.equals(tag, answer)));
    }

    private static Outcome<Boolean> gcm(KnownAnswer.Candidate candidate, byte[] answer) {
        MechanismParameters parameters = new MechanismParameters.Gcm(
                Octets.ofHex(KnownAnswerData.GCM_IV), Octets.ofHex(KnownAnswerData.GCM_AAD), 128);
        byte[] plain = KnownAnswerData.bytes(KnownAnswerData.GCM_PLAIN);
        return with(
                candidate,
                KeyType.AES,
                KnownAnswerData.bytes(KnownAnswerData.GCM_KEY),
                key -> encryptsAndDecrypts(candidate, key, Mechanism.AES_GCM, parameters, plain, answer));
    }

    private static Outcome<Boolean> cbc(KnownAnswer.Candidate candidate, byte[] answer) {
        MechanismParameters parameters = new MechanismParameters.Iv(Octets.ofHex(KnownAnswerData.CBC_IV));
        byte[] plain = KnownAnswerData.bytes(KnownAnswerData.CBC_PLAIN);
        return with(
                candidate,
                KeyType.AES,
                KnownAnswerData.bytes(KnownAnswerData.CBC_KEY),
                key -> encryptsAndDecrypts(candidate, key, Mechanism.AES_CBC_PAD, parameters, plain, answer));
    }

    /**
     * Encrypts, compares the start of the output with the answer (the published vector has no padding block), and
     * decrypts again.
     */
    static Outcome<Boolean> encryptsAndDecrypts(
            KnownAnswer.Candidate candidate,
            UsableKey key,
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] plain,
            byte[] answer) {
        Operations operations = candidate.operations();
        return operations
                .cipher(Operation.ENCRYPT, key, mechanism, parameters, plain, 0, plain.length)
                .flatMap(encrypted -> operations
                        .cipher(Operation.DECRYPT, key, mechanism, parameters, encrypted, 0, encrypted.length)
                        .map(decrypted -> Arrays.equals(encrypted, 0, answer.length, answer, 0, answer.length)
                                && Arrays.equals(decrypted, plain)));
    }

    static Outcome<Boolean> with(
            KnownAnswer.Candidate candidate, KeyType type, byte[] value, Function<UsableKey, Outcome<Boolean>> use) {
        return with(candidate, ObjectClass.SECRET_KEY, type, Attributes.NONE, value, use);
    }

    private static Outcome<Boolean> with(
            KnownAnswer.Candidate candidate,
            ObjectClass objectClass,
            KeyType type,
            Attributes facts,
            byte[] value,
            Function<UsableKey, Outcome<Boolean>> use) {
        try (Secret material = candidate.secrets().take(value)) {
            return candidate
                    .keys()
                    .load(objectClass, type, facts, Optional.of(material))
                    .flatMap(key -> {
                        try (key) {
                            return use.apply(key);
                        }
                    });
        }
    }

    static Outcome<Boolean> rsa(KnownAnswer.Candidate candidate, Mechanism mechanism, byte[] input, byte[] answer) {
        return withRsa(
                        candidate,
                        key -> candidate
                                .operations()
                                .sign(key, mechanism, NONE, input, 0, input.length)
                                .map(signature -> Arrays.equals(signature, answer)))
                .flatMap(signed -> verifies(candidate, KeyType.RSA, rsaAttributes(), mechanism, NONE, input, answer)
                        .map(verified -> signed && verified));
    }

    /** Uses the private key of the RSA answers. */
    static Outcome<Boolean> withRsa(KnownAnswer.Candidate candidate, Function<UsableKey, Outcome<Boolean>> use) {
        byte[] pkcs8 = KnownAnswerData.bytes(KnownAnswerData.RSA_PKCS8);
        return with(candidate, ObjectClass.PRIVATE_KEY, KeyType.RSA, rsaAttributes(), pkcs8, use);
    }

    /** Uses a private key on P-256. */
    static Outcome<Boolean> withP256(
            KnownAnswer.Candidate candidate, String scalar, String point, Function<UsableKey, Outcome<Boolean>> use) {
        byte[] pkcs8 = EcCurve.of(NamedCurve.P_256).pkcs8(KnownAnswerData.bytes(scalar), KnownAnswerData.bytes(point));
        return with(candidate, ObjectClass.PRIVATE_KEY, KeyType.EC, Attributes.NONE, pkcs8, use);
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

    private static Outcome<Boolean> p256(KnownAnswer.Candidate candidate, Mechanism mechanism, byte[] answer) {
        return ecdsa(
                candidate,
                EcCurve.of(NamedCurve.P_256),
                KnownAnswerData.bytes(KnownAnswerData.P256_SCALAR),
                KnownAnswerData.bytes(KnownAnswerData.P256_POINT),
                mechanism,
                answer);
    }

    private static Outcome<Boolean> p384(KnownAnswer.Candidate candidate, Mechanism mechanism, byte[] answer) {
        return ecdsa(
                candidate,
                EcCurve.of(NamedCurve.P_384),
                KnownAnswerData.bytes(KnownAnswerData.P384_SCALAR),
                KnownAnswerData.bytes(KnownAnswerData.P384_POINT),
                mechanism,
                answer);
    }

    private static Outcome<Boolean> ecdsa(
            KnownAnswer.Candidate candidate,
            EcCurve curve,
            byte[] scalar,
            byte[] point,
            Mechanism mechanism,
            byte[] answer) {
        byte[] input = mechanism == Mechanism.ECDSA ? KnownAnswerData.bytes(KnownAnswerData.SAMPLE_SHA256) : SAMPLE;
        Attributes facts = Attributes.builder()
                .put(AttributeType.EC_PARAMS, curve.name().ecParams())
                .put(AttributeType.EC_POINT, EcCurve.ecPoint(point))
                .build();
        return verifies(candidate, KeyType.EC, facts, mechanism, NONE, input, answer)
                .flatMap(known -> with(
                        candidate,
                        ObjectClass.PRIVATE_KEY,
                        KeyType.EC,
                        facts,
                        curve.pkcs8(scalar, point),
                        key -> candidate
                                .operations()
                                .sign(key, mechanism, NONE, input, 0, input.length)
                                .flatMap(own -> verifies(candidate, KeyType.EC, facts, mechanism, NONE, input, own))
                                .map(fresh -> known && fresh)));
    }

    /** Whether the signature is accepted, and rejected after one bit is flipped. */
    static Outcome<Boolean> verifies(
            KnownAnswer.Candidate candidate,
            KeyType type,
            Attributes facts,
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] input,
            byte[] signature) {
        byte[] wrong = signature.clone();
        wrong[wrong.length / 2] ^= 1;
        Operations operations = candidate.operations();
        return candidate
                .keys()
                .load(ObjectClass.PUBLIC_KEY, type, facts, Optional.empty())
                .flatMap(key -> {
                    try (key) {
                        boolean right = operations
                                .verify(key, mechanism, parameters, input, 0, input.length, signature)
                                .isDone();
                        boolean taken = operations
                                .verify(key, mechanism, parameters, input, 0, input.length, wrong)
                                .isDone();
                        return Outcome.done(right && !taken);
                    }
                });
    }

    /** Tests the HMAC that the file integrity check uses (RFC 4231, section 4.2). */
    public static boolean isIntegrityMacCorrect(Octets answer) {
        Mac mac = FileIntegrity.mac(KnownAnswerData.bytes(KnownAnswerData.HMAC_KEY));
        return answer.equals(Octets.wrap(mac.doFinal(KnownAnswerData.bytes(KnownAnswerData.HMAC_DATA))));
    }
}
