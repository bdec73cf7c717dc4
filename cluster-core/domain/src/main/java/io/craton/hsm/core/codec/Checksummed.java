package io.craton.hsm.core.codec;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Protects the content of a small file against flipped bits and truncation, but not against tampering. The content is
 * followed by {@code #crc32c=}, its CRC-32C in eight hexadecimal digits, and a line break, so a text file stays readable.
 */
public final class Checksummed {
    /** The number of bytes that {@link #wrap} adds. */
    public static final int TRAILER_BYTES = trailer(new byte[0]).length;

    private Checksummed() {}

    public static byte[] wrap(byte[] content) {
        return ByteBuffer.allocate(content.length + TRAILER_BYTES)
                .put(content)
                .put(trailer(content))
                .array();
    }

    /** The content; empty if {@code stored} is damaged. */
    public static Optional<byte[]> unwrap(byte[] stored) {
        byte[] content = Arrays.copyOf(stored, Math.max(0, stored.length - TRAILER_BYTES));
        return Arrays.equals(wrap(content), stored) ? Optional.of(content) : Optional.empty();
    }

    private static byte[] trailer(byte[] content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content);
        return ("#crc32c=" + HexFormat.of().toHexDigits((int) checksum.getValue()) + "\n")
                .getBytes(StandardCharsets.US_ASCII);
    }
}
