package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.certificate.CertificateAuthenticator;
import io.craton.hsm.auth.certificate.CertificateSettings;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.config.NodeConfiguration.Admin;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The configured provider for operators who use a client certificate.
 *
 * @param policy which operators also need a one-time code
 * @param revision of the operator settings
 */
public record CertificateProvider(
        Authenticator<ClientCertificate> authenticator, RoleMapping mapping, SecondFactorPolicy policy, long revision) {
    /** The provider name in the IDs of these operators. */
    public static final String NAME = OperatorId.CERTIFICATE;

    /** A provider whose roles and policy are fixed. */
    public CertificateProvider(
            Authenticator<ClientCertificate> authenticator, RoleMapping mapping, SecondFactorPolicy policy) {
        this(authenticator, mapping, policy, 0);
    }

    /**
     * @throws IllegalArgumentException with a one-line message if the settings are inconsistent
     * @throws io.craton.hsm.core.tls.TlsFilesException with a one-line message if a file is unusable
     */
    public static CertificateProvider of(Admin admin, OperatorSettingsService service) {
        AccessRules rules = service.lastKnown();
        return new CertificateProvider(
                new CertificateAuthenticator(() -> settings(admin), service.certificates()::current, TimeOfDay.CLOCK),
                rules.mapping(NAME),
                rules.settings().policy().secondFactorOf(NAME),
                rules.revision());
    }

    /** Reads the CAs' certificates from their file. Throws like {@link #of}. */
    static CertificateSettings settings(Admin admin) {
        return new CertificateSettings(
                NAME,
                Set.copyOf(PemFiles.certificates(admin.operators().authorities())),
                admin.operators().revocationLists(),
                !admin.operators().revocationLists().isEmpty());
    }

    /** This provider with the roles and the policy of other settings. */
    public CertificateProvider under(AccessRules rules) {
        return new CertificateProvider(
                authenticator, rules.mapping(NAME), rules.settings().policy().secondFactorOf(NAME), rules.revision());
    }

    /** The operator of an accepted certificate; they may have no roles. */
    public Operator operator(Identity identity) {
        return new Operator(
                identity.id(),
                mapping.rolesOf(identity),
                Operator.SecondFactorUse.NOT_REQUIRED,
                Membership.of(revision, identity.groups(), mapping, Membership.MAX_GROUPS));
    }

    /** The holder of a valid certificate, with their current roles; empty if the certificate is rejected. */
    Optional<Operator> holder(List<X509Certificate> chain) {
        return !chain.isEmpty()
                        && authenticator.identify(new ClientCertificate(chain))
                                instanceof Authenticator.Identification.Identified(var identity)
                ? Optional.of(operator(identity))
                : Optional.empty();
    }

    /** Whether the holder must sign in with a one-time code in addition to the certificate. */
    boolean needsCode(Operator holder, boolean enrolled) {
        return !policy.equals(SecondFactorPolicy.NONE) && (enrolled || policy.requires(holder.roles()));
    }
}
