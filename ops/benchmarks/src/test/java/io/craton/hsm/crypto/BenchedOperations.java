package io.craton.hsm.crypto;

import static io.craton.hsm.crypto.Modules.done;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KdfField;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.engine.Backends;
import io.craton.hsm.crypto.engine.OperationsTest;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.key.GeneratedKeyPair;
import io.craton.hsm.crypto.key.KeyPairParameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The operations that {@link BackendBenchmark} measures: each scheme of the catalogue with typical keys. */
final class BenchedOperations {
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;
    private static final MechanismParameters IV = new MechanismParameters.Iv(Octets.wrap(new byte[16]));
    private static final Octets F4 = Octets.ofHex("010001");
    private static final int[] SIZES = {64, 16384};

    private final CryptoModule maker;
    private final byte[] message = OperationsTest.bytes(32);
    private final List<BenchedOperation> operations = new ArrayList<>();

    private BenchedOperations(CryptoModule maker) {
        this.maker = maker;
    }

    /** @param maker creates the keys, and the signatures and ciphertexts that serve as input */
    static List<BenchedOperation> all(CryptoModule maker) {
        BenchedOperations made = new BenchedOperations(maker);
        made.addSignatures();
        made.addTransport();
        made.addAgreements();
        made.addEncryptions();
        made.addMacs();
        made.addDigests();
        made.addDerivations();
        made.addGenerations();
        return made.operations;
    }

    private static KeyPairParameters rsa(int bits) {
        return new KeyPairParameters.Rsa(bits, F4);
    }

    private static KeyPairParameters ec(EcCurve curve) {
        return new KeyPairParameters.Ec(curve.name().ecParams());
    }

    private BenchedKey.Pair rsaPair(int bits) {
        return BenchedKey.pair(maker, Mechanism.RSA_PKCS_KEY_PAIR_GEN, rsa(bits));
    }

    private BenchedKey.Pair ecPair(EcCurve curve) {
        return BenchedKey.pair(maker, Mechanism.EC_KEY_PAIR_GEN, ec(curve));
    }

    private BenchedKey.Pair octetPair(ParameterSet set) {
        return BenchedKey.pair(maker, Backends.pairGeneration(set.keyType()), new KeyPairParameters.Octet(set));
    }

    private void addSignatures() {
        BenchedKey.Pair rsa = rsaPair(2048);
        addSignature("RSA-2048", Mechanism.SHA256_RSA_PKCS, NONE, rsa, "rsa2048");
        addSignature(
                "RSA-2048 PSS",
                Mechanism.SHA256_RSA_PKCS_PSS,
                new MechanismParameters.Pss(Hash.SHA_256, Hash.SHA_256, 32),
                rsa,
                "rsa2048");
        addSignature("RSA-3072", Mechanism.SHA256_RSA_PKCS, NONE, rsaPair(3072), "rsa3072");
        addSignature("RSA-4096", Mechanism.SHA256_RSA_PKCS, NONE, rsaPair(4096), "rsa4096");
        addSignature("ECDSA P-256", Mechanism.ECDSA_SHA256, NONE, ecPair(EcCurve.of(NamedCurve.P_256)), "ecdsap256");
        addSignature("ECDSA P-384", Mechanism.ECDSA_SHA384, NONE, ecPair(EcCurve.of(NamedCurve.P_384)), "ecdsap384");
        addSignature("ECDSA P-521", Mechanism.ECDSA_SHA512, NONE, ecPair(EcCurve.of(NamedCurve.P_521)), "ecdsap521");
        addSignature("Ed25519", Mechanism.EDDSA, NONE, octetPair(ParameterSet.ED25519), "ed25519");
        addSignature("ML-DSA-65", Mechanism.ML_DSA, NONE, octetPair(ParameterSet.ML_DSA_65), "");
        addSignature("SLH-DSA-SHA2-128f", Mechanism.SLH_DSA, NONE, octetPair(ParameterSet.SLH_DSA_SHA2_128F), "");
    }

