package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.route.NodeAccess;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The operators that the cluster knows without a sign-in: by a valid certificate that is enrolled or has been used, or by
 * a role under their name. It serves only lists and advice, and grants nothing.
 */
record KnownOperators(Map<OperatorId, Set<Role>> roles, OperatorSettings settings) {
    static KnownOperators of(NodeAccess node) {
        Instant now = TimeOfDay.CLOCK.instant();
        return of(
                node.local().operatorSettings().current(),
                node.local().clientCertificates().list(now).stream()
                        .filter(it -> it.state() != ClientCertificateService.State.REVOKED)
                        .map(ClientCertificateService.Entry::certificate)
                        .filter(it -> !it.ofApplication() && it.notAfterMillis() >= now.toEpochMilli())
                        .map(it ->
                                Identity.of(new OperatorId(OperatorId.CERTIFICATE, it.name()), Set.copyOf(it.groups())))
                        .toList());
    }

    static KnownOperators of(AccessRules rules, List<Identity> certificates) {
        Stream<Identity> named = rules.settings().roles().keySet().stream()
                .filter(it -> it.kind() == Assignee.Kind.OPERATOR)
                .map(it -> Identity.of(new OperatorId(it.provider(), it.name()), Set.of()));
        Map<OperatorId, Set<Role>> roles = new HashMap<>();
        Stream.concat(certificates.stream(), named)
                .forEach(it -> roles.computeIfAbsent(it.id(), _ -> EnumSet.noneOf(Role.class))
                        .addAll(rules.mapping(it.id().provider()).rolesOf(it).names()));
        return new KnownOperators(roles, rules.settings());
    }

    Set<Role> rolesOf(OperatorId operator) {
        return roles.getOrDefault(operator, Set.of());
    }

    /**
     * Whether one security officer can approve the requests of another. The members of a provider's groups are unknown,
     * so it is enough that its groups have both roles.
     */
    boolean hasSecondApprover() {
        List<OperatorId> officers = roles.keySet().stream()
                .filter(it -> rolesOf(it).contains(Role.SECURITY_OFFICER))
                .toList();
        return (isRoleOfProviderGroup(Role.APPROVER) && isRoleOfProviderGroup(Role.SECURITY_OFFICER))
                || officers.stream()
                        .filter(it -> rolesOf(it).contains(Role.APPROVER))
                        .anyMatch(approver -> !officers.stream().allMatch(approver::isSamePerson));
    }

    private boolean isRoleOfProviderGroup(Role role) {
        return settings.roles().entrySet().stream()
                .anyMatch(it -> it.getKey().kind() == Assignee.Kind.GROUP
                        && !it.getKey().provider().equals(OperatorId.CERTIFICATE)
                        && it.getValue().tokensOf(role).isAll());
    }
}
