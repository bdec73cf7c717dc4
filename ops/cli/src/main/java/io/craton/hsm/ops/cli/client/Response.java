package io.craton.hsm.ops.cli.client;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;

/**
 * A successful response of the API.
 *
 * @param document as the node sent it, for {@code -o json} and {@code -o yaml}
 */
public record Response<R>(R value, @JsonValue JsonNode document) {

    /** Ignores the fields that a newer node has added. */
    public static <R> Response<R> read(JsonNode document, Class<R> type) throws CliException {
        try {
            return new Response<>(ApiJson.MAPPER.treeToValue(document, type), document);
        } catch (JsonProcessingException e) {
            throw new CliException(
                    ExitCode.FAILED, "cannot read the response; use the craton-admin of the node's version");
        }
    }

    /** Reads a document that a node has signed. */
    public static <R> Response<R> parse(String json, Class<R> type) throws JsonProcessingException {
        JsonNode document = ApiJson.MAPPER.readTree(json);
        return new Response<>(ApiJson.MAPPER.treeToValue(document, type), document);
    }

    /** For a result that this program has put together. */
    public static <R> Response<R> of(R value) {
        return new Response<>(value, ApiJson.MAPPER.valueToTree(value));
    }
}
