package io.craton.hsm.kms.rpc;

import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** The native API as REST under {@code /kms/v1/}, with its OpenAPI document. */
public final class RestAdapter implements KmsAdapter {
    private static final String OPENAPI = "/kms/v1/openapi.json";

    private final List<RestRoute> routes =
            RpcMethod.all().stream().map(RestRoute::of).toList();
    private final RestRoute batch = routes.stream()
            .filter(it -> Batches.isBatch(it.method()))
            .findFirst()
            .orElseThrow();
    private final byte[] document = OpenApi.document();
    private final RpcService service;

    public RestAdapter(KmsAccess access) {
        this.service = new RpcService(access);
    }

    @Override
    public String protocol() {
        return "rest";
    }

    @Override
    public ApplicationInterface served() {
        return ApplicationInterface.NATIVE;
    }

    @Override
    public boolean serves(KmsRequest request) {
        return request.path().startsWith("/kms/");
    }

    @Override
    public int maxBodyBytes(KmsRequest head) {
        return batch.path().matcher(head.path()).matches()
                ? KmsRequest.MAX_REVERSING_BODY_BYTES
                : KmsRequest.MAX_BODY_BYTES;
    }

    @Override
    public KmsResponse handle(KmsRequest request) {
        if (request.path().equals(OPENAPI) && request.method().equals("GET")) {
            return KmsResponse.json(200, document.clone());
        }
        for (RestRoute route : routes) {
            Matcher path = route.path().matcher(request.path());
            if (route.verb().equals(request.method()) && path.matches()) {
                return KmsResponse.json(
                        200,
                        service.call(
                                request,
                                route.method(),
                                arrays -> route.decode(request, path, arrays),
                                JsonResponse::write));
            }
        }
        String allowed = allowed(request);
        throw allowed.isEmpty()
                ? new Refusal(ProblemKind.NOT_FOUND, "There is no such route. See " + OPENAPI + ".")
                : new Refusal(ProblemKind.METHOD_NOT_ALLOWED, "This route takes " + allowed + ".");
    }

    private String allowed(KmsRequest request) {
        return request.path().equals(OPENAPI)
                ? "GET"
                : routes.stream()
                        .filter(route -> route.path().matcher(request.path()).matches())
                        .map(RestRoute::verb)
                        .collect(Collectors.joining(", "));
    }

    @Override
    public KmsResponse refused(KmsRequest request, Refusal refusal) {
        int status = refusal.kind().httpStatus();
        Map<String, String> headers = new HashMap<>(Map.of("content-type", Problems.CONTENT_TYPE));
        switch (status) {
            case 401 -> headers.put("www-authenticate", "Bearer");
            case 405 -> headers.put("allow", allowed(request));
            case 429, 503 -> headers.put("retry-after", "1");
            default -> {}
        }
        try (SecretArrays none = new SecretArrays()) {
            return new KmsResponse(status, headers, JsonResponse.write(Problems.of(refusal), none), Map.of());
        }
    }
}
