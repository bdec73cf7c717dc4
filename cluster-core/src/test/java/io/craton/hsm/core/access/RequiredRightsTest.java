package io.craton.hsm.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequiredRightsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SIGN           | RSA_PKCS             | sign
            SIGN_RECOVER   | RSA_PKCS             | sign
            VERIFY_RECOVER | RSA_X_509            | verify
            SIGN           | RSA_X_509            | sign,decrypt
            SIGN_RECOVER   | RSA_X_509            | sign,decrypt
            DECRYPT        | RSA_X_509            | sign,decrypt
            UNWRAP         | RSA_X_509            | sign,decrypt,unwrap
            DECRYPT        | AES_CTR              | encrypt,decrypt
            DERIVE         | AES_ECB_ENCRYPT_DATA | derive,encrypt
            DERIVE         | XOR_BASE_AND_DATA    | use
            ENCAPSULATE    | ML_KEM               | wrap
            DECAPSULATE    | ML_KEM               | unwrap
            DECAPSULATE    | ECDH1_DERIVE         | unwrap,derive
            """)
    void includesEveryOperationWhoseResultACallGives(Operation operation, Mechanism mechanism, String rights) {
        assertThat(RequiredRights.toUse(Attributes.NONE, operation, mechanism, MechanismParameters.None.NONE))
                .isEqualTo(Right.parse(rights));
    }

    @Test
    void treatsUnwrappingWithAPaddingOracleAsDecryption() {
        assertThat(RequiredRights.toReceive(Attributes.NONE, Mechanism.AES_CBC_PAD))
                .containsExactly(Right.DECRYPT);
        assertThat(RequiredRights.toReceive(Attributes.NONE, Mechanism.RSA_PKCS))
                .containsExactly(Right.DECRYPT);
        assertThat(RequiredRights.toReceive(Attributes.NONE, Mechanism.AES_KEY_WRAP))
                .isEmpty();
    }

    @Test
    void treatsGuessingAShortMacAsSigning() {
        assertThat(RequiredRights.toUse(
                        Attributes.NONE,
                        Operation.VERIFY,
                        Mechanism.AES_CMAC_GENERAL,
                        new MechanismParameters.MacLength(1)))
                .containsExactlyInAnyOrder(Right.VERIFY, Right.SIGN);
    }
}
