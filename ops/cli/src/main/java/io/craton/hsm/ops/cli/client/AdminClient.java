package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.key.RepeatableChanges;
import io.craton.hsm.ops.api.token.TokenBackupApi;
import io.craton.hsm.ops.cli.client.ApiTransport.NoAnswerException;
import io.craton.hsm.ops.cli.client.ApiTransport.Request;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Client of the administration API. It sticks to the first reachable node.
 * It connects again if a connection breaks. Reads fail over to the next node; a change is executed at most once. One
 * whose token remembers it is sent again, also to other nodes, if its outcome is unknown. Not
 * thread-safe.
 */
public final class AdminClient {
    /** The limit of the API. */
    private static final int MAX_BODY_BYTES = 64 * 1024;

    private static final int MAX_LIMITED_ATTEMPTS = 10;
    private static final Duration LIMITED_DELAY = Duration.ofSeconds(1);

    /** For one request to one node, as long as its connections break. */
    static final int MAX_CONNECTIONS = 3;

    private static final Duration RECONNECT_DELAY = Duration.ofMillis(200);

    /** Longer than the API's own 15 s timeout. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration SET_UP_TIMEOUT = Duration.ofSeconds(20);

    /** For connecting while another node would do as well. The kernel still accepts connections for a node that hangs. */
    private static final Duration FIRST_SET_UP_TIMEOUT = Duration.ofSeconds(5);

    /** Much shorter than the time for which a token remembers a request. */
    private static final Duration REPEAT_WINDOW = Duration.ofMinutes(1);

    private static final Duration PATIENT_TIMEOUT = Duration.ofHours(2);

    private final List<String> endpoints;
    private final ApiTransport transport;
    private volatile int preferred;
    private boolean hasHeardFromANode;
    private Duration readTimeout = READ_TIMEOUT;

    /** @param token bearer token of a saved sign-in */
    public AdminClient(ConnectionSettings settings, Optional<String> token) throws CliException {
        this.endpoints = settings.endpoints();
        this.transport = new ApiTransport(settings, token);
    }

    private AdminClient(String endpoint, ApiTransport transport) {
        this.endpoints = List.of(endpoint);
        this.transport = transport;
    }

    /** A client for another thread, which talks only to the node that this one has used last. */
    public AdminClient ofSameNode() {
        return new AdminClient(endpoints.get(preferred), transport);
    }

    /** From now on, waits long enough for operations whose time grows with the data, such as backups. */
    public AdminClient patient() {
        readTimeout = PATIENT_TIMEOUT;
        return this;
    }

    /** From now on, sends nothing to a node that shows one of these keys, given by their fingerprints. */
    public AdminClient distrusting(Set<String> keys) {
        transport.distrust(keys);
        return this;
    }

    /** Calls an operation that has neither fields nor path variables. */
    public <R extends Record> Response<R> call(Endpoint<Empty, R> endpoint) throws CliException {
        return call(endpoint, new Empty());
    }

    /** As {@link #call}, for one of many requests in a row: waits while the node limits their rate. */
    public <Q extends Record, R extends Record> R callPatiently(
            Endpoint<Q, R> endpoint, Q request, Object... pathValues) throws CliException {
        return whileLimited(() -> call(endpoint, request, pathValues)).value();
    }

    /**
     * Reads from one node after another until a response is wanted, and stays with that node. A node that is cut off
     * cannot tell whether the others have a quorum. Returns the first response if none is wanted.
     */
    public <R extends Record> Response<R> readPreferring(Endpoint<Empty, R> endpoint, Predicate<R> isWanted)
            throws CliException {
        Response<R> response = call(endpoint);
        if (isWanted.test(response.value())) {
            return response;
        }
        for (int other = preferred + 1; other < endpoints.size(); other++) {
            try {
                Response<R> next = new AdminClient(endpoints.get(other), transport).call(endpoint);
                if (isWanted.test(next.value())) {
                    preferred = other;
                    return next;
                }
            } catch (CliException _) {
                // The first response says more about this node than its failure does.
            }
        }
        return response;
    }

