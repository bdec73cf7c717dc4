package io.craton.hsm.ops.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.http.Reply.Unanswered;
import io.craton.hsm.ops.route.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Calls routes in this process, and reads their responses as the JSON that a client would get. */
public record JsonCaller(RouteCaller api) {
    public sealed interface Reply {
        record Answered(JsonNode value) implements Reply {}

        /** The call failed or is waiting for approval. */
        record Refused(int status, String title, String detail) implements Reply {}

        default Optional<JsonNode> answer() {
            return this instanceof Answered(JsonNode value) ? Optional.of(value) : Optional.empty();
        }
    }

    public JsonCaller(List<Route<?, ?>> routes, OperatorTrail trail) {
        this(new RouteCaller(routes, trail));
    }

    public Reply get(
            RouteCaller.Caller caller, AdminOperation operation, Map<String, String> path, Map<String, String> query) {
        return ask(caller, operation, path, query, new byte[0]);
    }

    /** @param body ignored by routes that take a query */
    public Reply ask(
            RouteCaller.Caller caller,
            AdminOperation operation,
            Map<String, String> path,
            Map<String, String> query,
            byte[] body) {
        var reply = api.submit(caller, operation, path, operation.method().hasBody() ? body : RouteCaller.json(query));
        if (reply instanceof Unanswered<?> refused) {
            return new Reply.Refused(refused.status(), refused.title(), refused.detail());
        }
        try {
            return new Reply.Answered(
                    new ObjectMapper().readTree(RouteCaller.json(reply.answer().orElseThrow())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
