package io.craton.hsm.core;

import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Checks and encodes UTF-8 without leaving copies, so the text may be secret. */
public final class Utf8 {
    private static final int MAX_BYTES_PER_CHAR = 3;

    private Utf8() {}

    /** Whether the bytes are well-formed UTF-8. Parsers accept overlong forms, or replace what they cannot decode. */
    public static boolean isValid(byte[] bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes).isValidUtf8();
    }

    /** Whether UTF-8 can encode the text. A JSON escape can give half of a surrogate pair, which would become "?". */
    public static boolean canEncode(CharSequence text) {
        for (int at = 0; at < text.length(); ) {
            int codePoint = Character.codePointAt(text, at);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                return false;
            }
            at += Character.charCount(codePoint);
        }
        return true;
    }

    /**
     * Encodes a secret, and wipes its characters. The caller wipes the result.
     *
     * @throws IllegalArgumentException unless UTF-8 {@linkplain #canEncode can encode} it
     */
    public static byte[] encodeAndWipe(char[] secret) {
        ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES_PER_CHAR * secret.length);
        try {
            if (StandardCharsets.UTF_8
                    .newEncoder()
                    .encode(CharBuffer.wrap(secret), bytes, true)
                    .isError()) {
                throw new IllegalArgumentException("the text is not valid Unicode");
            }
            return Arrays.copyOf(bytes.array(), bytes.position());
        } finally {
            Arrays.fill(secret, '\0');
            Arrays.fill(bytes.array(), (byte) 0);
        }
    }
}
