package io.craton.hsm.core;

import java.util.HexFormat;

/** Bounds and escapes names that an attacker may have chosen, such as the labels of keys. */
public final class Printable {
    /** The longest name that is kept in full. It bounds the size of audit records and of messages. */
    public static final int MAX_CHARS = 128;

    private Printable() {}

    /** Cuts a text after {@link #MAX_CHARS} characters and adds an ellipsis. Idempotent. */
    public static String shortened(String text) {
        if (text.length() <= MAX_CHARS) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(MAX_CHARS - 1)) ? MAX_CHARS - 1 : MAX_CHARS;
        return text.substring(0, end) + '\u2026';
    }

    /** Replaces each {@linkplain #isHidden hidden} character with its escape sequence in JSON. */
    public static String of(String text) {
        StringBuilder shown = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (isHidden(each)) {
                shown.append("\\u").append(HexFormat.of().toHexDigits(each));
            } else {
                shown.append(each);
            }
        }
        return shown.toString();
    }

    /** Whether a character is invisible, controls a terminal, ends a line or changes the direction of text. */
    public static boolean isHidden(char character) {
        int type = Character.getType(character);
        return type == Character.CONTROL
                || type == Character.FORMAT
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }
}
