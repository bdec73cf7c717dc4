package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.TagNotation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One version of a key, with its public key and certificates.
 *
 * @param key the handle of the main object
 * @param kind one of {@link #KINDS}, or another class of object
 * @param name the same in all versions
 * @param versions how many versions the key has
 * @param label the name, with a suffix such as {@code .v1} unless this version is current
 * @param id hexadecimal
 * @param algorithm for example {@code RSA 3072}; empty for an object that is not a key
 * @param usages what any of its objects may be used for
 * @param extractable {@code plain} or {@code wrapped} if a private or secret key can leave the token
 * @param state absent for an active object that is not a key
 * @param availability whether it can work now, which depends on more than the state
 * @param deletionAt when the key will be destroyed with all its versions
 * @param tags those of the current version, by name
 * @param certifiedUntil the day in UTC on which its last certificate expires; in lists, only for the current version
 * @param uses the number of successful operations with any of its objects
 */
public record KeyEntry(
        String key,
        String kind,
        String name,
        int version,
        int versions,
        String label,
        String id,
        @Nullable String keyType,
        String algorithm,
        List<String> usages,
        @Nullable String extractable,
        @Nullable KeyState state,
        AvailabilityView availability,
        @Nullable String validFrom,
        @Nullable String validUntil,
        @Nullable Instant deletionAt,
        Map<String, String> tags,
        int certificates,
        @Nullable String certifiedUntil,
        @Nullable Instant createdAt,
        @Nullable String createdBy,
        @Nullable Instant lastUsedAt,
        @Nullable String lastUsedBy,
        long uses) {

    /** The kinds that a list can be filtered by. */
    public static final List<String> KINDS = List.of(
            "key-pair", "private-key", "public-key", "secret-key", "certificate", "data", "alias", "pending-import");

    /** The tags as people write them; empty if the key has none. */
    public String tagsInWords() {
        return TagNotation.text(tags);
    }
}
