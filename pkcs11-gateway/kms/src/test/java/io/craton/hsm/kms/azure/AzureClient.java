package io.craton.hsm.kms.azure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsResponse;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Calls the Key Vault and EKM APIs in process. In JSON, single quotes stand for double ones, and arrays are encoded. */
public record AzureClient(KmsFixture fixture, String credential, String host) {
    static final String HOST = "demo.kms.example.org:7110";

    public record Reply(KmsResponse response) {
        public JsonNode json() {
            return Json.read(response.body()).orElseThrow();
        }

        /** The request must have succeeded. */
        public JsonNode at(String pointer) {
            assertThat(response.status()).as("%s", json()).isIn(200, 201, 202, 204);
            return json().at(pointer);
        }

        public String text(String pointer) {
            return at(pointer).asText();
        }

        public byte[] bytes(String pointer) {
            return Base64.getUrlDecoder().decode(text(pointer));
        }

        /** The path in the identifier of a key or secret. */
        public String id() {
            return URI.create(text("/key/kid") + text("/kid") + text("/id")).getRawPath();
        }

        void isError(int status, String... texts) {
            assertThat(response.status()).as("%s", json()).isEqualTo(status);
            assertThat(json().toString()).contains(texts);
        }
    }

    public static AzureClient of(KmsFixture fixture) {
        return new AzureClient(fixture, KmsFixture.OWNER, HOST);
    }

    AzureClient as(String application, String... grants) {
        return new AzureClient(fixture, fixture.application(application, grants), host);
    }

    /** @param line the method and the target, which gets an API version unless it has a query */
    public Reply send(String line, String json, Object... arguments) {
        String[] words = line.split(" ", 2);
        Object[] texts = Stream.of(arguments)
                .map(it -> it instanceof byte[] bytes ? new Base64Url(bytes).text() : it)
                .toArray();
        return new Reply(fixture.send(KmsFixture.request(
                words[0],
                words[1] + (line.contains("?") ? "" : "?api-version=7.6"),
                Map.of("authorization", "Bearer " + credential, "host", host, "content-type", "application/json"),
                json.replace('\'', '"').formatted(texts).getBytes(StandardCharsets.UTF_8))));
    }

    public Reply send(String line) {
        return send(line, "");
    }

    /** Returns the path of the new version. */
    public String create(String name, String members) {
        return send("POST /keys/" + name + "/create", "{" + members + "}").id();
    }

    public Reply use(String key, String operation, String algorithm, byte[] value) {
        return send("POST " + key + "/" + operation, "{'alg':'%s','value':'%s'}", algorithm, value);
    }

    /** The last segments of the identifiers on all pages. */
    public List<String> list(String target) {
        List<String> names = new ArrayList<>();
        for (String next = target; !next.isEmpty(); ) {
            Reply page = send("GET " + next);
            page.at("/value")
                    .forEach(it ->
                            names.add((it.path("kid").asText() + it.path("id").asText()).replaceFirst(".*/", "")));
            next = page.text("/nextLink").replace("https://" + host, "");
        }
        return names;
    }
}
