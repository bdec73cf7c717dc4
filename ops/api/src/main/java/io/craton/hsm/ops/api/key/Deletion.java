package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.Warning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests that destroy keys and objects. */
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
}
