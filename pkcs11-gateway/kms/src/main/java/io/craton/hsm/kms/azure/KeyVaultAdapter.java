package io.craton.hsm.kms.azure;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.core.Printable;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The API of Azure Key Vault for keys, secrets and certificates, and the endpoints that issue its tokens. */
public final class KeyVaultAdapter implements KmsAdapter {
    static final String API_VERSION = "api-version";

    private static final Pattern API_VERSIONS =
            Pattern.compile("(7\\.\\d{1,2}|20\\d\\d-\\d\\d-\\d\\d)(-preview(\\.\\d)?)?");

    /** The first segments of paths. Those without a route are refused by name. */
    private static final Set<String> COLLECTIONS = Set.of(
            "keys",
            "deletedkeys",
            "secrets",
            "deletedsecrets",
            "rng",
            "certificates",
            "deletedcertificates",
            "storage",
            "deletedstorage",
            "backup",
            "restore",
            "settings",
            "providers",
            "securitydomain");

    private static final String VERSION = "/{version}";
    private static final String PENDING = "/pending";
    private static final Pattern SLASH = Pattern.compile("/");

    /** By method and pattern. A handler returns a whole response, or the record of its body. */
    private final Map<String, Function<AzureCall, Object>> routes = new HashMap<>();

    private final Set<String> resumable = new HashSet<>();
    private final KmsAccess access;
    private final IdentityRoutes identity;

    public KeyVaultAdapter(KmsAccess access) {
        this.access = access;
        this.identity = new IdentityRoutes(access);
        add("POST /keys/{name}/create", KeyRoutes::create);
        add("PUT /keys/{name}", KeyRoutes::importKey);
        add("GET /keys/{name}/{version}", KeyRoutes::get);
        add("PATCH /keys/{name}/{version}", KeyRoutes::update);
        add("POST /keys/{name}/rotate", KeyRoutes::rotate);
        add("GET /keys/{name}/rotationpolicy", RotationPolicy::get);
        add("PUT /keys/{name}/rotationpolicy", RotationPolicy::set);
        add("POST /keys/{name}/{version}/sign", OperationRoutes::sign);
        add("POST /keys/{name}/{version}/verify", OperationRoutes::verify);
        add("POST /keys/{name}/{version}/encrypt", OperationRoutes::encrypt);
        add("POST /keys/{name}/{version}/decrypt", OperationRoutes::decrypt);
        add("POST /keys/{name}/{version}/wrapkey", OperationRoutes::wrap);
        add("POST /keys/{name}/{version}/unwrapkey", OperationRoutes::unwrap);
        add("GET /keys/{name}/{version}/attestation", KeyVaultAdapter::refuse);
        add("POST /rng", OperationRoutes::random);
        add("PUT /secrets/{name}", SecretRoutes::set);
        add("GET /secrets/{name}/{version}", SecretRoutes::get);
        add("PATCH /secrets/{name}/{version}", SecretRoutes::update);
        addResumable("POST /certificates/{name}/import", CertificateRoutes::importCertificate);
        add("GET /certificates/{name}/{version}", CertificateRoutes::get);
        add("GET /certificates/{name}/policy", CertificateRoutes::policy);
        add("PATCH /certificates/{name}/{version}", CertificateRoutes::update);
        add("PATCH /certificates/{name}/policy", CertificateRoutes::setPolicy);
        addResumable("POST /certificates/{name}/create", CertificateIssuance::create);
        add("GET /certificates/{name}/pending", CertificateIssuance::get);
        addResumable("DELETE /certificates/{name}/pending", CertificateIssuance::delete);
        add("PATCH /certificates/{name}/pending", KeyVaultAdapter::refuse);
        add("POST /certificates/{name}/pending/merge", CertificateIssuance::merge);
        for (ItemKind kind : List.of(ItemKind.KEY, ItemKind.SECRET, ItemKind.CERTIFICATE)) {
            String items = kind.collection();
            add("GET /" + items, call -> ItemRoutes.list(call, false));
            add("GET /" + items + "/{name}/versions", ItemRoutes::versions);
            add("DELETE /" + items + "/{name}", ItemRoutes::delete);
            add("GET /deleted" + items, call -> ItemRoutes.list(call, true));
            add("GET /deleted" + items + "/{name}", ItemRoutes::getDeleted);
            add("POST /deleted" + items + "/{name}/recover", ItemRoutes::recover);
            add("DELETE /deleted" + items + "/{name}", ItemRoutes::purge);
        }
    }