    /** Calls an operation with the records that the server uses. The caller closes the secrets in {@code request}. */
    public <Q extends Record, R extends Record> Response<R> call(
            Endpoint<Q, R> endpoint, Q request, Object... pathValues) throws CliException {
        AdminOperation operation = endpoint.operation();
        Map<String, String> headers =
                pathValues.length > 0 && pathValues[0] instanceof TokenTarget token ? token.headers() : Map.of();
        String method = operation.method().name();
        boolean isRepeatable = RepeatableChanges.hasFirstResult(operation);
        String path = operation.pathWith(pathValues);
        if (!operation.method().hasBody()) {
            String query = RequestFields.query(request);
            return Response.read(
                    exchange(
                            method,
                            path + (query.isEmpty() ? "" : "?" + query),
                            null,
                            headers,
                            isRepeatable,
                            ApiReply::document),
                    endpoint.response());
        }
        int maxBytes = operation.mayBeLong() ? TokenBackupApi.MAX_UPLOAD_BYTES : MAX_BODY_BYTES;
        return Response.read(
                exchange(
                        method, path, RequestFields.body(request, maxBytes), headers, isRepeatable, ApiReply::document),
                endpoint.response());
    }

    /** Calls a read operation that has no token in its path, with the PIN of {@code token}. */
    public <Q extends Record, R extends Record> Response<R> read(Endpoint<Q, R> endpoint, Q request, TokenTarget token)
            throws CliException {
        String path = endpoint.operation().pathWith() + "?" + RequestFields.query(request);
        return Response.read(
                exchange("GET", path, null, token.headers(), false, ApiReply::document), endpoint.response());
    }

    /** One request. */
    public interface Attempt<T> {
        T make() throws CliException;
    }

    /** Repeats a request that the node has refused because of its rate. */
    public static <T> T whileLimited(Attempt<T> attempt) throws CliException {
        for (int attempts = 1; ; attempts++) {
            try {
                return attempt.make();
            } catch (CliException e) {
                if (!e.hasKind("too-many-requests") || attempts == MAX_LIMITED_ATTEMPTS) {
                    throw e;
                }
                LockSupport.parkNanos(LIMITED_DELAY.toNanos());
            }
        }
    }

    /** The metrics of the node, in the text format of Prometheus. */
    public String metrics() throws CliException {
        return exchange("GET", AdminOperation.METRICS_READ.path(), null, Map.of(), false, ApiReply::text);
    }

    /** Turns a response into the result of a call. */
    private interface ReplyReader<T> {
        T read(ApiReply reply) throws CliException;
    }

    /** Wipes {@code body}. */
    private <T> T exchange(
            String method,
            String path,
            byte @Nullable [] body,
            Map<String, String> headers,
            boolean isRepeatable,
            ReplyReader<T> reader)
            throws CliException {
        Request request = new Request(method, path, headers, body == null ? new byte[0] : body, readTimeout);
        try {
            // After hours of waiting, the token would have forgotten the first attempt.
            return atAnyNode(request, isRepeatable && readTimeout.equals(READ_TIMEOUT), reader);
        } finally {
            Arrays.fill(request.body(), (byte) 0);
        }
    }

    /** Starts with the preferred node. If none can serve the request, the failure has the reason of each. */
    private <T> T atAnyNode(Request request, boolean isRepeatable, ReplyReader<T> reader) throws CliException {
        List<String> reasons = new ArrayList<>();
        CliException refusal = null;
        String key = UUID.randomUUID().toString();
        while (reasons.size() < endpoints.size()) {
            String endpoint = endpoints.get(preferred);
            boolean hasChoice = !hasHeardFromANode && reasons.size() + 1 < endpoints.size();
            try {
                ApiReply reply = atNode(endpoint, request, key, hasChoice ? FIRST_SET_UP_TIMEOUT : SET_UP_TIMEOUT);
                hasHeardFromANode = true;
                return reader.read(reply);
            } catch (NoAnswerException e) {
                reasons.add(endpoint + " (" + e.getMessage() + ")");
            } catch (CliException e) {
                if (isRepeatable && e.exitCode() == ExitCode.UNAVAILABLE && !e.hasKind("sealed")) {
                    return repeated(request, key, reader, e);
                }
                // A sealed node has done nothing, so even a change can go to the next one.
                boolean mayMoveOn = request.changes() ? e.hasKind("sealed") : e.exitCode() == ExitCode.UNAVAILABLE;
                if (!mayMoveOn || endpoints.size() == 1) {
                    throw e;
                }
                refusal = e;
                reasons.add(endpoint + " (" + e.getMessage() + ")");
            }
            preferred = (preferred + 1) % endpoints.size();
        }
        String list = String.join(", ", reasons);
        throw refusal != null
                ? refusal.withMessage("no node can serve the request: " + list)
                : new CliException(
                        ExitCode.UNAVAILABLE,
                        "cannot reach any node at " + list
                                + "; check that the nodes are running, or use --endpoint to specify one that is");
    }

