package io.craton.hsm.formats.query;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.craton.hsm.core.Octets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Map;

/** Encodes questions and answers for messages between nodes. Only the records of {@link LogQuestion} are decoded. */
public final class QuestionCodec {
    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .registerModule(new SimpleModule()
                    .addSerializer(Instant.class, ToStringSerializer.instance)
                    .addDeserializer(Instant.class, new JsonDeserializer<>() {
                        @Override
                        public Instant deserialize(JsonParser in, DeserializationContext context) throws IOException {
                            return Instant.parse(in.getText());
                        }
                    }));

    private QuestionCodec() {}

    public static Octets encodeQuestion(LogQuestion<?> question) {
        return encode(Map.of(question.getClass().getSimpleName(), question));
    }

    public static LogQuestion<?> decodeQuestion(Octets message) {
        JsonNode tree = decode(message, JsonNode.class);
        for (Class<?> type : LogQuestion.class.getPermittedSubclasses()) {
            if (tree.has(type.getSimpleName())) {
                return (LogQuestion<?>) JSON.convertValue(tree.get(type.getSimpleName()), type);
            }
        }
        throw new IllegalArgumentException("unknown question");
    }

    public static Octets encode(Object value) {
        try {
            return Octets.wrap(JSON.writeValueAsBytes(value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static <T> T decode(Octets message, Class<T> type) {
        try {
            return JSON.readValue(message.toByteArray(), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
