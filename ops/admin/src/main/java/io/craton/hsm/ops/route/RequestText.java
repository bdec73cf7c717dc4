package io.craton.hsm.ops.route;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.TokenSelector;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.NotAudited;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.ShownAsDigest;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.net.URLEncoder;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The canonical text of a request, which approvers see: method, path, and fields as JSON. It is the same for every
 * interface.
 *
 * @param shown the text with secrets masked and invisible characters escaped
 * @param secrets in field order; the request owns them
 */
public record RequestText(String shown, List<Pin> secrets) {
    public static final String SECRET = "(secret)";

    /** Approvers compare fingerprints, which are SHA-256 values too. */
    public static final String CHECKSUM = "checksum of the PEM text, not a fingerprint: ";

    private static final Pattern INVISIBLE = Pattern.compile("\\p{C}");

    /** Space for the length prefix of a secret. */
    private static final int LENGTH_CHARS = 12;

    public static RequestText of(Route<?, ?> route, Map<String, String> parameters, Record request) {
        String path = route.path();
        for (Map.Entry<String, String> parameter : parameters.entrySet()) {
            path = path.replace(
                    "{" + parameter.getKey() + "}", URLEncoder.encode(parameter.getValue(), StandardCharsets.UTF_8));
        }
        if (parameters.containsKey(Parameters.SLOT)) {
            // An empty slot has no label.
            int slot = Integer.parseInt(parameters.get(Parameters.SLOT));
            path = path.replace("{" + AdminOperation.TOKEN + "}", new TokenSelector.InSlot(slot).text());
        }
        List<Pin> secrets = new ArrayList<>();
        JsonNode fields = json(request, secrets);
        return new RequestText(visible(route.method() + " " + path + (fields.isEmpty() ? "" : " " + fields)), secrets);
    }

    /** The fields in a {@link #shown} text. */
    public static Map<String, Object> fieldsIn(String shown) {
        String[] parts = shown.split(" ", 3);
        try {
            return parts.length < 3
                    ? Map.of()
                    : ApiJson.MAPPER.readerForMapOf(Object.class).readValue(parts[2]);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The text to store for this request. */
    public ChangeText with(ChangeSummary summary, SlotSet tokens) {
        return new ChangeText(shown, visible(summary.words()), summary.basis(), tokens);
    }

    private static JsonNode json(Object value, List<Pin> secrets) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (value) {
            case Pin secret -> {
                secrets.add(secret);
                yield nodes.textNode(SECRET);
            }
            case String text -> nodes.textNode(text);
            case Integer number -> nodes.numberNode(number);
            case Long number -> nodes.numberNode(number);
            case Boolean truth -> nodes.booleanNode(truth);
            case Enum<?> constant -> nodes.textNode(constant.name());
            case List<?> list -> {
                ArrayNode array = nodes.arrayNode();
                list.forEach(element -> array.add(json(element, secrets)));
                yield array;
            }
            case Record nested -> {
                ObjectNode object = nodes.objectNode();
                fields(nested).forEach((name, field) -> object.set(name, json(field, secrets)));
                yield object;
            }
            default -> throw new IllegalArgumentException("cannot show approvers a field of " + value.getClass());
        };
    }

    private static String visible(String text) {
        return INVISIBLE
                .matcher(text)
                .replaceAll(invisible -> invisible
                        .group()
                        .chars()
                        .mapToObj(unit -> "\\\\u%04x".formatted(unit))
                        .collect(Collectors.joining()));
    }

    /** The fields of a request that are not null, in declaration order. */
    public static Map<String, Object> fields(Record request) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (RecordComponent component : request.getClass().getRecordComponents()) {
            Object value = value(component, request);
            if (value != null && !component.isAnnotationPresent(NotAudited.class)) {
                fields.put(
                        component.getName(),
                        component.isAnnotationPresent(ShownAsDigest.class) ? CHECKSUM + digest(value) : value);
            }
        }
        return fields;
    }

    static String digest(Object text) {
        return "sha256:" + Sha256.hex(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    public static @Nullable Object value(RecordComponent component, Record request) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(request);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(component + " cannot be read", e);
        }
    }

    /** The shown text followed by each length-prefixed secret. The caller must wipe it. */
    public char[] whole() {
        List<char[]> copies = secrets.stream().map(Pin::copy).toList();
        CharBuffer whole = CharBuffer.allocate(shown.length()
                + copies.stream().mapToInt(copy -> copy.length + LENGTH_CHARS).sum());
        whole.put(shown);
        for (char[] copy : copies) {
            whole.put(" %d:".formatted(copy.length)).put(copy);
            Arrays.fill(copy, '\0');
        }
        return whole.array();
    }
}
