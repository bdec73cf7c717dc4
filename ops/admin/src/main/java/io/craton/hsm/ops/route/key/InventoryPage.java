package io.craton.hsm.ops.route.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.audit.ObjectName;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.usage.UseCount;
import io.craton.hsm.formats.inventory.InventoryRule;
import io.craton.hsm.formats.inventory.KeyStrength;
import io.craton.hsm.keys.KeyWords;
import io.craton.hsm.keys.TokenObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A page of the key inventory, in the order of slots and keys. Times are in ISO 8601.
 *
 * @param checkedAt the cluster time
 * @param rules the rules of the selected policies
 * @param unavailableSlots the slots of this page that did not answer; some or all of their keys are missing
 * @param next the cursor of the next page; absent on the last. A page may be short without being the last.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record InventoryPage(
        String cluster,
        String checkedAt,
        List<InventoryCheck> rules,
        List<InventoryKey> keys,
        List<Integer> unavailableSlots,
        @Nullable String next) {

    /**
     * @param severity {@code warning} or {@code violation}
     * @param lastDay the last day on which it is a warning
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record InventoryCheck(
            String rule,
            String policy,
            String severity,
            String description,
            @Nullable String lastDay,
            String source) {
        static InventoryCheck of(InventoryRule rule, Instant now) {
            return new InventoryCheck(
                    rule.id(),
                    rule.policy().id(),
                    rule.isViolation(now) ? "violation" : "warning",
                    rule.description(),
                    rule.lastDay().map(LocalDate::toString).orElse(null),
                    rule.source());
        }
    }

    /**
     * @param kind {@code key-pair}, {@code private-key}, {@code public-key} or {@code secret-key}. It is {@code locked}
     *     for a private object of a token without a login, which has no label or algorithm and is not checked.
     * @param size in bits; absent if a parameter set determines it
     * @param quantumCategory NIST's category from 1 to 5; 0 if a quantum computer breaks the key
     * @param createdAt absent if the key is older than the statistics
     * @param findings the rules that the key does not meet
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record InventoryKey(
            int slot,
            String token,
            String key,
            String label,
            String kind,
            @Nullable String keyType,
            String algorithm,
            @Nullable Integer size,
            @Nullable Integer securityBits,
            @Nullable Integer quantumCategory,
            List<String> usages,
            String state,
            int version,
            @Nullable String createdAt,
            @Nullable Long ageDays,
            @Nullable String lastUsedAt,
            long uses,
            @Nullable String nextRotationAt,
            List<String> findings) {

        static InventoryKey of(
                int slot,
                String token,
                Key whole,
                Key.Version summary,
                List<InventoryRule> rules,
                InventoryRule.Limits limits) {
            Attributes attributes = summary.main().attributes();
            Optional<KeyStrength> strength = attributes.keyType().map(type -> KeyStrength.of(type, attributes));
            InventoryRule.Key key = new InventoryRule.Key(
                    attributes,
                    summary.totals().created().map(it -> instant(it.atMillis())),
                    summary.totals().used().map(it -> instant(it.last().atMillis())),
                    whole.schedule()
                            .filter(_ -> summary.stage() == Key.Stage.CURRENT)
                            .map(it -> instant(it.dueMillis())));
            boolean isChecked = !summary.isLocked()
                    && summary.state() != KeyState.DEACTIVATED
                    && summary.state() != KeyState.COMPROMISED;
            return new InventoryKey(
                    slot,
                    token,
                    KeyWords.handle(summary.handle()),
                    ObjectName.of(attributes).label(),
                    kind(summary),
                    attributes.keyType().map(KeyWords::word).orElse(null),
                    attributes.keyType().map(_ -> KeySpec.describe(attributes)).orElse(""),
                    strength.map(KeyStrength::sizeBits).filter(bits -> bits > 0).orElse(null),
                    strength.map(KeyStrength::securityBits).orElse(null),
                    strength.map(KeyStrength::quantumCategory).orElse(null),
                    TokenObject.of(summary.main()).usages(),
                    summary.isLocked() && summary.state() == KeyState.ACTIVE
                            ? "unknown"
                            : summary.state().word(),
                    summary.number(),
                    key.created().map(Instant::toString).orElse(null),
                    key.created()
                            .map(it -> Math.max(
                                    0, Duration.between(it, limits.now()).toDays()))
                            .orElse(null),
                    key.lastUsed().map(Instant::toString).orElse(null),
                    summary.totals().used().map(UseCount::uses).orElse(0L),
                    key.rotationDue().map(Instant::toString).orElse(null),
                    rules.stream()
                            .filter(rule -> isChecked && rule.matches(key, limits))
                            .map(InventoryRule::id)
                            .toList());
        }

        private static String kind(Key.Version key) {
            return key.main()
                    .attributes()
                    .objectClass()
                    .map(it -> it == ObjectClass.PRIVATE_KEY
                                    && key.first(ObjectClass.PUBLIC_KEY).isPresent()
                            ? "key-pair"
                            : KeyWords.word(it))
                    .orElse("locked");
        }

        private static Instant instant(long millis) {
            return Instant.ofEpochSecond(millis / 1_000);
        }
    }
}
