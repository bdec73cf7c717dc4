package io.craton.hsm.ops.setup.kubernetes;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.outbound.BoundedHttp;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TrustedTls;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The Secrets of this pod's namespace, read and written with the token of its service account. */
final class KubernetesSecrets implements SecretStore, AutoCloseable {
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A Secret has at most 1 MiB, which Base64 and metadata enlarge. */
    private static final int MAX_ANSWER_BYTES = 2 * 1024 * 1024;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String url;
    private final BoundedHttp http;

    KubernetesSecrets() {
        String host = System.getenv("KUBERNETES_SERVICE_HOST");
        if (host == null) {
            throw new SetupException("this command works only in a pod of Kubernetes");
        }
        url = "https://%s:%s/api/v1/namespaces/%s/secrets"
                .formatted(
                        host.contains(":") ? "[" + host + "]" : host,
                        System.getenv("KUBERNETES_SERVICE_PORT"),
                        SafeFiles.readText(ACCOUNT.resolve("namespace")).strip());
        http = BoundedHttp.direct(
                TrustedTls.of(Set.copyOf(PemFiles.certificates(ACCOUNT.resolve("ca.crt")))), TIMEOUT, MAX_ANSWER_BYTES);
    }

    @Override
    public Optional<Secret> read(String name) {
        return call("GET", "/" + name, null, HTTP_NOT_FOUND).map(secret -> {
            SortedMap<String, byte[]> entries = new TreeMap<>();
            secret.path("data")
                    .forEachEntry(
                            (key, value) -> entries.put(key, Base64.getDecoder().decode(value.asText())));
            return new Secret(name, secret.at("/metadata/resourceVersion").asText(), entries);
        });
    }

    @Override
    public void create(String name, Map<String, byte[]> entries) {
        var metadata = Map.of("name", name, "labels", Map.of("app.kubernetes.io/name", "craton-hsm"));
        var _ = call("POST", "", Map.of("metadata", metadata, "data", entries), HTTP_CONFLICT);
    }

    /** A patch keeps the labels and annotations that others have added. */
    @Override
    public boolean replace(Secret secret) {
        var patch = List.of(
                Map.of("op", "replace", "path", "/metadata/resourceVersion", "value", secret.version()),
                Map.of("op", "add", "path", "/data", "value", secret.entries()));
        return call("PATCH", "/" + secret.name(), patch, HTTP_CONFLICT).isPresent();
    }

    /** Empty if the answer has the status {@code tolerated}. Messages never contain a body, which may have secrets. */
    private Optional<JsonNode> call(String method, String path, @Nullable Object body, int tolerated) {
        try {
            HttpResponse<byte[]> answer = http.exchange(HttpRequest.newBuilder(URI.create(url + path))
                    .header(
                            "Authorization",
                            "Bearer "
                                    + SafeFiles.readText(ACCOUNT.resolve("token"))
                                            .strip())
                    .header("Content-Type", method.equals("PATCH") ? "application/json-patch+json" : "application/json")
                    .method(
                            method,
                            body == null
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                    .build());
            if (answer.statusCode() == tolerated) {
                return Optional.empty();
            }
            if (answer.statusCode() / 100 != 2) {
                throw new SetupException(method + " " + url + path + " failed with HTTP status " + answer.statusCode());
            }
            return Optional.of(JSON.readTree(answer.body()));
        } catch (JsonProcessingException _) {
            throw new SetupException("the answer to " + method + " " + url + path + " is not JSON");
        } catch (IOException e) {
            throw new SetupException("cannot reach the Kubernetes API: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
