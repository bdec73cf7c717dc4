package io.craton.hsm.auth.settings;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.ldap.LdapSettings;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.util.EnumSet;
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
 */
public record OperatorSettings(
        long revision,
        Octets importedDigest,
        SignInPolicy policy,
        PSortedMap<String, ProviderDefinition> providers,
        PSortedMap<Assignee, Roles> roles,
        ApprovalRules approvals) {
    public static final long IMPORTED = 1;
    public static final int MAX_PROVIDERS = 16;
    public static final int MAX_ASSIGNMENTS = 2_048;

    public static final OperatorSettings BLANK = new OperatorSettings(
            0, Octets.EMPTY, SignInPolicy.DEFAULT, TreePMap.empty(), TreePMap.empty(), ApprovalRules.STANDARD);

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
    public OperatorSettings withRoles(Assignee assignee, Roles changed) {
        return new OperatorSettings(
                revision,
                importedDigest,
                policy,
                providers,
                changed.isEmpty() ? roles.minus(assignee) : roles.plus(assignee, changed),
                approvals);
    }

    /** Replaces the roles of an assignee by roles that cover the whole cluster. */
    public OperatorSettings withRoles(Assignee assignee, Set<Role> changed) {
        return withRoles(assignee, Roles.of(changed));
    }

    /** Takes a token out of all roles that are limited to it, so that the next token in its slot does not inherit them. */
    public OperatorSettings withoutRolesIn(SlotId token) {
        Roles removed = Roles.of(EnumSet.allOf(Role.class), SlotSet.of(token));
        OperatorSettings next = this;
        for (Map.Entry<Assignee, Roles> entry : roles.entrySet()) {
            next = next.withRoles(entry.getKey(), entry.getValue().minus(removed));
        }
        return next;
    }

    public OperatorSettings with(ApprovalRules changed) {
        return new OperatorSettings(revision, importedDigest, policy, providers, roles, changed);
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

    public Roles rolesOf(Assignee assignee) {
        return roles.getOrDefault(assignee, Roles.NONE);
    }

    /** The assignments of one provider, in order. */
    public Map<Assignee, Roles> rolesAt(String provider) {
        Map<Assignee, Roles> found = new TreeMap<>(roles);
        found.keySet().removeIf(assignee -> !assignee.provider().equals(provider));
        return found;
    }

    /** Whether any group or operator has the permission in the whole cluster. */
    public boolean grants(Permission permission) {
        return roles.values().stream()
                .anyMatch(given -> given.tokensWith(permission).isAll());
    }

    /**
     * An upper bound on the number of security officers who could approve a change of the rules. With their help, every
     * other approver can be appointed. A person can be in every group of a provider, and the size of a group is unknown.
     */
    public long possibleApprovers() {
        Set<String> withOfficers = roles.entrySet().stream()
                .filter(entry ->
                        entry.getValue().tokensWith(Permission.MANAGE_OPERATORS).isAll())
                .map(entry -> entry.getKey().provider())
                .collect(Collectors.toSet());
        return roles.entrySet().stream()
                .filter(entry -> withOfficers.contains(entry.getKey().provider())
                        && entry.getValue()
                                .tokensWith(Permission.APPROVE_REQUESTS)
                                .isAll())
                .mapToLong(entry -> entry.getKey().isOnePerson() ? 1 : ApprovalLimits.MAX_APPROVERS)
                .sum();
    }
}
