package io.craton.hsm.ops.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.auth.application.SigningKey;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;

/** Signs POST requests with AWS Signature Version 4. */
public record AccessKey(String id, String secret) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /** @param created the response of {@code access-key.create} */
    public static AccessKey of(JsonNode created) {
        return new AccessKey(
                created.required("id").asText(), created.required("secret").asText());
    }

    /** @param headers with names in lower case */
    public HttpRequest.Builder post(URI uri, String service, Map<String, String> headers, String body) {
        String time = TIME.format(Instant.now());
        String scope = time.substring(0, 8) + "/eu-west-1/" + service + "/aws4_request";
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).timeout(Signer.DEADLINE).POST(HttpRequest.BodyPublishers.ofString(body));
        Map<String, String> signed = new TreeMap<>(headers);
        signed.put("x-amz-date", time);
        signed.forEach(request::header);
        signed.put("host", uri.getAuthority());
        String names = String.join(";", signed.keySet());
        StringBuilder lines = new StringBuilder();
        signed.forEach((name, value) -> lines.append(name + ":" + value + "\n"));
        String canonical =
                String.join("\n", "POST", uri.getRawPath(), "", lines, names, Sha256.hex(body.getBytes(UTF_8)));
        String signature = new SigningKey(secret.getBytes(UTF_8), scope)
                .sign(String.join("\n", "AWS4-HMAC-SHA256", time, scope, Sha256.hex(canonical.getBytes(UTF_8))));
        return request.header(
                "Authorization",
                "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                        .formatted(id, scope, names, signature));
    }

    /** Asks STS, which needs no grant. Repeats the request only while the node is unavailable. */
    public boolean isAcceptedBy(Path home, String node) {
        URI uri = URI.create(
                NodeConf.read(home.resolve(node + "/node.conf")).kmsUrl().orElseThrow() + "/");
        HttpRequest request = post(
                        uri,
                        "sts",
                        Map.of("content-type", "application/x-www-form-urlencoded"),
                        "Action=GetCallerIdentity&Version=2011-06-15")
                .build();
        try (HttpClient http = ApiClient.builder(home, null).build()) {
            return Awaitility.await()
                            .atMost(Signer.DEADLINE)
                            .pollDelay(Duration.ZERO)
                            .ignoreExceptionsInstanceOf(IOException.class)
                            .until(
                                    () -> http.send(request, HttpResponse.BodyHandlers.discarding())
                                            .statusCode(),
                                    status -> status < 500)
                    == 200;
        }
    }
}
