package io.craton.hsm.crypto.selftest;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.crypto.engine.UsableKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * The vectors of {@link FirstUseTests}: one for each scheme and hash that {@link KnownAnswers} does not cover itself.
 */
public final class FirstUseAnswers {
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;
    private static final int CMAC_DATA_BYTES = 40;

    private FirstUseAnswers() {}

    /** One algorithm of each kind, tested at startup so that a damaged backend is detected early. */
    private static final Set<Mechanism> EARLY = Set.of(
            Mechanism.SHA_1,
            Mechanism.SHA512,
            Mechanism.SHA3_256,
            Mechanism.AES_CTR,
            Mechanism.AES_KEY_WRAP,
            Mechanism.AES_CMAC,
            Mechanism.ECDH1_DERIVE,
            Mechanism.HKDF_DERIVE,
            Mechanism.PKCS5_PBKD2,
            Mechanism.ML_KEM,
            Mechanism.ML_DSA,
            Mechanism.SLH_DSA);

    /** The tests in this class that run at startup instead of on first use. */
    static List<KnownAnswer> early() {
        return all().stream()
                .filter(answer -> EARLY.contains(answer.mechanism()))
                .toList();
    }

    public static List<KnownAnswer> later() {
        return all().stream()
                .filter(answer -> !EARLY.contains(answer.mechanism()))
                .toList();
    }

    public static List<KnownAnswer> all() {
        List<KnownAnswer> answers = new ArrayList<>(digests());
        answers.addAll(ciphers());
        answers.addAll(macs());
        answers.addAll(rsa());
        answers.addAll(derivations());
        answers.addAll(OctetKeyAnswers.all());
        answers.addAll(StatefulAnswers.all());
        answers.addAll(DerivationAnswers.all());
        return answers;
    }

    /** The digests of "abc": the examples of FIPS 180-4 and FIPS 202 that NIST publishes. */
    private static List<KnownAnswer> digests() {
        return List.of(
                digest(Mechanism.SHA_1, "a9993e364706816aba3e25717850c26c9cd0d89d"),
                digest(Mechanism.SHA224, "23097d223405d8228642a477bda255b32aadbce4bda0b3f7e36c9da7"),
                digest(Mechanism.SHA384, """
                        cb00753f45a35e8bb5a03d699ac65007272c32ab0eded163\
                        1a8b605a43ff5bed8086072ba1e7cc2358baeca134c825a7"""),
                digest(Mechanism.SHA512, """
                        ddaf35a193617abacc417349ae20413112e6fa4e89a97ea20a9eeee64b55d39a\
                        2192992a274fc1a836ba3c23a3feebbd454d4423643ce80e2a9ac94fa54ca49f"""),
                digest(Mechanism.SHA512_224, "4634270f707b6a54daae7530460842e20e37ed265ceee9a43e8924aa"),
                digest(Mechanism.SHA512_256, "53048e2681941ef99b2e29b76b4c7dabe4c2d0c634fc6d46e0e2f13107e7af23"),
                digest(Mechanism.SHA3_224, "e642824c3f8cf24ad09234ee7d3c766fc9a3a5168d0c94ad73b46fdf"),
                digest(Mechanism.SHA3_256, "3a985da74fe225b2045c172d6bd390bd855f086e3e9d525b46bfe24511431532"),
                digest(Mechanism.SHA3_384, """
                        ec01498288516fc926459f58e2c6ad8df9b473cb0fc08c25\
                        96da7cf0e49be4b298d88cea927ac7f539f1edf228376d25"""),
                digest(Mechanism.SHA3_512, """
                        b751850b1a57168a5693cd924b6b096e08f621827444f70d884f5d0240d2712e\
                        10e116e9192af3c91a7ec57647e3934057340b4cf408d5a56592f8274eec53f0"""));
    }

    private static KnownAnswer digest(Mechanism mechanism, String answer) {
        String standard = mechanism.name().startsWith("SHA3_") ? "FIPS 202, example" : "FIPS 180-4, example";
        byte[] abc = KnownAnswers.ascii("abc");
        return KnownAnswers.answer(
                mechanism,
                standard,
                answer,
                (candidate, expected) -> candidate
                        .operations()
                        .digest(mechanism, abc, 0, abc.length)
                        .map(digest -> Arrays.equals(digest, expected)));
    }

