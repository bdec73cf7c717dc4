package io.craton.hsm.kms.azure;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link Item} shows of a certificate. Lists have only the first two fields.
 *
 * @param cer in standard Base64
 */
record CertificateFields(
        @Nullable Base64Url x5t,
        @Nullable String subject,
        @Nullable String sid,
        @Nullable String cer,
        @Nullable CertificatePolicy policy) {
    /** @param certificate empty while it is pending */
    static CertificateFields of(
            AzureCall call, Key key, VersionDetails details, Optional<ParsedCertificate> certificate, boolean isWhole) {
        Base64Url thumbprint =
                certificate.map(it -> new Base64Url(it.thumbprint())).orElse(null);
        String subject = certificate.map(ParsedCertificate::subject).orElse(null);
        if (!isWhole) {
            return new CertificateFields(thumbprint, subject, null, null, null);
        }
        return new CertificateFields(
                thumbprint,
                subject,
                call.as(ItemKind.CERTIFICATE_FILE).url(key, details),
                certificate
                        .map(it ->
                                Base64.getEncoder().encodeToString(it.encoded().toByteArray()))
                        .orElse(null),
                CertificatePolicy.of(call, key, details));
    }
}
