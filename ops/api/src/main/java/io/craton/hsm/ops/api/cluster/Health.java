package io.craton.hsm.ops.api.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;

/**
 * The result of a health check. Its HTTP status is 200 if it has passed, and otherwise 503.
 *
 * @param words the reason, in one line
 */
public record Health(boolean ok, String words) {
    /** @param check one of the operations {@code health.*} */
    public static Endpoint<Empty, Health> endpoint(AdminOperation check) {
        return new Endpoint<>(check, Empty.class, Health.class);
    }
}