    private static List<KnownAnswer> ciphers() {
        return List.of(
                cipher(
                        Mechanism.AES_ECB,
                        "SP 800-38A, section F.1.5",
                        NONE,
                        KnownAnswerData.CBC_KEY,
                        KnownAnswerData.CBC_PLAIN,
                        KnownAnswerData.ECB_CIPHER),
                cipher(
                        Mechanism.AES_CBC,
                        "SP 800-38A, section F.2.5",
                        new MechanismParameters.Iv(Octets.ofHex(KnownAnswerData.CBC_IV)),
                        KnownAnswerData.CBC_KEY,
                        KnownAnswerData.CBC_PLAIN,
                        KnownAnswerData.CBC_CIPHER),
                cipher(
                        Mechanism.AES_CTR,
                        "SP 800-38A, section F.5.5",
                        new MechanismParameters.Counter(128, Octets.ofHex("f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff")),
                        KnownAnswerData.CBC_KEY,
                        KnownAnswerData.CBC_PLAIN,
                        """
            601ec313775789a5b7a7f504bbf3d228f443e3ca4d62b59aca84e990cacaf5c52b0930daa23de94ce87017ba2d84988ddfc9c58db67aada6\
            13c2dd08457941a6"""),
                cipher(
                        Mechanism.AES_CTS,
                        "RFC 3962, appendix B, in the order of CS1",
                        new MechanismParameters.Iv(Octets.wrap(new byte[16])),
                        "636869636b656e207465726979616b69",
                        "4920776f756c64206c696b652074686520",
                        "97c6353568f2bf8cb4d8a580362da7ff7f"),
                cipher(
                        Mechanism.AES_CCM,
                        "SP 800-38C, appendix C.2",
                        new MechanismParameters.Ccm(
                                16,
                                Octets.ofHex("1011121314151617"),
                                Octets.ofHex("000102030405060708090a0b0c0d0e0f"),
                                6),
                        "404142434445464748494a4b4c4d4e4f",
                        "202122232425262728292a2b2c2d2e2f",
                        "d2a1f0e051ea5f62081a7792073d593d1fc64fbfaccd"),
                cipher(
                        Mechanism.CHACHA20_POLY1305,
                        "RFC 8439, section 2.8.2",
                        new MechanismParameters.Gcm(
                                Octets.ofHex("070000004041424344454647"),
                                Octets.ofHex("50515253c0c1c2c3c4c5c6c7"),
                                128),
                        "808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9f",
                        """
            4c616469657320616e642047656e746c656d656e206f662074686520636c617373206f66202739393a204966204920636f756c64206f\
            6666657220796f75206f6e6c79206f6e652074697020666f7220746865206675747572652c2073756e73637265656e20776f756c6420\
            62652069742e""",
                        """
            d31a8d34648e60db7b86afbc53ef7ec2a4aded51296e08fea9e2b5a736ee62d63dbea45e8ca9671282fafb69da92728b1a71de0a9e06\
            0b2905d6a5b67ecd3b3692ddbd7f2d778b8c9803aee328091b58fab324e4fad675945585808b4831d7bc3ff4def08e4b7a9de576d265\
            86cec64b61161ae10b594f09e26a7e902ecbd0600691"""),
                cipher(
                        Mechanism.AES_KEY_WRAP,
                        "RFC 3394, section 4.6",
                        NONE,
                        "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f",
                        "00112233445566778899aabbccddeeff000102030405060708090a0b0c0d0e0f",
                        """
            28c9f404c4b810f4cbccb35cfb87f8263f5786e2d80ed326cbc7f0e71a99f43bfb988b9b7a02dd21"""),
                cipher(
                        Mechanism.AES_KEY_WRAP_KWP,
                        "RFC 5649, section 6",
                        NONE,
                        "5840df6e29b02af1ab493b705bf16ea1ae8338f4dcc176a8",
                        KnownAnswerData.KWP_PLAIN,
                        "138bdeaa9b8fa7fc61f97742e72248ee5ae6ae5360d1ae6a5f54f373fa543b6a"));
    }

    private static KnownAnswer cipher(
            Mechanism mechanism,
            String source,
            MechanismParameters parameters,
            String key,
            String plain,
            String answer) {
        return KnownAnswers.answer(
                mechanism,
                source,
                answer,
                (candidate, expected) -> KnownAnswers.with(
                        candidate,
                        mechanism.keyType().orElseThrow(),
                        KnownAnswerData.bytes(key),
                        loaded -> KnownAnswers.encryptsAndDecrypts(
                                candidate, loaded, mechanism, parameters, KnownAnswerData.bytes(plain), expected)));
    }

