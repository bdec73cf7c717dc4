package io.craton.hsm.core;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Writes JSON that contains secrets, in UTF-8 and without whitespace. Unlike a JSON library, it leaves no copy in a
 * string or a pooled buffer, and closing it wipes the text. It adds the commas; the caller balances the brackets. Not
 * thread-safe.
 */
public final class SecretJson implements AutoCloseable {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private byte[] text = new byte[256];
    private int length;

    /** @param bracket that of an object or an array */
    public SecretJson begin(char bracket) {
        return separate().append(bracket);
    }

    public SecretJson end(char bracket) {
        return append(bracket);
    }

    /** The name of the next member of an object. */
    public SecretJson name(String name) {
        return string(name.getBytes(StandardCharsets.UTF_8)).append(':');
    }

    /** A number, true or false. It is written as it is. */
    public SecretJson literal(String value) {
        separate();
        value.chars().forEach(this::append);
        return this;
    }

    /** The caller wipes the array. */
    public SecretJson string(byte[] utf8) {
        separate().append('"');
        for (byte next : utf8) {
            if (next == '"' || next == '\\' || (next >= 0 && next < ' ')) {
                escape(next);
            } else {
                append(next);
            }
        }
        return append('"');
    }

    /** RFC 8259, section 7. */
    private void escape(byte character) {
        int known = "\"\\\b\f\n\r\t".indexOf(character);
        append('\\');
        if (known >= 0) {
            append("\"\\bfnrt".charAt(known));
        } else {
            append('u')
                    .append('0')
                    .append('0')
                    .append(HEX.toHighHexDigit(character))
                    .append(HEX.toLowHexDigit(character));
        }
    }

    /** The number of bytes so far. */
    public int length() {
        return length;
    }

    /** A copy of the text, which the caller wipes. */
    public byte[] toBytes() {
        return Arrays.copyOf(text, length);
    }

    private SecretJson separate() {
        return length == 0 || "{[:".indexOf(text[length - 1]) >= 0 ? this : append(',');
    }

    private SecretJson append(int next) {
        if (length == text.length) {
            byte[] full = text;
            text = Arrays.copyOf(full, 2 * length);
            Arrays.fill(full, (byte) 0);
        }
        text[length++] = (byte) next;
        return this;
    }

    @Override
    public void close() {
        Arrays.fill(text, (byte) 0);
        length = 0;
    }
}
