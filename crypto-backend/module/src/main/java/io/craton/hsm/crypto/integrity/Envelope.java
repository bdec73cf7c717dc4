package io.craton.hsm.crypto.integrity;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The bytes between the original content of a signed file and its tag: {@code RHSMSIGN} | version (1) | original length
 * (8) | metadata | metadata length (4). Numbers are little-endian.
 *
 * @param originalBytes the length of the file before signing, which is also the offset of the envelope
 * @param metadata untrusted until the tag is verified
 */
record Envelope(long originalBytes, String metadata) {
    static final int TAG_BYTES = 32;

    /** Kept small, because archive readers search only the last 64 KiB for the central directory. */
    static final int MAX_METADATA_BYTES = 4096;

    private static final byte[] MAGIC = "RHSMSIGN".getBytes(StandardCharsets.US_ASCII);
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = MAGIC.length + 1 + Long.BYTES;

    /** Reads the envelope whose tag ends at {@code end}, if there is one. */
    static Optional<Envelope> endingAt(FileChannel file, long end) throws IOException {
        long lengthAt = end - TAG_BYTES - Integer.BYTES;
        if (lengthAt < HEADER_BYTES) {
            return Optional.empty();
        }
        int length = read(file, lengthAt, Integer.BYTES).getInt();
        long start = lengthAt - length - HEADER_BYTES;
        if (length < 0 || length > MAX_METADATA_BYTES || start < 0) {
            return Optional.empty();
        }
        ByteBuffer found = read(file, start, HEADER_BYTES + length);
        boolean isOurs = Arrays.equals(found.array(), 0, MAGIC.length, MAGIC, 0, MAGIC.length)
                && found.position(MAGIC.length).get() == VERSION
                && found.getLong() == start;
        return isOurs
                ? Optional.of(
                        new Envelope(start, StandardCharsets.UTF_8.decode(found).toString()))
                : Optional.empty();
    }

    static ByteBuffer read(FileChannel file, long at, int bytes) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        while (target.hasRemaining()) {
            if (file.read(target, at + target.position()) < 0) {
                throw new EOFException("the file became shorter while it was read");
            }
        }
        return target.flip();
    }

    /** @throws IllegalArgumentException for metadata above 4096 bytes */
    ByteBuffer encoded() {
        byte[] text = metadata.getBytes(StandardCharsets.UTF_8);
        if (text.length > MAX_METADATA_BYTES) {
            throw new IllegalArgumentException("metadata is too long: " + text.length + " bytes");
        }
        return ByteBuffer.allocate(HEADER_BYTES + text.length + Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(MAGIC)
                .put(VERSION)
                .putLong(originalBytes)
                .put(text)
                .putInt(text.length)
                .flip();
    }
}