    /** @param peer empty if OpenSSL 3.0 does not have the algorithm */
    private void addSignature(
            String name, Mechanism mechanism, MechanismParameters parameters, BenchedKey.Pair pair, String peer) {
        Optional<String> having = Optional.of(peer).filter(algorithm -> !algorithm.isEmpty());
        byte[] signature;
        try (UsableKey key = done(pair.own().load(maker))) {
            signature = done(maker.sign(key, mechanism, parameters, message, 0, message.length));
        }
        operations.add(BenchedOperation.withKey(
                name + ", sign",
                mechanism,
                having.map(OpensslSpeed::signing),
                pair.own(),
                (module, key) -> module.sign(key, mechanism, parameters, message, 0, message.length)));
        operations.add(BenchedOperation.withKey(
                name + ", verify",
                mechanism,
                having.map(OpensslSpeed::verifying),
                pair.open(),
                (module, key) -> module.verify(key, mechanism, parameters, message, 0, message.length, signature)));
    }

    private void addTransport() {
        MechanismParameters oaep = new MechanismParameters.Oaep(Hash.SHA_256, Hash.SHA_256, Octets.EMPTY);
        BenchedKey.Pair rsa = rsaPair(2048);
        BenchedKey aes = BenchedKey.secret(maker, KeyType.AES);
        addWrapping("RSA-2048 OAEP", Mechanism.RSA_PKCS_OAEP, oaep, rsa, "rsa2048");
        BenchedKey.Pair both = new BenchedKey.Pair(aes, aes);
        addWrapping("AES-256-KW", Mechanism.AES_KEY_WRAP, NONE, both, "");
        addWrapping("AES-256-KWP", Mechanism.AES_KEY_WRAP_KWP, NONE, both, "");
    }

    private void addWrapping(
            String name, Mechanism mechanism, MechanismParameters parameters, BenchedKey.Pair pair, String peer) {
        Optional<String> having = Optional.of(peer).filter(algorithm -> !algorithm.isEmpty());
        Secret wrapped = done(maker.generateSecretKey(KeyType.AES, 32));
        byte[] ciphertext;
        try (UsableKey key = done(pair.open().load(maker))) {
            ciphertext = done(maker.wrap(key, mechanism, parameters, wrapped));
        }
        operations.add(BenchedOperation.withKey(
                name + ", wrap 32 B",
                mechanism,
                having.map(OpensslSpeed::verifying),
                pair.open(),
                (module, key) -> module.wrap(key, mechanism, parameters, wrapped)));
        operations.add(BenchedOperation.withKey(
                name + ", unwrap",
                mechanism,
                having.map(OpensslSpeed::signing),
                pair.own(),
                (module, key) -> closed(module.unwrap(key, mechanism, parameters, ciphertext))));
    }

    /** Releases the locked memory immediately. */
    private static Outcome<Outcome.Unit> closed(Outcome<Secret> made) {
        return made.flatMap(secret -> {
            secret.close();
            return Outcome.OK;
        });
    }

    private void addAgreements() {
        addAgreement("ECDH P-256", ecPair(EcCurve.of(NamedCurve.P_256)), "ecdhp256");
        addAgreement("ECDH P-384", ecPair(EcCurve.of(NamedCurve.P_384)), "ecdhp384");
        addAgreement("X25519", octetPair(ParameterSet.X25519), "ecdhx25519");
        addEncapsulation("ML-KEM-768", Mechanism.ML_KEM, octetPair(ParameterSet.ML_KEM_768));
        addEncapsulation("X-Wing", Mechanism.CRATON_XWING, octetPair(ParameterSet.XWING));
    }

