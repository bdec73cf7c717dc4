package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.lang.reflect.RecordComponent;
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

    static void write(Record request, RequestBody body) throws CliException {
        try {
            writeFields(request, body);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), "too-large");
        }
    }

    private static void writeFields(Record request, RequestBody body) {
        fields(request).forEach((name, value) -> {
            switch (value) {
                case String text -> body.put(name, text);
                case Number number -> body.put(name, number.longValue());
                case Boolean flag -> body.put(name, flag.booleanValue());
                case Pin secret -> body.take(name, secret.copy());
                case List<?> list
                when list.stream().allMatch(Record.class::isInstance) ->
                    body.objects(name, list, it -> writeFields((Record) it, body));
                case List<?> list ->
                    body.put(name, list.stream().map(String::valueOf).toList());
                default -> throw new IllegalStateException("the field " + name + " has an unsupported type");
            }
        });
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
