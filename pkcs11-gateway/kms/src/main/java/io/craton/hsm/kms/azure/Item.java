package io.craton.hsm.kms.azure;

import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.key.ScheduledDeletion;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.keys.use.VersionDetails;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A version of a key or secret in a response. Times are seconds since the epoch. The text form omits the value.
 *
 * @param availability not in Azure's API; present only if something restricts the version. It is outside the attributes,
 *     which tools write back.
 */
record Item(
        @Nullable WebKey key,
        @Nullable String kid,
        @Nullable String id,
        @Nullable String value,
        @Nullable String contentType,
        Shown attributes,
        Map<String, String> tags,
        @Nullable String recoveryId,
        @Nullable Long deletedDate,
        @Nullable Long scheduledPurgeDate,
        @Nullable String availability) {
    /** How long a deleted item can be recovered. This is Azure's default. */
    static final Duration RETENTION = Duration.ofDays(90);

    record Shown(
            boolean enabled,
            @Nullable Long nbf,
            @Nullable Long exp,
            long created,
            long updated,
            long recoverableDays,
            String recoveryLevel) {
        /** The period is what both the constraints and the dates of the state allow. */
        static Shown of(VersionDetails details, Availability now) {
            VersionConstraints constraints = details.version().constraints();
            KeyValidity validity = details.version().status().validity();
            return new Shown(
                    isEnabled(now),
                    seconds(Math.max(constraints.notBeforeMillis(), validity.startMillis())),
                    seconds(Math.min(constraints.expiresMillis(), validity.endMillis())),
                    details.createdSeconds(),
                    details.createdSeconds(),
                    RETENTION.toDays(),
                    "Recoverable+Purgeable");
        }
    }

    /**
     * Tools write this setting back, so it shows only holds: a passing reason would stay as one. A deleted item shows what
     * it will be after its recovery.
     */
    static boolean isEnabled(Availability now) {
        return now.obstacles().stream().noneMatch(it -> it.isHold() && it != Obstacle.PENDING_DELETION);
    }

    /** With the public key, and without the value of a secret. */
    static Item of(AzureCall call, Key key, VersionDetails details) {
        return of(
                call,
                key,
                details,
                call.url(key, details),
                call.kind() == ItemKind.KEY ? WebKey.of(call, key, details) : null);
    }

    static Item listed(AzureCall call, Key key, VersionDetails details, String url) {
        return of(call, key, details, url, null);
    }

    private static Item of(AzureCall call, Key key, VersionDetails details, String url, @Nullable WebKey webKey) {
        boolean isKey = call.kind() == ItemKind.KEY;
        Availability now = call.keys().availability(details.version());
        Optional<ScheduledDeletion> deletion = key.deletion().filter(_ -> key.isSoftDeleted());
        return new Item(
                webKey,
                isKey && webKey == null ? url : null,
                isKey ? null : url,
                null,
                Optional.of(details.contentType()).filter(it -> !it.isEmpty()).orElse(null),
                Shown.of(details, now),
                KeyTags.of(details.attributes()),
                deletion.map(_ -> call.recoveryUrl(key)).orElse(null),
                deletion.map(it -> seconds(it.by().atMillis())).orElse(null),
                deletion.map(it -> seconds(it.dueMillis())).orElse(null),
                now.obstacles().isEmpty() ? null : now.inWords());
    }

    private static @Nullable Long seconds(long millis) {
        return millis == Long.MIN_VALUE || millis == Long.MAX_VALUE ? null : TimeUnit.MILLISECONDS.toSeconds(millis);
    }

    Item withValue(String secret) {
        return new Item(
                key,
                kid,
                id,
                secret,
                contentType,
                attributes,
                tags,
                recoveryId,
                deletedDate,
                scheduledPurgeDate,
                availability);
    }

    @Override
    public String toString() {
        return "an item of a vault";
    }
}
