package io.craton.hsm.kms.vault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Calls the Vault API in process. In JSON, single quotes stand for double ones. */
public record VaultClient(KmsFixture fixture, String token) {
    public record Answer(int status, JsonNode json) {
        /** The status must be 200. */
        public JsonNode data() {
            assertThat(status).as("%s", json).isEqualTo(200);
            return json.get("data");
        }

        public String text(String name) {
            return data().get(name).asText();
        }

        /** The only error, which must come with this status. */
        public String error(int expected) {
            assertThat(status).as("%s", json).isEqualTo(expected);
            assertThat(json.get("errors")).hasSize(1);
            return json.at("/errors/0").asText();
        }

        /** The only warning of a success. */
        public String warning() {
            assertThat(status).as("%s", json).isEqualTo(200);
            assertThat(json.get("warnings")).hasSize(1);
            return json.at("/warnings/0").asText();
        }

        public void isEmpty() {
            assertThat(status).as("%s", json).isEqualTo(204);
        }

        public void isNotFound() {
            assertThat(this).isEqualTo(new Answer(404, parse("{'errors':[]}")));
        }
    }

    /** The client of the application that has all rights. */
    public static VaultClient of(KmsFixture fixture) {
        return new VaultClient(fixture, KmsFixture.OWNER);
    }

    /** The client of another application with these grants. */
    public VaultClient as(String application, String... grants) {
        return new VaultClient(fixture, fixture.application(application, grants));
    }

    public static JsonNode parse(String json) {
        return Json.read(bytes(json)).orElseThrow();
    }

    public Answer get(String path) {
        return send("GET", path, "");
    }

    public Answer list(String path) {
        return send("LIST", path, "");
    }

    public Answer scan(String path) {
        return send("SCAN", path, "");
    }

    public Answer delete(String path) {
        return send("DELETE", path, "");
    }

    public Answer post(String path, String json) {
        return send("POST", path, json);
    }

    public Answer post(String path, String format, Object... arguments) {
        return post(path, format.formatted(arguments));
    }

    public Answer patch(String path, String json) {
        return send("PATCH", path, json);
    }

    private Answer send(String method, String path, String json) {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        return send(KmsFixture.request(
                method, "/v1/" + path, Map.of("x-vault-token", token, "content-type", type), bytes(json)));
    }

    public Answer send(KmsRequest request) {
        KmsResponse response = fixture.send(request);
        return new Answer(response.status(), Json.read(response.body()).orElseThrow());
    }

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }
}
