package io.craton.hsm.kms.azure;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The API of an EKM proxy, through which Azure Managed HSM wraps its keys with a key of a token. */
public final class EkmAdapter implements KmsAdapter {
    private static final String PREFIX = "/ekm/";
    private static final String API_VERSION = "0.1-preview";
    private static final String WRONG_VERSION = "The parameter api-version must be " + API_VERSION + ".";
    private static final String VENDOR = "Craton";

    /** It only identifies the request, so further members do no harm. */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Context(@Nullable String correlationId, @Nullable String poolName) {
        Context {
            AzureCall.require("request_context.correlation_id", correlationId);
            AzureCall.require("request_context.pool_name", poolName);
        }
    }

    @JsonNaming(SnakeCaseStrategy.class)
    record Body(
            @Nullable Context requestContext,
            @Nullable String alg,
            @Nullable Base64Url value) {
        Body {
            AzureCall.require("request_context", requestContext);
        }
    }

    @JsonNaming(SnakeCaseStrategy.class)
    record Info(String apiVersion, String proxyVendor, String proxyName, String ekmVendor, String ekmProduct) {}

    @JsonNaming(SnakeCaseStrategy.class)
    record Metadata(
            String keyType,
            long keySize,
            List<String> keyOps,
            @Nullable String n,
            @Nullable String e) {}

    private final KmsAccess access;
    private final Info info;

    public EkmAdapter(KmsAccess access, KmsNode node) {
        String product = "Craton HSM " + node.version();
        this.access = access;
        this.info = new Info(API_VERSION, VENDOR, product, VENDOR, product);
    }

    @Override
    public String protocol() {
        return "ekm";
    }

    @Override
    public ApplicationInterface served() {
        return ApplicationInterface.AZURE_EKM;
    }

    @Override
    public boolean serves(KmsRequest request) {
        return request.path().startsWith(PREFIX);
    }

    @Override
    public KmsResponse handle(KmsRequest request) {
        Authenticated application = access.authenticate(served(), request, request.bearerToken());
        if (!request.method().equals("POST")) {
            throw new Refusal(ProblemKind.METHOD_NOT_ALLOWED, "All paths take POST.");
        }
        if (!API_VERSION.equals(request.parameters().get(KeyVaultAdapter.API_VERSION))) {
            return KmsResponse.json(
                    400, Json.write(new AzureError.Detail("UnsupportedApiVersion", WRONG_VERSION, null)));
        }
        request.requireJson();
        Body body = Json.read(request.body(), Body.class);
        String[] path = request.path().substring(PREFIX.length()).split("/", 3);
        KeyService keys = access.keysOrDefault(request, application, KmsRequest.decodePath(path[0]));
        String name = path.length == 3 ? KmsRequest.decodePath(path[1]) : "";
        AzureCall call = new AzureCall(request, VaultAddress.of(request), keys, ItemKind.KEY, name, "");
        if (path.length == 2 && path[1].equals("info")) {
            return KmsResponse.json(200, Json.write(info));
        }
        String operation = name.isEmpty() ? "" : path[2];
        RequestTrace.noteCall(List.of("metadata", "wrapkey", "unwrapkey").contains(operation) ? operation : "");
        return switch (operation) {
            case "metadata" -> KmsResponse.json(200, Json.write(metadata(call)));
            case "wrapkey" ->
                operate(
                        call,
                        body,
                        (operations, value) -> operations
                                .establishment()
                                .wrapData(name, value)
                                .value()
                                .toByteArray());
            case "unwrapkey" ->
                operate(
                        call,
                        body,
                        (operations, value) -> operations.establishment().unwrapData(name, value));
            default ->
                throw Refusal.malformed(
                        "The path must be /ekm/TOKEN/info, or /ekm/TOKEN/KEY/ with metadata, wrapkey or unwrapkey.");
        };
    }

    private static Metadata metadata(AzureCall call) {
        WebKey key = Objects.requireNonNull(KeyRoutes.get(call).key());
        List<String> operations = Stream.of(Operation.WRAP, Operation.UNWRAP)
                .map(WebKey::word)
                .filter(key.keyOps()::contains)
                .toList();
        if (operations.isEmpty()) {
            throw Refusal.of(Fault.KEY_FUNCTION_NOT_PERMITTED, "EKM needs an AES or RSA key with the usage encrypt.");
        }

        Availability now = call.keys().availability(call.live());
        if (now.level() == Availability.Level.DISABLED) {
            throw new Refusal(
                    now.has(Obstacle.DEVICE_DOWN) ? ProblemKind.UNAVAILABLE : ProblemKind.KEY_DISABLED,
                    "The key is " + now.inWords() + ".");
        }
        operations = operations.stream()
                .filter(it -> now.isEnabled() || it.equals(WebKey.word(Operation.UNWRAP)))
                .toList();
        long bits = key.n() == null
                ? call.cached().main().secretBytes() * Byte.SIZE
                : new BigInteger(1, Base64Url.parse(key.n()).bytes()).bitLength();
        return new Metadata(key.kty(), bits, operations, key.n(), key.e());
    }

    private static KmsResponse operate(AzureCall call, Body body, BiFunction<KeyOperations, byte[], byte[]> operation) {
        try (Base64Url value = AzureCall.require("value", body.value())) {
            KeyOperations operations = AzureAlgorithm.named(body.alg())
                    .with(call.keys(), call.cached().current());
            return OperationRoutes.value(operation.apply(operations, value.bytes()));
        }
    }

    @Override
    public KmsResponse refused(KmsRequest request, Refusal refusal) {
        return AzureError.of(refusal).ofEkm(FaultText.of(refusal));
    }
}
