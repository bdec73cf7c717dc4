package io.craton.hsm.auth.certificate;

import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.core.tls.RevocationList;
import io.craton.hsm.core.tls.TlsFilesException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathValidatorResult;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Clock;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Authenticates a client certificate that the {@link CertificateRegistry} has not revoked. Unless it is enrolled there,
 * it must have a path to a configured CA (RFC 5280, section 6) and explicitly list
 * the extended key usage clientAuth. Unless the settings turn this off, every certificate in the path is checked
 * against a current revocation list signed by its issuer. The check fails closed: if a list is missing, expired or
 * unverifiable, all certificates that it covers are refused. URLs in certificates are never fetched. Thread-safe.
 */
public final class CertificateAuthenticator implements Authenticator<Credentials.ClientCertificate> {
    static final int MAX_CHAIN = 6;
    static final int MIN_RSA_BITS = 2_048;

    /** id-kp-clientAuth (RFC 5280, section 4.2.1.12). */
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    private static final int DIGITAL_SIGNATURE = 0;

    private final String provider;
    private final Supplier<CertificateSettings> files;
    private final Supplier<CertificateRegistry> registry;
    private final Clock clock;

    /** Knows only the CAs and their revocation lists. */
    public CertificateAuthenticator(CertificateSettings settings, Clock clock) {
        this(() -> settings, () -> CertificateRegistry.BLANK, clock);
    }

    /**
     * @param files supplies the current settings, so that a CA can be replaced; may throw {@link TlsFilesException} or
     *     {@link IllegalArgumentException}, and all certificates of CAs are then refused
     * @param registry supplies the enrolled and revoked certificates in force
     */
    public CertificateAuthenticator(
            Supplier<CertificateSettings> files, Supplier<CertificateRegistry> registry, Clock clock) {
        this.provider = files.get().provider();
        this.files = files;
        this.registry = registry;
        this.clock = clock;
    }

    @Override
    public String provider() {
        return provider;
    }

    @Override
    public Identification identify(Credentials.ClientCertificate credentials) {
        if (credentials.chain().isEmpty() || credentials.chain().size() > MAX_CHAIN) {
            return Identification.refused(
                    Reason.MALFORMED, "a chain of " + credentials.chain().size() + " certificates");
        }
        X509Certificate certificate = credentials.chain().getFirst();
        try {
            requireClientUse(certificate);
            SubjectNames names = SubjectNames.of(certificate);
            if (isRevoked(credentials.chain(), names.commonName())) {
                throw new CertificateException("revoked by an operator");
            }
            return new Identification.Identified(
                    Identity.of(new OperatorId(provider(), names.commonName()), names.groups()));
        } catch (GeneralSecurityException e) {
            return Identification.refused(
                    Reason.CERTIFICATE_REFUSED,
                    e.getMessage() + ", serial " + certificate.getSerialNumber().toString(16));
        } catch (IOException e) {
            return Identification.refused(
                    Reason.PROVIDER_UNAVAILABLE, "cannot read a revocation list: " + e.getMessage());
        } catch (TlsFilesException | IllegalArgumentException e) {
            return Identification.refused(Reason.PROVIDER_UNAVAILABLE, "cannot use the CAs: " + e.getMessage());
        }
    }

    /** @throws GeneralSecurityException if the certificate is invalid for another reason */
    private boolean isRevoked(List<X509Certificate> chain, String name) throws GeneralSecurityException, IOException {
        CertificateRegistry current = registry.get();
        Optional<EnrolledCertificate> enrolled = current.find(chain.getFirst());
        if (enrolled.isPresent()) {
            chain.getFirst().checkValidity(Date.from(clock.instant()));
            Optional<EnrolledCertificate.Origin> origin = enrolled.get().authorityOrigin();
            return enrolled.get().revoked()
                    || (origin.isPresent() && files.get().hasWithdrawn(origin.get()));
        }
        validate(files.get(), chain, clock.instant());
        return current.isRevoked(name, chain.getFirst());
    }

    static void requireClientUse(X509Certificate certificate) throws CertificateException {
        List<String> uses = certificate.getExtendedKeyUsage();
        if (uses == null || !uses.contains(CLIENT_AUTH)) {
            throw new CertificateException("no extended key usage clientAuth");
        }
        boolean[] keyUsage = certificate.getKeyUsage();
        if (keyUsage != null && !keyUsage[DIGITAL_SIGNATURE]) {
            throw new CertificateException("key usage without digitalSignature");
        }
        if (certificate.getBasicConstraints() >= 0) {
            throw new CertificateException("a CA certificate cannot be used to sign in");
        }
        if (certificate.getPublicKey() instanceof RSAPublicKey rsa
                && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
            throw new CertificateException("an RSA key below " + MIN_RSA_BITS + " bits");
        }
    }

    private static void validate(CertificateSettings settings, List<X509Certificate> chain, Instant now)
            throws GeneralSecurityException, IOException {
        Set<TrustAnchor> anchors = settings.authorities().stream()
                .map(authority -> new TrustAnchor(authority, null))
                .collect(Collectors.toSet());
        PKIXParameters parameters = new PKIXParameters(anchors);
        parameters.setDate(Date.from(now));
        if (settings.checksRevocation()) {
            RevocationList.require(parameters, new RevocationLists(settings.revocationLists()).inForce(now));
        } else {
            parameters.setRevocationEnabled(false);
        }
        PKIXCertPathValidatorResult result = (PKIXCertPathValidatorResult)
                CertPathValidator.getInstance("PKIX").validate(path(settings, chain), parameters);
        result.getTrustAnchor().getTrustedCert().checkValidity(Date.from(now));
    }

    /** The chain up to but excluding the first configured CA, because a trust anchor is not part of the path. */
    private static CertPath path(CertificateSettings settings, List<X509Certificate> chain)
            throws CertificateException {
        List<X509Certificate> below = chain.stream()
                .takeWhile(certificate -> !settings.authorities().contains(certificate))
                .toList();
        if (below.isEmpty()) {
            throw new CertificateException("a CA certificate cannot be used to sign in");
        }
        return CertificateFactory.getInstance("X.509").generateCertPath(below);
    }
}
