package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Transit keys with versions, settings and derivation, and a KV secret with a deleted version. */
final class VaultContent implements Content {
    private static final Map<String, String> CONTEXT = Map.of("context", "dGVuYW50");

    private final Shop shop;
    private final List<String> ciphertexts = new ArrayList<>();
    private final Map<String, JsonNode> answers = new LinkedHashMap<>();
    private String derived = "";

    VaultContent(Shop shop) {
        this.shop = shop;
    }

    @Override
    public void create(String node) throws Exception {
        BearerClient vault = shop.at(node);
        vault.post("/v1/transit/keys/transit", Map.of("type", "aes256-gcm96"));
        for (int version = 1; version <= 3; version++) {
            ciphertexts.add(encrypt(vault, "transit", Map.of()));
            vault.post("/v1/transit/keys/transit/rotate", Map.of());
        }
        vault.post("/v1/transit/keys/transit/config", Map.of("min_decryption_version", 2));
        vault.post("/v1/transit/keys/derived", Map.of("derived", true));
        derived = encrypt(vault, "derived", CONTEXT);

        for (String password : List.of("first", "second", "third")) {
            vault.post("/v1/secret/data/team/db", Map.of("data", Map.of("password", password)));
        }
        vault.post("/v1/secret/delete/team/db", Map.of("versions", List.of(2)));
        vault.post(
                "/v1/secret/metadata/team/db",
                Map.of("max_versions", 7, "custom_metadata", Map.of("owner", "billing")));
        for (String path : List.of(
                "/v1/transit/keys/transit",
                "/v1/transit/keys/derived",
                "/v1/secret/data/team/db",
                "/v1/secret/data/team/db?version=1",
                "/v1/secret/metadata/team/db")) {
            answers.put(path, vault.get(path).required("data"));
        }
    }

    @Override
    public void check(String node) throws Exception {
        check(node, Set.of());
    }

    @Override
    public void checkAsImported(String node) throws Exception {
        check(node, Set.of("imported_key"));
    }

    private void check(String node, Set<String> changed) throws Exception {
        BearerClient vault = shop.at(node);
        for (String ciphertext : ciphertexts.subList(1, ciphertexts.size())) {
            assertDecrypts(vault, "transit", Map.of("ciphertext", ciphertext));
        }
        assertThat(vault.send("POST", "/v1/transit/decrypt/transit", Map.of("ciphertext", ciphertexts.getFirst()))
                        .statusCode())
                .as("a version below the minimum")
                .isEqualTo(400);
        assertDecrypts(vault, "derived", with(CONTEXT, "ciphertext", derived));
        assertThat(vault.send("GET", "/v1/secret/data/team/db?version=2", Map.of())
                        .statusCode())
                .isEqualTo(404);
        for (Map.Entry<String, JsonNode> answer : answers.entrySet()) {
            assertThat(AnswerChanges.between(
                            answer.getValue(), vault.get(answer.getKey()).required("data"), changed))
                    .as(answer.getKey())
                    .isEmpty();
        }
    }

    private static String encrypt(BearerClient vault, String key, Map<String, String> fields) throws Exception {
        return vault.post("/v1/transit/encrypt/" + key, with(fields, "plaintext", Shop.DATA))
                .requiredAt("/data/ciphertext")
                .asText();
    }

    private static void assertDecrypts(BearerClient vault, String key, Map<String, String> fields) throws Exception {
        assertThat(vault.post("/v1/transit/decrypt/" + key, fields)
                        .requiredAt("/data/plaintext")
                        .asText())
                .isEqualTo(Shop.DATA);
    }

    private static Map<String, String> with(Map<String, String> fields, String name, String value) {
        Map<String, String> all = new HashMap<>(fields);
        all.put(name, value);
        return all;
    }
}
