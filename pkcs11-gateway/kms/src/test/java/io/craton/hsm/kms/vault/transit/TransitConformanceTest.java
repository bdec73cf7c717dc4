package io.craton.hsm.kms.vault.transit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.vault.VaultClient;
import io.craton.hsm.kms.vault.VaultClient.Answer;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Keys that were exported from Vault 2.0.1 give the answers that Vault gave. */
class TransitConformanceTest {
    private final KmsFixture fixture = new KmsFixture();
    private final VaultClient vault = VaultClient.of(fixture);
    private final KeyService keys = fixture.keys();

    @Test
    void answersLikeVaultWithTheSameKeys() throws IOException {
        JsonNode recorded;
        try (InputStream file = getClass().getResourceAsStream("vault-2.0.1-answers.json")) {
            recorded = new ObjectMapper().readTree(file);
        }
        assertThat(recorded).hasSize(14);
        for (Map.Entry<String, JsonNode> key : recorded.properties()) {
            importKey(key.getKey(), key.getValue());
            for (JsonNode call : key.getValue().get("answers")) {
                Answer answer = vault.post(
                        "transit/" + call.get("path").asText(),
                        call.get("request").toString());

                assertThat(answer.data()).as("%s", call).isEqualTo(call.get("response"));
                assertThat(answer.json().get("warnings").isNull())
                        .as("%s", answer)
                        .isTrue();
            }
        }
    }

    private void importKey(String name, JsonNode key) throws IOException {
        SecretStore secrets = keys.secretMemory();
        byte[] value = key.get("key").binaryValue();
        SuppliedKey supplied = switch (key.get("type").asText()) {
            case "aes128-gcm96", "aes256-gcm96" -> SuppliedKey.ofSecretKey(KeyType.AES, secrets.take(value));
            case "chacha20-poly1305" -> SuppliedKey.ofSecretKey(KeyType.CHACHA20, secrets.take(value));
            case "hmac" -> SuppliedKey.ofSecretKey(KeyType.GENERIC_SECRET, secrets.take(value));
            default -> SuppliedKey.ofPkcs8(value, secrets);
        };
        KeyDerivation derivation = KeyDerivation.valueOf(key.get("derivation").asText());
        try (SuppliedKey whole = key.has("hmac_key")
                ? supplied.withHmacKey(secrets.take(key.get("hmac_key").binaryValue()))
                : supplied) {
            keys.importKey(name, whole, KeyProperties.DEFAULT.withDerivation(derivation));
        }
    }
}
