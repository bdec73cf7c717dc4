package io.craton.hsm.core.tls;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;

/** Converts the CA certificates of a provider to and from the PEM text in which they are stored. */
public final class CertificatesPem {
    public static final int MAX_CERTIFICATES = 256;

    private CertificatesPem() {}

    /** Fails as {@link #read} does. */
    public static void requireValid(String pem) {
        read(pem);
    }

    /** @throws IllegalArgumentException if the text is neither empty nor a list of certificates */
    public static List<X509Certificate> read(String pem) {
        if (pem.isEmpty()) {
            return List.of();
        }
        String problem = "authorities: expected 1 to " + MAX_CERTIFICATES + " PEM certificates";
        try {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty() || found.size() > MAX_CERTIFICATES) {
                throw new IllegalArgumentException(problem);
            }
            return found;
        } catch (CertificateException e) {
            throw new IllegalArgumentException(problem, e);
        }
    }

    public static String write(List<X509Certificate> certificates) {
        StringBuilder pem = new StringBuilder();
        try {
            for (X509Certificate certificate : certificates) {
                pem.append(PemText.of("CERTIFICATE", certificate.getEncoded()));
            }
        } catch (CertificateException e) {
            throw new IllegalArgumentException("authorities: a certificate cannot be encoded", e);
        }
        return pem.toString();
    }
}
