package io.craton.hsm.ops.setup.pki;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.List;

/** Generates keys and encodes keys and certificates (RFC 7468). {@code PemFiles} reads the files. */
public final class Pem {
    private Pem() {}

    /** A new P-256 key pair, the only kind that this program creates. */
    public static KeyPair newKeyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime cannot generate P-256 keys", e);
        }
    }

    /** Unencrypted PKCS#8. */
    public static byte[] of(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    public static byte[] of(X509Certificate certificate) {
        return of(List.of(certificate));
    }

    public static byte[] of(List<X509Certificate> certificates) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try {
            for (X509Certificate certificate : certificates) {
                all.writeBytes(block("CERTIFICATE", certificate.getEncoded()));
            }
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a certificate", e);
        }
        return all.toByteArray();
    }

    /** The first certificate in PEM or DER. */
    public static X509Certificate certificate(byte[] encoded) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        } catch (CertificateException e) {
            throw new SetupException("not an X.509 certificate", e);
        }
    }

    private static byte[] block(String label, byte[] der) {
        return PemText.of(label, der).getBytes(US_ASCII);
    }
}
