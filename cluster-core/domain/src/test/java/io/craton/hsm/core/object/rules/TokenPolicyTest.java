package io.craton.hsm.core.object.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenPolicyTest {
    private static TokenPolicy allowing(Exemption... exemptions) {
        return new TokenPolicy(KeyPolicy.STRICT, List.of(exemptions));
    }

    @ParameterizedTest
    @CsvSource({
        "ECDSA, '', 20, true",
        "ECDSA, '', 32, false",
        "RSA_PKCS_PSS, '', 20, true",
        "RSA_PKCS, '', 20, false",
        "RSA_PKCS, '', 0, false",
        "RSA_PKCS, 3021300906052b0e03021a05000414, 20, true",
        "RSA_PKCS, 301f300706052b0e03021a0414, 20, true",
        "RSA_X_509, 0001ffff003021300906052b0e03021a05000414, 20, true",
        "RSA_PKCS, 3031300d060960864801650304020105000420, 32, false",
        "SHA256_RSA_PKCS, 3021300906052b0e03021a05000414, 20, false"
    })
    void signsASuppliedSha1HashOnlyWithTheExemption(Mechanism mechanism, String prefix, int hashBytes, boolean isSha1) {
        byte[] frame = HexFormat.of().parseHex("ee" + prefix + "07".repeat(hashBytes) + "ee");
        MechanismParameters pss = new MechanismParameters.Pss(Hash.SHA_1, Hash.SHA_1, 20);

        assertThat(TokenPolicy.DEFAULT
                        .checkSigned(mechanism, pss, frame, 1, frame.length - 2)
                        .isPresent())
                .isEqualTo(isSha1);
        assertThat(allowing(Exemption.SHA1_SIGNING).checkSigned(mechanism, pss, frame, 1, frame.length - 2))
                .isEmpty();
    }

    /** Their input is checked only as a whole. */
    @Test
    void noMechanismTakesASuppliedHashInParts() {
        assertThat(List.of(Mechanism.ECDSA, Mechanism.RSA_PKCS, Mechanism.RSA_PKCS_PSS, Mechanism.RSA_X_509))
                .noneMatch(Mechanism::isMultiPart);
    }

    @ParameterizedTest
    @CsvSource({"2047, VERIFY, true", "2047, VERIFY_RECOVER, true", "2048, VERIFY, false"})
    void verifiesWithAShortRsaKeyOnlyWithTheExemption(int bits, Operation operation, boolean isWeak) {
        Attributes key = Attributes.builder()
                .put(
                        AttributeType.MODULUS,
                        Octets.wrap(BigInteger.ONE.shiftLeft(bits - 1).toByteArray()))
                .build();

        assertThat(TokenPolicy.DEFAULT
                        .checkUse(key, Mechanism.RSA_PKCS, operation, false)
                        .isPresent())
                .isEqualTo(isWeak);
        assertThat(allowing(Exemption.WEAK_RSA).checkUse(key, Mechanism.RSA_PKCS, operation, false))
                .isEmpty();
    }

    @Test
    void offersSha1AndShortRsaKeysOnlyWithTheirExemptions() {
        List<ServedMechanism> all = MechanismPolicy.STANDARD.served();
        ServedMechanism sha1 = TokenPolicy.DEFAULT.offered(all, false).stream()
                .filter(it -> it.mechanism() == Mechanism.SHA1_RSA_PKCS)
                .findFirst()
                .orElseThrow();

        assertThat(sha1.operations()).containsExactly(Operation.VERIFY);
        assertThat(sha1.keySizes().min()).isEqualTo(2048);
        assertThat(allowing(Exemption.SHA1_SIGNING, Exemption.WEAK_RSA).offered(all, false))
                .isEqualTo(all);
    }

    @Test
    void addsOnlySuppliedHashesToApprovedMode() {
        List<ServedMechanism> ofNode = MechanismPolicy.APPROVED_WITH_PREHASHED.served();

        assertThat(allowing(Exemption.SHA1_SIGNING, Exemption.WEAK_RSA).offered(ofNode, true))
                .isEqualTo(MechanismPolicy.APPROVED.served());
        assertThat(allowing(Exemption.values()).offered(ofNode, true)).isEqualTo(ofNode);
    }

    @Test
    void aChangeKeepsWhatItDoesNotName() {
        TokenPolicy before =
                new TokenPolicy(KeyPolicy.COMPATIBLE, List.of(Exemption.WEAK_RSA, Exemption.PREHASHED_SIGNING));

        assertThat(before.after(new TokenPolicy.Change(
                                Optional.empty(),
                                List.of(Exemption.SHA1_SIGNING),
                                List.of(Exemption.PREHASHED_SIGNING)))
                        .words())
                .isEqualTo("compatible, allows sha1-signing and weak-rsa");
    }

    @Test
    void readsNoPolicyWithAnUnknownWord() {
        assertThat(TokenPolicy.named("strict", List.of("weak-rsa"))).contains(allowing(Exemption.WEAK_RSA));
        assertThat(TokenPolicy.named("lax", List.of())).isEmpty();
        assertThat(TokenPolicy.named("strict", List.of("md5"))).isEmpty();
    }
}
