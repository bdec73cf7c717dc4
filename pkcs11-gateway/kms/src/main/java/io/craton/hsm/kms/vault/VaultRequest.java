package io.craton.hsm.kms.vault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An HTTP request, parsed into Vault's operation and path.
 *
 * @param path the decoded segments after {@code /v1/}; only the last one can be empty
 */
public record VaultRequest(KmsRequest http, Operation operation, List<String> path, ObjectNode query) {
    public static final String PREFIX = "/v1/";

    private static final String MERGE_PATCH = "application/merge-patch+json";
    private static final Set<String> ROOT_NAMESPACE = Set.of("", "/", "root", "root/");

    public enum Operation {
        READ,
        LIST,
        WRITE,
        PATCH,
        DELETE
    }

    /** @throws Refusal if the method, path, query or a header is not acceptable. The body is not read yet. */
    public static VaultRequest of(KmsRequest http) {
        if (!ROOT_NAMESPACE.contains(http.header("x-vault-namespace").orElse(""))) {
            throw Refusal.malformed(
                    "Namespaces are not supported. Unset VAULT_NAMESPACE, and use the label of a token as the mount.");
        }
        if (http.header("x-vault-wrap-ttl").filter(ttl -> !ttl.isEmpty()).isPresent()) {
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
            case "GET", "HEAD" ->
                !query.isEmpty() && new Parameters(query).isSet("list") ? Operation.LIST : Operation.READ;
            case "LIST" -> Operation.LIST;
            case "POST", "PUT" -> Operation.WRITE;
            case "PATCH" -> Operation.PATCH;
            case "DELETE" -> Operation.DELETE;
            default -> throw new Refusal(ProblemKind.METHOD_NOT_ALLOWED, "unsupported operation");
        };
        query.remove("list");
        List<String> path = path(http.path().substring(PREFIX.length()));
        boolean isFolder = path.size() > 1 && path.getLast().isEmpty();
        return new VaultRequest(
                http,
                operation,
                isFolder && (operation == Operation.LIST || path.getFirst().equals("sys"))
                        ? path.subList(0, path.size() - 1)
                        : path,
                query);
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

    /** The body of a write or patch, whatever its Content-Type says, and otherwise the query. */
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
        throw Refusal.malformed("The body must be one JSON object without duplicate members, with at most "
                + Json.MAX_DEPTH + " levels and " + Json.MAX_TOKENS + " names and values.");
    }

    private static List<String> path(String encoded) {
        List<String> path = List.of(KmsRequest.decodePath(encoded).split("/", -1));
        if (path.contains(".")
                || path.contains("..")
                || path.subList(0, path.size() - 1).contains("")) {
            throw Refusal.malformed("The path must not contain \"//\", or the segments \".\" and \"..\".");
        }
        return path;
    }

    @Override
    public String toString() {
        return http.toString();
    }
}
