package io.craton.hsm.formats.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InventoryRuleTest {
    private static final InventoryRule.Limits LIMITS =
            new InventoryRule.Limits(Instant.parse("2027-01-01T00:00:00Z"), 730, 90);

    /** The size is in bits, or the number of a parameter set. */
    @ParameterizedTest
    @CsvSource({
        "RSA, 1024, weak-key quantum-vulnerable not-cnsa-2",
        "RSA, 2048, strength-112 quantum-vulnerable not-cnsa-2",
        "RSA, 3072, quantum-vulnerable not-cnsa-2",
        "EC, 0, quantum-vulnerable not-cnsa-2",
        "AES, 128, not-cnsa-2",
        "AES, 256, ''",
        "GENERIC_SECRET, 104, weak-key not-cnsa-2",
        "GENERIC_SECRET, 112, strength-112 not-cnsa-2",
        "SHA_1_HMAC, 160, sha-1 not-cnsa-2",
        "SHA224_HMAC, 256, short-hash not-cnsa-2",
        "ML_KEM, 2, not-cnsa-2",
        "ML_KEM, 3, ''",
        "ML_DSA, 3, ''",
        "SLH_DSA, 9, not-cnsa-2",
        "CRATON_XWING, 1, not-approved not-cnsa-2"
    })
    void judgesAKeyByItsAlgorithmAndSize(KeyType type, int size, String findings) {
        InventoryRule.Key key = new InventoryRule.Key(
                Attributes.builder()
                        .put(type)
                        .put(AttributeType.MODULUS_BITS, size)
                        .put(AttributeType.VALUE_LEN, size / 8)
                        .put(AttributeType.PARAMETER_SET, size)
                        .put(AttributeType.EC_PARAMS, NamedCurve.P_384.ecParams())
                        .build(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThat(Stream.of(InventoryRule.values())
                        .filter(rule -> rule.matches(key, LIMITS))
                        .map(InventoryRule::id)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(findings);
    }

    @Test
    void turnsAWarningIntoAViolationAfterItsLastDay() {
        assertThat(InventoryRule.QUANTUM_VULNERABLE.isViolation(Instant.parse("2035-12-31T23:59:59Z")))
                .isFalse();
        assertThat(InventoryRule.QUANTUM_VULNERABLE.isViolation(Instant.parse("2036-01-01T00:00:00Z")))
                .isTrue();
    }

    @Test
    void documentsEveryRuleWithItsSource() throws IOException {
        String page = Files.readString(Repository.resolve("docs/operate/key-inventory.md"));
        for (InventoryRule rule : InventoryRule.values()) {
            assertThat(page)
                    .contains("| `%s` | `%s` | %s | %s | %s |"
                            .formatted(
                                    rule.policy().id(),
                                    rule.id(),
                                    rule.description(),
                                    rule.lastDay()
                                            .map(day -> "after " + day)
                                            .orElse(rule.isViolation(Instant.EPOCH) ? "always" : "never"),
                                    rule.source()));
        }
    }
}
