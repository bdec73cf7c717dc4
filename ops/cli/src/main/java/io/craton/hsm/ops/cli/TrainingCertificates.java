package io.craton.hsm.ops.cli;

import io.craton.hsm.ops.cli.ConnectionSettings.ClientKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/**
 * Throwaway certificates for {@link AdminTraining}, encoded by hand (RFC 5280, section 4.1) because the JDK has no API
 * that issues certificates. Nothing but the training trusts them.
 */
final class TrainingCertificates {
    static final String AUTHORITY = "ca.pem";

    private static final int BIT_STRING = 0x03;
    private static final int SEQUENCE = 0x30;
    private static final int EXTENSIONS = 0xa3;

    private static final String VERSION_3_SERIAL_1 = "a003020102" + "020101";
    private static final String ECDSA_WITH_SHA256 = "300a06082a8648ce3d040302";
    private static final String FROM_1970_TO_9999 =
            "3020" + "170d3730303130313030303030305a" + "180f39393939313233313233353935395a";

    // Extensions of the kinds that a cluster's certificates have.
    private static final String IS_AUTHORITY = "300f0603551d130101ff040530030101ff";
    private static final String SIGNS_CERTIFICATES = "300e0603551d0f0101ff040403020106";
    private static final String SIGNS_DATA = "300e0603551d0f0101ff040403020780";
    private static final String SERVER_AND_CLIENT = "301d0603551d250416301406082b0601050507030106082b06010505070302";
    private static final String NAME_N1_ADDRESS_LOOPBACK = "30130603551d11040c300a82026e3187047f000001";
    private static final String SUBJECT_KEY_1 = "300a0603551d0e0403040101";
    private static final String AUTHORITY_KEY_1 = "300c0603551d2304053003800101";

    private static final X500Principal ISSUER = new X500Principal("CN=Training CA");

    private TrainingCertificates() {}

    /** Writes the {@link #AUTHORITY}, and a certificate and key that serve as both server and client. */
    static ClientKey write(Path directory) throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair authority = generator.generateKeyPair();
        KeyPair holder = generator.generateKeyPair();
        byte[] root = certificate(ISSUER, authority, authority, IS_AUTHORITY + SIGNS_CERTIFICATES + SUBJECT_KEY_1);
        byte[] leaf = certificate(
                new X500Principal("CN=n1"),
                holder,
                authority,
                SIGNS_DATA + SERVER_AND_CLIENT + NAME_N1_ADDRESS_LOOPBACK + AUTHORITY_KEY_1);
        pem(directory.resolve(AUTHORITY), "CERTIFICATE", root);
        return new ClientKey(
                pem(directory.resolve("holder.pem"), "CERTIFICATE", leaf),
                pem(
                        directory.resolve("holder.key"),
                        "PRIVATE KEY",
                        holder.getPrivate().getEncoded()));
    }

    private static byte[] certificate(X500Principal subject, KeyPair holder, KeyPair authority, String extensions)
            throws GeneralSecurityException {
        byte[] signed = der(
                SEQUENCE,
                hex(VERSION_3_SERIAL_1 + ECDSA_WITH_SHA256),
                ISSUER.getEncoded(),
                hex(FROM_1970_TO_9999),
                subject.getEncoded(),
                holder.getPublic().getEncoded(),
                der(EXTENSIONS, der(SEQUENCE, hex(extensions))));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(authority.getPrivate());
        signature.update(signed);
        return der(SEQUENCE, signed, hex(ECDSA_WITH_SHA256), der(BIT_STRING, new byte[1], signature.sign()));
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

    private static Path pem(Path file, String label, byte[] der) throws IOException {
        String text = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(der);
        return Files.writeString(file, "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n");
    }
}
