package io.craton.hsm.ops.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A response of the administration API. */
public final class ApiReply {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String endpoint;
    private final int status;
    private final byte[] body;
    private final List<String> headerNames;

    /** @param headerNames may contain null, as HttpURLConnection has it for the status line */
    ApiReply(String endpoint, int status, byte[] body, Set<String> headerNames) {
        this.headerNames = headerNames.stream().filter(Objects::nonNull).toList();
        this.endpoint = endpoint;
        this.status = status;
        this.body = body;
    }

    /** The JSON document of a successful response. */
    public JsonNode document() throws CliException {
        requireSuccess();
        return json();
    }

    /** Whether the response has this status and no body. */
    boolean isBare(int expected) {
        return status == expected && body.length == 0;
    }

    boolean hasHeader(String name) {
        return headerNames.stream().anyMatch(name::equalsIgnoreCase);
    }

    /** The ID of the approval request, if the change waits for one. */
    public Optional<String> pendingApproval() throws CliException {
        return status == HttpURLConnection.HTTP_ACCEPTED
                ? Optional.of(json().path("approval").asText())
                : Optional.empty();
    }

    /** The text of a successful response. */
    public String text() throws CliException {
        requireSuccess();
        return new String(body, StandardCharsets.UTF_8);
    }

    /** The JSON document of a response with any status. */
    public JsonNode json() throws CliException {
        try {
            return body.length == 0 ? JsonNodeFactory.instance.objectNode() : JSON.readValue(body, JsonNode.class);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    endpoint + " returned status " + status
                            + " with a body that is not JSON; is it a Craton HSM node?");
        }
    }

    private void requireSuccess() throws CliException {
        if (status >= 300) {
            throw ApiErrors.of(status, json());
        }
        if (status == HttpURLConnection.HTTP_ACCEPTED) {
            throw new CliException(
                    ExitCode.APPROVAL_PENDING,
                    PlainText.of(json().path("words").asText("the change requires approval by other operators")));
        }
    }
}
