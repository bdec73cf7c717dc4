package io.craton.hsm.crypto.selftest;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Hedge;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.encoding.OctetKeyEncoding;
import io.craton.hsm.crypto.engine.OctetKeyPrimitives;
import io.craton.hsm.crypto.engine.Operations;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.KeyImport;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The known-answer tests for byte-string keys. Long signatures are compared by their SHA-256. */
final class OctetKeyAnswers {
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;

    /** RFC 8032, section 7.1, test 2. */
    private static final String ED25519_KEY = "4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb";

    private static final String ED25519_SIGNATURE = """
            92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da\
            085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00""";

    /** RFC 7748, section 6.1. */
    private static final String X25519_KEY = "77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a";

    private static final String X25519_PEER = "de9edb7d7b7dc1b4d35b61c2ece435373f8343c85b78674dadfc7e146f882b4f";
    private static final String X25519_SHARED = "4a5d9d5ba4ce2de1728e3bf480350f25e07e21c947d19e3376f09b3c1e161742";

    /** C2SP Wycheproof, mldsa_44_sign_seed_test.json, test 57: the seed, and the SHA-256 of the signature of "Hello world". */
    private static final String ML_DSA_SEED = "ff19000000000000000000000000000000000000000000000000000000000000";

    private static final String ML_DSA_SIGNATURE = "f87db1c85f64237826c7d47cfdc271c5da72c36311b5be79d02e7cba084a21e1";

    /** C2SP Wycheproof, mlkem_512_test.json, test 4. */
    private static final String ML_KEM_SEED = """
            4b622de1350119c45a9f2e2ef3dc5df50a759d138cdfbd64c81cc7cc2f513345e82fcc97ca60ccb27bf6938c975658aeb8b4d37cffbde25d\
            97e561f36c219ade""";

    private static final String ML_KEM_SECRET = "a1e73a1ebd907a6f176acf808b0d0412d31cff0e9d800a732e1e96bd9f8d7ebb";
    private static final String ML_KEM_CIPHERTEXT = """
            00a7cd29649cfdac962563ab54759912302b7d3aa9b20cb186746972771fb6f9f5235582e633fa218b0ae21b6422a4a6a4786689c92749c2\
            f828fcaeaa3fd809cb7e98a1ebfd5f1610d4475b340511b4b112a308873cc4461dd7ac0497272e6e153d1063f86b61c6f47c7037f923757e\
            540dd15565ee66459af4f5e840a1cf187efe8deb04ac65e89a2d8a7856ccaa7c8db22eb3ef3904676e3c84eee57bff3e7915ba440a799ab3\
            5ea00a9c06367057f42bd184f9bedc36fc3e9268ec3cb22e7cc16bd0dcfdfc2cbcf321a987bd5358a39b7e70381338f043f94cf846bfaaa5\
            0515ba1d0b8a49d1d917d03dab179a76cf9aaca15bc75981e18d110046c779bf1133a12f9043a9e4bcf8e484dec2e869a9b4653e7ad8ae18\
            1d6d761c61de95eed8862f6d6f19ea4aacbd81233e3fa40d550115b6f89492b5cf6cc9f0d945ed838dd2ec7b75a8f849f5e62c3c986b312d\
            9cdb590907c82c1d328d033166621c1e375c4d464c6d590b0ffa9adffc787e3cadd7836efa2b92b5edcf504dbacc8d8261c96a0ab2043045\
            1c95eb0962be241c01bdf3b391db3cbc1076ee1bd36580dcf76d7e08f84027d5e133f7f5b3ff2b05a4ae324981f3afe0def5805c8f7940a5\
            5f80ffd59b3b61fb96c2273bceeeff6c3a06053ca135725f986f513eb14f0bbf7de8ca03f160b4bf3caaf769f30f8a90c136ba826067c4cb\
            b0d835f5dd2438ceaa4d3514bc2acc9da73130b500b9f7086b2bdc0db2391d5c725dde86e909054e04cd9d31f74e84f6623b395e43a1571b\
            b6edbdf7411882b56d3a903d9a7cf5e021fa3618e390142eaae6843571888fdb711d2757dac0fcadd456afca1e40bfd56384ada22d420cd3\
            7b67080319f0f61d0d629b56baef1dce49ae67aee6d84af9bad4af5983904162b6e3a2bf9dbdb51f241cf8d22c16adf0aa514bd76c82016a\
            f8bce3b5ae91fdc681436e84532952c5808a0a8fc5749d9afbe4c17a7fa4e675390716488d6537b971d8a21a50cf616fbcfbd2c642646188\
            94c93cf249820c6574faa4efffb1f53cdcfc61de3c314475ade8e221b07f79840b7eb0f4d4137c35""";

