package io.craton.hsm.crypto.selftest;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KdfField;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.engine.Operations;
import io.craton.hsm.crypto.engine.PasswordKeys;
import io.craton.hsm.crypto.engine.Pbkdf2;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The vectors of {@link FirstUseTests} for key derivation, password-based derivation and RSA-AES key wrapping. */
final class DerivationAnswers {
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;

    /** NIST, CAVP vectors of SP 800-108, KDFCTR_gen: CMAC_AES128, counter of 8 bits before the fixed data, COUNT=0. */
    private static final String KDF_KEY = "dff1e50ac0b69dc40f1051d46c2b069c";

    private static final String KDF_FIXED = """
            c16e6e02c5a3dcc8d78b9ac1306877761310455b4e41469951d9e6c2245a064b\
            33fd8c3b01203a7824485bf0a64060c4648b707d2607935699316ea5""";

    /** NIST, CAVP vectors of SP 800-135, TLS 1.2 with SHA-256, COUNT=0: the premaster secret, and the randoms of client and server. */
    private static final String TLS_PREMASTER = """
            f8938ecc9edebc5030c0c6a441e213cd24e6f770a50dda07\
            876f8d55da062bcadb386b411fd4fe4313a604fce6c17fbc""";

    private static final String TLS_RANDOMS = """
            36c129d01a3200894b9179faac589d9835d58775f9b5ea3587cb8fd0364cae8c\
            f6c9575ed7ddd73e1f7d16eca115415812a43c2b747daaaae043abfb50053fce""";

    /** The 1600-bit message from NIST's SHAKE examples. */
    private static final String SHAKE_MESSAGE = "a3".repeat(200);

    private DerivationAnswers() {}

    static List<KnownAnswer> all() {
        String simple = "PKCS#11 3.2, section 6.43, example";
        MechanismParameters data = new MechanismParameters.Data(Octets.ofHex("89abcdef"));
        return List.of(
                derivation(Mechanism.SHA256_KEY_DERIVATION, "FIPS 180-4, example", NONE, "616263", """
                        ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"""),
                derivation(
                        Mechanism.SHAKE_128_KEY_DERIVATION,
                        "FIPS 202, SHAKE128, example of 1600 bits",
                        NONE,
                        SHAKE_MESSAGE,
                        "131ab8d2b594946b9c81333f9bb6e0ce75c3b93104fa3469d3917457385da037"),
                derivation(
                        Mechanism.SHAKE_256_KEY_DERIVATION,
                        "FIPS 202, SHAKE256, example of 1600 bits",
                        NONE,
                        SHAKE_MESSAGE,
                        """
                        cd8a920ed141aa0407a22d59288652e9d9f1a7ee0c1e7c1ca699424da84a904d\
                        2d700caae7396ece96604440577da4f3aa22aeb8857f961c4cd8e06f0ae6610b"""),
                derivation(Mechanism.CONCATENATE_BASE_AND_DATA, simple, data, "01234567", "0123456789abcdef"),
                derivation(Mechanism.XOR_BASE_AND_DATA, simple, data, "01234567", "88888888"),
                derivation(
                        Mechanism.EXTRACT_KEY_FROM_KEY,
                        simple,
                        new MechanismParameters.FirstBit(21),
                        "329f84a9",
                        "9526"),
                derivation(
                        Mechanism.AES_ECB_ENCRYPT_DATA,
                        "SP 800-38A, section F.1.5",
                        new MechanismParameters.Data(Octets.ofHex(KnownAnswerData.CBC_PLAIN)),
                        KnownAnswerData.CBC_KEY,
                        KnownAnswerData.ECB_CIPHER),
                derivation(
                        Mechanism.AES_CBC_ENCRYPT_DATA,
                        "SP 800-38A, section F.2.5",
                        new MechanismParameters.IvAndData(
                                Octets.ofHex(KnownAnswerData.CBC_IV), Octets.ofHex(KnownAnswerData.CBC_PLAIN)),
                        KnownAnswerData.CBC_KEY,
                        KnownAnswerData.CBC_CIPHER),
                derivation(
                        Mechanism.SP800_108_COUNTER_KDF,
                        "NIST CAVP, KDFCTR_gen, CMAC_AES128",
                        new MechanismParameters.CounterKdf(
                                null,
                                List.of(new KdfField.Counter(false, 8), new KdfField.Bytes(Octets.ofHex(KDF_FIXED)))),
                        KDF_KEY,
                        "8be8f0869b3c0ba97b71863d1b9f7813"),
                derivation(
                        Mechanism.TLS12_MASTER_KEY_DERIVE,
                        "NIST CAVP, TLS 1.2, SHA-256",
                        new MechanismParameters.TlsMaster(Hash.SHA_256, Octets.ofHex(TLS_RANDOMS)),
                        TLS_PREMASTER,
                        """
                        202c88c00f84a17a20027079604787461176455539e705be\
                        730890602c289a5001e34eeb3a043e5d52a65e66125188bf"""),
                KnownAnswers.answer(Mechanism.PKCS5_PBKD2, "RFC 7914, section 11", """
                        55ac046e56e3089fec1691c22544b605f94185216dde0465e68b9d57c20dacbc\
                        49ca9cccf179b645991664b39d77ef317c71b845b1e30bd509112041d3a19783""", DerivationAnswers::password),
                KnownAnswers.answer(
                        Mechanism.RSA_AES_KEY_WRAP,
                        "RFC 5649, section 6, under a fresh AES key",
                        KnownAnswerData.KWP_PLAIN,
                        DerivationAnswers::rsaAes));
    }

