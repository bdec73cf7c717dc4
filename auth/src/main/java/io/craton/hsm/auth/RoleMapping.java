package io.craton.hsm.auth;

import io.craton.hsm.core.Octets;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Maps groups, claims and operators to roles. It is an allow-list of exact names, without patterns or a default role. Immutable.
 */
public final class RoleMapping {
    public static final int MAX_ENTRIES = 1_024;

    private final Map<String, Set<Role>> rolesByGroup;

    private final Map<Octets, Set<Role>> rolesByDigest = new HashMap<>();
    private final Map<String, Set<Role>> rolesByName;

    /** @param rolesByGroup in the spelling that the provider returns */
    public RoleMapping(Map<String, Set<Role>> rolesByGroup, Map<String, Set<Role>> rolesByName) {
        this.rolesByGroup = Map.copyOf(rolesByGroup);
        this.rolesByName = Map.copyOf(rolesByName);
        rolesByGroup.forEach((group, roles) -> rolesByDigest.put(Membership.digest(group), roles));
    }

    /**
     * Keys are normalized with {@code canonical}, because directory names have several spellings.
     *
     * @throws IllegalArgumentException if the mapping is empty, an entry has no role, or two keys are equal after
     *     normalization
     */
    public static RoleMapping of(Map<String, Set<Role>> entries, UnaryOperator<String> canonical) {
        if (entries.isEmpty() || entries.size() > MAX_ENTRIES) {
            throw new IllegalArgumentException(
                    "roles: expected 1 to " + MAX_ENTRIES + " groups, found " + entries.size());
        }
        Map<String, Set<Role>> checked = new TreeMap<>();
        entries.forEach((group, roles) -> {
            if (group.isBlank() || roles.isEmpty()) {
                throw new IllegalArgumentException("roles: the group '" + group + "' has no roles or an empty name");
            }
            if (checked.put(canonical.apply(group), Set.copyOf(roles)) != null) {
                throw new IllegalArgumentException("roles: the group '" + group + "' is listed twice");
            }
        });
        return new RoleMapping(checked, Map.of());
    }

    public static RoleMapping of(Map<String, Set<Role>> entries) {
        return of(entries, UnaryOperator.identity());
    }

    /** The roles of a member of {@code groups}. Empty if no group is mapped; the sign-in is then refused. */
    public Set<Role> rolesOf(Collection<String> groups) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        groups.forEach(group -> roles.addAll(rolesByGroup.getOrDefault(group, Set.of())));
        return roles;
    }

    /** The roles of the operator and of their groups. */
    public Set<Role> rolesOf(Identity identity) {
        Set<Role> roles = rolesOf(identity.groups());
        roles.addAll(rolesByName.getOrDefault(identity.id().name(), Set.of()));
        return roles;
    }

    /** The roles of a signed-in operator and of the groups that were recorded at sign-in. */
    public Set<Role> rolesOf(OperatorId operator, Membership groups) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        roles.addAll(rolesByName.getOrDefault(operator.name(), Set.of()));
        groups.digests().forEach(group -> roles.addAll(rolesByDigest.getOrDefault(group, Set.of())));
        return roles;
    }
}
