package io.craton.hsm.crypto.memory;

import io.craton.hsm.core.secret.Secret;
import java.security.MessageDigest;
import java.util.Arrays;

/** Comparison, concatenation and wiping of secrets. */
public final class Secrets {
    private Secrets() {}

    /** Whether both hold the same bytes. The running time depends only on the lengths. */
    public static boolean equal(Secret left, Secret right) {
        return left.withBytes(l -> right.withBytes(r -> MessageDigest.isEqual(l, r)));
    }

    /** Fills with zeros; for heap copies of secrets. */
    public static void wipe(byte[] bytes) {
        Arrays.fill(bytes, (byte) 0);
    }

    /** Joins two arrays, and leaves no other copy to wipe. */
    public static byte[] concatenation(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
