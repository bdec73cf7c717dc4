package io.craton.hsm.auth;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.id.SlotSet;
import java.util.Set;

/** A signed-in operator. */
public record Operator(OperatorId id, Roles held, SecondFactorUse secondFactor, Membership groups) {
    /** Whether a second factor was used at sign-in. */
    public enum SecondFactorUse {
        /** No role requires one, and none is enrolled. */
        NOT_REQUIRED,
        /** A code was accepted. */
        SHOWN,
        /** The break-glass account has no second factor. Using it raises an alert. */
        EXEMPT
    }

    /**
     * An operator as a session records them: with the names of their roles only. If the session knows their groups, the
     * roles allow nothing until {@code AccessRules} has looked up their tokens.
     */
    public Operator(OperatorId id, Set<Role> roles, SecondFactorUse secondFactor, Membership groups) {
        this(id, Roles.of(roles, groups.revision() == 0 ? SlotSet.ALL : SlotSet.NONE), secondFactor, groups);
    }

    /** An operator whose groups are not known, and whose roles cover the whole cluster. */
    public Operator(OperatorId id, Set<Role> roles, SecondFactorUse secondFactor) {
        this(id, roles, secondFactor, Membership.UNKNOWN);
    }

    /** The names of the roles, including those that are limited to tokens. */
    public Set<Role> roles() {
        return held.names();
    }

    /** Whether the operator has the permission in the whole cluster. */
    public boolean may(Permission permission) {
        return held.tokensWith(permission).isAll();
    }

    /** The tokens for which the operator may call an operation. */
    public SlotSet tokensFor(AdminOperation operation) {
        return held.tokensFor(operation);
    }

    /** Whether the operator may call an operation for at least one token. */
    public boolean may(AdminOperation operation) {
        return !tokensFor(operation).isEmpty();
    }

    /** Whether the operator may make a call that concerns these tokens. */
    public boolean may(AdminOperation operation, SlotSet tokens) {
        return may(operation) && tokensFor(operation).hasAll(tokens);
    }

    /** The message for an operator whose call is not allowed. It does not say whether another team's token exists. */
    public String denial(AdminOperation operation) {
        Permission permission = operation.permission().orElseThrow();
        if (held.tokensWith(permission).isEmpty()) {
            return PermissionTable.denial(permission);
        }
        return operation.isForTeams()
                ? "Permission denied: this reaches beyond your tokens, which 'craton-admin token list' shows."
                : "Permission denied: your role is limited to tokens, and this needs a role for the whole cluster.";
    }
}
