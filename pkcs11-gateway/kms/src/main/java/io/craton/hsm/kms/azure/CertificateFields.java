package io.craton.hsm.kms.azure;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.use.VersionDetails;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link Item} shows of a certificate. Lists have only the first two fields.
 *
 * @param cer in standard Base64
 */
record CertificateFields(
        Base64Url x5t,
        String subject,
        @Nullable String sid,
        @Nullable String cer,
        @Nullable Policy policy) {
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

    private static final Integer DNS_NAME = 2;
    private static final double DAYS_PER_MONTH = 365.25 / 12;

    /** Azure derives the policy of an imported certificate from that certificate, and so does this. */
    @JsonNaming(SnakeCaseStrategy.class)
    record Policy(
            String id,
            KeyPolicy keyProps,
            Map<String, String> secretProps,
            @JsonProperty("x509_props") X509Policy x509,
            List<String> lifetimeActions,
            Map<String, String> issuer,
            Item.Shown attributes) {}

    @JsonNaming(SnakeCaseStrategy.class)
    record KeyPolicy(
            boolean exportable,
            String kty,
            @Nullable Integer keySize,
            @Nullable String crv,
            boolean reuseKey) {}

    @JsonNaming(SnakeCaseStrategy.class)
    record X509Policy(
            String subject,
            @Nullable Map<String, List<String>> sans,
            List<String> ekus,
            List<String> keyUsage,
            long validityMonths) {}

    static CertificateFields listed(ParsedCertificate certificate) {
        return new CertificateFields(new Base64Url(certificate.thumbprint()), certificate.subject(), null, null, null);
    }

    static CertificateFields of(AzureCall call, Key key, VersionDetails details, ParsedCertificate certificate) {
        return new CertificateFields(
                new Base64Url(certificate.thumbprint()),
                certificate.subject(),
                call.as(ItemKind.CERTIFICATE_FILE).url(key, details),
                Base64.getEncoder().encodeToString(certificate.encoded().toByteArray()),
                policy(call, key, details, certificate));
    }

    static Policy policy(AzureCall call, Key key, VersionDetails details, ParsedCertificate certificate) {
        return new Policy(
                call.url(key) + "/policy",
                new KeyPolicy(
                        details.version().main().isReadable(),
                        WebKey.requireKnownType(details.attributes()),
                        certificate.x509().getPublicKey() instanceof RSAPublicKey rsa
                                ? rsa.getModulus().bitLength()
                                : null,
                        WebKey.curveOf(details.attributes()).orElse(null),
                        false),
                Map.of("contentType", CertificateRoutes.contentType(call, details)),
                x509(certificate),
                List.of(),
                Map.of("name", "Unknown"),
                Item.Shown.of(details, true, null, null));
    }

    private static X509Policy x509(ParsedCertificate certificate) {
        X509Certificate x509 = certificate.x509();
        boolean[] usages = Objects.requireNonNullElse(x509.getKeyUsage(), new boolean[KEY_USAGES.size()]);
        Duration validity = Duration.between(
                x509.getNotBefore().toInstant(), x509.getNotAfter().toInstant());
        List<String> hosts = List.of();
        List<String> purposes = List.of();
        try {
            purposes = Objects.requireNonNullElse(x509.getExtendedKeyUsage(), purposes);
            hosts = Stream.ofNullable(x509.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(it -> DNS_NAME.equals(it.getFirst()))
                    .map(it -> String.valueOf(it.get(1)))
                    .toList();
        } catch (CertificateParsingException _) {
            // A malformed extension must not hide the certificate.
        }
        return new X509Policy(
                certificate.subject(),
                hosts.isEmpty() ? null : Map.of("dns_names", hosts),
                purposes,
                IntStream.range(0, KEY_USAGES.size())
                        .filter(bit -> usages[bit])
                        .mapToObj(KEY_USAGES::get)
                        .toList(),
                Math.round(validity.toDays() / DAYS_PER_MONTH));
    }
}
