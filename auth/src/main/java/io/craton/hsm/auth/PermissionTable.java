package io.craton.hsm.auth;

import static io.craton.hsm.auth.Role.APPROVER;
import static io.craton.hsm.auth.Role.AUDITOR;
import static io.craton.hsm.auth.Role.CLUSTER_ADMIN;
import static io.craton.hsm.auth.Role.CRYPTO_OFFICER;
import static io.craton.hsm.auth.Role.OPERATOR;
import static io.craton.hsm.auth.Role.SECURITY_OFFICER;

import io.craton.hsm.core.admin.Permission;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The only definition of the permissions of each role. Anything not listed is denied. Duties are separated: a cluster
 * admin cannot manage objects or operators, a crypto officer cannot manage tokens, and an auditor cannot change
 * anything.
 */
public final class PermissionTable {
    private static final Set<Role> EVERYBODY = EnumSet.allOf(Role.class);

    private static final Map<Permission, Set<Role>> ROWS = Map.ofEntries(
            Map.entry(Permission.VIEW_STATUS, EVERYBODY),
            Map.entry(Permission.OPERATE_NODES, EnumSet.of(OPERATOR, CLUSTER_ADMIN)),
            Map.entry(Permission.MAKE_BACKUP, EnumSet.of(OPERATOR, CLUSTER_ADMIN)),
            Map.entry(Permission.EXPIRE_BACKUPS, EnumSet.of(CLUSTER_ADMIN)),
            Map.entry(Permission.CHANGE_CLUSTER_KEY, EnumSet.of(SECURITY_OFFICER)),
            Map.entry(Permission.MANAGE_TOKENS, EnumSet.of(SECURITY_OFFICER)),
            Map.entry(Permission.MANAGE_APPLICATIONS, EnumSet.of(SECURITY_OFFICER)),
            Map.entry(Permission.MANAGE_OBJECTS, EnumSet.of(CRYPTO_OFFICER)),
            Map.entry(Permission.MANAGE_OPERATORS, EnumSet.of(SECURITY_OFFICER)),
            Map.entry(Permission.APPROVE_REQUESTS, EnumSet.of(APPROVER)),
            Map.entry(Permission.READ_AUDIT, EnumSet.of(AUDITOR, SECURITY_OFFICER)),
            Map.entry(Permission.VERIFY_AUDIT, EnumSet.of(AUDITOR)),
            Map.entry(Permission.CHANGE_MEMBERSHIP, EnumSet.of(CLUSTER_ADMIN)),
            Map.entry(Permission.UPGRADE_CLUSTER, EnumSet.of(CLUSTER_ADMIN)));

    private PermissionTable() {}

    /** Whether any of {@code roles} has the permission. */
    public static boolean allows(Set<Role> roles, Permission permission) {
        Set<Role> allowed = ROWS.getOrDefault(permission, Set.of());
        return roles.stream().anyMatch(allowed::contains);
    }

    /** The message for an operator who lacks the permission. It names the roles that have it. */
    public static String denial(Permission permission) {
        return "Permission denied: requires the role " + rolesWith(permission) + ".";
    }

    /** For example "operator or cluster-admin". */
    public static String rolesWith(Permission permission) {
        return ROWS.getOrDefault(permission, Set.of()).stream().map(Role::label).collect(Collectors.joining(" or "));
    }
}
