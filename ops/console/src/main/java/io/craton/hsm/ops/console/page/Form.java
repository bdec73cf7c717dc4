package io.craton.hsm.ops.console.page;

import io.craton.hsm.core.SecretJson;
import io.craton.hsm.core.Utf8;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of an {@code application/x-www-form-urlencoded} form. Values may be PINs, so they are kept as bytes and
 * wiped on close. Not thread-safe.
 */
public final class Form implements AutoCloseable {
    /** More than any console form needs. */
    static final int MAX_FIELDS = 128;

    /** Ends the name of a field that may occur several times, such as a group of checkboxes. */
    private static final String LIST = "[]";

    private static final String REPEATED = "-repeated";

    /** A hidden field with this suffix says that an empty value of its field means "none", and not "unchanged". */
    private static final String CLEARS = "-clears";

    private final Map<String, byte[]> fields = new LinkedHashMap<>();
    private final List<Map.Entry<String, String>> listed = new ArrayList<>();

    /** Creates an empty form. */
    public Form() {}

    /** Parses and wipes {@code body}. Returns empty if it is malformed. */
    public static Optional<Form> read(byte[] body) {
        Form form = new Form();
        try {
            int from = 0;
            while (from < body.length) {
                int end = from;
                while (end < body.length && body[end] != '&') {
                    end++;
                }
                if (!form.add(body, from, end)) {
                    form.close();
                    return Optional.empty();
                }
                from = end + 1;
            }
            return Optional.of(form);
        } finally {
            Arrays.fill(body, (byte) 0);
        }
    }

    private boolean add(byte[] body, int from, int end) {
        int equals = from;
        while (equals < end && body[equals] != '=') {
            equals++;
        }
        byte[] name = decoded(body, from, equals);
        byte[] value = decoded(body, Math.min(equals + 1, end), end);
        String key = new String(name, StandardCharsets.UTF_8);
        if (key.isEmpty()
                || !Utf8.isValid(name)
                || !Utf8.isValid(value)
                || fields.size() + listed.size() >= MAX_FIELDS
                || fields.containsKey(key)) {
            Arrays.fill(value, (byte) 0);
            return false;
        }
        if (key.endsWith(LIST)) {
            listed.add(Map.entry(key, new String(value, StandardCharsets.UTF_8)));
        } else {
            fields.put(key, value);
        }
        return true;
    }

    private static byte[] decoded(byte[] body, int from, int end) {
        byte[] out = new byte[end - from];
        int length = 0;
        for (int i = from; i < end; i++) {
            if (body[i] == '%' && hex(body, i + 1, end) >= 0) {
                out[length++] = (byte) hex(body, i + 1, end);
                i += 2;
            } else {
                out[length++] = body[i] == '+' ? (byte) ' ' : body[i];
            }
        }
        byte[] exact = Arrays.copyOf(out, length);
        Arrays.fill(out, (byte) 0);
        return exact;
    }

    private static int hex(byte[] body, int at, int end) {
        if (at + 1 >= end) {
            return -1;
        }
        int high = Character.digit(body[at], 16);
        int low = Character.digit(body[at + 1], 16);
        return high < 0 || low < 0 ? -1 : high * 16 + low;
    }

    /** Returns a field that is not secret. */
    public String text(String name) {
        byte[] value = fields.get(name);
        return value == null ? "" : new String(value, StandardCharsets.UTF_8);
    }

    /** Returns the values of all fields called {@code name[]} that are not empty. They must not be secret. */
    public List<String> texts(String name) {
        return listed.stream()
                .filter(entry -> entry.getKey().equals(name + LIST))
                .map(Map.Entry::getValue)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** Returns a field as a number. Anything else becomes -1, which the API refuses as out of range. */
    public int number(String name) {
        String text = text(name).strip();
        return text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
    }

    /** Sets a field that is not secret. */
    public void set(String name, String text) {
        byte[] before = fields.put(name, text.getBytes(StandardCharsets.UTF_8));
        if (before != null) {
            Arrays.fill(before, (byte) 0);
        }
    }

    /** Whether a field, which may be secret, is not empty. */
    public boolean has(String name) {
        return fields.getOrDefault(name, new byte[0]).length > 0;
    }

    /** Whether a new secret differs from its repetition in the field {@code NAME-repeated}. */
    boolean hasMistypedSecret() {
        return fields.keySet().stream()
                .anyMatch(name -> fields.containsKey(name + REPEATED)
                        && !Arrays.equals(fields.get(name), fields.get(name + REPEATED)));
    }

    /** Returns a secret field. The caller must wipe it. */
    public char[] characters(String name) {
        byte[] value = fields.get(name);
        if (value == null) {
            return new char[0];
        }
        CharBuffer decoded = StandardCharsets.UTF_8.decode(ByteBuffer.wrap(value));
        char[] exact = Arrays.copyOf(decoded.array(), decoded.limit());
        Arrays.fill(decoded.array(), '\0');
        return exact;
    }

    /**
     * Encodes the named fields as a JSON object, omitting empty ones. Values are strings, except that fields in {@code
     * plain} are written as booleans or numbers if they have that form.
     */
    public byte[] json(List<String> names, List<String> plain) {
        try (SecretJson json = new SecretJson()) {
            json.begin('{');
            for (String name : names) {
                byte[] value = fields.getOrDefault(name, new byte[0]);
                if (plain.contains(name) && text(name).matches("true|false|0|[1-9]\\d{0,17}")) {
                    json.name(name).literal(text(name));
                } else if (value.length > 0 || fields.containsKey(name + CLEARS)) {
                    json.name(name).string(value);
                }
            }
            return json.end('}').toBytes();
        }
    }

    @Override
    public void close() {
        fields.values().forEach(value -> Arrays.fill(value, (byte) 0));
        fields.clear();
        listed.clear();
    }
}
