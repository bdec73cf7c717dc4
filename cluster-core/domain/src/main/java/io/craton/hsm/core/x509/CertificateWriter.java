package io.craton.hsm.core.x509;

import io.craton.hsm.core.Octets;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javax.security.auth.x500.X500Principal;

/**
 * Encodes certificates (RFC 5280, section 4.1), because the JDK has no API that issues them.
 *
 * @param algorithm the AlgorithmIdentifier of the issuer's signature
 */
public record CertificateWriter(
        BigInteger serial, Octets algorithm, X500Principal issuer, Instant notBefore, Instant notAfter) {

    public static final Octets ECDSA_WITH_SHA256 = Octets.ofHex("300a06082a8648ce3d040302");

    /** The end of a certificate that does not expire (section 4.1.2.5). */
    public static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

    /** The attribute of a request that has its extensions (RFC 2985, section 5.4.2). */
    public static final String EXTENSION_REQUEST = "1.2.840.113549.1.9.14";

    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int EXTENSIONS = 0xa3;
    private static final int SERIAL_BYTES = 16;
    private static final Octets VERSION_3 = Octets.ofHex("a003020102");

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * The input of the issuer's signature.
     *
     * @param publicKey a SubjectPublicKeyInfo
     * @param extensions at least one, from {@link Extensions}
     */
    public byte[] toBeSigned(X500Principal subject, byte[] publicKey, List<Octets> extensions) {
        return Der.element(
                Der.SEQUENCE,
                VERSION_3.toByteArray(),
                Der.element(Der.INTEGER, serial.toByteArray()),
                algorithm.toByteArray(),
                issuer.getEncoded(),
                Der.element(Der.SEQUENCE, time(notBefore), time(notAfter)),
                subject.getEncoded(),
                publicKey,
                Der.element(EXTENSIONS, Der.sequence(extensions)));
    }

    /** A random serial number (section 4.1.2.2). */
    public static BigInteger serial(Consumer<byte[]> random) {
        byte[] bytes = new byte[SERIAL_BYTES];
        random.accept(bytes);
        return new BigInteger(1, bytes).setBit(SERIAL_BYTES * Byte.SIZE);
    }

    /** The input of the signature of a certificate request (PKCS#10, RFC 2986). */
    public static byte[] request(X500Principal subject, byte[] publicKey, List<Octets> extensions) {
        byte[] attributes = extensions.isEmpty()
                ? new byte[0]
                : Der.element(
                        Der.SEQUENCE,
                        Der.identifier(EXTENSION_REQUEST),
                        Der.element(Der.SET, Der.sequence(extensions)));
        return Der.element(
                Der.SEQUENCE,
                Der.unsigned(new byte[1]),
                subject.getEncoded(),
                publicKey,
                Der.element(Der.CONTEXT_0, attributes));
    }

    /** Joins the parts of a certificate or a certificate request. */
    public static byte[] signed(byte[] toBeSigned, Octets algorithm, byte[] signature) {
        return Der.element(
                Der.SEQUENCE, toBeSigned, algorithm.toByteArray(), Der.element(Der.BIT_STRING, new byte[1], signature));
    }

    /** Years before 2050 have two digits (section 4.1.2.5). */
    public static byte[] time(Instant instant) {
        String text = TIME.format(instant);
        boolean isShort = instant.atZone(ZoneOffset.UTC).getYear() < 2050;
        return Der.element(
                isShort ? UTC_TIME : GENERALIZED_TIME,
                text.substring(isShort ? 2 : 0).getBytes(StandardCharsets.US_ASCII));
    }
}
