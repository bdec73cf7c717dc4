package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.ops.api.Warning;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a key.
 *
 * @param versions oldest first
 * @param schedule absent if the key has none
 * @param rotationWarning to show before a rotation; absent unless it can keep applications from decrypting
 */
public record VersionList(
        List<VersionEntry> versions,
        @Nullable ScheduleEntry schedule,
        @Nullable Warning rotationWarning) {
    /**
     * @param activeUntil the end of its overlap or its end date, while it is active
     */
    public record VersionEntry(
            int version,
            String key,
            String label,
            String id,
            Key.Stage stage,
            KeyState state,
            AvailabilityView availability,
            boolean hasCertificate,
            @Nullable Instant createdAt,
            @Nullable Instant activeUntil,
            @Nullable Instant lastUsedAt) {}

    /** @param staged whether every new version waits for an operator */
    public record ScheduleEntry(String every, String overlap, boolean staged, Instant nextAt) {}
}
