package io.craton.hsm.core.object.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Successor;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Large RSA keys must not delay other work, or outlast a request. */
class KeyPaceTest {
    private static Attributes key(ObjectClass objectClass, KeyType type) {
        return Attributes.builder().put(objectClass).put(type).build();
    }

    private static Attributes rsa(ObjectClass objectClass, int bits) {
        return key(objectClass, KeyType.RSA).toBuilder()
                .put(AttributeType.MODULUS, Octets.ofHex("ff".repeat(bits / Byte.SIZE)))
                .build();
    }

    @ParameterizedTest
    @CsvSource({"PRIVATE_KEY, 4096, QUICK", "PRIVATE_KEY, 4104, SLOW", "PUBLIC_KEY, 8192, QUICK"})
    void onlyLargePrivateKeysAreSlow(ObjectClass objectClass, int bits, Pace pace) {
        assertThat(KeyPace.ofUse(rsa(objectClass, bits))).isEqualTo(pace);
        assertThat(KeyPace.ofImport(rsa(objectClass, bits))).isEqualTo(pace);
    }

    @ParameterizedTest
    @CsvSource({"RSA, SLOW", "SLH_DSA, SLOW", "EC, QUICK"})
    void unwrappingAssumesTheLargestKey(KeyType type, Pace pace) {
        assertThat(KeyPace.ofImport(key(ObjectClass.PRIVATE_KEY, type))).isEqualTo(pace);
    }

    @Test
    void neitherNamedKeysNorRotationsGenerateLargeKeys() {
        assertThat(KeySpec.named("rsa-4096").mechanism()).isEqualTo(Mechanism.RSA_PKCS_KEY_PAIR_GEN);
        assertThatThrownBy(KeySpec.named("rsa-6144")::mechanism).hasMessageContaining("through PKCS#11");
        assertThat(canRotate(4096)).isTrue();
        assertThat(canRotate(6144)).isFalse();
    }

    private static boolean canRotate(int bits) {
        Attributes publicKey = rsa(ObjectClass.PUBLIC_KEY, bits).toBuilder()
                .put(AttributeType.MODULUS_BITS, bits)
                .build();
        return Successor.of(rsa(ObjectClass.PRIVATE_KEY, bits), Optional.of(publicKey), Octets.EMPTY)
                .orElseThrow()
                .isValid();
    }

    @Test
    void theLargestKeyCanUseItsLongestSalt() {
        assertThat(Mechanism.SHA256_RSA_PKCS_PSS.takes(new MechanismParameters.Pss(Hash.SHA_256, Hash.SHA_256, 990)))
                .isTrue();
    }

    @Test
    void approvedModeHasNoLargeKeys() {
        assertThat(MechanismPolicy.STANDARD.allows(Mechanism.SHA256_RSA_PKCS, Operation.SIGN, 8192))
                .isTrue();
        assertThat(MechanismPolicy.APPROVED.allows(Mechanism.SHA256_RSA_PKCS, Operation.SIGN, 6144))
                .isFalse();
    }
}
