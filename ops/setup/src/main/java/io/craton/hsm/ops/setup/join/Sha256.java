package io.craton.hsm.ops.setup.join;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** SHA-256 digests in lower-case hexadecimal. */
final class Sha256 {
    private Sha256() {}

    static String of(byte[] data) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(data));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime has no SHA-256", e);
        }
    }

    /** Compares in constant time. */
    static boolean matches(byte[] data, String digest) {
        return MessageDigest.isEqual(
                HexFormat.of().parseHex(of(data)), HexFormat.of().parseHex(digest));
    }
}
