package io.craton.hsm.kms;

import io.craton.hsm.core.FieldDigest;
import io.craton.hsm.core.hsm.ClientRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the ID that a client has given its request, and that it sends again with each repetition. */
public final class RequestIds {
    private static final String IDEMPOTENCY_KEY = "idempotency-key";

    /** The SDKs make one for each call, but the real services only trace with them, so programs may reuse them. */
    private static final List<String> TRACING_IDS = List.of("amz-sdk-invocation-id", "x-ms-client-request-id");

    /** The only header that says what a request asks for. Others choose the token, and each token has its own IDs. */
    private static final String OPERATION = "x-amz-target";

    private RequestIds() {}

    static Optional<ClientRequest> of(KmsRequest request) {
        Consumer<FieldDigest> content = digest -> digest.add(request.method())
                .add(request.path())
                .add(request.query())
                .add(request.header(OPERATION).orElse(""))
                .add(request.body());
        return idempotencyKey(request)
                .map(it -> ClientRequest.withIdempotencyKey(it, content))
                .or(() -> tracingId(request).map(it -> ClientRequest.withTracingId(it, content)));
    }

    /** The ID itself, for a value that must be the same in all attempts. */
    public static Optional<String> text(KmsRequest request) {
        return idempotencyKey(request).or(() -> tracingId(request));
    }

    private static Optional<String> idempotencyKey(KmsRequest request) {
        return request.header(IDEMPOTENCY_KEY).filter(it -> !it.isEmpty());
    }

    private static Optional<String> tracingId(KmsRequest request) {
        for (String name : TRACING_IDS) {
            List<String> values = request.headers().getOrDefault(name, List.of());
            if (!values.isEmpty() && !values.getFirst().isEmpty()) {
                return Optional.of(values.getFirst());
            }
        }
        return Optional.empty();
    }
}
