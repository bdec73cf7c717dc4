package io.craton.hsm.auth;

import io.craton.hsm.core.admin.Permission;
import java.util.Set;

/** A signed-in operator. */
public record Operator(OperatorId id, Set<Role> roles, SecondFactorUse secondFactor, Membership groups) {
    /** Whether a second factor was used at sign-in. */
    public enum SecondFactorUse {
        /** No role requires one, and none is enrolled. */
        NOT_REQUIRED,
        /** A code was accepted. */
        SHOWN,
        /** The break-glass account has no second factor. Using it raises an alert. */
        EXEMPT
    }

    public Operator {
        roles = Set.copyOf(roles);
    }

    /** An operator whose groups are not known. */
    public Operator(OperatorId id, Set<Role> roles, SecondFactorUse secondFactor) {
        this(id, roles, secondFactor, Membership.UNKNOWN);
    }

    public boolean may(Permission permission) {
        return PermissionTable.allows(roles, permission);
    }
}
