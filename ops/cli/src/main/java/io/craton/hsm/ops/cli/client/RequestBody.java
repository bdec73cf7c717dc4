package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.SecretJson;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The JSON body of a request. It is wiped on close, and PINs are never copied into a {@code String}. Not thread-safe.
 */
public final class RequestBody implements AutoCloseable {
    /** The limit of the API. */
    private static final int MAX_BYTES = 64 * 1024;

    /** Without its closing brace, so that fields can be added. */
    private final SecretJson json = new SecretJson().begin('{');

    private final int maxBytes;

    public RequestBody() {
        this(MAX_BYTES);
    }

    /** For an operation with another limit. */
    public RequestBody(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    public RequestBody put(String field, String value) {
        json.name(field).string(value.getBytes(StandardCharsets.UTF_8));
        return withinLimit();
    }

    public RequestBody put(String field, long value) {
        json.name(field).literal(String.valueOf(value));
        return withinLimit();
    }

    public RequestBody put(String field, boolean value) {
        json.name(field).literal(String.valueOf(value));
        return withinLimit();
    }

    /** The caller keeps ownership of {@code value} and must wipe it. */
    public RequestBody secret(String field, char[] value) {
        // With room for the worst case, the encoder leaves no outgrown buffer behind.
        ByteBuffer encoded = ByteBuffer.allocate(3 * value.length);
        StandardCharsets.UTF_8
                .newEncoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .encode(CharBuffer.wrap(value), encoded, true);
        byte[] utf8 = Arrays.copyOf(encoded.array(), encoded.position());
        json.name(field).string(utf8);
        Arrays.fill(encoded.array(), (byte) 0);
        Arrays.fill(utf8, (byte) 0);
        return withinLimit();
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
        json.name(field).begin('[');
        values.forEach(value -> json.string(value.getBytes(StandardCharsets.UTF_8)));
        json.end(']');
        return withinLimit();
    }

    /** Adds a list of objects. {@code fields} adds the fields of one of them to this body. */
    <T> RequestBody objects(String field, List<T> values, Consumer<T> fields) {
        json.name(field).begin('[');
        for (T value : values) {
            json.begin('{');
            fields.accept(value);
            json.end('}');
        }
        json.end(']');
        return withinLimit();
    }

    public boolean isEmpty() {
        return json.length() == 1;
    }

    private RequestBody withinLimit() {
        if (json.length() >= maxBytes) {
            close();
            throw new IllegalArgumentException("the request is longer than " + maxBytes + " bytes");
        }
        return this;
    }

    /** Returns the body in UTF-8. The caller must wipe it. */
    public byte[] bytes() {
        byte[] open = json.toBytes();
        byte[] whole = Arrays.copyOf(open, open.length + 1);
        whole[open.length] = '}';
        Arrays.fill(open, (byte) 0);
        return whole;
    }

    @Override
    public void close() {
        json.close();
    }
}
