package io.craton.hsm.auth.application;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.SignInEnds;
import io.craton.hsm.core.fault.Refusal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/**
 * Writes and reads sign-in tokens, which no node stores. After the prefix follow, in Base64url: the number of links (1
 * byte), each link's ID and expiry, the latest end and the longest renewal (8 bytes each, times in milliseconds), the
 * binding (32), the subject in UTF-8 after its length (2), any certificates in DER, and a MAC of all these (32). Thread-safe.
 *
 * @param mac computes HMAC-SHA256 under a key that all nodes have
 * @param isMac checks the MAC of a message in constant time
 */
public record SignInTokens(UnaryOperator<byte[]> mac, BiPredicate<byte[], byte[]> isMac) {
    static final String PREFIX = "craton_signin_";

    /** The token must fit into the 8 KiB of headers that proxies commonly allow. */
    static final int MAX_CHAIN_BYTES = 5 * 1024;

    private static final int DIGEST_BYTES = 32;

    /** A token and its ancestors. Each one makes it 16 bytes longer. */
    static final int MAX_LINKS = 8;

    /** The lower bits of an ID tell the tokens of one millisecond apart. */
    private static final int SERIAL_BITS = 20;

    private static final AtomicInteger SERIAL =
            new AtomicInteger(ThreadLocalRandom.current().nextInt());

    /**
     * A token, or one of its ancestors.
     *
     * @param id is no secret, and increases with the time of issue
     * @param expiresMillis its end, unless the registry has another
     */
    record Link(long id, long expiresMillis) {
        static Link issued(Instant now, Instant expires) {
            int serial = SERIAL.getAndIncrement() & ((1 << SERIAL_BITS) - 1);
            return new Link(now.toEpochMilli() << SERIAL_BITS | serial, expires.toEpochMilli());
        }

        Duration firstLifetime() {
            return Duration.ofMillis(expiresMillis - (id >> SERIAL_BITS));
        }
    }

    /**
     * @param links the token itself is the last one; empty for a credential
     * @param latest neither it nor a descendant lasts longer
     * @param renewal the most that one renewal gives
     * @param binding identifies the credential; with a chain, it identifies the application
     * @param subject of the JWT that has signed in, shortened; otherwise empty
     * @param chain empty unless the client signed in with a certificate, which must be checked against later CRLs
     */
    record Content(
            List<Link> links,
            Instant latest,
            Duration renewal,
            Octets binding,
            String subject,
            List<X509Certificate> chain) {
        /** The earliest end of the first {@code count} links; the epoch if one of them was revoked. */
        Instant end(int count, SignInEnds ends, long application) {
            return Instant.ofEpochMilli(links.stream()
                    .limit(count)
                    .mapToLong(it -> ends.endMillis(application, it.id(), it.expiresMillis()))
                    .reduce(latest.toEpochMilli(), Math::min));
        }
    }

    String write(Content content) {
        byte[] subject = content.subject().getBytes(StandardCharsets.UTF_8);
        ByteBuffer head = ByteBuffer.allocate(
                1 + 2 * Long.BYTES * (content.links().size() + 1) + DIGEST_BYTES + Short.BYTES + subject.length);
        head.put((byte) content.links().size());
        content.links().forEach(it -> head.putLong(it.id()).putLong(it.expiresMillis()));
        head.putLong(content.latest().toEpochMilli()).putLong(content.renewal().toMillis());
        head.put(content.binding().toByteArray())
                .putShort((short) subject.length)
                .put(subject);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(head.array());
        try {
            for (X509Certificate certificate : content.chain()) {
                bytes.writeBytes(certificate.getEncoded());
            }
        } catch (CertificateException e) {
            throw new IllegalStateException("a parsed certificate has an encoding", e);
        }
        if (bytes.size() > head.capacity() + MAX_CHAIN_BYTES) {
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
            if (end < 0 || !isMac.test(Arrays.copyOf(bytes, end), Arrays.copyOfRange(bytes, end, bytes.length))) {
                throw new InvalidProof("the sign-in token is not from this cluster");
            }
            ByteBuffer in = ByteBuffer.wrap(bytes, 0, end);
            List<Link> links = new ArrayList<>();
            for (int left = in.get(); left > 0; left--) {
                links.add(new Link(in.getLong(), in.getLong()));
            }
            if (links.isEmpty()) {
                throw new IllegalArgumentException("a token is its own last link");
            }
            return new Content(
                    links,
                    Instant.ofEpochMilli(in.getLong()),
                    Duration.ofMillis(in.getLong()),
                    Octets.wrap(next(in, DIGEST_BYTES)),
                    new String(next(in, in.getChar()), StandardCharsets.UTF_8),
                    in.hasRemaining() ? chain(bytes, in.position(), end) : List.of());
        } catch (IllegalArgumentException | BufferUnderflowException | CertificateException _) {
            throw new InvalidProof("the sign-in token is malformed");
        }
    }

    private static byte[] next(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static List<X509Certificate> chain(byte[] bytes, int start, int end) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(bytes, start, end - start))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
    }
}
