package io.craton.hsm.keys.certificate;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * What decides whether one certificate of a key renews another. It is known before a certificate is signed.
 *
 * @param isAuthority whether it is the certificate of a CA (RFC 5280, section 4.2.1.9)
 */
record CertificateTerms(
        X500Principal subject, Instant notBefore, Instant notAfter, boolean isSelfSigned, boolean isAuthority) {
    /** How far the clock of a CA may be ahead. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    static CertificateTerms of(ParsedCertificate certificate) {
        X509Certificate x509 = certificate.x509();
        return new CertificateTerms(
                x509.getSubjectX500Principal(),
                x509.getNotBefore().toInstant(),
                x509.getNotAfter().toInstant(),
                certificate.isIssuedBy(certificate),
                x509.getBasicConstraints() >= 0);
    }

    boolean hasExpired(Instant now) {
        return notAfter.isBefore(now);
    }

    private boolean hasBegun(Instant now) {
        return !notBefore.isAfter(now.plus(CLOCK_SKEW));
    }

    /** Why this is no renewal of a certificate that has not expired, as a clause; empty if it is one. */
    Optional<String> flawAsRenewalOf(CertificateTerms present, Instant now) {
        if (hasExpired(now)) {
            return Optional.of("the new one has expired");
        }
        if (!hasBegun(now) && present.hasBegun(now)) {
            return Optional.of("the new one is not valid before " + notBefore);
        }
        if (isSelfSigned != present.isSelfSigned) {
            // A self-signed certificate often only bridges the time until a CA has answered.
            return Optional.of("a CA has issued it, and the new one is self-signed")
                    .filter(_ -> isSelfSigned);
        }
        if (present.isAuthority && !(isAuthority && subject.equals(present.subject))) {
            return Optional.of("it is that of a CA, and the new one is not for the same CA");
        }
        return Optional.of("the new one is older, and expires earlier")
                .filter(_ -> notBefore.isBefore(present.notBefore) && notAfter.isBefore(present.notAfter));
    }
}
