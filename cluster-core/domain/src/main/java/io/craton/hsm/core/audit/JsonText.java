package io.craton.hsm.core.audit;

import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.Printable;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiConsumer;

/** Writes one JSON object without whitespace, with members in insertion order, and secrets masked. Not thread-safe. */
final class JsonText {
    /**
     * Maximum length of an escaped value; enough for the names of all attributes in a template. Longer values are
     * truncated with an ellipsis.
     */
    static final int MAX_VALUE_CHARS = 2048;

    private final StringBuilder text;
    private boolean first = true;

    /** Begins an object at the end of {@code text}. */
    JsonText(StringBuilder text) {
        this.text = text;
        text.append('{');
    }

    JsonText put(String name, String value) {
        name(name);
        appendString(text, PastedSecrets.masked(value));
        return this;
    }

    /** For digits and spaces, which need no escaping. The caller limits the length. */
    void putDigits(String name, String value) {
        name(name);
        text.append('"').append(value).append('"');
    }

    /** Whether the value is too long to be written completely. */
    static boolean isCut(String value) {
        return !appendEscaped(new StringBuilder(), value);
    }

    JsonText putUnlessEmpty(String name, String value) {
        return value.isEmpty() ? this : put(name, value);
    }

    JsonText put(String name, long value) {
        name(name);
        text.append(value);
        return this;
    }

    JsonText put(String name, boolean value) {
        name(name);
        text.append(value);
        return this;
    }

    /** Begins a nested object. It must be ended before another member is added to this one. */
    JsonText object(String name) {
        name(name);
        return new JsonText(text);
    }

    /** @param writer must end the object that it gets */
    <T> void putObjects(String name, List<T> values, BiConsumer<T, JsonText> writer) {
        name(name);
        text.append('[');
        for (int i = 0; i < values.size(); i++) {
            writer.accept(values.get(i), new JsonText(i == 0 ? text : text.append(',')));
        }
        text.append(']');
    }

    void end() {
        text.append('}');
    }

    private void name(String name) {
        if (!first) {
            text.append(',');
        }
        first = false;
        appendString(text, name);
        text.append(':');
    }

    private static void appendString(StringBuilder text, String value) {
        text.append('"');
        if (isPlain(value)) {
            text.append(value);
        } else {
            appendEscaped(text, value);
        }
        text.append('"');
    }

    private static boolean isPlain(String value) {
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            if (each < ' ' || each > '~' || each == '"' || each == '\\') {
                return false;
            }
        }
        return value.length() <= MAX_VALUE_CHARS;
    }

    /** Returns false if the value was truncated. */
    private static boolean appendEscaped(StringBuilder text, String value) {
        int limit = text.length() + MAX_VALUE_CHARS;
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            boolean isSecondHalf = Character.isLowSurrogate(each) && isPaired(value, i);
            if (text.length() >= limit && !isSecondHalf) {
                text.append('\u2026');
                return false;
            }
            if (each == '"' || each == '\\') {
                text.append('\\').append(each);
            } else if (Printable.isHidden(each) || Character.isSurrogate(each) && !isPaired(value, i)) {
                text.append("\\u").append(HexFormat.of().toHexDigits(each));
            } else {
                text.append(each);
            }
        }
        return true;
    }

    /** An unpaired surrogate cannot be encoded in UTF-8. */
    private static boolean isPaired(String value, int index) {
        return Character.isHighSurrogate(value.charAt(index))
                ? index + 1 < value.length() && Character.isLowSurrogate(value.charAt(index + 1))
                : index > 0 && Character.isHighSurrogate(value.charAt(index - 1));
    }
}
