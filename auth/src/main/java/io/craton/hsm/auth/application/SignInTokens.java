package io.craton.hsm.auth.application;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/**
 * Writes and reads sign-in tokens, which no node stores. After the prefix follow, in Base64url: the expiry in
 * milliseconds (8 bytes), the binding (32), the subject in UTF-8 after its length (2), any certificates in DER, and a MAC of all these (32). Thread-safe.
 *
 * @param mac computes HMAC-SHA256 under a key that all nodes have
 * @param isMac checks the MAC of a message in constant time
 */
public record SignInTokens(UnaryOperator<byte[]> mac, BiPredicate<byte[], byte[]> isMac) {
    static final String PREFIX = "craton_signin_";

    /** The token must fit into the 8 KiB of headers that proxies commonly allow. */
    static final int MAX_CHAIN_BYTES = 5 * 1024;

    private static final int DIGEST_BYTES = 32;
    private static final int SUBJECT_OFFSET = Long.BYTES + DIGEST_BYTES + Short.BYTES;

    /**
     * @param binding identifies the credential; with a chain, it identifies the application
     * @param subject of the JWT that has signed in, shortened; otherwise empty
     * @param chain empty unless the client signed in with a certificate, which must be checked against later CRLs
     */
    record Content(Instant expires, Octets binding, String subject, List<X509Certificate> chain) {}

    String write(Content content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(ByteBuffer.allocate(Long.BYTES)
                .putLong(content.expires().toEpochMilli())
                .array());
        bytes.writeBytes(content.binding().toByteArray());
        byte[] subject = content.subject().getBytes(StandardCharsets.UTF_8);
        bytes.writeBytes(ByteBuffer.allocate(Short.BYTES)
                .putShort((short) subject.length)
                .array());
        bytes.writeBytes(subject);
        try {
            for (X509Certificate certificate : content.chain()) {
                bytes.writeBytes(certificate.getEncoded());
            }
        } catch (CertificateException e) {
            throw new IllegalStateException("a parsed certificate has an encoding", e);
        }
        if (bytes.size() > SUBJECT_OFFSET + MAX_CHAIN_BYTES) {
            throw Refusal.malformed("A certificate chain of more than " + MAX_CHAIN_BYTES
                    + " bytes cannot sign in. Present it with every request instead, and send no token.");
        }
        bytes.writeBytes(mac.apply(bytes.toByteArray()));
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
    }

    /** Parses nothing before the MAC is checked. */
    Content read(String token) throws InvalidProof {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(token.substring(PREFIX.length()));
            int end = bytes.length - DIGEST_BYTES;
            if (end < SUBJECT_OFFSET
                    || !isMac.test(Arrays.copyOf(bytes, end), Arrays.copyOfRange(bytes, end, bytes.length))) {
                throw new InvalidProof("the sign-in token is not from this cluster");
            }
            int chainOffset = SUBJECT_OFFSET + ByteBuffer.wrap(bytes).getChar(SUBJECT_OFFSET - Short.BYTES);
            if (chainOffset > end) {
                throw new IllegalArgumentException("the subject is longer than the token");
            }
            return new Content(
                    Instant.ofEpochMilli(ByteBuffer.wrap(bytes).getLong()),
                    Octets.copyOf(bytes, Long.BYTES, DIGEST_BYTES),
                    new String(bytes, SUBJECT_OFFSET, chainOffset - SUBJECT_OFFSET, StandardCharsets.UTF_8),
                    end == chainOffset ? List.of() : chain(bytes, chainOffset, end));
        } catch (IllegalArgumentException | CertificateException _) {
            throw new InvalidProof("the sign-in token is malformed");
        }
    }

    private static List<X509Certificate> chain(byte[] bytes, int start, int end) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(bytes, start, end - start))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
    }
}
