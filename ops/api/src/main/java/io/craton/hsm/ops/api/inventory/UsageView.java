package io.craton.hsm.ops.api.inventory;

import io.craton.hsm.core.Wording;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The busiest keys and their users in all tokens.
 *
 * @param since the start of the first day that is counted
 * @param unavailableSlots slots whose tokens did not answer, and are therefore missing
 */
public record UsageView(
        Instant since, List<BusyKey> keys, List<BusyUser> applications, List<Integer> unavailableSlots) {
    /** @param label absent for a private key while nobody is logged in to its token */
    public record BusyKey(
            int slot,
            String token,
            String key,
            @Nullable String label,
            long uses,
            Instant lastUsedAt,
            String lastUsedBy) {
        /** The label, or else what is known. */
        public String title() {
            return label == null || label.isEmpty() ? "Key " + Wording.key("", "", key, label == null) : label;
        }
    }

    /** @param kind {@code application} or {@code operator} */
    public record BusyUser(String name, String kind, long uses) {}
}
