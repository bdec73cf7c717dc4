package io.craton.hsm.core.separation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.RequiredRights;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.rules.ObjectRules;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class UseTableTest {
    private static final Octets IV = Octets.wrap(new byte[12]);

    private static final Map<String, MechanismParameters> PARAMETERS = Map.of(
            "-", None.NONE,
            "own IV", new MechanismParameters.Gcm(IV, Octets.EMPTY, 128),
            "token IV", new MechanismParameters.GcmNewIv(Octets.EMPTY, 128),
            "context, own IV", new MechanismParameters.Derived(IV, new MechanismParameters.Gcm(IV, Octets.EMPTY, 128)),
            "short MAC", new MechanismParameters.MacLength(11),
            "short tag", new MechanismParameters.Ccm(0, IV, Octets.EMPTY, 8),
            "HMAC key", new MechanismParameters.HmacKey(),
            "extract", new MechanismParameters.Hkdf(true, true, Hash.SHA_256, IV, null, IV),
            "expand", new MechanismParameters.Hkdf(false, true, Hash.SHA_256, Octets.EMPTY, null, IV),
            "CMAC", new MechanismParameters.CounterKdf(null, List.of()));

    private static MechanismParameters named(String parameters) {
        return requireNonNull(PARAMETERS.get(parameters));
    }

    @ParameterizedTest
    @EnumSource(Mechanism.class)
    void hasARowForEveryOperationWithAKey(Mechanism mechanism) {
        assertThat(mechanism.operations())
                .filteredOn(it -> it != Operation.GENERATE && it != Operation.GENERATE_KEY_PAIR)
                .allMatch(it -> UseTable.lists(Attributes.NONE, it, mechanism, None.NONE));
    }

    @Test
    void listsNoShapeThatWasNotAnalysed() {
        assertThat(UseTable.lists(Attributes.NONE, Operation.ENCRYPT, Mechanism.AES_CBC, named("token IV")))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(Mechanism.class)
    void letsASecretKeyOnlyEncryptWithAnIvFromTheToken(Mechanism mechanism) {
        if (mechanism.does(Operation.ENCRYPT)
                && mechanism.keyType().orElseThrow().isSecret()) {
            assertThat(RequiredRights.toUse(key("ENCRYPT"), Operation.ENCRYPT, mechanism, None.NONE, 0))
                    .contains(Right.DECRYPT);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ENCRYPT           | ENCRYPT      | AES_GCM               | token IV        | encrypt
            ENCRYPT           | ENCRYPT      | CHACHA20_POLY1305     | token IV        | encrypt
            ENCRYPT           | ENCRYPT      | AES_GCM               | context, own IV | encrypt,decrypt
            ENCRYPT UNWRAP    | ENCRYPT      | AES_GCM               | token IV        | encrypt,wrap
            ENCRYPT VERIFY    | ENCRYPT      | AES_GCM               | token IV        | encrypt,sign
            ENCRYPT SIGN WRAP | ENCRYPT      | AES_ECB               | -               | encrypt,decrypt,sign,wrap,unwrap
            DECRYPT           | DECRYPT      | AES_GCM               | own IV          | decrypt
            DECRYPT           | DECRYPT      | AES_CTR               | -               | encrypt,decrypt
            DECRYPT           | DECRYPT      | AES_CBC               | -               | encrypt,decrypt
            DECRYPT           | DECRYPT      | AES_CCM               | short tag       | encrypt,decrypt
            DECRYPT WRAP      | DECRYPT      | AES_KEY_WRAP          | -               | decrypt,unwrap
            WRAP UNWRAP       | WRAP         | AES_KEY_WRAP          | -               | wrap
            WRAP UNWRAP       | WRAP         | AES_GCM               | own IV          | encrypt,decrypt,wrap,unwrap
            WRAP UNWRAP       | UNWRAP       | AES_KEY_WRAP          | -               | unwrap
            WRAP UNWRAP       | UNWRAP       | AES_CBC_PAD           | -               | encrypt,decrypt,wrap,unwrap
            ENCRYPT UNWRAP    | UNWRAP       | AES_GCM               | own IV          | decrypt,unwrap
            SIGN              | SIGN         | AES_CMAC              | -               | sign
            SIGN ENCRYPT      | SIGN         | AES_GMAC              | -               | sign,encrypt,decrypt
            SIGN DERIVE       | SIGN         | AES_CMAC              | -               | sign,derive
            SIGN DERIVE       | SIGN         | SHA256_HMAC           | -               | sign,derive
            DECRYPT DERIVE    | SIGN         | SHA256_HMAC           | HMAC key        | sign
            VERIFY            | VERIFY       | AES_CMAC_GENERAL      | short MAC       | verify,sign
            SIGN DERIVE       | DERIVE       | HKDF_DERIVE           | extract         | derive
            SIGN DERIVE       | DERIVE       | HKDF_DERIVE           | expand          | derive,sign
            SIGN DERIVE       | DERIVE       | SP800_108_COUNTER_KDF | CMAC            | derive,sign
            DERIVE            | DERIVE       | AES_ECB_ENCRYPT_DATA  | -               | derive,encrypt,decrypt
            DERIVE            | DERIVE       | XOR_BASE_AND_DATA     | -               | use
            SIGN DECRYPT      | SIGN         | RSA_PKCS              | -               | sign
            SIGN DECRYPT      | DECRYPT      | RSA_PKCS_OAEP         | -               | decrypt
            SIGN DECRYPT      | DECRYPT      | RSA_PKCS              | -               | sign,decrypt
            DECRYPT           | DECRYPT      | RSA_PKCS              | -               | decrypt
            UNWRAP            | UNWRAP       | RSA_PKCS              | -               | unwrap,decrypt
            DECRYPT UNWRAP    | DECRYPT      | RSA_PKCS_OAEP         | -               | unwrap,decrypt
            SIGN              | SIGN_RECOVER | RSA_X_509             | -               | sign,decrypt
            DECRYPT           | DECRYPT      | RSA_X_509             | -               | sign,decrypt
            VERIFY            | VERIFY       | RSA_X_509             | -               | verify
            DECAPSULATE       | DECAPSULATE  | ML_KEM                | -               | unwrap
            DECAPSULATE       | DECAPSULATE  | ECDH1_DERIVE          | -               | unwrap,derive
            """)
    void needsTheRightForEveryOperationThatAUseAmountsTo(
            String usages, Operation operation, Mechanism mechanism, String parameters, String rights) {
        assertThat(RequiredRights.toUse(key(usages), operation, mechanism, named(parameters), 0))
                .isEqualTo(Right.parse(rights));
    }

    @Test
    void treatsSigningMoreThanADigestInfoAsDecryption() {
        assertThat(RequiredRights.toUse(key("SIGN"), Operation.SIGN, Mechanism.RSA_PKCS, None.NONE, 83))
                .containsExactly(Right.SIGN);
        assertThat(RequiredRights.toUse(key("SIGN"), Operation.SIGN, Mechanism.RSA_PKCS, None.NONE, 84))
                .containsExactlyInAnyOrder(Right.SIGN, Right.DECRYPT);
    }

    @Test
    void keepsCbcDecryptionAfterEncryptionHasStopped() {
        UseEffects effects = UseTable.effects(key("DECRYPT"), Operation.DECRYPT, Mechanism.AES_CBC, None.NONE, 0);

        assertThat(effects.needPermission(key("DECRYPT"))).isEmpty();
    }

    @Test
    void imitatesOnlyMechanismsThatTheKeyAllows() {
        Attributes key = allowing(key("ENCRYPT SIGN"), Mechanism.AES_GCM, Mechanism.AES_CMAC);

        assertThat(RequiredRights.toUse(key, Operation.ENCRYPT, Mechanism.AES_GCM, named("token IV"), 0))
                .containsExactly(Right.ENCRYPT);
    }

    @Test
    void refusesAChosenIvToABoundKeyThatDoesNotDecrypt() {
        Attributes key = allowing(key("ENCRYPT"), Mechanism.AES_GCM);

        assertThat(ObjectRules.usable(key, Operation.ENCRYPT, Mechanism.AES_GCM, named("own IV")))
                .isEqualTo(Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED));
        assertThat(ObjectRules.usable(key, Operation.ENCRYPT, Mechanism.AES_GCM, named("token IV")))
                .isEqualTo(Outcome.OK);
        assertThat(ObjectRules.usable(key("ENCRYPT"), Operation.ENCRYPT, Mechanism.AES_GCM, named("own IV")))
                .isEqualTo(Outcome.OK);
    }

    @Test
    void digestsNoKeyThatIsBoundToOtherMechanisms() {
        assertThat(ObjectRules.digestible(allowing(key("ENCRYPT"), Mechanism.AES_GCM), Mechanism.SHA256))
                .isEqualTo(Outcome.refused(KeyRule.MECHANISM_NOT_ALLOWED));
    }

    @Test
    void needsTheRightsOfAUsageToTurnItOff() {
        assertThat(RequiredRights.toTurnOff(key("ENCRYPT SIGN"), key("ENCRYPT")))
                .isEqualTo(Set.of(Right.SIGN));
    }

    private static Attributes allowing(Attributes key, Mechanism... mechanisms) {
        return key.toBuilder()
                .put(AttributeType.ALLOWED_MECHANISMS, AttributeValue.of(List.of(mechanisms)))
                .build();
    }

    private static Attributes key(String usages) {
        Attributes.Builder key = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.AES)
                .put(AttributeType.VALUE_LEN, 32);
        for (String usage : usages.split(" ", -1)) {
            key.put(AttributeType.valueOf(usage), true);
        }
        return key.build();
    }
}
