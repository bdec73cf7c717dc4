package io.craton.hsm.ops.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.api.operator.PendingApproval;
import io.craton.hsm.ops.http.CallerGate.Decision;
import io.craton.hsm.ops.route.OperatorInterface;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.TokenCredential;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Calls API routes from inside this process, for the console and JMX. Permissions, limits, validation and
 * auditing are the same as over HTTPS. Thread-safe.
 */
public final class RouteCaller {
    private static final ScopedValue<Operator> CALLER = ScopedValue.newInstance();
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<AdminOperation, Route<?, ?>> routes = new EnumMap<>(AdminOperation.class);
    private final Dispatcher dispatcher;

    /** For the console. */
    public RouteCaller(List<Route<?, ?>> routes, OperatorTrail trail) {
        this(routes, trail, OperatorInterface.CONSOLE);
    }

    /** For operators who are already authenticated. */
    public RouteCaller(List<Route<?, ?>> routes, OperatorTrail trail, OperatorInterface through) {
        this(routes, trail, through, (_, _) -> new Decision.Known(CALLER.get()));
    }

    /** For callers that {@code gate} authenticates. */
    public RouteCaller(List<Route<?, ?>> routes, OperatorTrail trail, OperatorInterface through, CallerGate gate) {
        this.dispatcher = new Dispatcher(gate, trail, through);
        routes.forEach(route -> this.routes.put(route.operation(), route));
    }

    /**
     * An authenticated operator and their address.
     *
     * @param chain the client certificate chain, which is checked again before an approved change is executed
     */
    public record Caller(Operator operator, String source, List<X509Certificate> chain, TokenCredential credential) {
        public Caller(Operator operator, String source, List<X509Certificate> chain) {
            this(operator, source, chain, TokenCredential.WithoutPin.ROLE);
        }

        public Caller offering(TokenCredential other) {
            return new Caller(operator, source, chain, other);
        }

        /** A caller without a client certificate. */
        public Caller(Operator operator, String source) {
            this(operator, source, List.of());
        }
    }

    /**
     * The address and credentials of a caller that is not authenticated yet.
     *
     * @param source the client's address
     * @param chain the client's certificates from the TLS handshake; empty if it presented none
     * @param authorization the value of the header of that name; a secret
     */
    public record UnauthenticatedCaller(String source, List<X509Certificate> chain, Optional<String> authorization) {
        @Override
        public String toString() {
            return "UnauthenticatedCaller[" + source + "]";
        }
    }

    /** The result of a call. */
    public sealed interface Reply {
        record Answered(JsonNode value) implements Reply {}

        /**
         * The call failed or is waiting for approval.
         *
         * @param requestId identifies the request in the node's log
         */
        record Refused(int status, String title, String detail, String requestId) implements Reply {}

        default Optional<JsonNode> answer() {
            return this instanceof Answered(JsonNode value) ? Optional.of(value) : Optional.empty();
        }
    }

    /**
     * @param parameters the values of the path variables, by name
     * @param body JSON, wiped; ignored by routes that take none
     */
    public Reply ask(
            Caller caller,
            AdminOperation operation,
            Map<String, String> parameters,
            Map<String, String> query,
            byte[] body) {
        UnauthenticatedCaller peer = new UnauthenticatedCaller(caller.source(), caller.chain(), Optional.empty());
        return ScopedValue.where(CALLER, caller.operator())
                .call(() -> ask(peer, operation, parameters, query, body, caller.credential()));
    }

    private Reply ask(
            UnauthenticatedCaller caller,
            AdminOperation operation,
            Map<String, String> parameters,
            Map<String, String> query,
            byte[] body,
            TokenCredential credential) {
        Route<?, ?> route = routes.get(operation);
        if (route == null) {
            return reply(dispatcher.unknown(
                    caller.source(), ProblemKind.NOT_FOUND, "This node does not support the operation."));
        }
        ApiRequest request = new ApiRequest(
                caller.source(),
                caller.chain(),
                caller.authorization(),
                false,
                Optional.of("application/json"),
                Optional.empty(),
                parameters,
                query.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, entry -> List.of(entry.getValue()))),
                body,
                credential);
        return reply(dispatcher.serve(route, request));
    }

    /** Calls an operation that has no parameters. */
    public Reply get(Caller caller, AdminOperation operation) {
        return get(caller, operation, Map.of(), Map.of());
    }

    /** Calls a read operation. */
    public Reply get(
            Caller caller, AdminOperation operation, Map<String, String> parameters, Map<String, String> query) {
        return ask(caller, operation, parameters, query, new byte[0]);
    }

    /** Calls a read operation for a caller that the gate must authenticate. */
    public Reply get(UnauthenticatedCaller caller, AdminOperation operation, Map<String, String> query) {
        return ask(caller, operation, Map.of(), query, new byte[0], TokenCredential.WithoutPin.ROLE);
    }

    /** Calls an operation that needs no sign-in. Wipes {@code body}. */
    public Reply post(UnauthenticatedCaller caller, AdminOperation operation, byte[] body) {
        return ask(caller, operation, Map.of(), Map.of(), body, TokenCredential.WithoutPin.ROLE);
    }

    private static Reply reply(ApiResponse response) {
        try {
            JsonNode value = response.contentType().contains("json")
                    ? JSON.readTree(response.body())
                    : JSON.getNodeFactory().textNode(new String(response.body(), StandardCharsets.UTF_8));
            String requestId = response.headers().getOrDefault("X-Request-Id", "");
            if (response.status() == PendingApproval.STATUS) {
                return new Reply.Refused(
                        response.status(),
                        PendingApproval.TITLE,
                        value.path("words").asText(),
                        requestId);
            }
            // A failed health check has an error status but a normal body.
            return response.status() < 300 || !response.contentType().startsWith("application/problem+json")
                    ? new Reply.Answered(value)
                    : new Reply.Refused(
                            response.status(),
                            value.path("title").asText(),
                            value.path("detail").asText(),
                            requestId);
        } catch (IOException e) {
            throw new UncheckedIOException("the API response is not JSON", e);
        }
    }
}
