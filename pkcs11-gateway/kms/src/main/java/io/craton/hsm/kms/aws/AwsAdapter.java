package io.craton.hsm.kms.aws;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** The AWS KMS API, and GetCallerIdentity of STS, at {@code POST /} (docs/reference/aws-api.md). */
public final class AwsAdapter implements KmsAdapter {
    private static final String TARGET = "x-amz-target";

    private record ErrorBody(@JsonProperty("__type") String type, String message) {}

    private final KmsAccess access;

    public AwsAdapter(KmsAccess access) {
        this.access = access;
    }

    @Override
    public String protocol() {
        return "aws";
    }

    @Override
    public ApplicationInterface served() {
        return ApplicationInterface.AWS;
    }

    @Override
    public boolean serves(KmsRequest request) {
        return request.path().equals("/") && request.method().equals("POST");
    }

    @Override
    public KmsResponse handle(KmsRequest request) {
        try {
            Optional<String> target = request.header(TARGET);
            SignatureV4 signature = SignatureV4.of(request, target.isPresent() ? "kms" : "sts", access.now());
            var application = access.authenticate(served(), request, signature.proof());
            if (target.isEmpty()) {
                return CallerIdentity.answer(request, application.peer().name());
            }
            AwsOperation<?> operation = AwsOperation.named(target.get());
            RequestTrace.noteCall(operation.name());
            try (AwsCall call =
                    new AwsCall(access.keysOrDefault(request, application, signature.region()), signature.region())) {
                return response(200, operation.call(call, request.body()));
            }
        } catch (AwsError.Raised raised) {
            RequestTrace.noteFailure(raised.error.name());
            return error(request, raised);
        }
    }

    @Override
    public KmsResponse refused(KmsRequest request, Refusal refusal) {
        return error(request, AwsError.of(refusal));
    }

    private static KmsResponse error(KmsRequest request, AwsError.Raised raised) {
        return request.headers().containsKey(TARGET)
                ? response(raised.error.status(), new ErrorBody(raised.error.word + "Exception", raised.text))
                : CallerIdentity.error(raised);
    }

    private static KmsResponse response(int status, Object body) {
        // Clients print a request ID. It protects nothing.
        ThreadLocalRandom random = ThreadLocalRandom.current();
        String id = new UUID(random.nextLong(), random.nextLong()).toString();
        return new KmsResponse(
                status,
                Map.of("content-type", "application/x-amz-json-1.1", "x-amzn-requestid", id),
                Json.write(body),
                Map.of());
    }
}