    /** NIST ACVP, SLH-DSA-keyGen-FIPS205, SLH-DSA-SHA2-128f, test 21: SK.seed, SK.prf and PK.seed, and the public key. */
    private static final String SLH_DSA_SEEDS = """
            c42bcb3b5a6f331f5cce899253c6d9e29ff2b7ead7a04bab1794db8cc659c3b4a868f1bd5debc12d4c9fad66aabd0a94""";

    private static final String SLH_DSA_PUBLIC = "a868f1bd5debc12d4c9fad66aabd0a94b546df247be4c457f3d467cdfcfabd39";

    /** draft-connolly-cfrg-xwing-kem-10, appendix C, first vector: sk, eseed and ss. */
    private static final String XWING_KEY = "7f9c2ba4e88f827d616045507605853ed73b8093f6efbc88eb1a6eacfa66ef26";

    private static final String XWING_RANDOM = """
            3cb1eea988004b93103cfb0aeefd2a686e01fa4a58e8a3639ca8a1e3f9ae57e2\
            35b8cc873c23dc62b8d260169afa2f75ab916a58d974918835d25e6a435085b2""";

    private static final String XWING_SECRET = "d2df0522128f09dd8e2c92b1e905c793d8f57a54c3da25861f10bf4ca613e384";

    private OctetKeyAnswers() {}

    /** A startup check that the provider works, which takes less than a millisecond. */
    static KnownAnswer ed25519() {
        return KnownAnswers.answer(
                Mechanism.EDDSA, "RFC 8032, section 7.1", ED25519_SIGNATURE, OctetKeyAnswers::signsAsKnown);
    }

    static List<KnownAnswer> all() {
        return List.of(
                new KnownAnswer(
                        "X25519",
                        Mechanism.ECDH1_DERIVE,
                        Mechanism.EC_MONTGOMERY_KEY_PAIR_GEN,
                        "RFC 7748, section 6.1",
                        Octets.ofHex(X25519_SHARED),
                        OctetKeyAnswers::agrees),
                KnownAnswers.answer(
                        Mechanism.ML_DSA,
                        "Wycheproof mldsa_44_sign_seed, test 57",
                        ML_DSA_SIGNATURE,
                        OctetKeyAnswers::signsToKnownDigest),
                KnownAnswers.answer(
                        Mechanism.ML_KEM, "Wycheproof mlkem_512, test 4", ML_KEM_SECRET, OctetKeyAnswers::decapsulates),
                KnownAnswers.answer(
                        Mechanism.CRATON_XWING,
                        "draft-connolly-cfrg-xwing-kem-10, appendix C",
                        XWING_SECRET,
                        OctetKeyAnswers::sharesAsKnown),
                KnownAnswers.answer(
                        Mechanism.SLH_DSA,
                        "NIST ACVP SLH-DSA-keyGen, test 21",
                        SLH_DSA_PUBLIC,
                        OctetKeyAnswers::makesKeysAndSigns));
    }

    private static <T> Outcome<T> with(
            KnownAnswer.Candidate candidate, ParameterSet set, String source, Function<UsableKey, Outcome<T>> use) {
        byte[] pkcs8 = OctetKeyEncoding.pkcs8(set, KnownAnswerData.bytes(source));
        try (Secret material = candidate.secrets().take(pkcs8)) {
            return candidate
                    .keys()
                    .load(ObjectClass.PRIVATE_KEY, set.keyType(), Attributes.NONE, Optional.of(material))
                    .flatMap(key -> {
                        try (key) {
                            return use.apply(key);
                        }
                    });
        }
    }

    private static Attributes publicFacts(UsableKey key, ParameterSet set) {
        byte[] open = OctetKeyPrimitives.publicValue(key);
        return new KeyImport(OctetKeyEncoding.facts(set, open), Optional.empty())
                .with(set)
                .facts();
    }

    private static Outcome<Boolean> signsAsKnown(KnownAnswer.Candidate candidate, byte[] answer) {
        byte[] message = {0x72};
        return with(
                candidate,
                ParameterSet.ED25519,
                ED25519_KEY,
                key -> candidate
                        .operations()
                        .sign(key, Mechanism.EDDSA, NONE, message, 0, message.length)
                        .flatMap(signature -> verifies(
                                        candidate, key, ParameterSet.ED25519, Mechanism.EDDSA, message, signature)
                                .map(verified -> verified && Arrays.equals(signature, answer))));
    }

