package io.craton.hsm.ops.api;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.certificate.CertificateRegistry;
import io.craton.hsm.auth.certificate.EnrolledCertificate;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import java.util.Collection;
import java.util.Set;

/**
 * Keeps operators from gaining permissions or a second vote through a certificate. The cluster cannot tell who holds
 * its private key, so these rules assume that the operator who enrols it does.
 */
record CertificateDuties(AccessRules rules, CertificateRegistry registry) {
    static CertificateDuties of(OperatorSettingsService service) {
        return new CertificateDuties(service.current(), service.certificates().current());
    }

    Set<Role> rolesOf(EnrolledCertificate certificate) {
        return rules.mapping(OperatorId.CERTIFICATE).rolesOf(certificate.identity());
    }

    /** Whether the caller signed in with a certificate for this name, and gains neither a role nor a group. */
    boolean isRenewal(EnrolledCertificate certificate, Operator caller) {
        return caller.id().equals(certificate.holder())
                && caller.roles().containsAll(rolesOf(certificate))
                && certificate.groups().stream()
                        .filter(group -> group.startsWith("ou="))
                        .allMatch(caller.groups()::mayInclude);
    }

    /**
     * The approvals that enrolling needs, apart from its own rule. A second identity could request what the caller then
     * approves, so it needs as many as any rule.
     *
     * @param hasSignedIn whether the cluster knows sign-ins or a second factor under the certificate's name
     */
    int neededToEnrol(EnrolledCertificate certificate, Operator caller, boolean hasSignedIn) {
        if (isRenewal(certificate, caller)) {
            return 0;
        }
        boolean isSensitive = hasSignedIn || isKnown(certificate.holder()) || isGain(rolesOf(certificate), caller);
        return Math.max(rules.settings().mostApprovers(), isSensitive ? 1 : 0);
    }

    /** The approvals that granting roles needs, if they would go to a certificate that the caller has enrolled. */
    int neededToGrant(RoleResource.Assignment grant, Operator caller) {
        boolean reachesOwn = grant.provider().equals(OperatorId.CERTIFICATE)
                && registry.enrolled().stream()
                        .filter(it -> it.isValid(System.currentTimeMillis())
                                && it.createdBy().isSamePerson(caller.id()))
                        .anyMatch(it -> it.name().equals(grant.name())
                                || (grant.group() != null && it.groups().contains(group(grant.group()))));
        Collection<Role> roles = grant.roles().stream()
                .flatMap(label -> Role.withLabel(String.valueOf(label)).stream())
                .toList();
        return reachesOwn && isGain(roles, caller) ? 1 : 0;
    }

    /** The spelling under which a grant would be stored. */
    private String group(String given) {
        try {
            return rules.settings().group(OperatorId.CERTIFICATE, given).name();
        } catch (IllegalArgumentException e) {
            return given;
        }
    }

    /** A second security officer could grant the caller any role, and a second approver could approve their requests. */
    private static boolean isGain(Collection<Role> roles, Operator caller) {
        return !PermissionTable.of(caller.roles()).containsAll(PermissionTable.of(Set.copyOf(roles)))
                || roles.contains(Role.SECURITY_OFFICER)
                || roles.contains(Role.APPROVER);
    }

    /** Whether certificates or roles exist under this name. */
    boolean isKnown(OperatorId holder) {
        OperatorSettings settings = rules.settings();
        return registry.enrolled().stream().anyMatch(it -> it.holder().isSamePerson(holder))
                || registry.revocations().stream().anyMatch(it -> it.isOf(holder.name()))
                || settings.roles().keySet().stream()
                        .filter(it -> it.kind() == Assignee.Kind.OPERATOR)
                        .anyMatch(it -> new OperatorId(it.provider(), it.name()).isSamePerson(holder));
    }
}
