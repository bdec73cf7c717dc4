package io.craton.hsm.crypto.key;

import static io.craton.hsm.crypto.Modules.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.engine.UsableKey;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.selftest.BackendStatus;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyPairFactoryTest {
    private static final Octets F4 = Octets.ofHex("010001");
    private static final byte[] MESSAGE = {1, 2, 3};
    private static final MechanismParameters NONE = MechanismParameters.None.NONE;

    static List<CryptoModule> backends() {
        return Modules.each().toList();
    }

    private static Outcome<GeneratedKeyPair> rsa(CryptoModule module, int bits, Octets exponent) {
        return module.generateKeyPair(Mechanism.RSA_PKCS_KEY_PAIR_GEN, new KeyPairParameters.Rsa(bits, exponent));
    }

    private static Outcome<GeneratedKeyPair> ec(CryptoModule module, Octets params) {
        return module.generateKeyPair(Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Ec(params));
    }

    @ParameterizedTest
    @ValueSource(ints = {2048, 3072, 4096})
    void createsRsaPairsWhoseFactsAnyoneCanRead(int bits) throws Exception {
        GeneratedKeyPair pair = done(rsa(Modules.awslc(), bits, F4));
        try (Secret material = pair.privateMaterial()) {
            assertThat(pair.publicFacts().number(AttributeType.MODULUS_BITS)).hasValue((long) bits);
            RSAPublicKey read = (RSAPublicKey) KeyFactory.getInstance("RSA")
                    .generatePublic(new X509EncodedKeySpec(pair.publicFacts()
                            .bytes(AttributeType.PUBLIC_KEY_INFO)
                            .orElseThrow()
                            .toByteArray()));
            assertThat(read.getModulus().bitLength()).isEqualTo(bits);
            assertThat(pair.publicFacts().bytes(AttributeType.PUBLIC_EXPONENT)).hasValue(F4);
            assertThat(pair.publicFacts()
                            .bytes(AttributeType.MODULUS)
                            .orElseThrow()
                            .length())
                    .isEqualTo(bits / 8);
            assertThat(material.length()).isGreaterThan(bits / 2);
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("backends")
    void createsEcPairsThatEveryBackendUses(CryptoModule module) throws Exception {
        for (EcCurve curve :
                List.of(EcCurve.of(NamedCurve.P_256), EcCurve.of(NamedCurve.P_384), EcCurve.of(NamedCurve.P_521))) {
            GeneratedKeyPair pair = done(ec(module, curve.name().ecParams()));
            ECPublicKey read = (ECPublicKey) KeyFactory.getInstance("EC")
                    .generatePublic(new X509EncodedKeySpec(pair.publicFacts()
                            .bytes(AttributeType.PUBLIC_KEY_INFO)
                            .orElseThrow()
                            .toByteArray()));
            assertThat(read.getParams().getOrder()).isEqualTo(curve.order());
            try (Secret material = pair.privateMaterial()) {
                for (CryptoModule signer : backends()) {
                    for (CryptoModule verifier : backends()) {
                        assertThat(signs(signer, verifier, pair, material)).isTrue();
                    }
                }
            }
        }
    }

    private static boolean signs(CryptoModule signer, CryptoModule verifier, GeneratedKeyPair pair, Secret material) {
        try (UsableKey own = done(
                        signer.load(ObjectClass.PRIVATE_KEY, KeyType.EC, pair.publicFacts(), Optional.of(material)));
                UsableKey other =
                        done(verifier.load(ObjectClass.PUBLIC_KEY, KeyType.EC, pair.publicFacts(), Optional.empty()))) {
            byte[] signature = done(signer.sign(own, Mechanism.ECDSA_SHA256, NONE, MESSAGE, 0, MESSAGE.length));
            return verifier.verify(other, Mechanism.ECDSA_SHA256, NONE, MESSAGE, 0, MESSAGE.length, signature)
                    .isDone();
        }
    }

    @Test
    void putsTheSameCanonicalFormWhicheverBackendMadeThePair() throws Exception {
        for (CryptoModule module : backends()) {
            GeneratedKeyPair pair = done(ec(module, NamedCurve.P_256.ecParams()));
            try (Secret material = pair.privateMaterial()) {
                // PKCS#8 of a P-256 key with its point (RFC 5915) has a fixed length.
                assertThat(material.length()).isEqualTo(138);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1024, 2047, 2049, 2056, 4095, 4097, 5120, 9216})
    void refusesRsaOfOtherSizes(int bits) {
        assertThat(rsa(Modules.all(), bits, F4)).isEqualTo(Outcome.refused(Fault.KEY_SIZE_RANGE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00", "01", "03", "ffff", "010000", "010002"})
    void refusesPublicExponentsThatAreEvenOrSmall(String exponent) {
        assertThat(rsa(Modules.all(), 2048, Octets.ofHex(exponent)))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
    }

    @Test
    void refusesPublicExponentsOf257Bits() {
        assertThat(rsa(Modules.all(), 2048, Octets.ofHex("01" + "00".repeat(31) + "01")))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
    }

    @Test
    void createsAPairWithAnExponentThatOnlyOneBackendTakes() {
        Octets exponent = Octets.ofHex("0100000001");
        GeneratedKeyPair pair = done(rsa(Modules.all(), 2048, exponent));
        assertThat(pair.publicFacts().bytes(AttributeType.PUBLIC_EXPONENT)).hasValue(exponent);
        pair.privateMaterial().close();
    }

    @ParameterizedTest
    @EnumSource
    void createsAndImportsKeysOnEachCurveIfABackendHasIt(NamedCurve name) {
        EcCurve curve = EcCurve.of(name);
        for (CryptoModule module : List.of(Modules.jdk(), Modules.awslc(), Modules.all())) {
            Attributes template = Attributes.builder()
                    .put(AttributeType.EC_PARAMS, name.ecParams())
                    .build();
            try (Secret one = module.secrets().take(new byte[] {1})) {
                Outcome<KeyImport> imported = module.importKey(
                        ObjectClass.PRIVATE_KEY, KeyType.EC, template, Map.of(AttributeType.VALUE, one));
                if (module.backends().stream().map(BackendStatus::name).noneMatch(name::isIn)) {
                    assertThat(imported).isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
                    assertThat(ec(module, name.ecParams())).isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
                    continue;
                }
                assertThat(done(imported).facts().bytes(AttributeType.PUBLIC_KEY_INFO))
                        .hasValue(Octets.wrap(curve.spki(curve.generator())));
                done(imported).material().orElseThrow().close();
                GeneratedKeyPair pair = done(ec(module, name.ecParams()));
                try (Secret material = pair.privateMaterial()) {
                    assertThat(signs(module, module, pair, material)).isTrue();
                }
            }
        }
    }

    /** The pairwise consistency test of generated keys relies on this. */
    @ParameterizedTest
    @EnumSource(names = {"P_256", "P_384", "P_521"})
    void awsLcRejectsAPrivateKeyWithThePointOfAnotherKey(NamedCurve name) throws Exception {
        assertThat(awsLc().testsEcPairWhenParsing()).isTrue();
        EcCurve curve = EcCurve.of(name);
        byte[] generator = curve.generator();
        byte[] offCurve = curve.generator();
        offCurve[offCurve.length - 1] ^= 1;

        assertThat(awsLc().privateKey(Backend.Family.EC, pkcs8(curve, 1, generator)))
                .isNotNull();
        assertThatThrownBy(() -> awsLc().privateKey(Backend.Family.EC, pkcs8(curve, 2, generator)))
                .isInstanceOf(GeneralSecurityException.class);
        assertThatThrownBy(() -> awsLc().privateKey(Backend.Family.EC, pkcs8(curve, 1, offCurve)))
                .isInstanceOf(GeneralSecurityException.class);
    }

    private static byte[] pkcs8(EcCurve curve, int scalar, byte[] point) {
        return curve.pkcs8(curve.scalarOf(new byte[] {(byte) scalar}).orElseThrow(), point);
    }

    private static Backend awsLc() {
        Attributes facts = Attributes.builder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .put(
                        AttributeType.EC_POINT,
                        EcCurve.ecPoint(EcCurve.of(NamedCurve.P_256).generator()))
                .build();
        try (UsableKey key = done(Modules.awslc().load(ObjectClass.PUBLIC_KEY, KeyType.EC, facts, Optional.empty()))) {
            return key.backend();
        }
    }

    /** The JDK parses such a key but cannot use it. */
    @Test
    void loadsNoKeyOnACurveThatItsBackendLacks() {
        GeneratedKeyPair pair = done(ec(Modules.all(), NamedCurve.BRAINPOOL_P256R1.ecParams()));
        try (Secret material = pair.privateMaterial()) {
            for (CryptoModule module : List.of(Modules.jdk(), Modules.awslc())) {
                assertThat(module.load(ObjectClass.PRIVATE_KEY, KeyType.EC, pair.publicFacts(), Optional.of(material)))
                        .isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
                assertThat(module.load(ObjectClass.PUBLIC_KEY, KeyType.EC, pair.publicFacts(), Optional.empty()))
                        .isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
            }
        }
    }

    @Test
    void refusesCurvesItDoesNotHave() {
        Octets brainpoolP256t1 = Octets.ofHex("06092b2403030208010108");
        assertThat(ec(Modules.all(), brainpoolP256t1)).isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
        assertThat(ec(Modules.all(), Octets.EMPTY)).isEqualTo(Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
    }

    @Test
    void refusesParametersOfTheOtherMechanism() {
        assertThat(Modules.all().generateKeyPair(Mechanism.EC_KEY_PAIR_GEN, new KeyPairParameters.Rsa(2048, F4)))
                .isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID));
        assertThat(Modules.all()
                        .generateKeyPair(Mechanism.AES_KEY_GEN, new KeyPairParameters.Ec(NamedCurve.P_256.ecParams())))
                .isEqualTo(Outcome.refused(Fault.MECHANISM_INVALID));
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 24, 32})
    void createsAesKeysThatDiffer(int bytes) {
        try (Secret one = done(Modules.all().generateSecretKey(KeyType.AES, bytes));
                Secret other = done(Modules.all().generateSecretKey(KeyType.AES, bytes))) {
            assertThat(one.length()).isEqualTo(bytes);
            assertThat(Secrets.equal(one, other)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 8, 15, 17, 20, 31, 33, 64})
    void refusesAesKeysOfOtherSizes(int bytes) {
        assertThat(Modules.all().generateSecretKey(KeyType.AES, bytes))
                .isEqualTo(Outcome.refused(Fault.KEY_SIZE_RANGE));
    }

    @Test
    void createsGenericSecretsFromOneByteTo512() {
        for (int bytes : new int[] {1, 512}) {
            try (Secret secret = done(Modules.all().generateSecretKey(KeyType.GENERIC_SECRET, bytes))) {
                assertThat(secret.length()).isEqualTo(bytes);
            }
        }
        for (int bytes : new int[] {0, 513}) {
            assertThat(Modules.all().generateSecretKey(KeyType.GENERIC_SECRET, bytes))
                    .isEqualTo(Outcome.refused(Fault.KEY_SIZE_RANGE));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"RSA", "EC"})
    void refusesSecretKeysOfKeyPairTypes(KeyType type) {
        assertThat(Modules.all().generateSecretKey(type, 32)).isEqualTo(Outcome.refused(Fault.KEY_TYPE_INCONSISTENT));
    }
}
