package io.craton.hsm.auth.certificate;

import io.craton.hsm.core.Octets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The operator certificates that the cluster has enrolled or revoked. Immutable.
 *
 * @param revision the number of changes
 * @param enrolled oldest first
 * @param revocations kept for ever, because the cluster does not know when the certificates of a CA expire
 */
public record CertificateRegistry(
        long revision, List<EnrolledCertificate> enrolled, List<CertificateRevocation> revocations) {
    /** Both limits keep the state below the size of one message between nodes. */
    public static final int MAX_ENROLLED = 256;

    public static final int MAX_REVOCATIONS = 512;

    public static final CertificateRegistry BLANK = new CertificateRegistry(0, List.of(), List.of());

    public CertificateRegistry {
        enrolled = List.copyOf(enrolled);
        revocations = List.copyOf(revocations);
    }

    public Optional<EnrolledCertificate> find(X509Certificate certificate) {
        return enrolled.isEmpty() ? Optional.empty() : find(EnrolledCertificate.fingerprint(certificate));
    }

    public Optional<EnrolledCertificate> find(Octets fingerprint) {
        return enrolled.stream()
                .filter(it -> it.fingerprint().equals(fingerprint))
                .findFirst();
    }

    /** Whether the certificate, which has this common name, is revoked. */
    public boolean isRevoked(String name, X509Certificate certificate) {
        return find(certificate).map(EnrolledCertificate::revoked).orElseGet(() -> isCovered(name, certificate));
    }

    private boolean isCovered(String name, X509Certificate certificate) {
        return isCovered(
                name,
                certificate.getSerialNumber().toString(16),
                certificate.getNotBefore().getTime());
    }

    /** Whether a certificate of a CA is revoked. */
    public boolean isCovered(String name, String serial, long notBeforeMillis) {
        return revocations.stream().anyMatch(revocation -> revocation.covers(name, serial, notBeforeMillis));
    }

    public boolean hasRoomToEnrol(long atMillis) {
        return enrolled.stream().filter(it -> it.isValid(atMillis)).count() < MAX_ENROLLED;
    }

    /** An enrolled certificate and its renewals can always be revoked, because their entries record it. */
    public boolean hasRoomFor(CertificateRevocation revocation) {
        return revocations.size() < MAX_REVOCATIONS
                || revocations.stream().anyMatch(revocation::replaces)
                || enrolled.stream()
                        .filter(revocation::covers)
                        .anyMatch(it -> it.serial().equals(revocation.serial())
                                || (it.authorityOrigin().isEmpty()
                                        && it.firstSerial().equals(revocation.serial())));
    }

    /** The registry after an event for which it has room. */
    public CertificateRegistry after(CertificateEvent event) {
        return switch (event) {
            case CertificateEvent.Enrolled(EnrolledCertificate certificate) -> with(certificate);
            case CertificateEvent.Revoked(CertificateRevocation revocation) -> with(revocation);
            case CertificateEvent.Renewed() -> this;
        };
    }

    /**
     * Forgetting a revoked or expired certificate is safe: without its entry, nothing trusts it. While there is room,
     * an expired renewal stays as long as its holder has a valid certificate, so that its serial number finds its line.
     */
    private CertificateRegistry with(EnrolledCertificate added) {
        List<EnrolledCertificate> kept = new ArrayList<>(enrolled);
        boolean isFull = kept.size() >= MAX_ENROLLED;
        kept.add(added);
        long now = added.createdMillis();
        Set<String> holders = kept.stream()
                .filter(it -> it.isValid(now))
                .map(EnrolledCertificate::name)
                .collect(Collectors.toSet());
        kept.removeIf(it -> isFull
                ? !it.isValid(now)
                : it.notAfterMillis() < now && (it.revoked() || !it.isRenewal() || !holders.contains(it.name())));
        return new CertificateRegistry(revision + 1, kept, revocations);
    }

    private CertificateRegistry with(CertificateRevocation added) {
        List<CertificateRevocation> kept = new ArrayList<>(revocations);
        // The node that made an earlier revocation may have had a later time on its clock.
        kept.removeIf(earlier -> added.replaces(earlier) && earlier.atMillis() <= added.atMillis());
        if (kept.size() < MAX_REVOCATIONS && kept.stream().noneMatch(added::replaces)) {
            kept.add(added);
        }
        return new CertificateRegistry(
                revision + 1,
                enrolled.stream()
                        .map(it -> added.covers(it) ? it.asRevoked() : it)
                        .toList(),
                kept);
    }
}
