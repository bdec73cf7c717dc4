package io.craton.hsm.kms.aws;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.craton.hsm.auth.application.ApplicationAuthenticator;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.RequestIds;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/** The AWS KMS API, and GetCallerIdentity of STS, at {@code POST /} and {@code POST /aws/TOKEN} (docs/reference/aws-api.md). */
public final class AwsAdapter implements KmsAdapter {
    private static final String TARGET = "x-amz-target";

    /** A label that needs no percent-encoding, which clients sign in different ways. */
    private static final Pattern PATH = Pattern.compile("/(?:aws/(?<token>[\\w.-]+)/?)?");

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
        boolean isPresignedGet = request.method().equals("GET") && SignatureV4.isPresigned(request);
        return (request.method().equals("POST") || isPresignedGet)
                && PATH.matcher(request.path()).matches();
    }

    @Override
    public KmsResponse handle(KmsRequest request) {
        try {
            Optional<String> target = request.header(TARGET);
            SignatureV4 signature = SignatureV4.of(request, target.isPresent() ? "kms" : "sts", access.now());
            var application = access.authenticate(served(), request, signature.proof());
            if (target.isEmpty()) {
                return CallerIdentity.answer(request, application.peer().name(), ArnScope.ofRegion(signature.region()));
            }
            AwsOperation<?> operation = AwsOperation.named(target.get());
            RequestTrace.noteCall(operation.name());
            try (AwsCall call = new AwsCall(
                    keys(request, application, signature.region()), signature.region(), RequestIds.text(request))) {
                return response(200, operation.call(call, request.body()));
            }
        } catch (AwsError.Raised raised) {
            RequestTrace.noteFailure(raised.error.name());
            return error(request, raised);
        }
    }

    /** The token is the one in the path, or the application's only one, or the one that is labelled like the region. */
    private KeyService keys(KmsRequest request, ApplicationAuthenticator.Authenticated application, String region) {
        String inPath = PATH.matcher(request.path()).replaceFirst("${token}");
        try {
            return inPath.isEmpty()
                    ? access.keysOrDefault(request, application, region)
                    : access.keys(request, application, inPath);
        } catch (Refusal refusal) {
            if (refusal.kind() != ProblemKind.NOT_FOUND) {
                throw refusal;
            }
            // Terraform would conclude from NotFoundException that its keys are gone.
            throw AwsError.ACCESS_DENIED.because(FaultText.of(refusal)
                    + " An application with several tokens chooses one by ending its endpoint URL with /aws/TOKEN.");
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
