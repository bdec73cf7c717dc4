package io.craton.hsm.ops.console.page;

import io.craton.hsm.ops.api.inventory.InventoryPage;
import io.craton.hsm.ops.api.inventory.InventorySummary;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The findings of an inventory so far, without its keys. Immutable.
 *
 * @param filter the policy and the slot
 * @param firstCursors for each finding, the cursor of the first page that has it
 * @param next the cursor to continue from, which is "" at the start; absent at the end
 */
public record InventoryTotals(
        Map<String, String> filter,
        InventorySummary summary,
        Map<String, String> firstCursors,
        Optional<String> next,
        @Nullable Instant checkedAt) {
    public static InventoryTotals of(Map<String, String> filter) {
        return new InventoryTotals(Map.copyOf(filter), new InventorySummary(), Map.of(), Optional.of(""), null);
    }

    /** @param page the one at {@link #next} */
    public InventoryTotals plus(InventoryPage page) {
        InventorySummary more = summary.copy();
        more.add(page);
        Map<String, String> cursors = new HashMap<>(firstCursors);
        more.broken().forEach(rule -> cursors.putIfAbsent(rule.rule(), next.orElseThrow()));
        return new InventoryTotals(filter, more, cursors, Optional.ofNullable(page.next()), page.checkedAt());
    }

    /** The URL of this inventory with one more parameter. */
    public String link(String name, String value) {
        return ListUrls.with("/inventory", filter, name, value);
    }

    /** The URL of the first keys with this finding. */
    public String linkTo(String rule) {
        String cursor = firstCursors.getOrDefault(rule, "");
        return cursor.isEmpty() ? link("finding", rule) : link("cursor", cursor) + "&finding=" + rule;
    }
}
