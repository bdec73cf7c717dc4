package io.craton.hsm.ops.cli;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;

/** Encodes certificates for P-256 keys (RFC 5280, section 4.1), because the JDK has no API that issues them. */
record CertificateWriter(BigInteger serial, X500Principal issuer, Instant notBefore, Instant notAfter) {
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int EXTENSIONS = 0xa3;

    private static final String VERSION_3 = "a003020102";
    private static final String ECDSA_WITH_SHA256 = "300a06082a8648ce3d040302";

    /** The extension for the key usage digitalSignature. */
    static final String SIGNS_DATA = "300e0603551d0f0101ff040403020780";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    static KeyPair newKeyPair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    /** @param extensions their encodings, one after another, in hexadecimal */
    byte[] sign(X500Principal subject, PublicKey key, String extensions, PrivateKey signer)
            throws GeneralSecurityException {
        byte[] signed = der(
                SEQUENCE,
                hex(VERSION_3),
                der(INTEGER, serial.toByteArray()),
                hex(ECDSA_WITH_SHA256),
                issuer.getEncoded(),
                der(SEQUENCE, time(notBefore), time(notAfter)),
                subject.getEncoded(),
                key.getEncoded(),
                der(EXTENSIONS, der(SEQUENCE, hex(extensions))));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(signer);
        signature.update(signed);
        return der(SEQUENCE, signed, hex(ECDSA_WITH_SHA256), der(BIT_STRING, new byte[1], signature.sign()));
    }

    /** Years before 2050 have two digits (section 4.1.2.5). */
    private static byte[] time(Instant instant) {
        String text = TIME.format(instant);
        boolean isShort = instant.atZone(ZoneOffset.UTC).getYear() < 2050;
        return der(
                isShort ? UTC_TIME : GENERALIZED_TIME,
                text.substring(isShort ? 2 : 0).getBytes(StandardCharsets.US_ASCII));
    }

    /** Tag, length and content (X.690, section 8.1), for less than 64 KiB of content. */
    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (content.size() > 0xff) {
            value.write(0x82);
            value.write(content.size() >> 8);
        } else if (content.size() > 0x7f) {
            value.write(0x81);
        }
        value.write(content.size());
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
