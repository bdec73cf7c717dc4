package io.craton.hsm.keys.certificate;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.x509.AlternativeNames;
import io.craton.hsm.core.x509.Extensions;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a certificate says about its key, as a caller gives it.
 *
 * @param subject a distinguished name (RFC 4514); empty to make the first of the other names the common name
 * @param names DNS names, IP addresses, email addresses and URIs
 * @param principals user principal names of Windows
 * @param purposes the object identifiers of the extended key usage
 * @param usages such as {@code digitalSignature}
 */
public record CertificateProfile(
        String subject,
        List<String> names,
        List<String> principals,
        List<String> purposes,
        List<String> usages,
        long months) {
    /** In the order of their bits (RFC 5280, section 4.2.1.3). */
    private static final List<String> KEY_USAGES = List.of(
            "digitalSignature",
            "nonRepudiation",
            "keyEncipherment",
            "dataEncipherment",
            "keyAgreement",
            "keyCertSign",
            "cRLSign",
            "encipherOnly",
            "decipherOnly");

    private static final String IDENTIFIER = "([01]\\.[1-3]?\\d|2\\.\\d{1,8})(\\.\\d{1,9}){0,32}";
    private static final double DAYS_PER_MONTH = 365.25 / 12;
    private static final int MAX_MONTHS = 1_200;

    /** Of the other names, it has only the DNS names. */
    public static CertificateProfile of(ParsedCertificate certificate) {
        X509Certificate x509 = certificate.x509();
        boolean[] usages = Objects.requireNonNullElse(x509.getKeyUsage(), new boolean[KEY_USAGES.size()]);
        Duration validity = Duration.between(
                x509.getNotBefore().toInstant(), x509.getNotAfter().toInstant());
        List<String> hosts = List.of();
        List<String> purposes = List.of();
        try {
            purposes = Objects.requireNonNullElse(x509.getExtendedKeyUsage(), purposes);
            hosts = AlternativeNames.dnsNames(x509);
        } catch (CertificateParsingException _) {
            // A malformed extension must not hide the certificate.
        }
        return new CertificateProfile(
                certificate.subject(),
                hosts,
                List.of(),
                purposes,
                IntStream.range(0, KEY_USAGES.size())
                        .filter(bit -> usages[bit])
                        .mapToObj(KEY_USAGES::get)
                        .toList(),
                Math.max(1, Math.round(validity.toDays() / DAYS_PER_MONTH)));
    }

    /** @throws Refusal if no certificate can say this */
    public void check() {
        if (months < 1 || months > MAX_MONTHS) {
            throw Refusal.malformed("A certificate must be valid for 1 to " + MAX_MONTHS + " months.");
        }
        var _ = requested();
    }

    public Duration lifetime(Instant now) {
        return Duration.between(
                now, now.atOffset(ZoneOffset.UTC).plusMonths(months).toInstant());
    }

    CertificateText.Requested requested() {
        List<Octets> extensions = new ArrayList<>(CertificateText.alternatives(names, principals));
        if (!KEY_USAGES.containsAll(usages) || !purposes.stream().allMatch(it -> it.matches(IDENTIFIER))) {
            throw Refusal.malformed(
                    "An extended key usage is an object identifier, and a key usage one of " + KEY_USAGES + ".");
        }
        if (!usages.isEmpty()) {
            extensions.add(
                    Extensions.keyUsage(usages.stream().map(KEY_USAGES::indexOf).toList()));
        }
        if (!purposes.isEmpty()) {
            extensions.add(Extensions.purposes(false, purposes.toArray(String[]::new)));
        }
        String name = Stream.concat(
                        Stream.of(subject),
                        Stream.concat(names.stream(), principals.stream()).map(it -> "CN=" + it))
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElseThrow(() -> Refusal.malformed("A certificate needs a subject or another name."));
        return new CertificateText.Requested(CertificateText.subject(name), extensions);
    }
}
