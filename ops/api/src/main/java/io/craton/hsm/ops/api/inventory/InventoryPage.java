package io.craton.hsm.ops.api.inventory;

import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.api.key.AvailabilityView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the key inventory, in the order of slots and keys.
 *
 * @param checkedAt the cluster time
 * @param rules the rules of the selected policies
 * @param unavailableSlots the slots of this page that did not answer; some or all of their keys are missing
 * @param next the cursor of the next page; absent on the last. A page may be short without being the last.
 */
public record InventoryPage(
        String cluster,
        Instant checkedAt,
        List<InventoryCheck> rules,
        List<InventoryKey> keys,
        List<Integer> unavailableSlots,
        @Nullable String next) {

    /**
     * @param severity {@code warning} or {@code violation}
     * @param lastDay the last day on which it is a warning
     */
    public record InventoryCheck(
            String rule,
            String policy,
            String severity,
            String description,
            @Nullable String lastDay,
            String source) {}

    /**
     * @param device keeps the private or secret key; absent if the cluster does
     * @param currentKey the handle of the current version, which is the same for all versions of a key
     * @param kind {@code key-pair}, {@code private-key}, {@code public-key} or {@code secret-key}. It is {@code locked}
     *     for a private object of a token without a login, which has no label or algorithm and is not checked.
     * @param size in bits; absent if a parameter set determines it
     * @param quantumCategory NIST's category from 1 to 5; 0 if a quantum computer breaks the key
     * @param extractable {@code plain} or {@code wrapped} if a private or secret key can leave the token
     * @param createdAt absent if the key is older than the statistics
     * @param findings the rules that the key does not meet
     */
    public record InventoryKey(
            int slot,
            String token,
            @Nullable String device,
            String key,
            String currentKey,
            String label,
            String kind,
            @Nullable String keyType,
            String algorithm,
            @Nullable Integer size,
            @Nullable Integer securityBits,
            @Nullable Integer quantumCategory,
            List<String> usages,
            @Nullable String extractable,
            String state,
            AvailabilityView availability,
            int version,
            @Nullable Instant createdAt,
            @Nullable Long ageDays,
            @Nullable Instant lastUsedAt,
            long uses,
            @Nullable Instant nextRotationAt,
            List<String> findings) {

        /** Whether its label and algorithm are sealed. */
        public boolean locked() {
            return kind.equals("locked");
        }

        /** The label, or else what is known. */
        public String title() {
            return label.isEmpty() ? "Key " + Wording.key("", "", key, locked()) : label;
        }
    }

    /** This page and the following one as a single page. */
    public InventoryPage plus(InventoryPage page) {
        return new InventoryPage(
                cluster,
                checkedAt,
                rules,
                joined(keys, page.keys),
                joined(unavailableSlots, page.unavailableSlots),
                page.next);
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
