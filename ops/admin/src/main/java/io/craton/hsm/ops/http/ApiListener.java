package io.craton.hsm.ops.http;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.listener.ClientEndPoint;
import io.craton.hsm.listener.HttpsServer;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.listener.SecurityHeaders;
import io.craton.hsm.ops.api.token.TokenBackupApi;
import io.craton.hsm.ops.api.token.TokenHeaders;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.TokenCredential;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves the routes of the API over HTTPS. Thread-safe. */
public final class ApiListener implements AutoCloseable {
    private static final String ANSWERED = "craton.answered";
    private static final String SEE_ROUTES = "See /api/v1/openapi.json for all routes.";
    private static final String MALFORMED_CREDENTIAL = "Send either " + TokenHeaders.USER_PIN
            + " with the percent-encoded PIN, or " + TokenHeaders.PUBLIC_ONLY + ": true.";

    /** The connection whose request this thread serves. */
    private static final ScopedValue<ClientEndPoint> CLIENT = ScopedValue.newInstance();

    private final HttpsServer server;

    private ApiListener(HttpsServer server) {
        this.server = server;
    }

    /**
     * Starts listening.
     *
     * @param name the listener's name in error messages
     * @throws IOException with a one-line message if the address cannot be bound
     */
    public static ApiListener start(
            String name, ListenerSettings settings, CallerGate gate, OperatorTrail trail, List<Route<?, ?>> routes)
            throws IOException {
        Dispatcher dispatcher = new Dispatcher(identifying(gate), trail);
        return new ApiListener(HttpsServer.start(name, settings, config -> {
            add(config, dispatcher, routes);
            config.routes.error(404, context -> unrouted(context, dispatcher, ProblemKind.NOT_FOUND, SEE_ROUTES));
            config.routes.error(
                    405, context -> unrouted(context, dispatcher, ProblemKind.METHOD_NOT_ALLOWED, SEE_ROUTES));
        }));
    }

    /** As {@link #start}, for a sealed node. It knows no operators, and answers all other requests with {@code refusal}. */
    public static ApiListener startSealed(
            String name,
            ListenerSettings settings,
            OperatorTrail trail,
            List<Route<?, ?>> routes,
            Supplier<String> refusal)
            throws IOException {
        Dispatcher dispatcher = new Dispatcher((_, _) -> CallerGate.Decision.Anonymous.ANONYMOUS, trail);
        return new ApiListener(HttpsServer.start(name, settings, config -> {
            add(config, dispatcher, routes);
            config.routes.error(404, context -> unrouted(context, dispatcher, ProblemKind.SEALED, refusal.get()));
            config.routes.error(405, context -> unrouted(context, dispatcher, ProblemKind.SEALED, refusal.get()));
        }));
    }

    /** Lifts the limits of an anonymous connection when the gate knows its operator. */
    private static CallerGate identifying(CallerGate gate) {
        return (chain, authorization) -> {
            CallerGate.Decision decision = gate.identify(chain, authorization);
            if (decision instanceof CallerGate.Decision.Known) {
                CLIENT.get().identified();
            }
            return decision;
        };
    }

    /** The port that this listener is bound to. */
    public int port() {
        return server.port();
    }

    private static void add(JavalinConfig config, Dispatcher dispatcher, List<Route<?, ?>> routes) {
        routes.forEach(route -> config.routes.addHttpHandler(
                HandlerType.findOrCreate(route.method().name()),
                route.path(),
                context -> ScopedValue.where(CLIENT, HttpsServer.client(context))
                        .call(() -> {
                            serve(dispatcher, route, context);
                            return true;
                        })));
    }

