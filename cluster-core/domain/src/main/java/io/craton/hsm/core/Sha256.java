package io.craton.hsm.core;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes SHA-256 digests outside the cryptographic module, without a provider lookup each time. Thread-safe. */
public final class Sha256 {
    /** Only ever copied. */
    private static final MessageDigest EMPTY = lookUp();

    private Sha256() {}

    private static MessageDigest lookUp() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** The digest in lower-case hexadecimal. */
    public static String hex(byte[] content) {
        return HexFormat.of().formatHex(newDigest().digest(content));
    }

    /** Compares in constant time. */
    public static boolean matches(byte[] content, String hex) {
        return MessageDigest.isEqual(newDigest().digest(content), HexFormat.of().parseHex(hex));
    }

    public static MessageDigest newDigest() {
        try {
            return (MessageDigest) EMPTY.clone();
        } catch (CloneNotSupportedException e) {
            return lookUp();
        }
    }
}
