package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.Signer;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** JSON requests to the KMS listener, with an API token or a JWT. */
record BearerClient(TestCluster cluster, String node, String token) {
    private static final ObjectMapper JSON = new ObjectMapper();

    JsonNode get(String path) throws IOException, InterruptedException {
        return call("GET", path, Map.of());
    }

    JsonNode post(String path, Map<String, ?> body) throws IOException, InterruptedException {
        return call("POST", path, body);
    }

    /** Requires success. */
    JsonNode call(String method, String path, Map<String, ?> body) throws IOException, InterruptedException {
        HttpResponse<String> response = send(method, path, body);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isBetween(200, 204);
        return JSON.readTree(response.body());
    }

    /** @param path with {@code TOKEN} in place of the token's label */
    HttpResponse<String> send(String method, String path, Map<String, ?> body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(cluster.kmsUrl(node) + path.replace("TOKEN", cluster.token())))
                .timeout(Signer.DEADLINE)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(
                        method,
                        method.equals("GET")
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
                .build();
        try (HttpClient http = ApiClient.builder(cluster.home(), null).build()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }
}