    private static void serve(Dispatcher dispatcher, Route<?, ?> route, Context context) throws IOException {
        int maxBytes = HttpsServer.MAX_BODY_BYTES;
        long announced = context.req().getContentLengthLong();
        if (route.operation().mayBeLong() && (announced < 0 || announced > maxBytes)) {
            // The sender of a long body occupies a thread and memory, so it must be known first.
            Optional<ApiResponse> refusal =
                    dispatcher.refusalOfSender(route, request(context, new byte[0], TokenCredential.WithoutPin.ROLE));
            if (refusal.isPresent()) {
                answer(context, refusal.get());
                return;
            }
            maxBytes = TokenBackupApi.MAX_UPLOAD_BYTES;
        }
        byte[] body;
        try (InputStream in = context.bodyInputStream()) {
            body = in.readNBytes(maxBytes + 1);
        }
        if (body.length > maxBytes) {
            Arrays.fill(body, (byte) 0);
            answer(
                    context,
                    dispatcher.unknown(
                            context.ip(),
                            ProblemKind.TOO_LARGE,
                            "The request body exceeds the limit of " + maxBytes + " bytes."));
            return;
        }
        Optional<TokenCredential> offered = credential(context);
        if (offered.isEmpty()) {
            Arrays.fill(body, (byte) 0);
            answer(context, dispatcher.unknown(context.ip(), ProblemKind.MALFORMED_REQUEST, MALFORMED_CREDENTIAL));
            return;
        }
        try (TokenCredential credential = offered.get()) {
            answer(context, dispatcher.serve(route, request(context, body, credential)));
        }
    }

    /** Empty if the headers are malformed, or contradict each other. */
    private static Optional<TokenCredential> credential(Context context) {
        String pin = context.header(TokenHeaders.USER_PIN);
        String publicOnly = context.header(TokenHeaders.PUBLIC_ONLY);
        if (publicOnly != null && !publicOnly.equals("false")) {
            return pin == null && publicOnly.equals("true")
                    ? Optional.of(TokenCredential.WithoutPin.PUBLIC_ONLY)
                    : Optional.empty();
        }
        if (pin == null) {
            return Optional.of(TokenCredential.WithoutPin.ROLE);
        }
        return pin.isEmpty() || pin.length() > 3 * TokenLimits.MAX_PIN_BYTES
                ? Optional.empty()
                : TokenHeaders.decode(pin).map(TokenCredential.UserPin::new);
    }

    private static ApiRequest request(Context context, byte[] body, TokenCredential credential) {
        return new ApiRequest(
                context.ip(),
                chain(context.req()),
                Optional.ofNullable(context.header("Authorization")),
                BrowserOrigin.isForeign(context.req()),
                Optional.ofNullable(context.header("Content-Type")),
                Optional.ofNullable(context.header("Idempotency-Key"))
                        .map(key -> IdempotencyKey.of(key, context.header("Idempotency-Attempt"))),
                context.pathParamMap(),
                context.queryParamMap(),
                body,
                credential);
    }

    private static List<X509Certificate> chain(HttpServletRequest request) {
        return request.getAttribute("jakarta.servlet.request.X509Certificate") instanceof X509Certificate[] chain
                ? List.of(chain)
                : List.of();
    }

    /** Does not replace a 404 or 405 response that a route produced. */
    private static void unrouted(Context context, Dispatcher dispatcher, ProblemKind kind, String detail) {
        if (context.attribute(ANSWERED) == null) {
            answer(context, dispatcher.unknown(context.ip(), kind, detail));
        }
    }

    private static void answer(Context context, ApiResponse response) {
        byte[] body = response.body();
        context.attribute(ANSWERED, true);
        context.status(response.status());
        context.contentType(response.contentType());
        SecurityHeaders.ALL.forEach(context::header);
        response.headers().forEach(context::header);
        // Open metrics may be of any length, and must not cost their reader its connection.
        var _ = HttpsServer.client(context).charge(Math.min(body.length, OpenConnections.MAX_BYTES_EACH / 2));
        context.result(body);
    }

    /** Stops listening and waits up to two seconds for requests in progress. */
    @Override
    public void close() {
        server.close();
    }
}
