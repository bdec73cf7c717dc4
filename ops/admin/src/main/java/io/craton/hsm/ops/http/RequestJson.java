package io.craton.hsm.ops.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.craton.hsm.core.Utf8;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.TokenBackupApi;
import io.craton.hsm.ops.route.RequestText;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Parses requests from JSON, forms and queries, and writes responses as JSON. Error messages never repeat the input.
 * Thread-safe.
 */
final class RequestJson {
    /** A request cannot be parsed. The message is sent to the caller. */
    static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1L;

        MalformedException(String message) {
            super(message);
        }
    }

    private static final ObjectMapper JSON = mapper();

    private RequestJson() {}

    private static ObjectMapper mapper() {
        ObjectMapper mapper = ApiJson.builder()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
                .addModule(new SimpleModule()
                        .addDeserializer(Pin.class, new PinReader())
                        .addDeserializer(String.class, new TextReader()))
                .build();
        mapper.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxDocumentLength(TokenBackupApi.MAX_UPLOAD_BYTES)
                        .maxNestingDepth(16)
                        .maxStringLength(TokenBackupApi.MAX_UPLOAD_BYTES)
                        .maxNumberLength(20)
                        .build());
        return mapper;
    }

    static byte[] write(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write JSON", e);
        }
    }

    /** @param pins collects every PIN in the body, even if parsing fails */
    static <Q extends Record> Q readBody(byte[] body, Class<Q> type, RequestPins pins) throws MalformedException {
        if (!Utf8.isValid(body)) {
            throw new MalformedException("the body is not JSON in UTF-8");
        }
        try {
            return complete(JSON.readerFor(type)
                    .withAttribute(RequestPins.class, pins)
                    .readValue(body.length == 0 ? EMPTY : body, type));
        } catch (JsonMappingException e) {
            throw new MalformedException(where(e) + " does not match the OpenAPI document");
        } catch (JsonProcessingException e) {
            throw new MalformedException("the body is not JSON");
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the request body", e);
        }
    }

    private static final byte[] EMPTY = {'{', '}'};

    static <Q extends Record> Q readQuery(Map<String, List<String>> query, Class<Q> type) throws MalformedException {
        Map<String, String> values = new LinkedHashMap<>();
        for (Map.Entry<String, List<String>> entry : query.entrySet()) {
            if (entry.getValue().size() != 1) {
                throw new MalformedException("a parameter is duplicated");
            }
            values.put(entry.getKey(), entry.getValue().getFirst());
        }
        try {
            return complete(JSON.convertValue(values, type));
        } catch (IllegalArgumentException e) {
            String where = e.getCause() instanceof JsonMappingException cause ? where(cause) : "the query";
            throw new MalformedException(where + " does not match the OpenAPI document");
        }
    }

    /** Parses a form. Unknown fields are ignored; duplicate fields are refused. */
    static <Q extends Record> Q readForm(byte[] body, Class<Q> type) throws MalformedException {
        Set<String> known = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getName)
                .collect(Collectors.toSet());
        Map<String, List<String>> fields = new LinkedHashMap<>();
        try {
            for (String field : new String(body, StandardCharsets.UTF_8).split("&")) {
                String[] parts = field.split("=", 2);
                String name = URLDecoder.decode(parts[0], StandardCharsets.UTF_8);
                if (known.contains(name)) {
                    String value = parts.length < 2 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8);
                    // The decoders put this character in place of invalid bytes.
                    if (value.indexOf('\uFFFD') >= 0) {
                        throw new MalformedException("the body is not a form in UTF-8");
                    }
                    fields.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the body is not a valid form");
        }
        return readQuery(fields, type);
    }

    private static String where(JsonMappingException e) {
        StringBuilder path = new StringBuilder();
        for (JsonMappingException.Reference step : e.getPath()) {
            // The caller controls the names of unknown fields, so sanitize them.
            String name = step.getFieldName();
            path.append('/')
                    .append(
                            name == null
                                    ? String.valueOf(step.getIndex())
                                    : name.matches("[A-Za-z]{1,40}") ? name : "?");
        }
        return path.isEmpty() ? "the request" : "the field " + path;
    }

    private static <Q extends Record> Q complete(@Nullable Q request) throws MalformedException {
        if (request == null) {
            throw new MalformedException("the request is null");
        }
        requireFields(request, "");
        return request;
    }

    /** Refuses a null element of a list, and a missing field that is not {@code @Nullable}, at any depth. */
    private static void requireFields(@Nullable Object value, String path) throws MalformedException {
        if (value == null) {
            throw new MalformedException("the field " + path + " is missing");
        } else if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                requireFields(list.get(i), path + "/" + i);
            }
        } else if (value instanceof Record record) {
            for (RecordComponent component : record.getClass().getRecordComponents()) {
                Object field = RequestText.value(component, record);
                if (field != null || !component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                    requireFields(field, path + "/" + component.getName());
                }
            }
        }
    }
}
