package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Parses text that only this program writes, and that therefore has exactly one valid form. Anything else causes a
 * {@link CorruptRecordException}. Not thread-safe.
 */
final class FixedText {
    /** Longer than the longest name. */
    private static final int MAX_WORD_BYTES = 512;

    /** A number with this many digits cannot overflow a long. */
    private static final int MAX_DIGITS = 18;

    private final byte[] bytes;
    private final String what;
    private int at;

    FixedText(byte[] bytes, String what) {
        this.bytes = bytes;
        this.what = what;
    }

    FixedText expect(String literal) {
        for (int i = 0; i < literal.length(); i++) {
            if (at >= bytes.length || bytes[at] != literal.charAt(i)) {
                throw malformed();
            }
            at++;
        }
        return this;
    }

    /** Reads a string without escapes up to the next {@code end}, and consumes {@code end}. */
    String until(char end) {
        int from = at;
        while (at < bytes.length && bytes[at] != end) {
            if (bytes[at] < ' ' || bytes[at] == '\\' || at - from >= MAX_WORD_BYTES) {
                throw malformed();
            }
            at++;
        }
        if (at == bytes.length) {
            throw malformed();
        }
        return new String(bytes, from, at++ - from, StandardCharsets.US_ASCII);
    }

    /** Reads a non-negative number without leading zeros. */
    long number(char end) {
        int from = at;
        long value = 0;
        while (at < bytes.length && bytes[at] >= '0' && bytes[at] <= '9' && at - from < MAX_DIGITS) {
            value = value * 10 + bytes[at++] - '0';
        }
        if (at == from || at - from > 1 && bytes[from] == '0' || at == bytes.length || bytes[at] != end) {
            throw malformed();
        }
        at++;
        return value;
    }

    Octets hash(char end) {
        String hex = until(end);
        if (hex.length() != 2 * MerkleHash.BYTES || !hex.equals(hex.toLowerCase(Locale.ROOT))) {
            throw malformed();
        }
        try {
            return Octets.wrap(HexFormat.of().parseHex(hex));
        } catch (IllegalArgumentException e) {
            throw new CorruptRecordException(what + ": invalid hash", e);
        }
    }

    void expectEnd() {
        if (at != bytes.length) {
            throw malformed();
        }
    }

    private CorruptRecordException malformed() {
        return new CorruptRecordException(what + ": malformed at byte " + at);
    }
}
