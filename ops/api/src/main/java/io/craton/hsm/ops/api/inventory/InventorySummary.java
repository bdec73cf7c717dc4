package io.craton.hsm.ops.api.inventory;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.inventory.InventoryPage.InventoryCheck;
import io.craton.hsm.ops.api.inventory.InventoryPage.InventoryKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The findings and gaps of the pages of an inventory. It keeps no keys. Not thread-safe. */
public final class InventorySummary {
    private final Map<String, Long> keysByRule = new HashMap<>();
    private final Map<String, Long> lockedByToken = new LinkedHashMap<>();
    private final List<Integer> unavailableSlots = new ArrayList<>();
    private List<InventoryCheck> rules = List.of();
    private long keys;
    private boolean hasMore;

    public static InventorySummary of(InventoryPage page) {
        InventorySummary summary = new InventorySummary();
        summary.add(page);
        return summary;
    }

    public InventorySummary copy() {
        InventorySummary copy = new InventorySummary();
        copy.keysByRule.putAll(keysByRule);
        copy.lockedByToken.putAll(lockedByToken);
        copy.unavailableSlots.addAll(unavailableSlots);
        copy.rules = rules;
        copy.keys = keys;
        copy.hasMore = hasMore;
        return copy;
    }

    public void add(InventoryPage page) {
        rules = page.rules();
        keys += page.keys().size();
        hasMore = page.next() != null;
        unavailableSlots.addAll(page.unavailableSlots());
        for (InventoryKey key : page.keys()) {
            key.findings().forEach(rule -> keysByRule.merge(rule, 1L, Long::sum));
            if (key.locked()) {
                lockedByToken.merge(Wording.token(key.token(), key.slot()), 1L, Long::sum);
            }
        }
    }

    public long keys() {
        return keys;
    }

    public List<Integer> unavailableSlots() {
        return List.copyOf(unavailableSlots);
    }

    public boolean hasLockedKeys() {
        return !lockedByToken.isEmpty();
    }

    /** The number of keys that do not meet a rule. */
    public long count(InventoryCheck rule) {
        return keysByRule.getOrDefault(rule.rule(), 0L);
    }

    /** The rules that some key does not meet. */
    public List<InventoryCheck> broken() {
        return rules.stream().filter(rule -> count(rule) > 0).toList();
    }

    /** Whether any key does not meet a rule of this severity. */
    public boolean hasFinding(String severity) {
        return broken().stream().anyMatch(rule -> rule.severity().equals(severity));
    }

    /** Sentences about the keys that could not be listed or checked; none if the inventory is complete. */
    public List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        if (hasMore) {
            gaps.add("Only the first " + keys + " keys were read. 'craton-admin key inventory' reads all.");
        }
        lockedByToken.forEach((token, count) -> gaps.add("No application is logged in to " + token + ", so "
                + Wording.count(count, "private or secret key") + (count == 1 ? " was" : " were") + " not checked."));
        unavailableSlots.forEach(slot ->
                gaps.add("The keys of " + Wording.token("", slot) + " are missing, because it did not answer."));
        return gaps;
    }
}
