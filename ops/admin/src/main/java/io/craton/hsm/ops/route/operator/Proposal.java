package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.certificate.EnrolledCertificate;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.SignInPolicy;
import io.craton.hsm.auth.signin.OperatorRegister;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChange;
import io.craton.hsm.ops.api.key.KeyFiles;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OptionalServices;
import io.craton.hsm.ops.route.cluster.KeyProtectionResource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A requested change with the state in which it would be made. Its methods are the conditions of {@link ApprovalGuards}.
 * If a fact cannot be read, they return the answer that needs approval.
 */
record Proposal(NodeAccess node, CertificateDuties duties, ApiCall<?> call) {
    OperatorSettings settings() {
        return duties.rules().settings();
    }

    boolean grants(Role role) {
        return call.request() instanceof RoleResource.Assignment grant
                && grant.roles().stream().anyMatch(role.label()::equals);
    }

    /** The operator who enrolled a certificate may hold its private key. */
    boolean empowersEnrolledCertificate() {
        return call.request() instanceof RoleResource.Assignment grant
                && !grant.roles().stream().allMatch(Role.VIEWER.label()::equals)
                && !duties.reachedBy(grant).isEmpty();
    }

    boolean renewsOwnCertificate() {
        return enrolled()
                .filter(certificate -> duties.isRenewal(certificate, call))
                .isPresent();
    }

    boolean enrolsMoreThanNewViewer() {
        return !renewsOwnCertificate() && enrolled().filter(this::isNewViewer).isEmpty();
    }

    private Optional<EnrolledCertificate> enrolled() {
        try {
            return call.request() instanceof OperatorCertificateResource.CertificateEnrolment enrolment
                    ? Optional.of(OperatorCertificateResource.parse(enrolment, call))
                    : Optional.empty();
        } catch (Refusal e) {
            return Optional.empty();
        }
    }

    private boolean isNewViewer(EnrolledCertificate certificate) {
        return duties.rolesOf(certificate).stream().allMatch(Role.VIEWER::equals)
                && !duties.isKnown(certificate.holder())
                && hasNeverSignedIn(certificate.holder());
    }

    private boolean hasNeverSignedIn(OperatorId operator) {
        try {
            OperatorRegister.Entry entry =
                    OptionalServices.ofSignIn(node, signIn -> signIn.register().find(operator));
            return !entry.secondFactor() && entry.sessions().isEmpty();
        } catch (Refusal e) {
            return false;
        }
    }

    boolean concernsAnotherOperator() {
        Optional<OperatorId> subject = switch (call.request()) {
            case OperatorResource.Subject it -> OperatorId.of(it.provider(), it.name());
            case Object _ -> Optional.empty();
        };
        return subject.filter(call.caller().id()::equals).isEmpty();
    }

    /** Whether a role or a certificate would no longer need a one-time code. */
    boolean waivesSecondFactor() {
        if (!(call.request() instanceof SignInPolicyResource.PolicyChange change)) {
            return true;
        }
        SignInPolicy now = settings().policy();
        List<String> roles = change.secondFactorRoles();
        String certificates = change.certificateSecondFactor();
        return (roles != null
                        && !roles.containsAll(
                                SettingsRoutes.labels(now.secondFactor().requiredFor())))
                || (certificates != null && now.certificatesNeedCode() && !certificates.equals("required"));
    }

    boolean setsRuleOf(AdminOperation operation) {
        return call.request() instanceof ApprovalRuleResource.Rule rule
                && AdminOperation.named(rule.operation()).equals(Optional.of(operation));
    }

    boolean importsVersion() {
        return call.request() instanceof KeyFiles.Import request && Boolean.TRUE.equals(request.newVersion());
    }

    boolean addsCredential() {
        return call.request() instanceof ApplicationChange change && hasAny(change.addCredentials());
    }

    boolean removesCredential() {
        return call.request() instanceof ApplicationChange change && hasAny(change.removeCredentials());
    }

    private static boolean hasAny(@Nullable List<String> credentials) {
        return credentials != null && !credentials.isEmpty();
    }

    /** Also true for a new passphrase or new shares, which take the key away from those who hold the current ones. */
    boolean replacesKeyProtection() {
        try {
            return KeyProtectionResource.ask(node, service -> service.isProtected());
        } catch (Refusal e) {
            return true;
        }
    }
}
