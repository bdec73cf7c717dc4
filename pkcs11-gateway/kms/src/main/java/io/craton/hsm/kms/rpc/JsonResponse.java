package io.craton.hsm.kms.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.craton.hsm.core.SecretJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;

/**
 * Writes a response in protobuf's JSON mapping, with default values, so that {@code "valid":false} is not left out.
 * Unlike protobuf's printer, it leaves no copy of a secret behind.
 */
final class JsonResponse {
    private final SecretJson json;
    private final SecretArrays arrays;

    private JsonResponse(SecretJson json, SecretArrays arrays) {
        this.json = json;
        this.arrays = arrays;
    }

    static byte[] write(Message response, SecretArrays arrays) {
        try (SecretJson json = new SecretJson()) {
            new JsonResponse(json, arrays).value(response);
            return json.toBytes();
        }
    }

    private void value(Object value) {
        switch (value) {
            case Timestamp time ->
                value(Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).toString());
            case Message message -> members(message);
            case List<?> list -> {
                json.begin('[');
                list.forEach(this::value);
                json.end(']');
            }
            case EnumValueDescriptor constant -> value(constant.getName());
            case String string -> json.string(string.getBytes(StandardCharsets.UTF_8));
            case ByteString bytes -> json.string(arrays.own(Base64.getEncoder().encode(arrays.copy(bytes))));
            default -> json.literal(value.toString());
        }
    }

    private void members(Message message) {
        json.begin('{');
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (!field.hasPresence() || message.hasField(field)) {
                json.name(field.getJsonName());
                value(message.getField(field));
            }
        }
        json.end('}');
    }
}
