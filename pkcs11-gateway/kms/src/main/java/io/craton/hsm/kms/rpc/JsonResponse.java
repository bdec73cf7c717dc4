package io.craton.hsm.kms.rpc;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Writes a response in protobuf's JSON mapping, with default values, so that {@code "valid":false} is not left out.
 * Unlike protobuf's printer, it leaves no copy of a secret behind.
 */
final class JsonResponse {
    private final List<byte[]> pieces = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private final SecretArrays arrays;

    private JsonResponse(SecretArrays arrays) {
        this.arrays = arrays;
    }

    static byte[] write(Message response, SecretArrays arrays) {
        JsonResponse json = new JsonResponse(arrays);
        json.value(response);
        json.endText();
        ByteBuffer body = ByteBuffer.allocate(
                json.pieces.stream().mapToInt(piece -> piece.length).sum());
        json.pieces.forEach(body::put);
        return body.array();
    }

    private void value(Object value) {
        switch (value) {
            case Timestamp time ->
                value(Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).toString());
            case Message message -> members(message);
            case List<?> list -> elements(list);
            case EnumValueDescriptor constant -> value(constant.getName());
            case String string -> {
                JsonStringEncoder.getInstance().quoteAsString(string, text.append('"'));
                text.append('"');
            }
            case ByteString bytes -> {
                text.append('"');
                endText();
                pieces.add(arrays.own(Base64.getEncoder().encode(arrays.copy(bytes))));
                text.append('"');
            }
            default -> text.append(value);
        }
    }

    private void members(Message message) {
        String separator = "";
        text.append('{');
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (!field.hasPresence() || message.hasField(field)) {
                text.append(separator).append('"').append(field.getJsonName()).append("\":");
                value(message.getField(field));
                separator = ",";
            }
        }
        text.append('}');
    }

    private void elements(List<?> list) {
        String separator = "";
        text.append('[');
        for (Object element : list) {
            text.append(separator);
            value(element);
            separator = ",";
        }
        text.append(']');
    }

    private void endText() {
        pieces.add(text.toString().getBytes(StandardCharsets.UTF_8));
        text.setLength(0);
    }
}
