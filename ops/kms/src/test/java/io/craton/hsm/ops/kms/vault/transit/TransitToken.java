package io.craton.hsm.ops.kms.vault.transit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.kms.KmsFixture;
import io.craton.hsm.ops.kms.KmsResponse;
import io.craton.hsm.ops.kms.vault.Json;
import java.nio.charset.StandardCharsets;
import java.util.Map;

record TransitToken(KmsFixture fixture, String token) {
    record Answer(int status, JsonNode json) {
        JsonNode data() {
            assertThat(status).as("%s", json).isEqualTo(200);
            return json.get("data");
        }

        String text(String n) {
            return data().get(n).asText();
        }

        String error() {
            return json.at("/errors/0").asText();
        }
    }

    static TransitToken of(KmsFixture fixture) {
        return new TransitToken(fixture, KmsFixture.OWNER);
    }

    TransitToken as(String other) {
        return new TransitToken(fixture, other);
    }

    Answer get(String path) {
        return send("GET", path, "");
    }

    Answer list(String path) {
        return send("LIST", path, "");
    }

    Answer delete(String path) {
        return send("DELETE", path, "");
    }

    Answer post(String path, String json, Object... arguments) {
        return send("POST", path, json.formatted(arguments).replace('\'', '"'));
    }

    private Answer send(String method, String path, String body) {
        KmsResponse response = fixture.send(KmsFixture.request(
                method, "/v1/" + path, Map.of("x-vault-token", token), body.getBytes(StandardCharsets.UTF_8)));
        return new Answer(response.status(), Json.read(response.body()).orElseThrow());
    }
}