    /** The version is optional. */
    private void add(String pattern, Function<AzureCall, Object> handler) {
        routes.put(pattern, handler);
        routes.put(pattern.replace(VERSION, ""), handler);
    }

    /** For a request that reads first, and makes only the changes that are missing. A repetition completes it. */
    private void addResumable(String pattern, Function<AzureCall, Object> handler) {
        add(pattern, handler);
        resumable.add(pattern);
    }

    @Override
    public String protocol() {
        return "azure";
    }

    @Override
    public ApplicationInterface served() {
        return ApplicationInterface.AZURE;
    }

    @Override
    public boolean serves(KmsRequest request) {
        return COLLECTIONS.contains(collection(request)) || IdentityRoutes.serves(request);
    }

    /** Clients send empty segments for a missing version, and after a vault URL that ends with a slash. */
    private static Stream<String> segments(KmsRequest request) {
        return SLASH.splitAsStream(request.path()).filter(it -> !it.isEmpty());
    }

    private static String collection(KmsRequest request) {
        return segments(request).findFirst().orElse("").toLowerCase(Locale.ROOT);
    }

    @Override
    public KmsResponse handle(KmsRequest request) {
        Object answer = IdentityRoutes.serves(request) ? identity.handle(request) : route(request);
        return answer instanceof KmsResponse whole ? whole : KmsResponse.json(200, Json.write(answer));
    }

    private Object route(KmsRequest request) {
        // A client's first request has no body, and must get the challenge even if there is a client certificate.
        String token = request.bearerToken()
                .orElseThrow(() -> new Refusal(ProblemKind.NOT_SIGNED_IN, "The request has no bearer token."));
        Authenticated application = access.authenticate(served(), request, new Proof.Bearer(token));
        if (!API_VERSIONS
                .matcher(request.parameters().getOrDefault(API_VERSION, ""))
                .matches()) {
            throw Refusal.malformed("The parameter " + API_VERSION + " must be a version such as 7.6 or 2016-10-01.");
        }
        List<String> path = segments(request).toList();
        String pattern = patternOf(request.method(), path);
        Function<AzureCall, Object> handler = routes.get(pattern);
        if (handler == null) {
            throw unsupported(request);
        }
        RequestTrace.noteCall(pattern);
        VaultAddress address = VaultAddress.of(request);
        KeyService keys = resumable.contains(pattern)
                ? access.keysIgnoringId(request, application, address.token())
                : access.keysOrDefault(request, application, address.token());
        return handler.apply(new AzureCall(
                request,
                address,
                keys.ignoringCase(),
                ItemKind.of(collection(request)),
                path.size() > 1 ? KmsRequest.decodePath(path.get(1)) : "",
                pattern.contains(VERSION) ? path.get(2) : ""));
    }

    private String patternOf(String method, List<String> path) {
        String collection = method + " /" + path.getFirst().toLowerCase(Locale.ROOT);
        String item = collection + "/{name}";
        String action = "/" + path.getLast().toLowerCase(Locale.ROOT);
        return switch (path.size()) {
            case 1 -> collection;
            case 2 -> item;
            case 3 -> routes.containsKey(item + action) ? item + action : item + VERSION;
            case 4 -> item + (PENDING.equalsIgnoreCase("/" + path.get(2)) ? PENDING : VERSION) + action;
            default -> "";
        };
    }

    /** For a path whose last segment would otherwise be taken for a version. */
    private static Object refuse(AzureCall call) {
        throw unsupported(call.request());
    }

    private static Refusal unsupported(KmsRequest request) {
        String operation = Stream.of((request.method() + " " + request.path()).split("/", 5))
                .map(Printable::shortened)
                .collect(Collectors.joining("/"));
        return Refusal.malformed(operation + " is not supported. docs/reference/azure-api.md says what to do instead.");
    }

    @Override
    public KmsResponse refused(KmsRequest request, Refusal refusal) {
        Refusal explained = ItemErrors.explained(refusal);
        AzureError error = AzureError.of(explained);
        String message = FaultText.of(explained);
        if (IdentityRoutes.serves(request)) {
            return KmsResponse.json(error.status(), Json.write(IdentityRoutes.failure(error.status(), message)));
        }
        Map<String, String> headers = new HashMap<>(Map.of("content-type", "application/json"));
        if (error == AzureError.UNAUTHORIZED) {
            headers.put("www-authenticate", VaultAddress.of(request).challenge());
        }
        return new KmsResponse(
                error.status(),
                headers,
                Json.write(error.ofKeyVault(ItemKind.of(collection(request)), message)),
                Map.of());
    }
}
