package io.craton.hsm.kmip.object;

import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.kmip.material.KeyAlgorithms;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.TagRegistry;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CertificateType;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.DigitalSignatureAlgorithm;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** The attributes that follow from the fields of an X.509 certificate. */
final class CertificateAttributes {
    /** The parts of a name that RFC 2253 has no keyword for. All keywords are also the ends of the names of tags. */
    private static final Map<String, String> KEYWORDS = Map.of(
            "1.2.840.113549.1.9.1", "EMAIL", "2.5.4.5", "SERIALNUMBER", "2.5.4.12", "TITLE", "2.5.4.46", "DNQUALIFIER");

    private CertificateAttributes() {}

    static List<Ttlv> of(ParsedCertificate certificate) {
        X509Certificate x509 = certificate.x509();
        X500Principal subject = x509.getSubjectX500Principal();
        X500Principal issuer = x509.getIssuerX500Principal();
        Ttlv issuerName = Tag.ISSUER_DISTINGUISHED_NAME.of(issuer.getEncoded());
        List<Ttlv> all = new ArrayList<>(List.of(
                CertificateType.X_509.item(),
                Tag.CERTIFICATE_LENGTH.of(certificate.encoded().length()),
                Tag.X_509_CERTIFICATE_IDENTIFIER.of(
                        issuerName,
                        Tag.CERTIFICATE_SERIAL_NUMBER.of(
                                Der.element(Der.INTEGER, x509.getSerialNumber().toByteArray()))),
                Tag.X_509_CERTIFICATE_SUBJECT.of(Tag.SUBJECT_DISTINGUISHED_NAME.of(subject.getEncoded())),
                Tag.X_509_CERTIFICATE_ISSUER.of(issuerName),
                Tag.CERTIFICATE_IDENTIFIER.of(
                        Tag.ISSUER.of(issuer.getName()),
                        Tag.SERIAL_NUMBER.of(x509.getSerialNumber().toString())),
                Tag.CERTIFICATE_SUBJECT.of(Tag.CERTIFICATE_SUBJECT_DISTINGUISHED_NAME.of(subject.getName())),
                Tag.CERTIFICATE_ISSUER.of(Tag.CERTIFICATE_ISSUER_DISTINGUISHED_NAME.of(issuer.getName()))));
        String signature = TagRegistry.folded(x509.getSigAlgName()
                .replaceAll("withRSA$", "withRSAEncryption")
                .replaceAll("(.*)with(.*DSA)", "$2with$1"));
        Stream.of(DigitalSignatureAlgorithm.values())
                .filter(it -> TagRegistry.folded(it.name()).equals(signature))
                .forEach(it -> all.add(it.item()));
        all.addAll(ofKey(x509.getPublicKey()));
        all.addAll(parts("Certificate Subject ", subject));
        all.addAll(parts("Certificate Issuer ", issuer));
        return all;
    }

    /** The algorithm and the length of a certificate are those of its key (KMIP 1.4, sections 3.4 and 3.5). */
    private static List<Ttlv> ofKey(PublicKey key) {
        return switch (key) {
            case RSAPublicKey it ->
                sized(CryptographicAlgorithm.RSA, it.getModulus().bitLength());
            case ECPublicKey it ->
                sized(CryptographicAlgorithm.EC, it.getParams().getOrder().bitLength());
            case EdECPublicKey it ->
                KeyAlgorithms.attributes(KeySpec.named(it.getParams().getName()));
            default -> List.of();
        };
    }

    private static List<Ttlv> sized(CryptographicAlgorithm algorithm, int bits) {
        return List.of(algorithm.item(), Tag.CRYPTOGRAPHIC_LENGTH.of(bits));
    }

    private static List<Ttlv> parts(String prefix, X500Principal name) {
        try {
            List<Ttlv> parts = new ArrayList<>();
            for (Rdn part : new LdapName(name.getName(X500Principal.RFC2253, KEYWORDS)).getRdns()) {
                if (part.getValue() instanceof String text) {
                    TagRegistry.tag(prefix + part.getType()).ifPresent(tag -> parts.add(tag.of(text)));
                }
            }
            return parts;
        } catch (InvalidNameException _) {
            // The attribute with the whole name is still there.
            return List.of();
        }
    }
}
