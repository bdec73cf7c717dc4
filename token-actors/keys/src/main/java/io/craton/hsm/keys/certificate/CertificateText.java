package io.craton.hsm.keys.certificate;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.AlternativeNames;
import io.craton.hsm.core.x509.CertificateWriter;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.core.x509.InvalidNameException;
import io.craton.hsm.core.x509.SubjectName;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Reads the names and certificates that callers give as text, and throws a {@link Refusal} for invalid ones. */
public final class CertificateText {
    /** Of a certificate request or a chain in PEM. */
    private static final int MAX_PEM_CHARS = 64 * 1024;

    /** What a certificate request asks for. */
    record Requested(X500Principal subject, List<Octets> extensions) {}

    private CertificateText() {}

    /** Reads a request (RFC 2986, section 4), and ignores its key, its signature and its other attributes. */
    static Requested requested(String pem) {
        if (pem.isEmpty()) {
            return new Requested(new X500Principal(""), List.of());
        }
        try {
            byte[] request = PemText.read("CERTIFICATE REQUEST", bounded(pem))
                    .or(() -> PemText.read("NEW CERTIFICATE REQUEST", pem))
                    .orElse(new byte[0]);
            Der.Reader fields = new Der.Reader(request).enter(Der.SEQUENCE).enter(Der.SEQUENCE);
            fields.enter(Der.INTEGER);
            X500Principal subject = new X500Principal(fields.whole(Der.SEQUENCE).toByteArray());
            fields.enter(Der.SEQUENCE);
            return new Requested(subject, extensions(fields.enter(Der.CONTEXT_0)));
        } catch (Der.MalformedException | IllegalArgumentException _) {
            throw Refusal.malformed("The template must be a certificate request in PEM.");
        }
    }

    private static List<Octets> extensions(Der.Reader attributes) throws Der.MalformedException {
        Octets wanted = Octets.wrap(Der.identifier(CertificateWriter.EXTENSION_REQUEST));
        List<Octets> extensions = new ArrayList<>();
        while (attributes.hasMore()) {
            Der.Reader attribute = attributes.enter(Der.SEQUENCE);
            if (attribute.whole(Der.OBJECT_IDENTIFIER).equals(wanted)) {
                Der.Reader all = attribute.enter(Der.SET).enter(Der.SEQUENCE);
                while (all.hasMore()) {
                    extensions.add(all.whole(Der.SEQUENCE));
                }
            }
        }
        return extensions;
    }

    /** The certificates of a chain in PEM, in their order. */
    public static List<ParsedCertificate> chain(String pem) {
        return certificates(bounded(pem), "The chain").stream()
                .map(it -> ParsedCertificate.of(it)
                        .orElseThrow(() -> Refusal.malformed("A certificate of the chain is malformed.")))
                .toList();
    }

    /** A certificate or a PKCS#7 file, in DER, in Base64 or in PEM, which can also have several certificates. */
    public static List<ParsedCertificate> chain(byte[] file) {
        String text = new String(file, StandardCharsets.UTF_8);
        // The JDK recognises PKCS#7 by its content, whatever the label says.
        if (file.length > 0 && file[0] == Der.SEQUENCE) {
            text = PemText.of("CERTIFICATE", file);
        } else if (!text.contains("-----BEGIN ")) {
            text = "-----BEGIN CERTIFICATE-----\n" + text + "\n-----END CERTIFICATE-----\n";
        }
        bounded(text);
        try {
            return chain(text);
        } catch (Refusal _) {
            throw Refusal.malformed("The chain must consist of certificates in DER, PEM or PKCS#7.");
        }
    }

    private static String bounded(String pem) {
        if (pem.length() > MAX_PEM_CHARS) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE, "The PEM text must not be longer than " + MAX_PEM_CHARS + " characters.");
        }
        return pem;
    }

    /** @param text a distinguished name (RFC 4514) */
    public static X500Principal subject(String text) {
        try {
            return SubjectName.parse(text);
        } catch (InvalidNameException e) {
            throw refusal(e);
        }
    }

    /** The extension with these DNS names, IP addresses, email addresses and URIs; none if there are no names. */
    static List<Octets> alternatives(List<String> names) {
        return alternatives(names, List.of());
    }

    /** @param principals user principal names of Windows */
    static List<Octets> alternatives(List<String> names, List<String> principals) {
        try {
            return AlternativeNames.extensions(names, principals);
        } catch (InvalidNameException e) {
            throw refusal(e);
        }
    }

    /** @param what names the text at the start of a sentence */
    public static List<X509Certificate> certificates(String pem, String what) {
        try {
            return CertificatesPem.read(pem);
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed(what + " must consist of certificates in PEM.");
        }
    }

    private static Refusal refusal(InvalidNameException e) {
        return new Refusal(
                e.isTooLarge() ? ProblemKind.TOO_LARGE : ProblemKind.MALFORMED_REQUEST, String.valueOf(e.getMessage()));
    }
}
