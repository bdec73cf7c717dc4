package io.craton.hsm.core.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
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
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** Reads certificates and keys from PEM files (RFC 7468). Errors name the file but never quote its contents. */
public final class PemFiles {
    /** A file of this size holds hundreds of certificates. */
    private static final int MAX_BYTES = 1024 * 1024;

    private static final String KEY_BEGIN = "-----BEGIN PRIVATE KEY-----";
    private static final String KEY_END = "-----END PRIVATE KEY-----";

    private PemFiles() {}

    /**
     * All certificates in {@code file}, in order.
     *
     * @throws TlsFilesException if the file is unreadable or contains no certificate
     */
    public static List<X509Certificate> certificates(Path file) {
        byte[] bytes = read(file);
        try {
            List<X509Certificate> certificates =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(bytes))
                            .stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (certificates.isEmpty()) {
                throw new TlsFilesException("no certificate in " + file);
            }
            return certificates;
        } catch (GeneralSecurityException e) {
            throw new TlsFilesException("no PEM certificates in " + file, e);
        }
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
        byte[] pem = read(file);
        byte[] der = {};
        try {
            der = keyBytes(pem, file);
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (GeneralSecurityException e) {
            throw new TlsFilesException(mismatch(file), e);
        } finally {
            Arrays.fill(pem, (byte) 0);
            Arrays.fill(der, (byte) 0);
        }
    }

    private static String mismatch(Path file) {
        return "the key in " + file + " does not match the certificate";
    }

    private static byte[] keyBytes(byte[] pem, Path file) {
        String text = new String(pem, StandardCharsets.ISO_8859_1);
        int begin = text.indexOf(KEY_BEGIN);
        int end = text.indexOf(KEY_END);
        if (begin < 0 || end < begin) {
            throw new TlsFilesException("no unencrypted PKCS#8 PEM private key in " + file);
        }
        try {
            return Base64.getMimeDecoder().decode(text.substring(begin + KEY_BEGIN.length(), end));
        } catch (IllegalArgumentException e) {
            throw new TlsFilesException("the private key in " + file + " is not base64");
        }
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

    private static byte[] read(Path file) {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new TlsFilesException(
                        file + " is over " + MAX_BYTES + " bytes, which is too large for a PEM file");
            }
            return Files.readAllBytes(file);
        } catch (IOException e) {
            String reason = switch (e) {
                case NoSuchFileException _ -> "no such file or directory";
                case AccessDeniedException _ -> "permission denied";
                default -> e.getMessage();
            };
            throw new TlsFilesException("cannot read " + file + ": " + reason, e);
        }
    }
}
