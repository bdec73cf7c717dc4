package io.craton.hsm.kms.rpc;

import com.google.protobuf.Message;
import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import io.grpc.Status.Code;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The native API as gRPC over HTTP/2, with the standard services for health and reflection. */
public final class GrpcAdapter implements KmsAdapter {
    private static final String CONTENT_TYPE = "application/grpc";
    private static final Set<String> PROTOBUF = Set.of(CONTENT_TYPE, CONTENT_TYPE + "+proto");
    private static final Map<String, String> HEADERS =
            Map.of("content-type", CONTENT_TYPE, "grpc-accept-encoding", "identity");
    private static final Map<String, String> OK = Map.of("grpc-status", "0");
    private static final Pattern TIMEOUT = Pattern.compile("(\\d{1,8})([HMSmun])");

    /** Clients and proxies commonly accept 8 KiB of trailers. */
    private static final int MAX_MESSAGE_BYTES = 1_024;

    private final Map<String, RpcMethod> methods = RpcMethod.all().stream()
            .collect(Collectors.toUnmodifiableMap(
                    it -> "/" + RpcMethod.SERVICE.getFullName() + "/"
                            + it.descriptor().getName(),
                    it -> it));
    private final RpcService service;
    private final KmsNode node;

    public GrpcAdapter(KmsAccess access, KmsNode node) {
        this.service = new RpcService(access);
        this.node = node;
    }

    @Override
    public String protocol() {
        return "grpc";
    }

    @Override
    public ApplicationInterface served() {
        return ApplicationInterface.NATIVE;
    }

    @Override
    public boolean serves(KmsRequest request) {
        return request.headers().getOrDefault("content-type", List.of()).stream()
                .anyMatch(type -> type.startsWith(CONTENT_TYPE));
    }

    @Override
    public Optional<Conversation> conversation(KmsRequest request) {
        return Reflection.PATHS.contains(request.path())
                ? Optional.of(new Reflection(done(new byte[0])))
                : Optional.empty();
    }

    @Override
    public int maxBodyBytes(KmsRequest head) {
        RpcMethod method = methods.get(head.path());
        return method != null && Batches.isBatch(method)
                ? KmsRequest.MAX_REVERSING_BODY_BYTES
                : KmsRequest.MAX_BODY_BYTES;
    }

    @Override
    public KmsResponse handle(KmsRequest request) {
        if (!request.method().equals("POST")
                || !PROTOBUF.contains(request.header("content-type").orElse(""))) {
            throw new Refusal(ProblemKind.METHOD_NOT_ALLOWED, "Only POST with application/grpc+proto is supported.");
        }
        if (request.path().equals("/grpc.health.v1.Health/Check")) {
            return done(GrpcFrames.of(health(request)));
        }
        RpcMethod method = methods.get(request.path());
        if (method == null) {
            throw new Refusal(ProblemKind.METHOD_NOT_ALLOWED, "There is no such method. Reflection lists the methods.");
        }
        KmsRequest timed = request.header("grpc-timeout")
                .map(timeout -> within(request, nanos(timeout)))
                .orElse(request);
        if (timed.deadlineNanos() - System.nanoTime() <= 0) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "The deadline has passed. Nothing was done.");
        }
        return done(service.call(
                timed,
                method,
                _ -> BinaryRequest.read(method.prototype(), GrpcFrames.single(request.body())),
                (response, _) -> GrpcFrames.of(response)));
    }

    private Message health(KmsRequest request) {
        HealthCheckRequest check = (HealthCheckRequest)
                BinaryRequest.read(HealthCheckRequest.getDefaultInstance(), GrpcFrames.single(request.body()));
        if (!check.getService().isEmpty() && !check.getService().equals(RpcMethod.SERVICE.getFullName())) {
            throw new Refusal(ProblemKind.NOT_FOUND, "There is no such service.");
        }
        return HealthCheckResponse.newBuilder()
                .setStatus(node.isServing().getAsBoolean() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING)
                .build();
    }

    private static long nanos(String timeout) {
        Matcher parts = TIMEOUT.matcher(timeout);
        if (!parts.matches()) {
            throw Refusal.malformed("The header grpc-timeout must have at most 8 digits and a unit.");
        }
        TimeUnit unit = switch (parts.group(2)) {
            case "H" -> TimeUnit.HOURS;
            case "M" -> TimeUnit.MINUTES;
            case "S" -> TimeUnit.SECONDS;
            case "m" -> TimeUnit.MILLISECONDS;
            case "u" -> TimeUnit.MICROSECONDS;
            default -> TimeUnit.NANOSECONDS;
        };
        return unit.toNanos(Long.parseLong(parts.group(1)));
    }

    /** A client can only shorten the listener's deadline. */
    private static KmsRequest within(KmsRequest it, long nanos) {
        long now = System.nanoTime();
        long deadline = now + Math.min(nanos, it.deadlineNanos() - now);
        return new KmsRequest(
                it.method(), it.path(), it.query(), it.headers(), it.body(), it.address(), it.certificates(), deadline);
    }

    private static KmsResponse done(byte[] body) {
        return new KmsResponse(200, HEADERS, body, OK);
    }

    @Override
    public KmsResponse refused(KmsRequest request, Refusal refusal) {
        Map<String, String> trailers = new HashMap<>();
        trailers.put("grpc-status", Integer.toString(code(refusal.kind()).value()));
        trailers.put("grpc-message", percentEncoded(FaultText.of(refusal)));
        trailers.put("craton-problem", refusal.kind().urn());
        refusal.fault().ifPresent(fault -> trailers.put("craton-fault", fault.name()));
        return new KmsResponse(200, HEADERS, new byte[0], trailers);
    }

    private static Code code(ProblemKind kind) {
        return switch (kind) {
            case MALFORMED_REQUEST, WRONG_CONTENT_TYPE, KEY_REUSED, REFUSED, PASSWORD_NEEDED, WRONG_SECRET ->
                Code.INVALID_ARGUMENT;
            case NOT_SIGNED_IN, CODE_NEEDED, WRONG_PIN -> Code.UNAUTHENTICATED;
            case CROSS_ORIGIN, NOT_ALLOWED -> Code.PERMISSION_DENIED;
            case NOT_FOUND -> Code.NOT_FOUND;
            case METHOD_NOT_ALLOWED -> Code.UNIMPLEMENTED;
            case CONFLICT, AMBIGUOUS_NAME, KEY_DISABLED, KEY_DELETED, PIN_LOCKED -> Code.FAILED_PRECONDITION;
            case NAME_TAKEN -> Code.ALREADY_EXISTS;
            case TOO_LARGE, TOO_MANY_REQUESTS, TOO_MANY_ATTEMPTS, FULL -> Code.RESOURCE_EXHAUSTED;
            case DEFECT -> Code.INTERNAL;
            // Clients may retry these, because every change is safe to repeat.
            case UNAVAILABLE, OUTCOME_UNKNOWN, STORAGE_FAILED, SEALED -> Code.UNAVAILABLE;
        };
    }

    private static String percentEncoded(String message) {
        byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
        return PercentEncoding.encodeHeader(Arrays.copyOf(bytes, Math.min(bytes.length, MAX_MESSAGE_BYTES)), ' ');
    }
}
