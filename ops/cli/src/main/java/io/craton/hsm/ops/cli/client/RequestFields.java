package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.core.SecretJson;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Writes a request record as a body or a query. Null fields are left out, and secrets never become strings. */
public final class RequestFields {
    private RequestFields() {}

    /** The caller keeps ownership of {@code text} and must wipe it. */
    public static Pin ascii(byte[] text) {
        char[] characters = new char[text.length];
        for (int i = 0; i < text.length; i++) {
            characters[i] = (char) (text[i] & 0xff);
        }
        return new Pin(characters);
    }

    /** The caller keeps ownership of {@code value} and must wipe it. */
    public static Pin base64(byte[] value) {
        byte[] encoded = Base64.getEncoder().encode(value);
        try {
            return ascii(encoded);
        } finally {
            Arrays.fill(encoded, (byte) 0);
        }
    }

    /** The request as JSON in UTF-8. The caller must wipe it. */
    static byte[] body(Record request, int maxBytes) throws CliException {
        try (SecretJson json = new SecretJson()) {
            write(request, json);
            if (json.length() > maxBytes) {
                throw new CliException(
                        ExitCode.USAGE, "the request is longer than " + maxBytes + " bytes", "too-large");
            }
            return json.toBytes();
        }
    }

    private static void write(Object value, SecretJson json) {
        switch (value) {
            case String text -> json.string(text.getBytes(StandardCharsets.UTF_8));
            case Number _, Boolean _ -> json.literal(value.toString());
            case Pin secret -> writeSecret(secret.copy(), json);
            case Record nested -> {
                json.begin('{');
                fields(nested).forEach((name, field) -> write(field, json.name(name)));
                json.end('}');
            }
            case List<?> list -> {
                json.begin('[');
                list.forEach(element -> write(element, json));
                json.end(']');
            }
            default -> throw new IllegalStateException("a request cannot contain a " + value.getClass());
        }
    }

    /** Wipes {@code secret}. */
    private static void writeSecret(char[] secret, SecretJson json) {
        // With room for the worst case, the encoder leaves no outgrown buffer behind.
        ByteBuffer encoded = ByteBuffer.allocate(3 * secret.length);
        StandardCharsets.UTF_8
                .newEncoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .encode(CharBuffer.wrap(secret), encoded, true);
        byte[] utf8 = Arrays.copyOf(encoded.array(), encoded.position());
        json.string(utf8);
        Arrays.fill(secret, '\0');
        Arrays.fill(encoded.array(), (byte) 0);
        Arrays.fill(utf8, (byte) 0);
    }

    /** Without the question mark. */
    public static String query(Record request) {
        StringJoiner query = new StringJoiner("&");
        fields(request).forEach((name, value) -> query.add(name + "=" + PercentEncoding.encode(value.toString())));
        return query.toString();
    }

    private static Map<String, Object> fields(Record request) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (RecordComponent field : request.getClass().getRecordComponents()) {
            try {
                Object value = field.getAccessor().invoke(request);
                if (value != null) {
                    fields.put(field.getName(), value);
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("a request record must be public", e);
            }
        }
        return fields;
    }
}
