package io.craton.hsm.core;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * The first half of SHA-256 of a list of fields, each with its length. A digest that begins with a secret field reveals
 * nothing about the others. Not thread-safe.
 */
public final class FieldDigest {
    public static final int BYTES = 16;

    private final MessageDigest digest = Sha256.newDigest();

    public FieldDigest add(long number) {
        digest.update(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        return this;
    }

    public FieldDigest add(Slice bytes) {
        add(bytes.length());
        digest.update(bytes.array(), bytes.offset(), bytes.length());
        return this;
    }

    public FieldDigest add(byte[] bytes) {
        return add(Slice.of(bytes));
    }

    public FieldDigest add(Octets bytes) {
        return add(bytes.toByteArray());
    }

    public FieldDigest add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    public Octets finish() {
        return Octets.copyOf(digest.digest(), 0, BYTES);
    }
}
