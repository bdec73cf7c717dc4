package io.craton.hsm.ops.api.key;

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
        @Nullable String rotationWarning) {
    /**
     * @param stage {@code staged}, {@code current} or {@code previous}
     * @param activeUntil the end of its overlap or its end date, while it is active
     */
    public record VersionEntry(
            int version,
            String key,
            String label,
            String id,
            String stage,
            String state,
            AvailabilityView availability,
            boolean hasCertificate,
            @Nullable Instant createdAt,
            @Nullable Instant activeUntil,
            @Nullable Instant lastUsedAt) {}

    /** @param staged whether every new version waits for an operator */
    public record ScheduleEntry(String every, String overlap, boolean staged, Instant nextAt) {}
}
