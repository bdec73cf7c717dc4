package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPage;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.formats.inventory.InventoryRule;
import io.craton.hsm.formats.inventory.KeyStrength;
import io.craton.hsm.keys.KeyDescription;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.ops.api.inventory.InventoryPage.InventoryCheck;
import io.craton.hsm.ops.api.inventory.InventoryPage.InventoryKey;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Turns rules and keys into the records of the inventory. */
final class InventoryRecords {
    private InventoryRecords() {}

    static InventoryCheck check(InventoryRule rule, Instant now) {
        return new InventoryCheck(
                rule.id(),
                rule.policy().id(),
                rule.isViolation(now) ? "violation" : "warning",
                rule.description(),
                rule.lastDay().map(LocalDate::toString).orElse(null),
                rule.source());
    }

    static InventoryKey key(
            KeyService keys,
            KeyPage page,
            Key whole,
            Key.Version summary,
            List<InventoryRule> rules,
            InventoryRule.Limits limits) {
        Attributes attributes = summary.main().attributes();
        Optional<KeyStrength> strength = attributes.keyType().map(type -> KeyStrength.of(type, attributes));
        InventoryRule.Key key = new InventoryRule.Key(
                whole.withMechanisms(summary),
                summary.totals().created().map(it -> instant(it.atMillis())),
                summary.totals().used().map(it -> instant(it.last().atMillis())),
                whole.schedule()
                        .filter(_ -> summary.stage() == Key.Stage.CURRENT)
                        .map(it -> instant(it.dueMillis())));
        boolean isChecked = !summary.isLocked()
                && summary.state() != KeyState.DEACTIVATED
                && summary.state() != KeyState.COMPROMISED;
        return new InventoryKey(
                keys.slot().value(),
                page.token(),
                page.device()
                        .filter(_ -> !summary.main().is(ObjectClass.PUBLIC_KEY))
                        .map(DeviceBinding::name)
                        .orElse(null),
                KeyWording.handle(summary.handle()),
                KeyWording.handle(whole.current().handle()),
                ObjectName.of(attributes).label(),
                kind(summary),
                attributes.keyType().map(KeyWording::word).orElse(null),
                attributes.keyType().map(_ -> KeySpec.describe(attributes)).orElse(""),
                strength.map(KeyStrength::sizeBits).filter(bits -> bits > 0).orElse(null),
                strength.map(KeyStrength::securityBits).orElse(null),
                strength.map(KeyStrength::quantumCategory).orElse(null),
                TokenObject.of(summary.main()).usages(),
                new KeyDescription(summary).extractable().orElse(null),
                summary.isLocked() && summary.state() == KeyState.ACTIVE
                        ? "unknown"
                        : summary.state().word(),
                KeyRecords.availability(keys, whole, summary),
                summary.number(),
                key.created().orElse(null),
                key.created()
                        .map(it ->
                                Math.max(0, Duration.between(it, limits.now()).toDays()))
                        .orElse(null),
                key.lastUsed().orElse(null),
                summary.totals().used().map(UseTally::uses).orElse(0L),
                key.rotationDue().orElse(null),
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
                        : KeyWording.word(it))
                .orElse("locked");
    }

    private static Instant instant(long millis) {
        return Instant.ofEpochSecond(millis / 1_000);
    }
}
