package io.craton.hsm.formats.log;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Reads the lines of a plain or gzip-compressed file in bounded memory. Not thread-safe. */
public final class Lines implements AutoCloseable {
    /** The maximum length of a record. */
    public static final int MAX_BYTES = 64 * 1024;

    private static final int BUFFER_BYTES = 256 * 1024;
    private static final int GZIP_FIRST = 0x1f;
    private static final int GZIP_SECOND = 0x8b;

    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private byte[] line = new byte[1024];
    private int from;
    private int to;
    private long wholeBytes;
    private int restBytes;

    private Lines(InputStream in) {
        this.in = in;
    }

    public static Lines of(Path file) throws IOException {
        return from(file, 0);
    }

    /** Reads the lines that start at or after {@code offset}, which counts uncompressed bytes. */
    static Lines from(Path file, long offset) throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(file));
        try {
            in.mark(2);
            boolean compressed = in.read() == GZIP_FIRST && in.read() == GZIP_SECOND;
            in.reset();
            in = compressed ? new GZIPInputStream(in, BUFFER_BYTES) : in;
            Lines lines = new Lines(in);
            if (offset > 0) {
                // Skip the rest of a line that started before the offset.
                in.skipNBytes(offset - 1);
                lines.wholeBytes = offset - 1;
                var _ = lines.next();
            }
            return lines;
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    /**
     * Returns the next line without its terminator, or empty after the last complete line. A line longer than {@link
     * #MAX_BYTES} is returned in pieces.
     */
    public Optional<byte[]> next() throws IOException {
        int length = 0;
        while (true) {
            if (from == to) {
                from = 0;
                to = Math.max(0, in.read(buffer));
                if (to == 0) {
                    restBytes = length;
                    return Optional.empty();
                }
            }
            int end = from;
            int limit = Math.min(to, from + MAX_BYTES - length);
            while (end < limit && buffer[end] != '\n') {
                end++;
            }
            if (length + end - from > line.length) {
                line = Arrays.copyOf(line, Math.max(2 * line.length, length + end - from));
            }
            System.arraycopy(buffer, from, line, length, end - from);
            length += end - from;
            from = end;
            boolean ended = end < to && buffer[end] == '\n';
            if (ended || length == MAX_BYTES) {
                from += ended ? 1 : 0;
                wholeBytes += length + (ended ? 1 : 0);
                return Optional.of(Arrays.copyOf(line, length));
            }
        }
    }

    /** The uncompressed offset of the next line. */
    public long wholeBytes() {
        return wholeBytes;
    }

    /** The length of an unterminated last line. Valid once {@link #next} has returned empty. */
    public int restBytes() {
        return restBytes;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
