package io.craton.hsm.crypto.key;

import static io.craton.hsm.crypto.Modules.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.Modules;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.crypto.encoding.OctetKeyEncoding;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import io.craton.hsm.crypto.selftest.KnownAnswerData;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each redundant part of a private key is checked against the rest, in templates and in PKCS#8. */
class DamagedKeyTest {
    private static final CryptoModule MODULE = Modules.all();
    private static final byte[] RSA = KnownAnswerData.bytes(KnownAnswerData.RSA_PKCS8);

    @ParameterizedTest
    @EnumSource(names = {"ML_DSA_44", "ML_KEM_512"})
    void refusesAnExpandedKeyWithOneWrongBit(ParameterSet set) {
        assertRefusesWrongBits(set);
    }

    @ParameterizedTest
    @EnumSource(names = {"ML_DSA_65", "ML_DSA_87", "ML_KEM_768", "ML_KEM_1024", "SLH_DSA_SHA2_128F"})
    @Tag("full")
    void refusesALargerOrSlowerKeyWithOneWrongBit(ParameterSet set) {
        assertRefusesWrongBits(set);
    }

    private static void assertRefusesWrongBits(ParameterSet set) {
        byte[] value;
        try (Secret material = generate(set).privateMaterial();
                Secret exported = done(MODULE.exportAttribute(set.keyType(), material, AttributeType.VALUE))) {
            value = exported.withBytes(byte[]::clone);
        }
        // Nothing determines K of ML-DSA, z of ML-KEM and SK.prf of SLH-DSA.
        int freeBytes = set.keyType() == KeyType.SLH_DSA ? 16 : 32;
        int freeAt = set.keyType() == KeyType.ML_KEM ? value.length - freeBytes : freeBytes;
        assertThat(creates(set, value)).isTrue();

        IntStream.iterate(value.length - 1, i -> i >= 0, i -> i - Math.max(16, (value.length / 40) | 1))
                .filter(i -> i < freeAt || i >= freeAt + freeBytes)
                .forEach(i -> {
                    byte[] damaged = flipped(value, i);
                    assertThat(creates(set, damaged)).as("byte %d", i).isFalse();
                    assertThat(unwraps(MODULE, set.keyType(), OctetKeyEncoding.pkcs8(set, damaged)))
                            .isFalse();
                });
    }

    @ParameterizedTest
    @EnumSource(names = {"ED25519", "ED448", "X25519", "X448", "ML_DSA_44", "ML_KEM_512", "XWING"})
    void refusesPkcs8WithThePublicKeyOfAnotherKey(ParameterSet set) throws Der.MalformedException {
        GeneratedKeyPair pair = generate(set);
        byte[] value = OctetKeyEncoding.publicValue(set, pair.publicFacts()).orElseThrow();
        try (Secret material = pair.privateMaterial()) {
            byte[] fields = new Der.Reader(material.withBytes(byte[]::clone))
                    .enter(Der.SEQUENCE)
                    .rest();
            for (byte[] claimed : List.of(value, flipped(value, 3))) {
                byte[] pkcs8 = Der.element(Der.SEQUENCE, fields, Der.element(0x81, new byte[1], claimed));
                assertThat(unwraps(MODULE, set.keyType(), pkcs8)).isEqualTo(Arrays.equals(claimed, value));
            }
        }
    }

    @Test
    void refusesAnEcKeyWithThePointOfAnotherKeyOnEveryBackend() {
        EcCurve curve = EcCurve.of(NamedCurve.P_256);
        byte[] one = curve.scalarOf(new byte[] {1}).orElseThrow();
        byte[] two = curve.scalarOf(new byte[] {2}).orElseThrow();

        for (CryptoModule module : Modules.having(Mechanism.ECDSA_SHA256)) {
            assertThat(unwraps(module, KeyType.EC, curve.pkcs8(one, curve.generator())))
                    .isTrue();
            assertThat(unwraps(module, KeyType.EC, curve.pkcs8(two, curve.generator())))
                    .isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    void refusesRsaInPkcs8WithOneWrongNumber(RsaEncoding.Field wrong) throws Der.MalformedException {
        BigInteger[] numbers = new BigInteger[RsaEncoding.Field.values().length];
        for (RsaEncoding.Field field : RsaEncoding.Field.values()) {
            BigInteger number = new BigInteger(1, RsaEncoding.field(RSA, field));
            numbers[field.ordinal()] = field == wrong ? number.flipBit(2) : number;
        }

        assertThat(unwraps(MODULE, KeyType.RSA, RsaEncoding.pkcs8(numbers))).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"PRIME_1", "PRIME_2", "EXPONENT_1", "EXPONENT_2", "COEFFICIENT"})
    void checksAnRsaNumberThatIsGivenWithoutTheOthers(RsaEncoding.Field field) throws Der.MalformedException {
        byte[] number = RsaEncoding.field(RSA, field);
        try (Template whole = KeyTemplates.privateKey("PRIVATE KEY", RSA, MODULE.secrets())) {
            for (byte[] given : List.of(number, flipped(number, 9))) {
                Map<AttributeType, Secret> material = new EnumMap<>(whole.keyMaterial());
                material.keySet().retainAll(List.of(AttributeType.PRIVATE_EXPONENT));
                try (Secret secret = MODULE.secrets().take(given.clone())) {
                    material.put(AttributeType.valueOf(field.name()), secret);
                    assertThat(isDone(MODULE.importKey(
                                    ObjectClass.PRIVATE_KEY, KeyType.RSA, whole.attributes(), material)))
                            .isEqualTo(Arrays.equals(given, number));
                }
            }
        }
    }

    @Test
    void refusesPkcs8ThatNamesAnotherAlgorithm() {
        byte[] oaep = Octets.ofHex(Octets.wrap(RSA).toHex().replace("2a864886f70d010101", "2a864886f70d010107"))
                .toByteArray();

        assertThat(unwraps(MODULE, KeyType.RSA, RSA)).isTrue();
        assertThat(unwraps(MODULE, KeyType.RSA, oaep)).isFalse();
    }

    private static GeneratedKeyPair generate(ParameterSet set) {
        return done(MODULE.generateKeyPair(
                Mechanism.valueOf(set.keyType() + "_KEY_PAIR_GEN"), new KeyPairParameters.Octet(set)));
    }

    private static byte[] flipped(byte[] bytes, int index) {
        byte[] copy = bytes.clone();
        copy[index] ^= (byte) (1 << (index % Byte.SIZE));
        return copy;
    }

    private static boolean creates(ParameterSet set, byte[] value) {
        Attributes named =
                new KeyImport(Attributes.NONE, Optional.empty()).with(set).facts();
        try (Secret secret = MODULE.secrets().take(value.clone())) {
            return isDone(MODULE.importKey(
                    ObjectClass.PRIVATE_KEY, set.keyType(), named, Map.of(AttributeType.VALUE, secret)));
        }
    }

    private static boolean unwraps(CryptoModule module, KeyType type, byte[] pkcs8) {
        try (Secret secret = module.secrets().take(pkcs8.clone())) {
            return isDone(module.importPkcs8(type, secret));
        }
    }

    private static boolean isDone(Outcome<KeyImport> imported) {
        if (imported.isDone()) {
            done(imported).material().ifPresent(Secret::close);
        }
        return imported.isDone();
    }
}
