package io.craton.hsm.ops.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** One HTTPS port of a node, and the client that connects to it. Thread-safe. */
record Endpoint(HttpClient http, String host, int port) {
    /** Longer than any limit, so that a timeout never hides how long the node took. */
    static final Duration DEADLINE = Duration.ofSeconds(10);

    private static final ObjectMapper JSON = new ObjectMapper();

    record Reply(int status, String body) {
        boolean isSuccess() {
            return status / 100 == 2;
        }

        /** For a request with a valid credential. */
        Reply requireSuccess() throws IOException {
            if (status == 401 || status == 403 || body.matches("(?s).*(UnrecognizedClient|InvalidSignature).*")) {
                throw new Probe.RejectedException(toString());
            }
            if (!isSuccess()) {
                throw new IOException(toString());
            }
            return this;
        }

        JsonNode json() throws IOException {
            return JSON.readTree(body);
        }
    }

    URI uri(String path) {
        return URI.create("https://" + host + ":" + port + path);
    }

    /** @param json with single quotes for double ones; empty for a request without a body */
    HttpRequest.Builder request(String method, String path, String json) {
        return HttpRequest.newBuilder(uri(path))
                .timeout(DEADLINE)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    }

    Reply get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(uri(path)));
    }

    Reply send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return send(request, DEADLINE);
    }

    Reply send(HttpRequest.Builder request, Duration timeout) throws IOException, InterruptedException {
        HttpResponse<String> response =
                http.send(request.timeout(timeout).build(), HttpResponse.BodyHandlers.ofString());
        return new Reply(response.statusCode(), response.body());
    }
}
