package io.craton.hsm.ops.cli.client;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The JSON body of a request. It is wiped on close, and PINs are never copied into a {@code String}. Not thread-safe.
 */
public final class RequestBody implements AutoCloseable {
    /** The limit of the API. */
    private static final int MAX_CHARS = 64 * 1024;

    private final char[] text;
    private int length;

    public RequestBody() {
        this(MAX_CHARS);
    }

    /** For an operation with another limit. */
    public RequestBody(int maxChars) {
        text = new char[maxChars];
        append('{');
    }

    public RequestBody put(String field, String value) {
        return secret(field, value.toCharArray());
    }

    public RequestBody put(String field, long value) {
        name(field);
        String.valueOf(value).chars().forEach(character -> append((char) character));
        return this;
    }

    public RequestBody put(String field, boolean value) {
        name(field);
        String.valueOf(value).chars().forEach(character -> append((char) character));
        return this;
    }

    /** The caller keeps ownership of {@code value} and must wipe it. */
    public RequestBody secret(String field, char[] value) {
        name(field);
        return quoted(value);
    }

    /** Adds a secret, and wipes {@code value}. */
    public RequestBody take(String field, char[] value) {
        try {
            return secret(field, value);
        } finally {
            Arrays.fill(value, '\0');
        }
    }

    public RequestBody put(String field, List<String> values) {
        name(field);
        append('[');
        for (int i = 0; i < values.size(); i++) {
            if (i > 0) {
                append(',');
            }
            quoted(values.get(i).toCharArray());
        }
        append(']');
        return this;
    }

    /** Adds a list of objects. {@code fields} adds the fields of one of them to this body. */
    <T> RequestBody objects(String field, List<T> values, Consumer<T> fields) {
        name(field);
        append('[');
        for (int i = 0; i < values.size(); i++) {
            if (i > 0) {
                append(',');
            }
            append('{');
            fields.accept(values.get(i));
            append('}');
        }
        append(']');
        return this;
    }

    /** Adds an object. {@code fields} adds its fields to this body. */
    RequestBody object(String field, Runnable fields) {
        name(field);
        append('{');
        fields.run();
        append('}');
        return this;
    }

    private RequestBody quoted(char[] value) {
        append('"');
        for (char character : value) {
            if (character < ' ' || character == '"' || character == '\\') {
                append('\\');
                append('u');
                String hex = "%04x".formatted((int) character);
                hex.chars().forEach(digit -> append((char) digit));
            } else {
                append(character);
            }
        }
        append('"');
        return this;
    }

    private void name(String field) {
        if (text[length - 1] != '{') {
            append(',');
        }
        append('"');
        for (char character : JsonStringEncoder.getInstance().quoteAsString(field)) {
            append(character);
        }
        append('"');
        append(':');
    }

    private void append(char character) {
        if (length >= text.length - 1) {
            throw new IllegalArgumentException("the request is longer than " + text.length + " characters");
        }
        text[length++] = character;
    }

    /** Returns the body in UTF-8. The caller must wipe it. */
    public byte[] bytes() {
        text[length] = '}';
        ByteBuffer encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(text, 0, length + 1));
        byte[] bytes = Arrays.copyOf(encoded.array(), encoded.limit());
        Arrays.fill(encoded.array(), (byte) 0);
        return bytes;
    }

    @Override
    public void close() {
        Arrays.fill(text, '\0');
        length = 0;
    }
}
