package io.craton.hsm.ops.http;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.operator.PendingApproval;
import io.craton.hsm.ops.http.CallerGate.Decision;
import io.craton.hsm.ops.route.OperatorInterface;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.TokenCredential;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Calls API routes from inside this process, for the console and JMX. Requests go through the same {@link Dispatcher}
 * and parser as over HTTPS, so permissions, limits, validation, approvals and auditing are the same. Thread-safe.
 */
public final class RouteCaller {
    private static final ScopedValue<Operator> CALLER = ScopedValue.newInstance();

    private final Map<AdminOperation, Route<?, ?>> routes = new EnumMap<>(AdminOperation.class);
    private final Dispatcher dispatcher;

    /** For the console. */
    public RouteCaller(List<Route<?, ?>> routes, OperatorTrail trail) {
        this(routes, trail, OperatorInterface.CONSOLE);
    }

    public RouteCaller(List<Route<?, ?>> routes, OperatorTrail trail, OperatorInterface through) {
        CallerGate gate = (_, _) -> CALLER.isBound() ? new Decision.Known(CALLER.get()) : Decision.Anonymous.ANONYMOUS;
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
     * @param request must contain no secret; see {@link #submit} for those
     * @param path the values of the path variables, in order
     */
    public <Q extends Record, R extends Record> Reply<R> call(
            Caller caller, Endpoint<Q, R> endpoint, Q request, Object... path) {
        return submit(caller, endpoint, endpoint.operation().parametersOf(path), json(request));
    }

    /**
     * Calls with fields that have not been parsed yet, such as those of a form. They may be secret.
     *
     * @param path the values of the path variables, by name
     * @param json the fields of the request; wiped
     */
    public <R extends Record> Reply<R> submit(
            Caller caller, Endpoint<?, R> endpoint, Map<String, String> path, byte[] json) {
        return reply(serve(caller, endpoint.operation(), path, json), endpoint.response());
    }

    /** The same for an operation that is known only at run time. */
    public Reply<Record> submit(Caller caller, AdminOperation operation, Map<String, String> path, byte[] json) {
        return reply(serve(caller, operation, path, json), Record.class);
    }

    /** The same for an operation that needs no sign-in. */
    public <R extends Record> Reply<R> submitAnonymously(String source, Endpoint<?, R> endpoint, byte[] json) {
        return reply(
                serve(source, List.of(), TokenCredential.WithoutPin.ROLE, endpoint.operation(), Map.of(), json),
                endpoint.response());
    }

    /** Encodes a record or a map that contains no secret. */
    public static byte[] json(Object fields) {
        return RequestJson.write(fields);
    }

    private ApiResponse serve(Caller caller, AdminOperation operation, Map<String, String> path, byte[] json) {
        return ScopedValue.where(CALLER, caller.operator())
                .call(() -> serve(caller.source(), caller.chain(), caller.credential(), operation, path, json));
    }

    private ApiResponse serve(
            String source,
            List<X509Certificate> chain,
            TokenCredential credential,
            AdminOperation operation,
            Map<String, String> path,
            byte[] json) {
        Route<?, ?> route = routes.get(operation);
        if (route == null) {
            Arrays.fill(json, (byte) 0);
            return dispatcher.unknown(source, ProblemKind.NOT_FOUND, "This node does not support the operation.");
        }
        return dispatcher.serve(
                route,
                new ApiRequest(
                        source,
                        chain,
                        Optional.empty(),
                        false,
                        Optional.of("application/json"),
                        Optional.empty(),
                        path,
                        operation.method().hasBody() ? Map.of() : query(json),
                        json,
                        credential));
    }

    /** Requests without a body have no secret fields. */
    private static Map<String, List<String>> query(byte[] json) {
        try {
            Map<String, String> fields =
                    ApiJson.MAPPER.readerForMapOf(String.class).readValue(json);
            return fields.entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, it -> List.of(it.getValue())));
        } catch (IOException e) {
            throw new UncheckedIOException("the fields of a query must be plain values", e);
        }
    }

    private static <R> Reply<R> reply(ApiResponse response, Class<R> type) {
        String id = response.headers().getOrDefault("X-Request-Id", "");
        return switch (response.content()) {
            case Problem problem -> new Reply.Refused<>(problem.status(), problem.title(), problem.detail(), id);
            case PendingApproval approval -> new Reply.Pending<>(approval, id);
            case Object value -> new Reply.Answered<>(type.cast(value));
        };
    }
}
