package io.craton.hsm.auth.certificate;

import io.craton.hsm.core.tls.EnrolledClients;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The certificates with which operators and applications have connected to any node. The cluster has no other way to
 * know those of a CA. They serve only alerts and lists, and grant nothing. Immutable.
 *
 * @param certificates the one that expires first comes first
 * @param updatedMillis when the latest of them was added
 */
public record UsedCertificates(List<Used> certificates, long updatedMillis) {
    public static final UsedCertificates NONE = new UsedCertificates(List.of(), 0);

    /** Beyond this number, those that expire last are left out until they are used again and there is room. */
    public static final int MAX_CERTIFICATES = 2_048;

    /** How long an expired certificate is remembered. */
    public static final Duration KEPT = Duration.ofDays(7);

    /** The limit of X.520 for a common name. */
    static final int MAX_NAME_CHARS = 64;

    /**
     * @param name the common name
     * @param serial in lower-case hexadecimal, without leading zeros
     * @param fingerprint see {@link EnrolledClients#applicationFingerprint}; empty for other certificates
     */
    public record Used(
            boolean ofApplication,
            String name,
            String serial,
            String fingerprint,
            long notBeforeMillis,
            long notAfterMillis) {
        /** Empty if the name or the serial number is unusable. */
        public static Optional<Used> of(boolean ofApplication, X509Certificate certificate) {
            try {
                return Optional.of(new Used(
                                ofApplication,
                                SubjectNames.of(certificate).commonName(),
                                certificate.getSerialNumber().toString(16),
                                EnrolledClients.applicationFingerprint(certificate)
                                        .orElse(""),
                                certificate.getNotBefore().getTime(),
                                certificate.getNotAfter().getTime()))
                        .filter(Used::isBounded);
            } catch (CertificateException e) {
                return Optional.empty();
            }
        }

        boolean isBounded() {
            return name.length() <= MAX_NAME_CHARS
                    && CertificateRevocation.isSerial(serial)
                    && fingerprint.matches("|[0-9a-f]{64}");
        }

        /** Whether the same operator or application has both, and this one lasts longer. */
        public boolean outlasts(Used other) {
            return ofApplication == other.ofApplication
                    && name.equals(other.name)
                    && notAfterMillis > other.notAfterMillis;
        }
    }

    public UsedCertificates {
        certificates = List.copyOf(certificates);
    }

    /** Adds certificates, and forgets those that expired long before. */
    public UsedCertificates after(UsedCertificates added) {
        return new UsedCertificates(
                Stream.concat(certificates.stream(), added.certificates.stream())
                        .distinct()
                        .filter(it -> it.notAfterMillis() >= added.updatedMillis - KEPT.toMillis())
                        .sorted(Comparator.comparingLong(Used::notAfterMillis))
                        .limit(MAX_CERTIFICATES)
                        .toList(),
                added.updatedMillis);
    }
}
