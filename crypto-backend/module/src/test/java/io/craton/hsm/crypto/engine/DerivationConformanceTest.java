package io.craton.hsm.crypto.engine;

import static io.craton.hsm.crypto.Modules.done;
import static io.craton.hsm.crypto.engine.CipherConformanceTest.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.Vectors;
import io.craton.hsm.crypto.backend.Pbkdf2;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests key and password derivation against Wycheproof and NIST ACVP. There are no SP 800-108 vectors here; its
 * known-answer test uses a NIST vector.
 */
@ParameterizedClass(autoCloseArguments = false)
@MethodSource("io.craton.hsm.crypto.Modules#complete")
@SuppressWarnings("NullAway.Init")
class DerivationConformanceTest {

    @Parameter
    private CryptoModule module;

    private static byte[] bytes(Secret secret) {
        try (secret) {
            return secret.withBytes(byte[]::clone);
        }
    }

    private Outcome<Secret> derived(byte[] password, Hash hash, byte[] salt, int iterations, int length) {
        MechanismParameters.Password parameters = new MechanismParameters.Password(hash, Octets.wrap(salt), iterations);
        try (Secret held = module.secrets().take(password)) {
            return module.derive(held, parameters, length, Pbkdf2.TO_THE_END);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SHA_1", "SHA_256", "SHA_384", "SHA_512"})
    void derivesFromPasswordsLikeWycheproofVectors(Hash hash) {
        String name = "PBKDF2-HMAC" + hash.standardName().replace("-", "");
        Vectors.run("Wycheproof " + name, Modules.name(module), Vectors.wycheproof(name, "PbkdfTest"), vector -> {
            int iterations = vector.test().get("iterationCount").asInt();
            if (!Mechanism.PKCS5_PBKD2.takes(new MechanismParameters.Password(hash, Octets.EMPTY, iterations))) {
                return Vectors.Verdict.notOffered("iterations or hash");
            }
            Outcome<Secret> key = derived(
                    vector.bytes("password"),
                    hash,
                    vector.bytes("salt"),
                    iterations,
                    vector.test().get("dkLen").asInt());
            assertThat(bytes(done(key))).isEqualTo(vector.bytes("dk"));
            return Vectors.Verdict.RAN;
        });
    }

    @Test
    void derivesFromPasswordsLikeNistVectors() {
        Vectors.run("ACVP PBKDF", Modules.name(module), Vectors.acvp("PBKDF", ""), vector -> {
            String name = SignatureConformanceTest.jcaHash(vector.text("hmacAlg"));
            int iterations = vector.field("iterationCount").asInt();
            Optional<Hash> hash = Stream.of(Hash.values())
                    .filter(it -> it.standardName().equals(name))
                    .filter(it ->
                            Mechanism.PKCS5_PBKD2.takes(new MechanismParameters.Password(it, Octets.EMPTY, iterations)))
                    .findFirst();
            if (hash.isEmpty()) {
                return Vectors.Verdict.notOffered("iterations or hash");
            }
            Outcome<Secret> key = derived(
                    vector.text("password").getBytes(StandardCharsets.US_ASCII),
                    hash.get(),
                    vector.bytes("salt"),
                    iterations,
                    vector.test().get("keyLen").asInt() / Byte.SIZE);
            assertThat(bytes(done(key)))
                    .isEqualTo(Vectors.bytes(vector.expected().get("derivedKey")));
            return Vectors.Verdict.RAN;
        });
    }

    /** The result is the same whether the salt is passed as data or as a key. */
    @ParameterizedTest
    @EnumSource(names = {"SHA_1", "SHA_256", "SHA_384", "SHA_512"})
    void derivesWithHkdfLikeWycheproofVectors(Hash hash) {
        String name = "HKDF-" + hash.standardName();
        Vectors.run("Wycheproof " + name, Modules.name(module), Vectors.wycheproof(name, "HkdfTest"), vector -> {
            int size = vector.test().get("size").asInt();
            Octets salt = Octets.wrap(vector.bytes("salt"));
            MechanismParameters given =
                    new MechanismParameters.Hkdf(true, true, hash, salt, null, Octets.wrap(vector.bytes("info")));
            try (UsableKey key = key(module, KeyType.GENERIC_SECRET, vector.bytes("ikm"));
                    Secret saltKey = module.secrets().take(vector.bytes("salt"))) {
                Outcome<Secret> derived = module.derive(key, Mechanism.HKDF_DERIVE, given, size);
                if (!vector.text("result").equals("valid")) {
                    assertThat(derived).isEqualTo(Outcome.refused(Fault.KEY_SIZE_RANGE));
                    return Vectors.Verdict.RAN;
                }
                assertThat(bytes(done(derived))).isEqualTo(vector.bytes("okm"));
                Outcome<Secret> again = module.derive(key, Mechanism.HKDF_DATA, given, List.of(saltKey), size);
                assertThat(bytes(done(again))).isEqualTo(vector.bytes("okm"));
            }
            return Vectors.Verdict.RAN;
        });
    }

    @Test
    void ciphertextStealingReturnsWhatItEncryptedAtEveryLength() {
        Mechanism mechanism = Mechanism.AES_CTS;
        MechanismParameters iv = new MechanismParameters.Iv(Octets.wrap(new byte[16]));
        byte[] data =
                "more than three blocks of text, of which ever more is encrypted".getBytes(StandardCharsets.US_ASCII);
        try (UsableKey key = key(module, KeyType.AES, new byte[16])) {
            for (int length = 16; length <= data.length; length++) {
                byte[] sealed = done(module.encrypt(key, mechanism, iv, data, 0, length));
                assertThat(sealed).hasSize(length);
                assertThat(done(module.decrypt(key, mechanism, iv, sealed, 0, length)))
                        .isEqualTo(Arrays.copyOf(data, length));
            }
            assertThat(module.encrypt(key, mechanism, iv, data, 0, 15))
                    .isEqualTo(Outcome.refused(Fault.DATA_LEN_RANGE));
        }
    }
}
