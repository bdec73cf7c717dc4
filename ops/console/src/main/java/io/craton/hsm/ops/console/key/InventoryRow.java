package io.craton.hsm.ops.console.key;

import io.craton.hsm.ops.api.inventory.InventoryPage.InventoryKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One key of the inventory, which checks each version separately.
 *
 * @param versions oldest first, and never empty
 */
public record InventoryRow(List<InventoryKey> versions) {
    static List<InventoryRow> of(List<InventoryKey> versions) {
        return versions.stream()
                .collect(Collectors.groupingBy(
                        it -> it.slot() + ":" + it.currentKey(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(InventoryRow::new)
                .toList();
    }

    public InventoryKey current() {
        return versions.stream()
                .filter(it -> it.key().equals(it.currentKey()))
                .findFirst()
                .orElseGet(versions::getLast);
    }

    /** The findings of all versions. */
    public List<String> findings() {
        return versions.stream()
                .flatMap(it -> it.findings().stream())
                .distinct()
                .toList();
    }

    /** The last use of any version; null if there was none. */
    public @Nullable Instant lastUsedAt() {
        return versions.stream()
                .map(InventoryKey::lastUsedAt)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(null);
    }
}
