package io.craton.hsm.core.mechanism;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Repository;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MechanismPolicyTest {
    private static final String HEAD = """
            # Mechanisms in approved mode

            This page lists the mechanisms that [approved mode](../operate/approved-mode.md) allows, and explains why it
            refuses the others. A refused mechanism is not in the mechanism list and returns
            `CKR_MECHANISM_INVALID`. `MechanismPolicyTest` generates this page; do not edit it.

            | Mechanism | Allowed operations | Refused operations |
            |---|---|---|
            """;

    private static final String OTHERS = """

            Refused because %s:

            %s
            """;

    private static final String ENDS = """

            ## End of approval

            After these dates a mechanism still works, but it is no longer reported as an approved service. A
            date may move if its source is a draft.
            """;

    private static final MechanismParameters NONE = MechanismParameters.None.NONE;
    private static final LocalDate TODAY = LocalDate.of(2026, 1, 1);

    @Test
    void theReferencePageShowsWhatApprovedModeServes() {
        String rows = Arrays.stream(Mechanism.values())
                .filter(MechanismPolicyTest::isListed)
                .map(MechanismPolicyTest::row)
                .collect(Collectors.joining());
        String others = Arrays.stream(ModeRestriction.values())
                .map(reason -> OTHERS.formatted(reason.reason(), wrapped(refusedFor(reason) + ".")))
                .collect(Collectors.joining());
        String ends =
                Arrays.stream(Transition.values()).map(MechanismPolicyTest::row).collect(Collectors.joining());
        Golden.verify(Repository.resolve("docs/fips/mechanisms.md"), HEAD + rows + others + ENDS + ends);
    }

    private static boolean isListed(Mechanism mechanism) {
        return mechanism.operations().stream().anyMatch(it -> MechanismPolicy.APPROVED.serves(mechanism, it));
    }

    private static String row(Transition transition) {
        String ending = Arrays.stream(Mechanism.values())
                .filter(ApprovedMode::serves)
                .filter(mechanism -> Transition.of(mechanism).equals(Optional.of(transition)))
                .map(mechanism -> "`CKM_" + mechanism + "`")
                .collect(Collectors.joining(", "));
        return "\n**%s:** approved until %s (%s).\n\n%s\n"
                .formatted(transition.description(), transition.lastDay(), transition.source(), wrapped(ending + "."));
    }

    @Test
    void noUseIsApprovedAfterTheLastDayOfItsAlgorithm() {
        for (ServedMechanism served : MechanismPolicy.APPROVED.served()) {
            Mechanism mechanism = served.mechanism();
            Transition.of(mechanism)
                    .ifPresent(transition -> served.operations().forEach(operation -> {
                        assertThat(MechanismPolicy.APPROVED.indicator(mechanism, operation, NONE, transition.lastDay()))
                                .isNotEqualTo(ServiceIndicator.ENDED);
                        assertThat(MechanismPolicy.APPROVED.indicator(
                                        mechanism,
                                        operation,
                                        NONE,
                                        transition.lastDay().plusDays(1)))
                                .isEqualTo(ServiceIndicator.ENDED);
                    }));
        }
        assertThat(Transition.values()).isSortedAccordingTo(Comparator.comparing(Transition::lastDay));
    }

    private static String row(Mechanism mechanism) {
        String served = mechanism.operations().stream()
                .filter(operation -> MechanismPolicy.APPROVED.serves(mechanism, operation))
                .map(MechanismTableTest::words)
                .collect(Collectors.joining(", "));
        String refused = mechanism.operations().stream()
                .filter(operation -> !MechanismPolicy.APPROVED.serves(mechanism, operation))
                .map(MechanismTableTest::words)
                .collect(Collectors.joining(", "));
        String why = mechanism.operations().stream()
                .flatMap(operation -> MechanismPolicy.blockedInApprovedMode(mechanism, operation).stream())
                .map(ModeRestriction::reason)
                .distinct()
                .collect(Collectors.joining("; "));
        return "| `CKM_" + mechanism + "` | " + served + " | " + (why.isEmpty() ? "" : refused + ": " + why) + " |\n";
    }

    /** Mechanisms that are not served at all, each under all of its reasons. */
    private static String refusedFor(ModeRestriction reason) {
        return Arrays.stream(Mechanism.values())
                .filter(mechanism -> !isListed(mechanism))
                .filter(mechanism -> mechanism.operations().stream()
                        .anyMatch(operation -> MechanismPolicy.blockedInApprovedMode(mechanism, operation)
                                .equals(Optional.of(reason))))
                .map(mechanism -> "`CKM_" + mechanism + "`")
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @EnumSource
    void theStandardPolicyServesTheWholeCatalogue(Mechanism mechanism) {
        assertThat(MechanismPolicy.STANDARD.served())
                .contains(new ServedMechanism(mechanism, mechanism.operations(), mechanism.keySizes()));
    }

    @Test
    void eachSwitchDisablesItsAlgorithms() {
        MechanismPolicy strict = new MechanismPolicy(false, false, false);
        assertThat(strict.served())
                .extracting(ServedMechanism::mechanism)
                .contains(Mechanism.EDDSA, Mechanism.EC_MONTGOMERY_KEY_PAIR_GEN, Mechanism.SHA_1_HMAC)
                .doesNotContain(
                        Mechanism.ML_KEM,
                        Mechanism.ML_DSA_KEY_PAIR_GEN,
                        Mechanism.HASH_SLH_DSA,
                        Mechanism.CRATON_XWING);
        assertThat(MechanismPolicy.STANDARD.allows(Mechanism.SHA256_RSA_PKCS, Operation.VERIFY, 1024))
                .isTrue();
        assertThat(MechanismPolicy.STANDARD.allows(Mechanism.SHA256_RSA_PKCS, Operation.SIGN, 2047))
                .isFalse();
    }

    @Test
    void inApprovedModeTheSwitchesHaveNoSay() {
        assertThat(new MechanismPolicy(true, true, false)).isEqualTo(MechanismPolicy.APPROVED);
    }

    @Test
    void approvedModeServesWhatIsApprovedAndNothingElseButGcmWithTheCallersVector() {
        for (ServedMechanism served : MechanismPolicy.APPROVED.served()) {
            Mechanism mechanism = served.mechanism();
            for (Operation operation : served.operations()) {
                assertThat(MechanismPolicy.APPROVED
                                .indicator(mechanism, operation, NONE, TODAY)
                                .isApproved())
                        .as("%s %s", operation, mechanism)
                        .isEqualTo(mechanism.approvedFor().contains(operation)
                                && !(mechanism == Mechanism.AES_GCM && operation == Operation.ENCRYPT));
            }
        }
    }

    @Test
    void whatApprovedModeDoesNotServeIsNoApprovedService() {
        for (Mechanism mechanism : Mechanism.values()) {
            for (Operation operation : Operation.values()) {
                if (!MechanismPolicy.APPROVED.serves(mechanism, operation)) {
                    assertThat(MechanismPolicy.APPROVED
                                    .indicator(mechanism, operation, NONE, TODAY)
                                    .isApproved())
                            .as("%s %s", operation, mechanism)
                            .isFalse();
                }
            }
        }
    }

    @Test
    void approvedModeAllowsTheTablesKeySizesOnly() {
        MechanismPolicy approved = MechanismPolicy.APPROVED;
        for (int bits : new int[] {2048, 3072, 4096}) {
            assertThat(approved.allows(Mechanism.SHA256_RSA_PKCS, Operation.SIGN, bits))
                    .isTrue();
            assertThat(approved.allows(Mechanism.SHA256_RSA_PKCS, Operation.VERIFY, bits - 1))
                    .isFalse();
        }
        assertThat(approved.allows(Mechanism.ECDSA_SHA256, Operation.SIGN, 384)).isTrue();
        assertThat(approved.allows(Mechanism.ECDSA_SHA256, Operation.SIGN, 521)).isFalse();
        assertThat(approved.allows(Mechanism.SHA256_HMAC, Operation.SIGN, 14)).isTrue();
        assertThat(approved.allows(Mechanism.SHA256_HMAC, Operation.SIGN, 13)).isFalse();
    }

    /** Breaks lines at 100 columns. */
    private static String wrapped(String text) {
        return text.replaceAll("(.{1,100})( |$)", "$1\n").strip();
    }

    @ParameterizedTest
    @CsvSource({"SHA_256, 1000000, true", "SHA_256, 1000001, false", "SHA3_256, 50000, true", "SHA3_256, 50001, false"})
    void approvedModeLimitsTheWorkOfPbkdf2(Hash hash, int iterations, boolean isTaken) {
        var parameters = new MechanismParameters.Password(hash, Octets.wrap(new byte[16]), iterations);

        assertThat(MechanismPolicy.APPROVED.takes(parameters, 14, 2 * hash.bytes()))
                .isEqualTo(isTaken);
    }
}
