package io.craton.hsm.kms.rpc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.craton.hsm.core.Utf8;
import io.craton.hsm.core.fault.Refusal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a request in protobuf's JSON mapping. Protobuf's own parser accepts malformed JSON and repeated members, puts
 * values into its messages, and leaves secrets in strings that cannot be wiped.
 */
final class JsonRequest {
    /** Only UTF-8, so that positions are indexes into the body. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    private static final Pattern NUMBER = Pattern.compile("\\d{1,10}");

    private final byte[] body;
    private final JsonParser parser;
    private final SecretArrays arrays;
    private int values;

    private JsonRequest(byte[] body, JsonParser parser, SecretArrays arrays) {
        this.body = body;
        this.parser = parser;
        this.arrays = arrays;
    }

    static void read(byte[] body, Message.Builder request, SecretArrays arrays) {
        if (!Utf8.isValid(body)) {
            throw Refusal.malformed("The body is not valid JSON in UTF-8.");
        }
        try (JsonParser parser = JSON.createParser(body)) {
            boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
            if (isObject) {
                new JsonRequest(body, parser, arrays).members(request);
            }
            if (!isObject || parser.nextToken() != null) {
                throw Refusal.malformed("The body must be one JSON object.");
            }
        } catch (IOException e) {
            // Jackson's message quotes the input.
            throw Refusal.malformed("The body is not valid JSON.");
        }
    }

    /** By its name in either spelling. */
    static FieldDescriptor field(Descriptor type, String name) {
        for (FieldDescriptor field : type.getFields()) {
            if (field.getJsonName().equals(name) || field.getName().equals(name)) {
                return field;
            }
        }
        throw Fields.unknownField(type, name);
    }

    /** The value of a string, number, truth value or enum, as a member or a part of the URL gives it. */
    static Object scalar(FieldDescriptor field, String text) {
        return switch (field.getType()) {
            case STRING -> {
                if (text.codePoints().anyMatch(it -> Character.getType(it) == Character.SURROGATE)) {
                    throw Fields.invalid(field, "valid Unicode");
                }
                Fields.checkText(field, text.getBytes(StandardCharsets.UTF_8).length);
                yield text;
            }
            case UINT32 -> Fields.number(field, NUMBER.matcher(text).matches() ? Long.parseLong(text) : -1);
            case BOOL -> {
                if (!text.equals("true") && !text.equals("false")) {
                    throw Fields.invalid(field, "true or false");
                }
                yield text.equals("true");
            }
            case ENUM -> constant(field, text);
            default -> throw Fields.invalid(field, "a JSON object");
        };
    }

    private static EnumValueDescriptor constant(FieldDescriptor field, String text) {
        return field.getEnumType().getValues().stream()
                .filter(it -> it.getName().equals(text)
                        || Integer.toString(it.getNumber()).equals(text))
                .findFirst()
                .orElseThrow(() -> Fields.unknownValue(field, text));
    }

    private void members(Message.Builder message) throws IOException {
        Set<FieldDescriptor> given = new HashSet<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            FieldDescriptor field = field(message.getDescriptorForType(), parser.currentName());
            if (!given.add(field)) {
                throw Fields.repeated(field);
            }
            if (parser.nextToken() != JsonToken.VALUE_NULL) {
                member(message, field);
            }
        }
    }

    private void member(Message.Builder message, FieldDescriptor field) throws IOException {
        if (field.getRealContainingOneof() != null && message.hasOneof(field.getRealContainingOneof())) {
            throw Fields.repeated(field);
        }
        if (!field.isRepeated()) {
            message.setField(field, value(message, field));
            return;
        }
        expect(field, JsonToken.START_ARRAY, "an array");
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            message.addRepeatedField(field, value(message, field));
        }
    }

    private Object value(Message.Builder message, FieldDescriptor field) throws IOException {
        Fields.checkCount(++values);
        switch (field.getType()) {
            case MESSAGE -> {
                expect(field, JsonToken.START_OBJECT, "a JSON object");
                Message.Builder nested = message.newBuilderForField(field);
                members(nested);
                return nested.build();
            }
            case BYTES -> {
                expect(field, JsonToken.VALUE_STRING, "a string in Base64");
                return arrays.field(base64(field, arrays.own(stringBytes())));
            }
            case STRING -> expect(field, JsonToken.VALUE_STRING, "a string");
            default -> {}
        }
        // The text of a bracket or of null is not a valid value of the remaining types.
        return scalar(field, parser.getText());
    }

    /** Copies the string from the body. Only one with escapes passes through the parser's buffers. */
    private byte[] stringBytes() throws IOException {
        int start = (int) parser.currentTokenLocation().getByteOffset() + 1;
        for (int end = start; end < body.length && body[end] != '\\'; end++) {
            if (body[end] == '"') {
                return Arrays.copyOfRange(body, start, end);
            }
        }
        return parser.getText().getBytes(StandardCharsets.UTF_8);
    }

    /** Both alphabets of RFC 4648, with or without padding. */
    private static byte[] base64(FieldDescriptor field, byte[] text) {
        for (int i = 0; i < text.length; i++) {
            text[i] = text[i] == '-' ? (byte) '+' : text[i] == '_' ? (byte) '/' : text[i];
        }
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw Fields.invalid(field, "a string in Base64");
        }
    }

    private void expect(FieldDescriptor field, JsonToken token, String words) {
        if (parser.currentToken() != token) {
            throw Fields.invalid(field, words);
        }
    }
}
