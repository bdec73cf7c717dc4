package io.craton.hsm.ops.cli.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;

/**
 * A successful response of the API.
 *
 * @param document as the node sent it, for {@code -o json} and {@code -o yaml}
 */
public record Response<R>(R value, JsonNode document) {
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** Ignores the fields that a newer node has added. */
    public static <R> Response<R> read(JsonNode document, Class<R> type) throws CliException {
        try {
            return new Response<>(JSON.treeToValue(document, type), document);
        } catch (JsonProcessingException e) {
            throw new CliException(
                    ExitCode.FAILED, "cannot read the response; use the craton-admin of the node's version");
        }
    }

    /** For a result that this program has put together. */
    public static <R> Response<R> of(R value) {
        return new Response<>(value, JSON.valueToTree(value));
    }
}
