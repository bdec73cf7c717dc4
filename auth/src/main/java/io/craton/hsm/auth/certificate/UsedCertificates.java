package io.craton.hsm.auth.certificate;

import io.craton.hsm.core.tls.EnrolledClients;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /** Of the encoded groups of one certificate, so that the whole state fits into {@link CertificateCodec#MAX_BYTES}. */
    static final int MAX_GROUP_BYTES = 160;

    /**
     * @param name the common name
     * @param serial in lower-case hexadecimal, without leading zeros
     * @param fingerprint see {@link EnrolledClients#applicationFingerprint}; empty for other certificates
     * @param groups of an operator, as many as fit into {@link #MAX_GROUP_BYTES}
     */
    public record Used(
            boolean ofApplication,
            String name,
            String serial,
            String fingerprint,
            long notBeforeMillis,
            long notAfterMillis,
            List<String> groups) {
        public Used {
            groups = List.copyOf(groups);
        }

        /** Empty if the name or the serial number is unusable. */
        public static Optional<Used> of(boolean ofApplication, X509Certificate certificate) {
            try {
                SubjectNames names = SubjectNames.of(certificate);
                return Optional.of(new Used(
                                ofApplication,
                                names.commonName(),
                                certificate.getSerialNumber().toString(16),
                                EnrolledClients.applicationFingerprint(certificate)
                                        .orElse(""),
                                certificate.getNotBefore().getTime(),
                                certificate.getNotAfter().getTime(),
                                ofApplication ? List.of() : fitting(names.groups())))
                        .filter(Used::isBounded);
            } catch (CertificateException e) {
                return Optional.empty();
            }
        }

        private static List<String> fitting(Collection<String> groups) {
            List<String> kept = new ArrayList<>();
            int bytes = 0;
            for (String group : groups) {
                // With its tag and length.
                bytes += group.getBytes(StandardCharsets.UTF_8).length + 3;
                if (bytes <= MAX_GROUP_BYTES) {
                    kept.add(group);
                }
            }
            return kept;
        }

        /** Moves both dates, because the notice of an alert depends on the lifetime. */
        public Used renewedUntil(long endMillis) {
            return new Used(
                    ofApplication,
                    name,
                    serial,
                    fingerprint,
                    notBeforeMillis + endMillis - notAfterMillis,
                    endMillis,
                    groups);
        }

        boolean isBounded() {
            return name.length() <= MAX_NAME_CHARS
                    && fitting(groups).equals(groups)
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
        // A self-signed certificate is listed once, however often it was renewed.
        Map<Object, Used> latest = new LinkedHashMap<>();
        Stream.concat(certificates.stream(), added.certificates.stream())
                .forEach(it -> latest.merge(
                        it.fingerprint().isEmpty() ? it : it.fingerprint(),
                        it,
                        (one, other) -> other.outlasts(one) ? other : one));
        return new UsedCertificates(
                latest.values().stream()
                        .filter(it -> it.notAfterMillis() >= added.updatedMillis - KEPT.toMillis())
                        .sorted(Comparator.comparingLong(Used::notAfterMillis))
                        .limit(MAX_CERTIFICATES)
                        .toList(),
                added.updatedMillis);
    }
}
