package io.craton.hsm.ops.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.operator.PendingApproval;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A response of the administration API. */
final class ApiReply {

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
    JsonNode document() throws CliException {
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

    /** The text of a successful response. */
    String text() throws CliException {
        requireSuccess();
        return new String(body, StandardCharsets.UTF_8);
    }

    /** The JSON document of a response with any status. */
    private JsonNode json() throws CliException {
        try {
            return body.length == 0
                    ? JsonNodeFactory.instance.objectNode()
                    : ApiJson.MAPPER.readValue(body, JsonNode.class);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    endpoint + " returned status " + status
                            + " with a body that is not JSON; is it a Craton HSM node?");
        }
    }

    private void requireSuccess() throws CliException {
        // A failed health check has an error status, but its usual body.
        if (status >= 300 && !json().has("ok")) {
            throw ApiErrors.of(status, Response.read(json(), Problem.class).value());
        }
        if (status == HttpURLConnection.HTTP_ACCEPTED) {
            PendingApproval pending =
                    Response.read(json(), PendingApproval.class).value();
            throw CliException.pending(PlainText.of(pending.words()), pending.approval());
        }
    }
}
