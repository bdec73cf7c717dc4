package io.craton.hsm.core.file;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * The only reader of the text that users supply in files or on standard input. Text is in UTF-8, or in UTF-16 with a
 * byte order mark. The mark is not part of the result, CR LF becomes LF, and invalid bytes are refused. Error messages
 * never quote the text. Limits count characters, so they are the same in every encoding.
 *
 * <p>All buffers are wiped, except the three bytes in which the library looks for the mark. Instances are not
 * thread-safe.
 */
public final class TextInput {
    private static final String NOT_TEXT =
            "it is not text in UTF-8, or in UTF-16 with a byte order mark; save it as UTF-8";

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    /** Guarded by the class. */
    private static @Nullable TextInput standardInput;

    private final Source source;
    private final Reader reader;
    private final char[] decoded = new char[1024];
    private int position;
    private int limit;
    private boolean isAfterLineBreak;

    private TextInput(Source source) {
        this.source = source;
        this.reader = reader(source);
    }

    /**
     * Reads a file that holds no secret, or only one that is needed as a string.
     *
     * @throws FileSystemException with the file and the reason
     */
    public static String read(Path file, int maxChars) throws IOException {
        char[] text = readSecret(file, maxChars);
        String copy = new String(text);
        wipe(text);
        return copy;
    }

    /** As {@link #read}, but the caller wipes the result. */
    public static char[] readSecret(Path file, int maxChars) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return readSecret(in, maxChars);
        } catch (IOException e) {
            throw naming(file, e);
        }
    }

    /** Reads a stream to its end. The caller wipes the result. */
    public static char[] readSecret(InputStream in, int maxChars) throws IOException {
        return new TextInput(new Source(in, false)).take(maxChars, false);
    }

    /**
     * Only decodes, for a parser of bytes that are already bounded. Nothing is wiped. Reading throws a {@link
     * CharacterCodingException} for invalid bytes.
     */
    public static Reader reader(InputStream in) {
        return new UnicodeReader(in);
    }

    /** Reads the secret in the first line of a file, as {@link #line} and {@link #requireTypable} do. */
    public static char[] firstLine(Path file, int maxChars) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return requireTypable(lines(in).line(maxChars));
        } catch (IOException e) {
            throw naming(file, e);
        }
    }

    /**
     * For reading lines. The caller closes the stream, in which all but its first four bytes stay until a line needs
     * them.
     */
    public static TextInput lines(InputStream in) {
        return new TextInput(new Source(in, true));
    }

    /** The lines of standard input. All callers share them, because only the first has a byte order mark. */
    public static synchronized TextInput standardInput() {
        if (standardInput == null || !standardInput.source.reads(System.in)) {
            standardInput = lines(System.in);
        }
        return standardInput;
    }

    /** Returns the next line without its line break. It is empty at the end of the input. The caller wipes it. */
    public char[] line(int maxChars) throws IOException {
        return take(maxChars, true);
    }

    /**
     * Returns a secret, unless it has characters that only a wrong encoding puts there. Then it is wiped, because
     * nobody could type what its file shows.
     */
    public static char[] requireTypable(char[] secret) throws IOException {
        for (char each : secret) {
            if (each == '\0' || each == '\r' || each == BYTE_ORDER_MARK) {
                wipe(secret);
                throw new IOException("it contains NUL, CR or a byte order mark inside the line; save it as UTF-8");
            }
        }
        return secret;
    }

    private char[] take(int maxChars, boolean isLine) throws IOException {
        char[] text = new char[Math.min(maxChars, decoded.length) + 2];
        int length = 0;
        try {
            while (hasMore()) {
                char next = decoded[position];
                decoded[position++] = '\0';
                // Files that were joined with cat each have their own mark.
                boolean isMark = isAfterLineBreak && next == BYTE_ORDER_MARK;
                isAfterLineBreak = next == '\n';
                if (isLine && next == '\n') {
                    break;
                }
                // UTF-16 without a mark, and UTF-32, are valid UTF-8 or UTF-16 with NULs.
                if (!isLine && next == '\0') {
                    throw new IOException(NOT_TEXT);
                }
                if (next == '\n' && endsWithReturn(text, length)) {
                    length--;
                }
                if (length > maxChars) {
                    throw tooLong(maxChars);
                }
                if (!isMark) {
                    text = length < text.length ? text : grown(text);
                    text[length++] = next;
                }
            }
            length -= isLine && endsWithReturn(text, length) ? 1 : 0;
            if (length > maxChars) {
                throw tooLong(maxChars);
            }
            return Arrays.copyOf(text, length);
        } catch (IOException e) {
            wipe(decoded);
            position = limit;
            throw e;
        } finally {
            wipe(text);
            source.wipeBuffers();
        }
    }

    private boolean hasMore() throws IOException {
        if (position == limit) {
            try {
                limit = Math.max(0, reader.read(decoded));
                position = 0;
            } catch (CharacterCodingException e) {
                throw new IOException(NOT_TEXT, e);
            }
        }
        return position < limit;
    }

    private static boolean endsWithReturn(char[] text, int length) {
        return length > 0 && text[length - 1] == '\r';
    }

    private static char[] grown(char[] full) {
        char[] larger = Arrays.copyOf(full, 2 * full.length);
        wipe(full);
        return larger;
    }

    private static void wipe(char[] text) {
        Arrays.fill(text, '\0');
    }

    private static IOException tooLong(int maxChars) {
        return new IOException("it is longer than " + maxChars + " characters");
    }

    private static IOException naming(Path file, IOException failure) {
        if (failure instanceof FileSystemException) {
            return failure;
        }
        IOException named = new FileSystemException(file.toString(), null, failure.getMessage());
        named.initCause(failure);
        return named;
    }

    /** Remembers the library's buffers, which cannot be reached otherwise, and can keep it from reading ahead. */
    private static final class Source extends FilterInputStream {
        private static final int MAX_MARK_BYTES = 3;

        private final Set<byte[]> buffers = Collections.newSetFromMap(new IdentityHashMap<>());
        private final boolean isByteByByte;
        private long bytesRead;

        Source(InputStream in, boolean isByteByByte) {
            super(in);
            this.isByteByByte = isByteByByte;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            buffers.add(buffer);
            // The library expects the whole mark from its first read, even of a pipe.
            int wanted = !isByteByByte ? length : Math.min(length, bytesRead > 0 ? 1 : MAX_MARK_BYTES);
            int count = in.readNBytes(buffer, offset, wanted);
            bytesRead += count;
            return count == 0 && length > 0 ? -1 : count;
        }

        @Override
        public int available() {
            return 0;
        }

        @SuppressWarnings("ReferenceEquality") // Streams have no other equality.
        boolean reads(InputStream stream) {
            return in == stream;
        }

        void wipeBuffers() {
            // The search for the mark reads past a very short first line, possibly into the middle of a character.
            if (!isByteByByte || bytesRead > MAX_MARK_BYTES + 1) {
                buffers.forEach(buffer -> Arrays.fill(buffer, (byte) 0));
            }
        }
    }
}
