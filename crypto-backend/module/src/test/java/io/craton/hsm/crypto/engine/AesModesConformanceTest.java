package io.craton.hsm.crypto.engine;

import static io.craton.hsm.crypto.Modules.done;
import static io.craton.hsm.crypto.engine.CipherConformanceTest.joined;
import static io.craton.hsm.crypto.engine.CipherConformanceTest.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.Vectors;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the AES modes that only the JDK's provider supports against Wycheproof and NIST ACVP. */
@ParameterizedClass(autoCloseArguments = false)
@MethodSource("io.craton.hsm.crypto.Modules#complete")
@SuppressWarnings("NullAway.Init")
class AesModesConformanceTest {
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;

    @Parameter
    private CryptoModule module;

    private Outcome<byte[]> encrypt(UsableKey key, Mechanism mechanism, MechanismParameters parameters, byte[] data) {
        return module.encrypt(key, mechanism, parameters, data, 0, data.length);
    }

    private Outcome<byte[]> decrypt(UsableKey key, Mechanism mechanism, MechanismParameters parameters, byte[] data) {
        return module.decrypt(key, mechanism, parameters, data, 0, data.length);
    }

    /** Encrypts or decrypts, depending on the vector's group, and compares the result. */
    private void answers(Mechanism mechanism, MechanismParameters parameters, Vectors.Case vector) {
        try (UsableKey key = key(module, KeyType.AES, vector.bytes("key"))) {
            if (vector.group().get("direction").asText().equals("encrypt")) {
                assertThat(done(encrypt(key, mechanism, parameters, vector.bytes("pt"))))
                        .isEqualTo(Vectors.bytes(vector.expected().get("ct")));
            } else if (vector.expected().has("pt")) {
                assertThat(done(decrypt(key, mechanism, parameters, vector.bytes("ct"))))
                        .isEqualTo(Vectors.bytes(vector.expected().get("pt")));
            } else {
                assertThat(decrypt(key, mechanism, parameters, vector.bytes("ct")))
                        .isEqualTo(Outcome.refused(Fault.ENCRYPTED_DATA_INVALID));
            }
        }
    }

    @Test
    void encryptsWithAesEcbLikeNistVectors() {
        Vectors.run("ACVP AES-ECB", Modules.name(module), Vectors.acvp("ACVP-AES-ECB", ""), vector -> {
            if (!vector.group().get("testType").asText().equals("AFT")) {
                return Vectors.Verdict.notOffered("Monte Carlo tests");
            }
            answers(Mechanism.AES_ECB, NONE, vector);
            return Vectors.Verdict.RAN;
        });
    }

    @Test
    void encryptsWithAesCtrLikeNistVectors() {
        Vectors.run("ACVP AES-CTR", Modules.name(module), Vectors.projections("ACVP-AES-CTR", ""), vector -> {
            MechanismParameters counter = new MechanismParameters.Counter(128, Octets.wrap(vector.bytes("iv")));
            answers(Mechanism.AES_CTR, counter, vector);
            return Vectors.Verdict.RAN;
        });
    }

    @Test
    void sealsWithAesCcmLikeWycheproofVectors() {
        sealsWithAesCcm(module);
    }

    static void sealsWithAesCcm(CryptoModule module) {
        Vectors.run("Wycheproof AES-CCM", Modules.name(module), Vectors.wycheproof("AES-CCM", "AeadTest"), vector -> {
            byte[] plain = vector.bytes("msg");
            byte[] sealed = joined(vector.bytes("ct"), vector.bytes("tag"));
            MechanismParameters ccm = new MechanismParameters.Ccm(
                    plain.length,
                    Octets.wrap(vector.bytes("iv")),
                    Octets.wrap(vector.bytes("aad")),
                    vector.group().get("tagSize").asInt() / 8);
            try (UsableKey key = key(module, KeyType.AES, vector.bytes("key"))) {
                if (!Mechanism.AES_CCM.takes(ccm)) {
                    assertThat(vector.text("result")).isEqualTo("invalid");
                    assertThat(module.decrypt(key, Mechanism.AES_CCM, ccm, sealed, 0, sealed.length))
                            .isEqualTo(Outcome.refused(Fault.MECHANISM_PARAM_INVALID));
                } else if (vector.text("result").equals("invalid")) {
                    assertThat(module.decrypt(key, Mechanism.AES_CCM, ccm, sealed, 0, sealed.length))
                            .isEqualTo(Outcome.refused(Fault.ENCRYPTED_DATA_INVALID));
                } else {
                    assertThat(done(module.encrypt(key, Mechanism.AES_CCM, ccm, plain, 0, plain.length)))
                            .isEqualTo(sealed);
                    assertThat(done(module.decrypt(key, Mechanism.AES_CCM, ccm, sealed, 0, sealed.length)))
                            .isEqualTo(plain);
                }
            }
            return Vectors.Verdict.RAN;
        });
    }

    @Test
    void wrapsWithAesKwAndKwpLikeWycheproofVectors() {
        for (String algorithm : List.of("AES-WRAP", "AES-KWP")) {
            Mechanism mechanism = algorithm.equals("AES-KWP") ? Mechanism.AES_KEY_WRAP_KWP : Mechanism.AES_KEY_WRAP;
            Vectors.run(
                    "Wycheproof " + algorithm,
                    Modules.name(module),
                    Vectors.wycheproof(algorithm, "KeywrapTest"),
                    vector -> {
                        byte[] wrapped = vector.bytes("ct");
                        try (UsableKey key = key(module, KeyType.AES, vector.bytes("key"))) {
                            if (vector.text("result").equals("invalid")) {
                                assertThat(decrypt(key, mechanism, NONE, wrapped)
                                                .isDone())
                                        .isFalse();
                            } else if (decrypt(key, mechanism, NONE, wrapped).isDone()
                                    || vector.text("result").equals("valid")) {
                                assertThat(done(decrypt(key, mechanism, NONE, wrapped)))
                                        .isEqualTo(vector.bytes("msg"));
                                assertThat(done(encrypt(key, mechanism, NONE, vector.bytes("msg"))))
                                        .isEqualTo(wrapped);
                            }
                        }
                        return Vectors.Verdict.RAN;
                    });
        }
    }

    @Test
    void wrapsWithAesKwAndKwpLikeNistVectors() {
        for (String algorithm : List.of("ACVP-AES-KW", "ACVP-AES-KWP")) {
            Mechanism mechanism = algorithm.endsWith("P") ? Mechanism.AES_KEY_WRAP_KWP : Mechanism.AES_KEY_WRAP;
            Vectors.run("ACVP " + algorithm, Modules.name(module), Vectors.acvp(algorithm, ""), vector -> {
                if (!vector.group().path("kwCipher").asText("cipher").equals("cipher")) {
                    return Vectors.Verdict.notOffered("inverse cipher");
                }
                answers(mechanism, NONE, vector);
                return Vectors.Verdict.RAN;
            });
        }
    }
}