    private static Outcome<Boolean> verifies(
            KnownAnswer.Candidate candidate,
            UsableKey key,
            ParameterSet set,
            Mechanism mechanism,
            byte[] message,
            byte[] signature) {
        return KnownAnswers.verifies(
                candidate, set.keyType(), publicFacts(key, set), mechanism, NONE, message, signature);
    }

    private static Outcome<Boolean> agrees(KnownAnswer.Candidate candidate, byte[] answer) {
        return with(
                candidate,
                ParameterSet.X25519,
                X25519_KEY,
                key -> Outcome.done(OctetKeyPrimitives.agree(key, KnownAnswerData.bytes(X25519_PEER))
                        .map(shared -> Arrays.equals(shared, answer))
                        .orElse(false)));
    }

    private static Outcome<Boolean> signsToKnownDigest(KnownAnswer.Candidate candidate, byte[] answer) {
        byte[] message = KnownAnswers.ascii("Hello world");
        MechanismParameters deterministic = new MechanismParameters.SigningContext(Hedge.DETERMINISTIC, Octets.EMPTY);
        return with(
                candidate,
                ParameterSet.ML_DSA_44,
                ML_DSA_SEED,
                key -> candidate
                        .operations()
                        .sign(key, Mechanism.ML_DSA, deterministic, message, 0, message.length)
                        .flatMap(signature -> verifies(
                                        candidate, key, ParameterSet.ML_DSA_44, Mechanism.ML_DSA, message, signature)
                                .map(verified -> verified && Arrays.equals(sha256(signature), answer))));
    }

    private static byte[] sha256(byte[] data) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(data);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** Decapsulates a known ciphertext and a newly created one. */
    private static Outcome<Boolean> decapsulates(KnownAnswer.Candidate candidate, byte[] answer) {
        ParameterSet set = ParameterSet.ML_KEM_512;
        Operations operations = candidate.operations();
        return with(
                candidate,
                set,
                ML_KEM_SEED,
                key -> operations
                        .decapsulate(key, Mechanism.ML_KEM, NONE, KnownAnswerData.bytes(ML_KEM_CIPHERTEXT), 0)
                        .flatMap(known -> candidate
                                .keys()
                                .load(ObjectClass.PUBLIC_KEY, set.keyType(), publicFacts(key, set), Optional.empty())
                                .flatMap(open -> {
                                    try (open) {
                                        return operations.encapsulate(open, Mechanism.ML_KEM, NONE, 0);
                                    }
                                })
                                .flatMap(sent -> operations
                                        .decapsulate(key, Mechanism.ML_KEM, NONE, sent.ciphertext(), 0)
                                        .map(secret -> Arrays.equals(secret, sent.secret())
                                                && Arrays.equals(known, answer)))));
    }

    /** With known random bytes, encapsulation and decapsulation must both produce the expected secret. */
    private static Outcome<Boolean> sharesAsKnown(KnownAnswer.Candidate candidate, byte[] answer) {
        ParameterSet set = ParameterSet.XWING;
        return with(
                candidate,
                set,
                XWING_KEY,
                key -> candidate
                        .keys()
                        .load(ObjectClass.PUBLIC_KEY, set.keyType(), publicFacts(key, set), Optional.empty())
                        .flatMap(open -> {
                            try (open) {
                                return OctetKeyPrimitives.encapsulate(open, KnownAnswerData.bytes(XWING_RANDOM));
                            }
                        })
                        .flatMap(sent -> candidate
                                .operations()
                                .decapsulate(key, Mechanism.CRATON_XWING, NONE, sent.ciphertext(), 0)
                                .map(secret -> Arrays.equals(secret, answer) && Arrays.equals(sent.secret(), answer))));
    }

    private static Outcome<Boolean> makesKeysAndSigns(KnownAnswer.Candidate candidate, byte[] answer) {
        ParameterSet set = ParameterSet.SLH_DSA_SHA2_128F;
        byte[] message = KnownAnswers.ascii("Test");
        return with(
                candidate,
                set,
                SLH_DSA_SEEDS,
                key -> candidate
                        .operations()
                        .sign(key, Mechanism.SLH_DSA, NONE, message, 0, message.length)
                        .flatMap(signature -> verifies(candidate, key, set, Mechanism.SLH_DSA, message, signature)
                                .map(verified ->
                                        verified && Arrays.equals(OctetKeyPrimitives.publicValue(key), answer))));
    }
}
