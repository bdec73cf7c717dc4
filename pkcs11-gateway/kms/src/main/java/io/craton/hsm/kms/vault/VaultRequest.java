package io.craton.hsm.kms.vault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An HTTP request, parsed into Vault's operation and path.
 *
 * @param path the decoded segments after {@code /v1/}; only the last one can be empty
 */
public record VaultRequest(KmsRequest http, Operation operation, List<String> path, ObjectNode query) {
    private static final Pattern NO_WRAPPING = Pattern.compile("(0+[smh]?)?");

    public static final String PREFIX = "/v1/";

    private static final String MERGE_PATCH = "application/merge-patch+json";
    private static final String FORM = "application/x-www-form-urlencoded";

    /** Bounds the number of fields, as {@link Json#MAX_TOKENS} does for JSON. */
    private static final int MAX_FORM_BYTES = 64 << 10;

    public enum Operation {
        READ,
        LIST,
        /** OpenBao's list that includes the contents of folders. */
        SCAN,
        WRITE,
        PATCH,
        DELETE;

        public boolean isList() {
            return this == LIST || this == SCAN;
        }
    }

    /** @throws Refusal if the method, path, query or a header is not acceptable. The body is not read yet. */
    public static VaultRequest of(KmsRequest http) {
        String wrapping = http.header("x-vault-wrap-ttl").orElse("");
        if (!NO_WRAPPING.matcher(wrapping).matches()) {
            throw Refusal.malformed("Response wrapping is not supported. Remove -wrap-ttl and VAULT_WRAP_TTL.");
        }
        // Any web page can make a browser send a write, whatever its Content-Type, with the browser's certificate.
        if (!http.certificates().isEmpty() && http.headers().containsKey("origin")) {
            throw new Refusal(
                    ProblemKind.CROSS_ORIGIN, "A web page cannot use a client certificate. Send no Origin header.");
        }
        ObjectNode query = Reply.object();
        http.parameters().forEach(query::put);
        Operation operation = switch (http.method()) {
            case "GET", "HEAD" -> query.isEmpty() ? Operation.READ : ofGet(new Parameters(query));
            case "LIST" -> Operation.LIST;
            case "SCAN" -> Operation.SCAN;
            case "POST", "PUT" -> Operation.WRITE;
            case "PATCH" -> Operation.PATCH;
            case "DELETE" -> Operation.DELETE;
            default -> throw new Refusal(ProblemKind.METHOD_NOT_ALLOWED, "unsupported operation");
        };
        query.remove(List.of("list", "scan"));
        List<String> path = path(http.path().substring(PREFIX.length()));
        boolean isFolder = path.size() > 1 && path.getLast().isEmpty();
        return new VaultRequest(
                http,
                operation,
                isFolder && (operation.isList() || path.getFirst().equals("sys"))
                        ? path.subList(0, path.size() - 1)
                        : path,
                query);
    }

    private static Operation ofGet(Parameters query) {
        if (query.isSet("list")) {
            return Operation.LIST;
        }
        return query.isSet("scan") ? Operation.SCAN : Operation.READ;
    }

    /** The value of X-Vault-Token, or else the bearer token. */
    public Optional<String> token() {
        return token(http);
    }

    public static Optional<String> token(KmsRequest http) {
        return http.header("x-vault-token").filter(token -> !token.isEmpty()).or(http::bearerToken);
    }

    boolean hasBody() {
        return operation == Operation.WRITE || operation == Operation.PATCH;
    }

    /** The body of a write or patch, and otherwise the query. As in Vault, JSON needs no Content-Type. */
    ObjectNode members() {
        if (operation == Operation.PATCH
                && !http.header("content-type").orElse("").startsWith(MERGE_PATCH)) {
            throw new Refusal(ProblemKind.WRONG_CONTENT_TYPE, "PATCH requires the Content-Type " + MERGE_PATCH + ".");
        }
        if (!hasBody()) {
            return query;
        }
        JsonNode body = Json.read(http.body()).orElse(null);
        if (body instanceof ObjectNode object) {
            return object;
        }
        if (body != null && (body.isMissingNode() || body.isNull())) {
            return Reply.object();
        }
        if (isForm()) {
            ObjectNode form = Reply.object();
            KmsRequest.parameters(new String(http.body(), StandardCharsets.UTF_8).strip())
                    .forEach(form::put);
            return form;
        }
        throw Refusal.malformed("The body must be one JSON object without duplicate members, in UTF-8, with at most "
                + Json.MAX_DEPTH + " levels and " + Json.MAX_TOKENS + " names and values, or a form of at most "
                + MAX_FORM_BYTES / 1024 + " KiB.");
    }

    /** curl sends JSON with the type of a form too, so what starts like JSON is none. */
    private boolean isForm() {
        byte[] body = http.body();
        int first = IntStream.range(0, body.length)
                .map(i -> body[i])
                .filter(it -> !Character.isWhitespace(it))
                .findFirst()
                .orElse('{');
        return first != '{'
                && first != '['
                && body.length <= MAX_FORM_BYTES
                && http.header("content-type").orElse("").startsWith(FORM);
    }

    /** Clients that join paths carelessly rely on the redirect with which Vault 1 removes repeated slashes. */
    private static List<String> path(String encoded) {
        String decoded = KmsRequest.decodePath(encoded);
        List<String> path = new ArrayList<>(List.of(decoded.split("/", -1)));
        // An empty last segment marks a folder.
        path.subList(0, path.size() - 1).removeIf(String::isEmpty);
        if (path.contains(".") || path.contains("..")) {
            throw Refusal.malformed("The path must not contain the segments \".\" and \"..\".");
        }
        return List.copyOf(path);
    }

    @Override
    public String toString() {
        return http.toString();
    }
}
