package io.craton.hsm.formats.statement;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.x509.CertificateWriter;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.core.x509.Extensions;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** The X.509 profile of statements and of the attestation key; see docs/advanced/attestation.md. */
public final class StatementFormat {
    /** A UUID in small numbers. Go and some versions of Python reject certificates with a UUID under 2.25. */
    private static final String ARC = "1.2.840.113556.1.8000.2554.14770.54114.31825.20474.48646.8429273.8212046";

    /** The extended key usage of the attestation key and of its statements. */
    public static final String PURPOSE = ARC + ".1";

    /** The extension that contains the claims. */
    public static final String CLAIMS = ARC + ".2";

    public static final int VERSION = 1;

    public static final String KEY_ATTESTATION = "key-attestation";
    public static final String KEY_USAGE = "key-usage";
    public static final String KEY_TRANSFER = "key-transfer";

    /** No common name and no unit, which programs would take for a host, a person or a group. */
    private static final X500Principal SUBJECT = new X500Principal("O=Craton HSM statement");

    /** A certificate is valid from this long ago, so that a verifier whose clock is behind accepts it. */
    public static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private StatementFormat() {}

    /** The extensions of the attestation key's certificate. */
    public static List<Octets> issuerExtensions(Octets publicKey) {
        return List.of(
                Extensions.AUTHORITY,
                Extensions.SIGNS_CERTIFICATES,
                Extensions.purposes(false, PURPOSE),
                Extensions.subjectKey(publicKey.toByteArray()));
    }

    /**
     * The input of the signature of a statement. Its critical extensions rule out any use for TLS or as a CA.
     *
     * @param claims a JSON object
     */
    public static byte[] toBeSigned(
            X509Certificate issuer, BigInteger serial, Instant now, Octets publicKey, String claims) {
        List<Octets> extensions = new ArrayList<>(List.of(Extensions.END_ENTITY, Extensions.purposes(true, PURPOSE)));
        extension(issuer, Extensions.SUBJECT_KEY_ID, Der.OCTET_STRING)
                .map(Extensions::authorityKey)
                .ifPresent(extensions::add);
        extensions.add(
                Extensions.of(CLAIMS, false, Der.element(Der.UTF8_STRING, claims.getBytes(StandardCharsets.UTF_8))));
        return new CertificateWriter(
                        serial,
                        CertificateWriter.ECDSA_WITH_SHA256,
                        issuer.getSubjectX500Principal(),
                        now.minus(CLOCK_SKEW),
                        CertificateWriter.NO_EXPIRY)
                .toBeSigned(SUBJECT, publicKey.toByteArray(), extensions);
    }

    static Optional<String> claims(X509Certificate statement) {
        return extension(statement, CLAIMS, Der.UTF8_STRING).map(text -> new String(text, StandardCharsets.UTF_8));
    }

    static boolean hasPurpose(X509Certificate certificate) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            return purposes != null && purposes.contains(PURPOSE);
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    private static Optional<byte[]> extension(X509Certificate certificate, String identifier, int tag) {
        byte[] value = certificate.getExtensionValue(identifier);
        try {
            return value == null
                    ? Optional.empty()
                    : Optional.of(new Der.Reader(value)
                            .enter(Der.OCTET_STRING)
                            .enter(tag)
                            .rest());
        } catch (Der.MalformedException e) {
            return Optional.empty();
        }
    }
}