    private static KnownAnswer derivation(
            Mechanism mechanism, String source, MechanismParameters parameters, String key, String answer) {
        KeyType type = mechanism.accepts(KeyType.AES) && Octets.ofHex(key).length() % 16 == 0
                ? KeyType.AES
                : KeyType.GENERIC_SECRET;
        return KnownAnswers.answer(
                mechanism,
                source,
                answer,
                (candidate, expected) -> KnownAnswers.with(
                        candidate,
                        type,
                        KnownAnswerData.bytes(key),
                        loaded -> FirstUseAnswers.derives(candidate, loaded, mechanism, parameters, expected)));
    }

    private static Outcome<Boolean> password(KnownAnswer.Candidate candidate, byte[] answer) {
        MechanismParameters.Password parameters =
                new MechanismParameters.Password(Hash.SHA_256, Octets.wrap(KnownAnswers.ascii("salt")), 1);
        try (Secret password = candidate.secrets().take(KnownAnswers.ascii("passwd"))) {
            return new PasswordKeys(candidate.backends(), candidate.secrets())
                    .derive(password, parameters, answer.length, Pbkdf2.TO_THE_END)
                    .map(derived -> Arrays.equals(derived, answer));
        }
    }

    /**
     * The output is random, so its two parts are checked by unwrapping them with OAEP and KWP, which have their own
     * tests.
     */
    private static Outcome<Boolean> rsaAes(KnownAnswer.Candidate candidate, byte[] answer) {
        MechanismParameters.Oaep oaep = new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_256, Octets.EMPTY);
        MechanismParameters both = new MechanismParameters.RsaAes(256, oaep);
        byte[] plain = KnownAnswerData.bytes(KnownAnswerData.KWP_PLAIN);
        Operations operations = candidate.operations();
        return candidate
                .keys()
                .load(ObjectClass.PUBLIC_KEY, KeyType.RSA, KnownAnswers.rsaAttributes(), Optional.empty())
                .flatMap(key -> {
                    try (key) {
                        return operations.cipher(
                                Operation.WRAP, key, Mechanism.RSA_AES_KEY_WRAP, both, plain, 0, plain.length);
                    }
                })
                .flatMap(wrapped -> KnownAnswers.withRsa(
                        candidate,
                        key -> operations
                                .cipher(
                                        Operation.UNWRAP,
                                        key,
                                        Mechanism.RSA_AES_KEY_WRAP,
                                        both,
                                        wrapped,
                                        0,
                                        wrapped.length)
                                .flatMap(opened -> operations
                                        .cipher(
                                                Operation.UNWRAP,
                                                key,
                                                Mechanism.RSA_PKCS_OAEP,
                                                oaep,
                                                wrapped,
                                                0,
                                                key.bytes())
                                        .flatMap(aesKey -> opens(candidate, aesKey, wrapped, key.bytes(), answer))
                                        .map(asParts -> asParts && Arrays.equals(opened, answer)))));
    }

    private static Outcome<Boolean> opens(
            KnownAnswer.Candidate candidate, byte[] aesKey, byte[] wrapped, int offset, byte[] answer) {
        return KnownAnswers.with(
                candidate,
                KeyType.AES,
                aesKey,
                key -> candidate
                        .operations()
                        .cipher(
                                Operation.UNWRAP,
                                key,
                                Mechanism.AES_KEY_WRAP_KWP,
                                NONE,
                                wrapped,
                                offset,
                                wrapped.length - offset)
                        .map(opened -> Arrays.equals(opened, answer)));
    }
}
