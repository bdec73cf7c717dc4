package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.certificate.CertificateRegistry;
import io.craton.hsm.auth.certificate.EnrolledCertificate;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.operator.RoleApi;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.route.ApiCall;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps operators from gaining permissions or a second vote through a certificate. The cluster cannot tell who holds
 * its private key, so these rules assume that the operator who enrols it does.
 */
record CertificateDuties(AccessRules rules, CertificateRegistry registry) {

    static CertificateDuties of(OperatorSettingsService service) {
        return new CertificateDuties(service.current(), service.certificates().current());
    }

    Roles rolesOf(EnrolledCertificate certificate) {
        return rules.mapping(OperatorId.CERTIFICATE).rolesOf(certificate.identity());
    }

    /** Refuses a caller whose certificate has been revoked since they signed in with it. */
    static void refuseRevoked(CertificateRegistry registry, ApiCall<?> call) {
        OperatorId caller = call.caller().id();
        if (caller.provider().equals(OperatorId.CERTIFICATE)
                && !call.chain().isEmpty()
                && registry.isRevoked(caller.name(), call.chain().getFirst())) {
            throw new Refusal(ProblemKind.NOT_ALLOWED, "Your certificate has been revoked.");
        }
    }

    /**
     * Whether the caller signed in with an enrolled certificate that has the same name and units, and gains no role. With
     * fewer units, they could grant roles to the others. The holder of a CA's certificate would escape its revocation list.
     */
    boolean isRenewal(EnrolledCertificate certificate, ApiCall<?> call) {
        return call.caller().id().equals(certificate.holder())
                && call.caller().held().includes(rolesOf(certificate))
                && call.chain().stream()
                        .findFirst()
                        .flatMap(registry::find)
                        .filter(current -> current.units().equals(certificate.units()))
                        .isPresent();
    }

    /** Whether the roles of the assignee are, or may be, roles of the operator or of a certificate with their name. */
    boolean mayReach(Assignee assignee, Operator operator) {
        return assignee.mayInclude(operator)
                || holders(assignee).anyMatch(it -> it.holder().isSamePerson(operator.id()));
    }

    private Stream<EnrolledCertificate> holders(Assignee assignee) {
        return registry.enrolled().stream()
                .filter(it ->
                        assignee.provider().equals(OperatorId.CERTIFICATE) && it.isValid(TimeOfDay.CLOCK.millis()))
                .filter(it -> assignee.kind() == Assignee.Kind.GROUP
                        ? it.groups().contains(assignee.name())
                        : it.name().equals(assignee.name()));
    }

    /** The valid enrolled certificates that get the roles of a grant. None if the grant is invalid, and will be refused. */
    List<EnrolledCertificate> reachedBy(RoleApi.Assignment grant) {
        try {
            return holders(RoleResource.namedIn(grant, rules.settings())).toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Whether certificates or roles exist under this name. */
    boolean isKnown(OperatorId holder) {
        OperatorSettings settings = rules.settings();
        return registry.enrolled().stream().anyMatch(it -> it.holder().isSamePerson(holder))
                || registry.revocations().stream().anyMatch(it -> it.isOf(holder.name()))
                || settings.roles().keySet().stream().anyMatch(it -> it.names(holder));
    }
}
