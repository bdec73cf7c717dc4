package io.craton.hsm.ops.route;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;

/** Who may call a route. */
public sealed interface Access {
    /** Anyone who can reach the listener; no sign-in is required. */
    enum Open implements Access {
        OPEN
    }

    /** Operators with the permission. */
    record Needs(Permission permission) implements Access {}

    static Access of(AdminOperation operation) {
        return operation.permission().<Access>map(Needs::new).orElse(Open.OPEN);
    }
}