    private static List<KnownAnswer> macs() {
        byte[] data = Arrays.copyOf(KnownAnswerData.bytes(KnownAnswerData.CBC_PLAIN), CMAC_DATA_BYTES);
        return List.of(
                mac(
                        Mechanism.AES_CMAC,
                        "SP 800-38B, appendix D.3",
                        NONE,
                        KnownAnswerData.CBC_KEY,
                        data,
                        "aaf3d8f1de5640c232f5b169b9c911e6"),
                mac(
                        Mechanism.AES_GMAC,
                        "Wycheproof aes_gmac, test 6",
                        new MechanismParameters.Iv(Octets.ofHex("0e78b2a2250b5dd1daebcb7b")),
                        "f543fb6a6673e9df998a3058084dccc1",
                        KnownAnswerData.bytes("8063719e25c0bc9a"),
                        "d32c12b4b7845adacadabe2387e243d4"));
    }

    private static KnownAnswer mac(
            Mechanism mechanism, String source, MechanismParameters parameters, String key, byte[] data, String tag) {
        return KnownAnswers.answer(
                mechanism,
                source,
                tag,
                (candidate, expected) -> KnownAnswers.with(
                        candidate,
                        KeyType.AES,
                        KnownAnswerData.bytes(key),
                        loaded -> candidate
                                .operations()
                                .sign(loaded, mechanism, parameters, data, 0, data.length)
                                .map(computed -> Arrays.equals(computed, expected))));
    }

    private static List<KnownAnswer> derivations() {
        MechanismParameters agreement = new MechanismParameters.Ecdh(null, Octets.EMPTY, Octets.ofHex("""
            04d12dfb5289c8d4f81208b70270398c342296970a0bccb74c736fc7554494bf63\
            56fbf3ca366cc23e8157854c13c58d6aac23f046ada30f8353e74f33039872ab"""));
        MechanismParameters both = new MechanismParameters.Hkdf(
                true,
                true,
                Hash.SHA_256,
                Octets.ofHex("000102030405060708090a0b0c"),
                null,
                Octets.ofHex("f0f1f2f3f4f5f6f7f8f9"));
        return List.of(
                KnownAnswers.answer(
                        Mechanism.ECDH1_DERIVE,
                        "RFC 5903, section 8.1",
                        "d6840f6b42f6edafd13116e0e12565202fef8e9ece7dce03812464d04b9442de",
                        (candidate, expected) -> KnownAnswers.withP256(
                                candidate,
                                "c88f01f510d9ac3f70a292daa2316de544e9aab8afe84049c62a9c57862d1433",
                                """
            04dad0b65394221cf9b051e1feca5787d098dfe637fc90b9ef945d0c3772581180\
            5271a0461cdb8252d61f1c456fa3e59ab1f45b33accf5f58389e0577b8990bb3""",
                                key -> derives(candidate, key, Mechanism.ECDH1_DERIVE, agreement, expected))),
                KnownAnswers.answer(
                        Mechanism.HKDF_DERIVE,
                        "RFC 5869, appendix A.1",
                        "3cb25f25faacd57a90434f64d0362f2a2d2d0a90cf1a5a4c5db02d56ecc4c5bf34007208d5b887185865",
                        (candidate, expected) -> KnownAnswers.with(
                                candidate,
                                KeyType.GENERIC_SECRET,
                                KnownAnswerData.bytes("0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"),
                                key -> derives(candidate, key, Mechanism.HKDF_DERIVE, both, expected))));
    }