    private void addAgreement(String name, BenchedKey.Pair pair, String peer) {
        // Agreement with the key's own public value costs the same as with any other.
        Octets point = pair.open().facts().bytes(AttributeType.EC_POINT).orElseThrow();
        MechanismParameters toward = new MechanismParameters.Ecdh(null, Octets.EMPTY, point);
        operations.add(BenchedOperation.withKey(
                name,
                Mechanism.ECDH1_DERIVE,
                Optional.of(OpensslSpeed.agreeing(peer)),
                pair.own(),
                (module, key) -> closed(module.derive(key, Mechanism.ECDH1_DERIVE, toward, 0))));
    }

    private void addEncapsulation(String name, Mechanism mechanism, BenchedKey.Pair pair) {
        byte[] ciphertext;
        try (UsableKey key = done(pair.open().load(maker))) {
            ciphertext = done(maker.encapsulate(key, mechanism, NONE, 0)).ciphertext();
        }
        operations.add(BenchedOperation.withKey(
                name + ", encapsulate",
                mechanism,
                Optional.empty(),
                pair.open(),
                (module, key) ->
                        closed(module.encapsulate(key, mechanism, NONE, 0).map(Encapsulation::secret))));
        operations.add(BenchedOperation.withKey(
                name + ", decapsulate",
                mechanism,
                Optional.empty(),
                pair.own(),
                (module, key) -> closed(module.decapsulate(key, mechanism, NONE, ciphertext, 0))));
    }

    private void addEncryptions() {
        for (int size : SIZES) {
            byte[] iv = new byte[12];
            addEncryption("AES-256-GCM", Mechanism.AES_GCM, size, "aes-256-gcm", () -> {
                next(iv);
                return new MechanismParameters.Gcm(Octets.copyOf(iv), Octets.EMPTY, 128);
            });
            addEncryption("AES-256-CBC", Mechanism.AES_CBC, size, "aes-256-cbc", () -> IV);
            addEncryption(
                    "AES-256-CTR",
                    Mechanism.AES_CTR,
                    size,
                    "aes-256-ctr",
                    () -> new MechanismParameters.Counter(128, Octets.wrap(new byte[16])));
            addEncryption("AES-256-ECB", Mechanism.AES_ECB, size, "aes-256-ecb", () -> NONE);
            addEncryption(
                    "AES-256-CCM",
                    Mechanism.AES_CCM,
                    size,
                    "aes-256-ccm",
                    () -> new MechanismParameters.Ccm(size, Octets.wrap(new byte[12]), Octets.EMPTY, 16));
        }
    }

    private interface Parameters {
        MechanismParameters next();
    }

    private static void next(byte[] iv) {
        for (int i = iv.length - 1; ++iv[i] == 0; i--) {}
    }

    private void addEncryption(String name, Mechanism mechanism, int size, String peer, Parameters parameters) {
        byte[] data = OperationsTest.bytes(size);
        operations.add(BenchedOperation.withKey(
                name + ", " + size + " B",
                mechanism,
                Optional.of(OpensslSpeed.of("-evp", peer, size)),
                BenchedKey.secret(maker, KeyType.AES),
                (module, key) -> module.encrypt(key, mechanism, parameters.next(), data, 0, size)));
    }

    private void addMacs() {
        BenchedKey aes = BenchedKey.secret(maker, KeyType.AES);
        BenchedKey generic = BenchedKey.secret(maker, KeyType.GENERIC_SECRET);
        for (int size : SIZES) {
            addMac("HMAC-SHA-256", Mechanism.SHA256_HMAC, generic, size, OpensslSpeed.of("-hmac", "sha256", size));
            addMac("HMAC-SHA-512", Mechanism.SHA512_HMAC, generic, size, OpensslSpeed.of("-hmac", "sha512", size));
            addMac("AES-256-CMAC", Mechanism.AES_CMAC, aes, size, OpensslSpeed.of("-cmac", "aes-256-cbc", size));
        }
    }

    private void addMac(String name, Mechanism mechanism, BenchedKey stored, int size, OpensslSpeed peer) {
        byte[] data = OperationsTest.bytes(size);
        operations.add(BenchedOperation.withKey(
                name + ", " + size + " B",
                mechanism,
                Optional.of(peer),
                stored,
                (module, key) -> module.sign(key, mechanism, NONE, data, 0, size)));
    }

