package io.craton.hsm.ops.http;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.ClientRequest;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.random.RandomFailureException;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.NotCached;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.cluster.Health;
import io.craton.hsm.ops.api.key.RepeatableChanges;
import io.craton.hsm.ops.api.operator.PendingApproval;
import io.craton.hsm.ops.route.Access;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.OperatorInterface;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.RequestLogin;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteAudit;
import io.craton.hsm.ops.route.RouteResult;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Processes API requests, independent of the transport. The steps are, in order: request ID, rate limit, origin check,
 * authentication, permission check, idempotency key, parsing, and the route's handler. Thread-safe.
 */
final class Dispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);
    private static final Duration DEADLINE = Duration.ofSeconds(15);
    private static final int CONTINUE = 100;

    private final CallerGate gate;
    private final RateLimit rate = RateLimit.ofRequests();
    private final IdempotencyKeys keys = new IdempotencyKeys();
    private final RouteAudit audit;
    private final SecureRandom random = ModuleRandom.secure();

    Dispatcher(CallerGate gate, OperatorTrail trail) {
        this(gate, trail, OperatorInterface.API);
    }

    Dispatcher(CallerGate gate, OperatorTrail trail, OperatorInterface through) {
        this.gate = gate;
        this.audit = new RouteAudit(trail, through);
    }

    /** Serves one request; wipes its body and its PINs. */
    <Q extends Record, R> ApiResponse serve(Route<Q, R> route, ApiRequest request) {
        String id = requestId();
        try {
            return admit(route, request, id, operator -> once(route, request, id, operator))
                    .with("X-Request-Id", id);
        } catch (RuntimeException e) {
            LOG.error("request {} to {} {} failed", id, route.method(), route.path(), e);
            return problem(Problem.of(ProblemKind.DEFECT, "See the node's log for details."), id)
                    .with("X-Request-Id", id);
        } finally {
            Arrays.fill(request.body(), (byte) 0);
        }
    }

    /** Checks a request whose body has not been read. Empty if its sender may use the route; {@link #serve} checks again. */
    Optional<ApiResponse> refusalOfSender(Route<?, ?> route, ApiRequest request) {
        String id = requestId();
        return Optional.of(admit(route, request, id, _ -> new ApiResponse(CONTINUE, new Empty(), Map.of())))
                .filter(answer -> answer.status() != CONTINUE)
                .map(answer -> answer.with("X-Request-Id", id));
    }

    /** Answers a request that matches no route. It also counts towards the rate limit. */
    ApiResponse unknown(String source, ProblemKind kind, String detail) {
        String id = requestId();
        ApiResponse answer =
                rate.allows(source, System.nanoTime()) ? problem(Problem.of(kind, detail), id) : tooMany(id);
        return answer.with("X-Request-Id", id);
    }

    private static ApiResponse tooMany(String id) {
        return problem(Problem.of(ProblemKind.TOO_MANY_REQUESTS, "Try again in a second."), id)
                .with("Retry-After", "1");
    }

    /** The caller has shown a certificate or a sign-in token. Only the holder of a valid one learns what it lacks. */
    private static Problem notSignedIn(SignInRefusal refusal) {
        return switch (refusal.reason()) {
            // The sign-in may be valid, so the caller should ask another node and not sign in again.
            case PROVIDER_UNAVAILABLE ->
                Problem.of(ProblemKind.UNAVAILABLE, "This node cannot check sign-ins at the moment. Try another node.");
            case NO_SECOND_FACTOR ->
                Problem.of(ProblemKind.CODE_NEEDED, "Sign in with the certificate and a one-time code.");
            case CERTIFICATE_REFUSED -> Problem.of(ProblemKind.NOT_SIGNED_IN, refusal.message());
            case NO_ROLE ->
                Problem.of(
                        ProblemKind.NOT_SIGNED_IN, "Your certificate has no role. Ask your security officer for one.");
            default -> Problem.of(ProblemKind.NOT_SIGNED_IN, "Your sign-in has ended or is not valid. Sign in again.");
        };
    }

    /** The ID is no secret. A node whose entropy source has failed must still show its status, alerts and metrics. */
    private String requestId() {
        try {
            return HexFormat.of().toHexDigits(random.nextLong());
        } catch (RandomFailureException e) {
            return HexFormat.of().toHexDigits(System.nanoTime());
        }
    }

    private <Q extends Record, R> ApiResponse admit(
            Route<Q, R> route, ApiRequest request, String id, Function<Operator, ApiResponse> permitted) {
        if (!rate.allows(request.source(), System.nanoTime())) {
            return tooMany(id);
        }
        if (route.method().changes() && request.crossOrigin()) {
            LOG.warn("request {} from {} refused: cross-origin request", id, request.source());
            return problem(Problem.of(ProblemKind.CROSS_ORIGIN, "Cross-origin requests cannot make changes."), id);
        }
        return switch (route.access()) {
            case Access.Open _ -> handle(route, request, id, Optional.empty());
            case Access.Needs _ ->
                switch (gate.identify(request.chain(), request.authorization())) {
                    case CallerGate.Decision.Anonymous _ ->
                        problem(
                                Problem.of(
                                        ProblemKind.NOT_SIGNED_IN,
                                        "Sign in, or present an operator's client certificate."),
                                id);
                    case CallerGate.Decision.Refused(SignInRefusal refusal) -> {
                        logRefusal(route, request, id, refusal.reason().name(), refusal.detail());
                        yield problem(notSignedIn(refusal), id);
                    }
                    case CallerGate.Decision.Known(Operator operator) -> {
                        if (operator.may(route.operation())) {
                            yield permitted.apply(operator);
                        }
                        audit.refused(route, unread(request, id, operator), ProblemKind.NOT_ALLOWED);
                        yield problem(Problem.of(ProblemKind.NOT_ALLOWED, operator.denial(route.operation())), id);
                    }
                };
        };
    }

    /** What is known of a request without its query and its body. */
    private static ApiCall<Empty> unread(ApiRequest request, String id, Operator operator) {
        return new ApiCall<>(
                id,
                request.source(),
                request.chain(),
                Optional.of(operator),
                request.pathParameters(),
                new Empty(),
                System.nanoTime());
    }

    private void logRefusal(Route<?, ?> route, ApiRequest request, String id, String reason, String detail) {
        if (audit.refusedAnonymous(route, request.source(), reason, detail, id)) {
            LOG.warn("request {} from {} refused: {}, {}", id, request.source(), reason, detail);
        }
    }

    /** Executes a change at most once per idempotency key. */
    private <Q extends Record, R> ApiResponse once(
            Route<Q, R> route, ApiRequest request, String id, Operator operator) {
        boolean isSecret = NotCached.class.isAssignableFrom(route.response());
        // An export or a download does no harm when it is repeated.
        boolean onlyReads = isSecret
                && (!route.operation().changesState() || route.operation().logsIn());
        if (request.idempotencyKey().isEmpty() || !route.method().changes() || onlyReads) {
            return logged(route, id, operator, handle(route, request, id, Optional.of(operator)));
        }
        IdempotencyKey key = request.idempotencyKey().get();
        if (!IdempotencyKeys.isKey(key.text())) {
            return problem(
                    Problem.of(
                            ProblemKind.MALFORMED_REQUEST,
                            "An idempotency key must have 1 to 128 printable characters and no spaces."),
                    id);
        }
        byte[] digest = keys.digest(address(route, request), request.body());
        return switch (keys.begin(operator.id(), key, digest, System.nanoTime())) {
            case IdempotencyKeys.Found.First _ -> {
                ApiResponse answer = defect(id);
                try {
                    answer = logged(route, id, operator, handle(route, request, id, Optional.of(operator)));
                } finally {
                    keys.finish(
                            operator.id(),
                            key.text(),
                            answer,
                            isSecret && answer.status() == route.status() ? withheld(id) : answer);
                }
                yield answer;
            }
            case IdempotencyKeys.Found.Replay(ApiResponse answer) -> answer.with("Idempotency-Replayed", "true");
            case IdempotencyKeys.Found.InProgress _ ->
                problem(Problem.of(ProblemKind.CONFLICT, "The first request with this key is still in progress."), id)
                        .with("Retry-After", "1");
            case IdempotencyKeys.Found.Reused _ ->
                problem(Problem.of(ProblemKind.KEY_REUSED, "Use a new key for each new request."), id);
            case IdempotencyKeys.Found.Full _ ->
                problem(
                        Problem.of(
                                ProblemKind.TOO_MANY_REQUESTS,
                                "Too many idempotency keys were used in the last ten minutes."),
                        id);
        };
    }

    private static ApiResponse withheld(String id) {
        return problem(
                Problem.of(
                        ProblemKind.CONFLICT,
                        "The first request with this key was carried out, but its answer has a secret and was not"
                                + " kept. If you lack the answer, replace that secret with a new request."),
                id);
    }

    private static ApiResponse defect(String id) {
        return problem(Problem.of(ProblemKind.DEFECT, "See the node's log for details."), id);
    }

    private static <Q extends Record, R> ApiResponse logged(
            Route<Q, R> route, String id, Operator operator, ApiResponse answer) {
        if (route.method().changes()) {
            LOG.info("request {} by {}: {} {}: {}", id, operator.id(), route.method(), route.path(), answer.status());
        }
        return answer;
    }

    private <Q extends Record, R> ApiResponse handle(
            Route<Q, R> route, ApiRequest request, String id, Optional<Operator> operator) {
        // Required even if the body is empty: from another origin, JSON needs a CORS preflight, which no route allows.
        // So does every DELETE, for which generated clients send no content type.
        if (route.method().hasBody() && !isOf(request.contentType(), route.bodyType())) {
            return problem(
                    Problem.of(
                            ProblemKind.WRONG_CONTENT_TYPE, "Send the header Content-Type: " + route.bodyType() + "."),
                    id);
        }
        if (route.method().changes() && request.isRepetition()) {
            return problem(
                    Problem.of(
                            ProblemKind.UNAVAILABLE,
                            "This node has no answer to the first attempt. Check whether the change was made."),
                    id);
        }
        try (RequestPins pins = new RequestPins();
                RequestLogin login = new RequestLogin(request.credential())) {
            Q parsed = read(route, request, pins);
            request.idempotencyKey()
                    .filter(_ -> RepeatableChanges.isRememberedByToken(route.operation(), parsed))
                    .ifPresent(key -> login.identify(clientRequest(key, route, request)));
            long deadline = System.nanoTime() + DEADLINE.toNanos();
            IndicatorMark mark = new IndicatorMark();
            RouteResult<R> answer = mark.collect(() -> resolveAndHandle(
                    route,
                    new ApiCall<>(
                                    id,
                                    request.source(),
                                    request.chain(),
                                    operator,
                                    request.pathParameters(),
                                    parsed,
                                    deadline)
                            .with(login)));
            ApiResponse response = written(route, answer, id);
            return mark.header(response.status())
                    .map(it -> response.with(IndicatorMark.HEADER, it))
                    .orElse(response);
        } catch (RequestJson.MalformedException e) {
            if (route.method().changes()) {
                operator.ifPresent(it -> audit.refused(route, unread(request, id, it), ProblemKind.MALFORMED_REQUEST));
            }
            return problem(Problem.of(ProblemKind.MALFORMED_REQUEST, e.getMessage() + "."), id);
        }
    }

    private static ClientRequest clientRequest(IdempotencyKey key, Route<?, ?> route, ApiRequest request) {
        return ClientRequest.withIdempotencyKey(
                key.text(), digest -> digest.add(address(route, request)).add(request.body()));
    }

    /** The same on every node. */
    private static String address(Route<?, ?> route, ApiRequest request) {
        return route.method() + " " + route.path() + new TreeMap<>(request.pathParameters())
                + new TreeMap<>(request.query());
    }

    private <Q extends Record, R> RouteResult<R> resolveAndHandle(Route<Q, R> route, ApiCall<Q> call) {
        ApiCall<Q> resolved;
        try {
            resolved = route.resolver().apply(call);
        } catch (Refusal refusal) {
            return audit.handle(route.handledBy(_ -> new RouteResult.Refused<>(Refusals.problem(refusal))), call);
        }
        return audit.handle(route, resolved);
    }

    private static <Q extends Record> Q read(Route<Q, ?> route, ApiRequest request, RequestPins pins)
            throws RequestJson.MalformedException {
        if (!route.method().hasBody()) {
            return RequestJson.readQuery(request.query(), route.request());
        }
        return route.isForm()
                ? RequestJson.readForm(request.body(), route.request())
                : RequestJson.readBody(request.body(), route.request(), pins);
    }

    private static boolean isOf(Optional<String> contentType, String expected) {
        return contentType
                .map(type -> type.split(";", 2)[0].strip())
                .filter(expected::equalsIgnoreCase)
                .isPresent();
    }

    private static <R> ApiResponse written(Route<?, R> route, RouteResult<R> answer, String id) {
        return switch (answer) {
            case RouteResult.Value<R>(R value) ->
                new ApiResponse(
                        value instanceof Health health && !health.ok()
                                ? ProblemKind.UNAVAILABLE.httpStatus()
                                : route.status(),
                        value,
                        Map.of());
            case RouteResult.Refused<R>(Problem problem) -> problem(problem, id);
            case RouteResult.Pending<R>(PendingApproval approval) ->
                new ApiResponse(PendingApproval.STATUS, approval, Map.of());
            case RouteResult.Approved<R> approved -> written(route, approved.answer(), id);
        };
    }

    private static ApiResponse problem(Problem problem, String id) {
        return new ApiResponse(problem.status(), problem.about(id), Map.of());
    }
}