    /**
     * Sends a change with an unknown outcome once more to each node, its first node last. Only a success settles the
     * matter: a refusal says nothing about the first attempt.
     */
    private <T> T repeated(Request request, String key, ReplyReader<T> reader, CliException unknown)
            throws CliException {
        long start = System.nanoTime();
        for (int i = 1; i <= endpoints.size() && System.nanoTime() - start < REPEAT_WINDOW.toNanos(); i++) {
            int node = (preferred + i) % endpoints.size();
            try {
                T result = reader.read(transport.exchange(
                        endpoints.get(node), request, Map.of("Idempotency-Key", key), FIRST_SET_UP_TIMEOUT));
                preferred = node;
                return result;
            } catch (NoAnswerException | CliException _) {
                // The next node may know more, and otherwise the first failure is reported.
            }
        }
        throw unknown;
    }

    /** @throws NoAnswerException only if the request has certainly changed nothing */
    private ApiReply atNode(String endpoint, Request request, String key, Duration setUpTimeout)
            throws CliException, NoAnswerException {
        for (int connections = 1; ; connections++) {
            try {
                return transport.exchange(
                        endpoint, request, request.changes() ? idempotency(key, 1) : Map.of(), setUpTimeout);
            } catch (NoAnswerException e) {
                if (request.changes() && e.wasSent()) {
                    Optional<ApiReply> reply = e.isBroken() ? lostReply(endpoint, request, key) : Optional.empty();
                    return reply.orElseThrow(() -> new CliException(
                            ExitCode.UNAVAILABLE,
                            endpoint + " did not respond: " + e.getMessage()
                                    + "; the change may or may not have been made, so check before you retry"));
                }
                if (!e.isBroken() || connections == MAX_CONNECTIONS) {
                    throw e;
                }
                LockSupport.parkNanos(RECONNECT_DELAY.toNanos());
            }
        }
    }

    /**
     * Asks for the response to a change again, and waits while the node is still working on it. A node never executes
     * such a repetition: after a restart, it could not know whether it has made the change before.
     *
     * @return empty if the outcome remains unknown
     */
    private Optional<ApiReply> lostReply(String endpoint, Request request, String key) {
        long start = System.nanoTime();
        int connections = 1;
        for (int attempt = 2; System.nanoTime() - start < request.timeout().toNanos(); attempt++) {
            try {
                ApiReply reply = transport.exchange(endpoint, request, idempotency(key, attempt), SET_UP_TIMEOUT);
                if (reply.hasHeader("Idempotency-Replayed")) {
                    return Optional.of(reply);
                }
                if (!reply.hasHeader("Retry-After")) {
                    break;
                }
                LockSupport.parkNanos(LIMITED_DELAY.toNanos());
            } catch (NoAnswerException e) {
                if (!e.isBroken() || ++connections == MAX_CONNECTIONS) {
                    break;
                }
                LockSupport.parkNanos(RECONNECT_DELAY.toNanos());
            } catch (CliException e) {
                // A refusal of the repetition says nothing about the first attempt, which the caller reports.
                break;
            }
        }
        return Optional.empty();
    }

    private static Map<String, String> idempotency(String key, int attempt) {
        return Map.of("Idempotency-Key", key, "Idempotency-Attempt", Integer.toString(attempt));
    }
}
