package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * A certificate in a token. Times are in ISO 8601.
 *
 * @param serial hexadecimal
 * @param matchesKey whether it certifies the key that it is shown with
 */
public record CertificateEntry(
        String object,
        String label,
        String subject,
        String issuer,
        String serial,
        String notBefore,
        String notAfter,
        boolean matchesKey,
        String pem) {

    /** Empty if the object does not contain an X.509 certificate. */
    static Optional<CertificateEntry> of(ObjectSummary object, ObjectSummary key) {
        byte[] encoded = KeyGroup.bytes(object, AttributeType.VALUE).toByteArray();
        try {
            Attributes attributes = KeyTemplates.certificate(encoded);
            X509Certificate certificate = parse(encoded);
            return Optional.of(new CertificateEntry(
                    KeyEntry.handle(object.object()),
                    KeyEntry.label(object),
                    certificate.getSubjectX500Principal().toString(),
                    certificate.getIssuerX500Principal().toString(),
                    certificate.getSerialNumber().toString(16),
                    certificate.getNotBefore().toInstant().toString(),
                    certificate.getNotAfter().toInstant().toString(),
                    object.equals(key)
                            || attributes
                                    .bytes(AttributeType.PUBLIC_KEY_INFO)
                                    .equals(key.attributes().bytes(AttributeType.PUBLIC_KEY_INFO)),
                    PemText.of("CERTIFICATE", encoded)));
        } catch (Der.MalformedException e) {
            return Optional.empty();
        }
    }

    static X509Certificate parse(byte[] encoded) throws Der.MalformedException {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        } catch (CertificateException e) {
            throw new Der.MalformedException("a certificate is malformed");
        }
    }
}
