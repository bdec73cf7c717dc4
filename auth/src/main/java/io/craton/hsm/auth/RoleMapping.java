package io.craton.hsm.auth;

import io.craton.hsm.core.Octets;
import java.util.Collection;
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

    private final Map<String, Roles> rolesByGroup;

    private final Map<Octets, Roles> rolesByDigest = new HashMap<>();
    private final Map<String, Roles> rolesByName;

    /** @param rolesByGroup in the spelling that the provider returns */
    public RoleMapping(Map<String, Roles> rolesByGroup, Map<String, Roles> rolesByName) {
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
        Map<String, Roles> checked = new TreeMap<>();
        entries.forEach((group, roles) -> {
            if (group.isBlank() || roles.isEmpty()) {
                throw new IllegalArgumentException("roles: the group '" + group + "' has no roles or an empty name");
            }
            if (checked.put(canonical.apply(group), Roles.of(roles)) != null) {
                throw new IllegalArgumentException("roles: the group '" + group + "' is listed twice");
            }
        });
        return new RoleMapping(checked, Map.of());
    }

    public static RoleMapping of(Map<String, Set<Role>> entries) {
        return of(entries, UnaryOperator.identity());
    }

    /** The roles of a member of {@code groups}. Empty if no group is mapped; the sign-in is then refused. */
    public Roles rolesOf(Collection<String> groups) {
        return sum(groups, rolesByGroup);
    }

    /** The roles of the operator and of their groups. */
    public Roles rolesOf(Identity identity) {
        return rolesOf(identity.groups())
                .plus(rolesByName.getOrDefault(identity.id().name(), Roles.NONE));
    }

    /** The roles of a signed-in operator and of the groups that were recorded at sign-in. */
    public Roles rolesOf(OperatorId operator, Membership groups) {
        return sum(groups.digests(), rolesByDigest).plus(rolesByName.getOrDefault(operator.name(), Roles.NONE));
    }

    private static <G> Roles sum(Collection<G> groups, Map<G, Roles> roles) {
        return groups.stream().filter(roles::containsKey).map(roles::get).reduce(Roles.NONE, Roles::plus);
    }
}