    static Outcome<Boolean> derives(
            KnownAnswer.Candidate candidate,
            UsableKey key,
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] expected) {
        return candidate
                .operations()
                .derive(key, mechanism, parameters, List.of(), expected.length)
                .map(derived -> Arrays.equals(derived, expected));
    }

    private static List<KnownAnswer> rsa() {
        return List.of(
                KnownAnswers.answer(
                        Mechanism.RSA_X_509,
                        "Wycheproof rsa_pkcs1_2048_sig_gen, test 83",
                        KnownAnswerData.RSA_SIGNATURE,
                        FirstUseAnswers::unpadded),
                KnownAnswers.answer(
                        Mechanism.SHA256_RSA_PKCS_PSS,
                        "Wycheproof rsa_pss_2048_sha256_mgf1_32, test 3",
                        """
            401eb03cdb47ca88033e3030f6bdecbac8f5c8fc1dd6a13d23d379ed9a2b309891d13d74fea9d21d159b9e6d8f37efa2489962e24555f56d\
            d434ff1d31ce4f9f5abd3f22cbea8b691d6a11e44efb83e2bca155e6a164325e0fde2a8865afd5c9f51161a9d615f62af7ec2e31b3e5ab64\
            9c164490d31d88cfae35b84aea7925690f929a144b6d2f48e8fb894a52deecd1b9a6496990c4ecf1588699a42cacd10c53af350514e4291e\
            a9a058e77f101e32c1c0cefa61d945f7bc931f8bd19e7ba3169358a60e5a8b0123bc3199b9fdcafe8e519c41ba675491a27b85e44ef2d772\
            77c10fe107293c8290186913bc9a99b640d8da041b64f31eab1d35920985f4a5""",
                        FirstUseAnswers::pss),
                // Without a label, because AWS-LC's provider accepts none.
                KnownAnswers.answer(
                        Mechanism.RSA_PKCS_OAEP,
                        "Wycheproof rsa_oaep_2048_sha256_mgf1sha256, test 3",
                        """
            5eab3f0741e63986ed647d53e1cd71df041986900803d0f99c68355d249a15a47dc5b4f70a191477654299e5a2731f3b4eec76dea18262fc\
            696ac794e5f66cbfcddac4472c578e246c26707598055584540b839836b1404c5611ae558a984cee8fd036cea924e0be2474a940f61e0acc\
            14fcae95ebdc59942a9ce9af9a9c81999f7f6815f057ffdc2533cb15d6391d1e2d95f16f9c04209c889a4c359c7d2926d28a66e2b030a416\
            b928d2825627998e5191fb4983a6e65024262d94fc09187a2d78162122433251d1bfcc8e507d06eba2d229c10031261da32ab8ccd15f1c5f\
            9fbf07ed158483d736a110af4b44d6a4da60d6cb519b4454213cf9f0dc560f2b""",
                        FirstUseAnswers::oaep));
    }

    /** Raw RSA on the padded message must produce the same signature as the padding mechanism. */
    private static Outcome<Boolean> unpadded(KnownAnswer.Candidate candidate, byte[] answer) {
        byte[] info = KnownAnswerData.bytes(KnownAnswerData.RSA_DIGEST_INFO);
        byte[] padded = new byte[answer.length];
        padded[1] = 1;
        Arrays.fill(padded, 2, padded.length - info.length - 1, (byte) 0xff);
        System.arraycopy(info, 0, padded, padded.length - info.length, info.length);
        return KnownAnswers.rsa(candidate, Mechanism.RSA_X_509, padded, answer);
    }

    /** PSS is randomised, so the test verifies a known signature and a newly created one. */
    private static Outcome<Boolean> pss(KnownAnswer.Candidate candidate, byte[] answer) {
        byte[] message = KnownAnswers.ascii("Test");
        Mechanism mechanism = Mechanism.SHA256_RSA_PKCS_PSS;
        MechanismParameters parameters = new MechanismParameters.Pss(Hash.SHA_256, Hash.SHA_256, 32);
        return verifiesRsa(candidate, mechanism, parameters, message, answer)
                .flatMap(known -> KnownAnswers.withRsa(
                        candidate,
                        key -> candidate
                                .operations()
                                .sign(key, mechanism, parameters, message, 0, message.length)
                                .flatMap(own -> verifiesRsa(candidate, mechanism, parameters, message, own))
                                .map(fresh -> known && fresh)));
    }

    private static Outcome<Boolean> verifiesRsa(
            KnownAnswer.Candidate candidate,
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] message,
            byte[] signature) {
        return KnownAnswers.verifies(
                candidate, KeyType.RSA, KnownAnswers.rsaAttributes(), mechanism, parameters, message, signature);
    }

    private static Outcome<Boolean> oaep(KnownAnswer.Candidate candidate, byte[] answer) {
        MechanismParameters parameters = new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_256, Octets.EMPTY);
        return KnownAnswers.withRsa(
                candidate,
                key -> candidate
                        .operations()
                        .cipher(Operation.DECRYPT, key, Mechanism.RSA_PKCS_OAEP, parameters, answer, 0, answer.length)
                        .map(message -> Arrays.equals(message, KnownAnswers.ascii("Test"))));
    }
}
