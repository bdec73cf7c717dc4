package io.craton.hsm.auth.certificate;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A certificate of an operator and all that were renewed from it, directly or in several steps. They usually have one
 * private key, and whoever has any of them can make more, so they are revoked together.
 *
 * <p>A renewal names the first certificate of its line as its {@linkplain EnrolledCertificate#origin origin}. One that
 * does not may belong to any earlier line of enrolled certificates with its groups, and is revoked with each.
 */
public final class RenewalLine {
    private RenewalLine() {}

    /** The revocations that end the whole line of the certificate that {@code asked} names. It is the first of them. */
    public static List<CertificateRevocation> revoking(CertificateRevocation asked, CertificateRegistry registry) {
        List<EnrolledCertificate> own =
                registry.enrolled().stream().filter(it -> asked.isOf(it.name())).toList();
        Set<String> serials = new LinkedHashSet<>(List.of(asked.serial()));
        for (EnrolledCertificate named : own) {
            if (!asked.serial().isEmpty() && asked.covers(named)) {
                // The revocation of the first certificate covers all that name it.
                serials.add(named.firstSerial());
                own.stream()
                        .filter(other -> !other.revoked())
                        .filter(other -> mayContinue(named, other, own) || mayContinue(other, named, own))
                        .forEach(other -> serials.add(other.firstSerial()));
            }
        }
        return serials.stream()
                .map(serial -> new CertificateRevocation(asked.name(), serial, asked.by(), asked.atMillis()))
                .toList();
    }

    /** Whether {@code renewal} has no origin, and may be in the line of {@code other}. */
    private static boolean mayContinue(
            EnrolledCertificate renewal, EnrolledCertificate other, List<EnrolledCertificate> own) {
        return renewal.isRenewal()
                && renewal.origin().isEmpty()
                && other.authorityOrigin().isEmpty()
                && renewal.units().equals(other.units())
                && own.stream()
                        .filter(first -> first.serial().equals(other.firstSerial()))
                        .allMatch(first -> first.createdMillis() <= renewal.createdMillis());
    }
}
