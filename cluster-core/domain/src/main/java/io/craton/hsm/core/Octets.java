package io.craton.hsm.core;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * An immutable byte string with value equality. Use it for public values such as identifiers, attributes and sealed
 * blobs. Secrets use {@link io.craton.hsm.core.secret.Secret}.
 */
public final class Octets implements Comparable<Octets> {
    public static final Octets EMPTY = new Octets(new byte[0]);

    private final byte[] bytes;

    private Octets(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Copies {@code source}. */
    public static Octets copyOf(byte[] source) {
        return source.length == 0 ? EMPTY : new Octets(source.clone());
    }

    /** Copies {@code length} bytes of {@code source} from {@code offset}. */
    public static Octets copyOf(byte[] source, int offset, int length) {
        return new Octets(Arrays.copyOfRange(source, offset, offset + length));
    }

    /** Takes ownership of {@code source} without copying it. The caller must not use the array again. */
    public static Octets wrap(byte[] source) {
        return new Octets(source);
    }

    public static Octets of(ByteString source) {
        return source.isEmpty() ? EMPTY : new Octets(source.toByteArray());
    }

    public static Octets utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    public static Octets ofHex(String hex) {
        return new Octets(HexFormat.of().parseHex(hex));
    }

    public int length() {
        return bytes.length;
    }

    /** With the ASCII letters in lower case. Other bytes stay, so the result depends on no version of Unicode. */
    public Octets toLowerCase() {
        byte[] lower = toByteArray();
        for (int i = 0; i < lower.length; i++) {
            if (lower[i] >= 'A' && lower[i] <= 'Z') {
                lower[i] = (byte) (lower[i] - 'A' + 'a');
            }
        }
        return wrap(lower);
    }

    public boolean isEmpty() {
        return bytes.length == 0;
    }

    public byte at(int index) {
        return bytes[index];
    }

    /** A fresh copy of the bytes. */
    public byte[] toByteArray() {
        return bytes.clone();
    }

    public ByteString toByteString() {
        return ByteString.copyFrom(bytes);
    }

    public void copyTo(byte[] target, int offset) {
        System.arraycopy(bytes, 0, target, offset, bytes.length);
    }

    @Override
    public int compareTo(Octets other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    /** Takes a time that depends only on the length of this string, because the value of a data object can be a password. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Octets that && MessageDigest.isEqual(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Shows only the length, because the value may be a label or an identifier that must not be logged. */
    @Override
    public String toString() {
        return "Octets[" + bytes.length + "]";
    }

    public String toHex() {
        return HexFormat.of().formatHex(bytes);
    }
}
