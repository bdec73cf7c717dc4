package io.craton.hsm.auth.certificate;

import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A self-signed certificate that the cluster trusts by its fingerprint.
 *
 * @param fingerprint the SHA-256 of its encoding
 * @param serial in lower-case hexadecimal, without leading zeros
 * @param groups as for a certificate of a CA; sorted
 * @param origin the first certificate from which the holder has renewed this one, directly or in several steps
 */
public record EnrolledCertificate(
        Octets fingerprint,
        String name,
        String serial,
        List<String> groups,
        long notAfterMillis,
        OperatorId createdBy,
        long createdMillis,
        boolean revoked,
        Optional<Origin> origin) {
    public static final Duration MAX_LIFETIME = Duration.ofDays(825);
    static final int MAX_SUBJECT_BYTES = 256;

    /**
     * A renewed certificate is revoked together with its origin, and ends when the CA is no longer trusted.
     *
     * @param issuer the CA; empty if the origin was enrolled
     */
    public record Origin(String issuer, String serial) {}

    public EnrolledCertificate {
        groups = List.copyOf(groups);
    }

    /** @throws CertificateException with the reason, if an operator could not or must not sign in with it */
    public static EnrolledCertificate of(X509Certificate certificate, OperatorId by, long nowMillis)
            throws CertificateException {
        CertificateAuthenticator.requireClientUse(certificate);
        try {
            certificate.verify(certificate.getPublicKey());
        } catch (GeneralSecurityException e) {
            throw new CertificateException("it is not signed with its own key", e);
        }
        long notAfter = certificate.getNotAfter().getTime();
        if (notAfter <= nowMillis || notAfter - nowMillis > MAX_LIFETIME.toMillis()) {
            throw new CertificateException("it must expire within the next " + MAX_LIFETIME.toDays() + " days");
        }
        String subject = certificate.getSubjectX500Principal().getName();
        if (subject.getBytes(StandardCharsets.UTF_8).length > MAX_SUBJECT_BYTES || !OperatorId.isName(subject)) {
            throw new CertificateException(
                    "its subject must have at most " + MAX_SUBJECT_BYTES + " bytes and no control characters");
        }
        String serial = certificate.getSerialNumber().toString(16);
        if (!CertificateRevocation.isSerial(serial)) {
            throw new CertificateException("its serial number must be positive and have at most 20 bytes");
        }
        SubjectNames names = SubjectNames.of(certificate);
        List<String> groups = names.groups().stream().sorted().toList();
        return new EnrolledCertificate(
                fingerprint(certificate),
                names.commonName(),
                serial,
                groups,
                notAfter,
                by,
                nowMillis,
                false,
                Optional.empty());
    }

    static Octets fingerprint(X509Certificate certificate) {
        try {
            return Octets.wrap(Sha256.newDigest().digest(certificate.getEncoded()));
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate has an encoding", e);
        }
    }

    public OperatorId holder() {
        return new OperatorId(OperatorId.CERTIFICATE, name);
    }

    /** The groups that stand for organisational units. */
    public List<String> units() {
        return groups.stream().filter(group -> group.startsWith("ou=")).toList();
    }

    public Identity identity() {
        return Identity.of(holder(), Set.copyOf(groups));
    }

    public boolean isValid(long atMillis) {
        return !revoked && atMillis <= notAfterMillis;
    }

    /** Under their own name, operators can only renew. */
    boolean isRenewal() {
        return origin.isPresent() || createdBy.equals(holder());
    }

    /** Its origin, if a CA has issued that. */
    public Optional<Origin> authorityOrigin() {
        return origin.filter(it -> !it.issuer().isEmpty());
    }

    /** The serial number of its origin, or else its own. */
    String firstSerial() {
        return origin.map(Origin::serial).orElse(serial);
    }

    /** Whether the other certificate has the same subject, and therefore the same name and groups. */
    public boolean hasSubjectOf(X509Certificate other) {
        try {
            return SubjectNames.of(other).groups().equals(Set.copyOf(groups));
        } catch (CertificateException e) {
            return false;
        }
    }

    /** This certificate as the renewal of one that the holder has signed in with. */
    public EnrolledCertificate renewing(X509Certificate current, CertificateRegistry registry) {
        Optional<Origin> from = registry.find(current)
                .map(it -> it.isRenewal() ? it.origin : Optional.of(new Origin("", it.serial)))
                .orElseGet(() -> Optional.of(new Origin(
                        current.getIssuerX500Principal().getName(),
                        current.getSerialNumber().toString(16))));
        return new EnrolledCertificate(
                fingerprint, name, serial, groups, notAfterMillis, createdBy, createdMillis, revoked, from);
    }

    EnrolledCertificate asRevoked() {
        return new EnrolledCertificate(
                fingerprint, name, serial, groups, notAfterMillis, createdBy, createdMillis, true, origin);
    }
}
