package io.craton.hsm.core.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Reads certificates and keys from PEM files (RFC 7468). Errors name the file but never quote its contents. */
public final class PemFiles {
    /** A file of this size holds hundreds of certificates. */
    private static final int MAX_BYTES = 1024 * 1024;

    private static final Pattern CERTIFICATE_BEGIN = Pattern.compile("-----BEGIN ((?:X509 )?CERTIFICATE|PKCS7)-----");
    private static final Pattern KEY_BEGIN = Pattern.compile("-----BEGIN (PRIVATE KEY)-----");

    private PemFiles() {}

    /**
     * All certificates in {@code file}, in order. Other blocks, such as their key, are skipped.
     *
     * @throws TlsFilesException if the file is unreadable or contains no certificate
     */
    public static List<X509Certificate> certificates(Path file) {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (byte[] der : read(file, CERTIFICATE_BEGIN)) {
                factory.generateCertificates(new ByteArrayInputStream(der))
                        .forEach(it -> certificates.add((X509Certificate) it));
            }
        } catch (GeneralSecurityException e) {
            throw new TlsFilesException("a certificate in " + file + " is damaged", e);
        }
        if (certificates.isEmpty()) {
            throw new TlsFilesException("no PEM certificates in " + file);
        }
        return List.copyOf(certificates);
    }

    /** Reads the key in {@code file}, and checks with a test signature that it matches {@code certificate}. */
    public static PrivateKey privateKey(Path file, X509Certificate certificate) {
        PublicKey publicKey = certificate.getPublicKey();
        PrivateKey key = privateKey(file, publicKey.getAlgorithm());
        try {
            if (matches(key, publicKey)) {
                return key;
            }
        } catch (GeneralSecurityException e) {
            throw new TlsFilesException(mismatch(file), e);
        }
        throw new TlsFilesException(mismatch(file));
    }

    /**
     * Reads the key in {@code file} without checking it against a certificate, for callers whose peer detects a
     * mismatch anyway.
     *
     * @param algorithm for example {@code EC}
     */
    public static PrivateKey privateKey(Path file, String algorithm) {
        List<byte[]> keys = read(file, KEY_BEGIN);
        try {
            if (keys.isEmpty()) {
                throw new TlsFilesException("no unencrypted PKCS#8 PEM private key in " + file);
            }
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(keys.getFirst()));
        } catch (GeneralSecurityException e) {
            throw new TlsFilesException(mismatch(file), e);
        } finally {
            keys.forEach(key -> Arrays.fill(key, (byte) 0));
        }
    }

    private static String mismatch(Path file) {
        return "the key in " + file + " does not match the certificate";
    }

    private static boolean matches(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        String algorithm = switch (publicKey.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> publicKey.getAlgorithm();
        };
        byte[] probe = "craton".getBytes(StandardCharsets.US_ASCII);
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(probe);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(probe);
        return signature.verify(signed);
    }

    private static List<byte[]> read(Path file, Pattern begin) {
        try {
            return PemBlocks.read(file, begin, MAX_BYTES);
        } catch (IOException e) {
            String reason = switch (e) {
                case NoSuchFileException _ -> "no such file or directory";
                case AccessDeniedException _ -> "permission denied";
                case FileSystemException other when other.getReason() != null -> other.getReason();
                default -> e.getMessage();
            };
            throw new TlsFilesException("cannot read " + file + ": " + reason, e);
        }
    }
}
