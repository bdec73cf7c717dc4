package io.craton.hsm.keys.certificate;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.x509.AlternativeNames;
import io.craton.hsm.core.x509.InvalidNameException;
import io.craton.hsm.core.x509.SubjectName;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Reads the names and certificates that callers give as text, and throws a {@link Refusal} for invalid ones. */
public final class CertificateText {
    private CertificateText() {}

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
        try {
            return AlternativeNames.extensions(names);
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
