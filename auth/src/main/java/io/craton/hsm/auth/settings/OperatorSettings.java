package io.craton.hsm.auth.settings;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.ldap.LdapSettings;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Permission;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Who may sign in, with which roles, and which changes need approval. Immutable.
 *
 * @param revision 0 for the settings of a configuration file, {@link #IMPORTED} after the import, then one more for
 *     each change
 * @param importedDigest identifies the settings that were imported; empty if there were none
 * @param approvals the number of approvers, by operation ID
 */
public record OperatorSettings(
        long revision,
        Octets importedDigest,
        SignInPolicy policy,
        PSortedMap<String, ProviderDefinition> providers,
        PSortedMap<Assignee, Set<Role>> roles,
        PSortedMap<String, Integer> approvals) {
    public static final long IMPORTED = 1;
    public static final int MAX_PROVIDERS = 16;
    public static final int MAX_ASSIGNMENTS = 2_048;

    public static final OperatorSettings BLANK = new OperatorSettings(
            0, Octets.EMPTY, SignInPolicy.DEFAULT, TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

    /** The only event. The settings are small and rarely change, so each event holds all of them. */
    public record Replaced(OperatorSettings settings) {}

    public OperatorSettings with(SignInPolicy changed) {
        return new OperatorSettings(revision, importedDigest, changed, providers, roles, approvals);
    }

    public OperatorSettings with(ProviderDefinition provider) {
        return new OperatorSettings(
                revision, importedDigest, policy, providers.plus(provider.name(), provider), roles, approvals);
    }

    /** Also removes the provider's role assignments, so that a later provider of that name does not inherit them. */
    public OperatorSettings withoutProvider(String name) {
        return new OperatorSettings(
                revision,
                importedDigest,
                policy,
                providers.minus(name),
                roles.minusAll(rolesAt(name).keySet()),
                approvals);
    }

    /** Replaces the roles of an assignee; no roles remove the assignment. */
    public OperatorSettings withRoles(Assignee assignee, Set<Role> changed) {
        return new OperatorSettings(
                revision,
                importedDigest,
                policy,
                providers,
                changed.isEmpty() ? roles.minus(assignee) : roles.plus(assignee, Set.copyOf(changed)),
                approvals);
    }

    /** @param approvers 0 removes the rule */
    public OperatorSettings withApprovers(AdminOperation operation, int approvers) {
        return new OperatorSettings(
                revision,
                importedDigest,
                policy,
                providers,
                roles,
                approvers == 0 ? approvals.minus(operation.id()) : approvals.plus(operation.id(), approvers));
    }

    /** These settings as the revision after the current one. */
    public OperatorSettings next() {
        return new OperatorSettings(revision + 1, importedDigest, policy, providers, roles, approvals);
    }

    public OperatorSettings importedAs(Octets digest) {
        return new OperatorSettings(IMPORTED, digest, policy, providers, roles, approvals);
    }

    public Optional<ProviderDefinition> provider(String name) {
        return Optional.ofNullable(providers.get(name));
    }

    /** Whether roles can be assigned to the operators of this provider. */
    public boolean hasProvider(String name) {
        return name.equals(OperatorId.CERTIFICATE) || providers.containsKey(name);
    }

    /**
     * The group in the spelling in which its provider's groups are compared.
     *
     * @throws IllegalArgumentException if it cannot be a group of that provider
     */
    public Assignee group(String provider, String group) {
        if (provider.equals(OperatorId.CERTIFICATE)
                && revision > 0
                && !group.matches("(?s)(ou|subject)=.+")
                && rolesOf(new Assignee(provider, Assignee.Kind.GROUP, group)).isEmpty()) {
            throw new IllegalArgumentException("a group of certificates has the form ou=NAME or subject=DN");
        }
        boolean isDn = provider(provider)
                .filter(it -> it.kind() == ProviderDefinition.Kind.LDAP)
                .isPresent();
        return new Assignee(provider, Assignee.Kind.GROUP, isDn ? LdapSettings.canonicalGroup(group) : group);
    }

    public Set<Role> rolesOf(Assignee assignee) {
        return roles.getOrDefault(assignee, Set.of());
    }

    /** The assignments of one provider, in order. */
    public Map<Assignee, Set<Role>> rolesAt(String provider) {
        Map<Assignee, Set<Role>> found = new TreeMap<>(roles);
        found.keySet().removeIf(assignee -> !assignee.provider().equals(provider));
        return found;
    }

    /** The number of approvals that an operation needs; 0 if it has no rule. */
    public int approvers(AdminOperation operation) {
        return approvals.getOrDefault(operation.id(), 0);
    }

    /** The number of approvals of the strictest rule. */
    public int mostApprovers() {
        return approvals.values().stream().mapToInt(Integer::intValue).max().orElse(0);
    }

    /** Whether any group or operator has the permission. */
    public boolean grants(Permission permission) {
        return roles.values().stream().anyMatch(given -> PermissionTable.allows(given, permission));
    }

    /**
     * An upper bound on the number of people who could approve an operation that requires {@code permission}. A person
     * can be in every group of a provider, and the size of a group is unknown.
     */
    public long possibleApprovers(Permission permission) {
        Set<String> permitted = roles.entrySet().stream()
                .filter(entry -> PermissionTable.allows(entry.getValue(), permission))
                .map(entry -> entry.getKey().provider())
                .collect(Collectors.toSet());
        return roles.entrySet().stream()
                .filter(entry -> permitted.contains(entry.getKey().provider())
                        && entry.getValue().contains(Role.APPROVER))
                .mapToLong(entry -> entry.getKey().isOnePerson() ? 1 : ApprovalLimits.MAX_APPROVERS)
                .sum();
    }
}