    private void addDigests() {
        for (int size : SIZES) {
            addDigest(Mechanism.SHA_1, size, "sha1");
            addDigest(Mechanism.SHA256, size, "sha256");
            addDigest(Mechanism.SHA512, size, "sha512");
            addDigest(Mechanism.SHA3_256, size, "sha3-256");
        }
    }

    private void addDigest(Mechanism mechanism, int size, String peer) {
        byte[] data = OperationsTest.bytes(size);
        operations.add(BenchedOperation.withoutKey(
                mechanism.hash().orElseThrow().standardName() + ", " + size + " B",
                mechanism,
                Optional.of(OpensslSpeed.of("-evp", peer, size)),
                module -> () -> module.digest(mechanism, data, 0, size)));
    }

    private void addDerivations() {
        BenchedKey generic = BenchedKey.secret(maker, KeyType.GENERIC_SECRET);
        Octets info = Octets.copyOf(message);
        MechanismParameters hkdf = new MechanismParameters.Hkdf(true, true, Hash.SHA_256, info, null, info);
        addDerivation("HKDF-SHA-256, 32 B", Mechanism.HKDF_DERIVE, hkdf, generic);
        MechanismParameters counter = new MechanismParameters.CounterKdf(
                Hash.SHA_256, List.of(new KdfField.Counter(false, 32), new KdfField.Bytes(info)));
        addDerivation("SP 800-108 with HMAC-SHA-256, 32 B", Mechanism.SP800_108_COUNTER_KDF, counter, generic);
        MechanismParameters.Password password = new MechanismParameters.Password(Hash.SHA_256, info, 10_000);
        Secret secret = done(maker.generateSecretKey(KeyType.GENERIC_SECRET, 16));
        operations.add(BenchedOperation.withoutKey(
                "PBKDF2-HMAC-SHA-256, 10 000 rounds",
                Mechanism.PKCS5_PBKD2,
                Optional.empty(),
                module -> () -> closed(module.derive(secret, password, 32, () -> true))));
    }

    private void addDerivation(String name, Mechanism mechanism, MechanismParameters parameters, BenchedKey stored) {
        operations.add(BenchedOperation.withKey(
                name,
                mechanism,
                Optional.empty(),
                stored,
                (module, key) -> closed(module.derive(key, mechanism, parameters, 32))));
    }

    private void addGenerations() {
        operations.add(BenchedOperation.withoutKey(
                "AES-256, make a key",
                Mechanism.AES_KEY_GEN,
                Optional.empty(),
                module -> () -> closed(module.generateSecretKey(KeyType.AES, 32))));
        addGeneration("RSA-2048", Mechanism.RSA_PKCS_KEY_PAIR_GEN, rsa(2048));
        addGeneration("P-256", Mechanism.EC_KEY_PAIR_GEN, ec(EcCurve.of(NamedCurve.P_256)));
        addGeneration("P-384", Mechanism.EC_KEY_PAIR_GEN, ec(EcCurve.of(NamedCurve.P_384)));
        for (ParameterSet set : new ParameterSet[] {
            ParameterSet.ED25519, ParameterSet.ML_KEM_768, ParameterSet.ML_DSA_65, ParameterSet.SLH_DSA_SHA2_128F
        }) {
            addGeneration(
                    set.name().replace('_', '-'),
                    Backends.pairGeneration(set.keyType()),
                    new KeyPairParameters.Octet(set));
        }
    }

    private void addGeneration(String name, Mechanism mechanism, KeyPairParameters parameters) {
        operations.add(BenchedOperation.withoutKey(
                name + ", make a pair",
                mechanism,
                Optional.empty(),
                module -> () ->
                        closed(module.generateKeyPair(mechanism, parameters).map(GeneratedKeyPair::privateMaterial))));
    }
}
