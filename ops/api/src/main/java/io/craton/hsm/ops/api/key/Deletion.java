package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.Warning;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests that destroy keys and objects, and bring them back. */
public interface Deletion {
    /**
     * Destroys the selected version of a key, with its public key and certificates.
     *
     * @param allVersions destroys the other versions too
     */
    record Destroy(@Nullable Boolean allVersions) implements AuditedRequest {}

    /**
     * Destroys all versions of a key after a waiting period.
     *
     * @param after a period, such as {@code 30d}
     */
    record Schedule(String after) implements AuditedRequest {}

    /** @param with the handles of further objects to destroy, such as a key's public key, separated by commas */
    record DestroyObjects(@Nullable String with) implements AuditedRequest {}

    /** @param objects the handles of the objects that are gone */
    record Destroyed(List<String> objects, List<Warning> warnings, String words) implements HasMessage {}

    /** @param label matches the whole name */
    record Search(
            @Nullable String label,
            @Nullable String cursor,
            @Nullable Integer limit) {}

    /**
     * A page of what can be brought back, in the order of its creation.
     *
     * @param keptDays for how long the token keeps what is deleted from now on
     * @param next the cursor of the next page; absent on the last
     */
    record DeletedList(
            String token,
            int keptDays,
            List<DeletedKey> keys,
            @Nullable String next) {}

    /**
     * A key, secret, version or single object that one request has deleted.
     *
     * @param key its handle
     * @param what for example {@code EC P-256 private key}
     * @param objects how many objects come back with it, including itself
     * @param erasedAt when it will be gone for good
     */
    record DeletedKey(
            String key, String name, String what, int objects, Instant deletedAt, String deletedBy, Instant erasedAt) {}

    /** @param label a new name, if another key has taken the former one */
    record Undelete(@Nullable String label) implements AuditedRequest {}
}
