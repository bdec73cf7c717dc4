package io.craton.hsm.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.craton.hsm.core.file.TextInput;
import java.io.IOException;
import java.io.InputStream;

/** Reads JSON that may contain secrets. */
final class JsonText {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private JsonText() {}

    /** As {@link #parse(String, String)}, for the bytes of a file that a user has stored. */
    static JsonNode parse(String subject, InputStream text) {
        try {
            return MAPPER.readTree(TextInput.reader(text));
        } catch (IOException _) {
            throw Replies.invalid(subject + " is not valid JSON in UTF-8.");
        }
    }

    /** An empty text gives a missing node. */
    static JsonNode parse(String subject, String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException _) {
            // The parser's message would quote the text.
            throw Replies.invalid(subject + " is not valid JSON.");
        }
    }
}
