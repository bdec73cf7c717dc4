package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cluster.Signer;
import java.security.KeyFactory;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;

/** What 1.0.0 kept in empty data objects: AWS keys without material, secrets without a value, and Vault's settings. */
final class ValuelessContent implements Content {
    /** Begins the names of the secrets. */
    static final String FOLDER = "valueless/";

    private static final String ALGORITHM = "RSAES_OAEP_SHA_256";
    private static final String WRAPPING_KEY = "RSA_2048";

    private final Shop shop;
    private final Map<String, JsonNode> descriptions = new LinkedHashMap<>();
    private final Map<String, JsonNode> answers = new LinkedHashMap<>();
    private String withdrawn = "";
    private String ciphertext = "";

    ValuelessContent(Shop shop) {
        this.shop = shop;
    }

    @Override
    public void create(String node) throws Exception {
        try (Signer.Aws aws = new Signer.Aws(shop.https(node), shop.accessKey())) {
            String announced = announce(aws);
            withdrawn = announce(aws);
            importValue(aws, WRAPPING_KEY, 1);
            ciphertext = aws.call("Encrypt", Map.of("KeyId", withdrawn, "Plaintext", Shop.DATA))
                    .required("CiphertextBlob")
                    .asText();
            aws.call("DeleteImportedKeyMaterial", Map.of("KeyId", withdrawn));
            for (String key : List.of(announced, withdrawn)) {
                descriptions.put(key, aws.call("DescribeKey", Map.of("KeyId", key)));
            }
        }

        BearerClient vault = shop.at(node);
        vault.post("/v1/secret/metadata/" + FOLDER + "unwritten", Map.of("custom_metadata", Map.of("owner", "ops")));
        for (String password : List.of("first", "second")) {
            vault.post("/v1/secret/data/" + FOLDER + "destroyed", Map.of("data", Map.of("password", password)));
        }
        vault.post("/v1/secret/destroy/" + FOLDER + "destroyed", Map.of("versions", List.of(2)));
        vault.post("/v1/secret/config", Map.of("max_versions", 20));
        vault.post("/v1/transit/config/keys", Map.of("disable_upsert", true));
        for (String path : List.of(
                "/v1/secret/metadata/" + FOLDER + "?list=true",
                "/v1/secret/metadata/" + FOLDER + "unwritten",
                "/v1/secret/metadata/" + FOLDER + "destroyed",
                "/v1/secret/data/" + FOLDER + "destroyed?version=1",
                "/v1/secret/config",
                "/v1/transit/config/keys")) {
            answers.put(path, vault.get(path).required("data"));
        }
    }

    @Override
    public void check(String node) throws Exception {
        check(node, WRAPPING_KEY);
    }

    /** A wrapping key from a token backup wraps nothing more. */
    @Override
    public void checkAsImported(String node) throws Exception {
        check(node, "RSA_3072");
    }

    private void check(String node, String wrappingKey) throws Exception {
        BearerClient vault = shop.at(node);
        for (Map.Entry<String, JsonNode> answer : answers.entrySet()) {
            assertThat(AnswerChanges.between(
                            answer.getValue(), vault.get(answer.getKey()).required("data"), Set.of()))
                    .as(answer.getKey())
                    .isEmpty();
        }
        assertThat(vault.send("POST", "/v1/transit/encrypt/unknown", Map.of("plaintext", Shop.DATA))
                        .statusCode())
                .as("an upsert")
                .isEqualTo(400);

        try (Signer.Aws aws = new Signer.Aws(shop.https(node), shop.accessKey())) {
            for (Map.Entry<String, JsonNode> key : descriptions.entrySet()) {
                assertThat(AnswerChanges.between(
                                key.getValue(), aws.call("DescribeKey", Map.of("KeyId", key.getKey())), Set.of()))
                        .isEmpty();
            }
            assertThatThrownBy(() -> importValue(aws, wrappingKey, 2)).hasMessageContaining("IncorrectKeyMaterial");
            importValue(aws, wrappingKey, 1);
            assertThat(aws.call("Decrypt", Map.of("CiphertextBlob", ciphertext))
                            .required("Plaintext")
                            .asText())
                    .isEqualTo(Shop.DATA);
            aws.call("DeleteImportedKeyMaterial", Map.of("KeyId", withdrawn));
        }
    }

    private static String announce(Signer.Aws aws) throws Exception {
        return aws.call("CreateKey", Map.of("Origin", "EXTERNAL"))
                .requiredAt("/KeyMetadata/Arn")
                .asText();
    }

    /** Gives the withdrawn key a value that repeats one byte. */
    private void importValue(Signer.Aws aws, String wrappingKey, int filler) throws Exception {
        JsonNode parameters = aws.call(
                "GetParametersForImport",
                Map.of("KeyId", withdrawn, "WrappingAlgorithm", ALGORITHM, "WrappingKeySpec", wrappingKey));
        Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPPadding");
        cipher.init(
                Cipher.ENCRYPT_MODE,
                KeyFactory.getInstance("RSA")
                        .generatePublic(new X509EncodedKeySpec(
                                parameters.required("PublicKey").binaryValue())),
                new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
        byte[] value = new byte[32];
        Arrays.fill(value, (byte) filler);
        aws.call(
                "ImportKeyMaterial",
                Map.of(
                        "KeyId",
                        withdrawn,
                        "ImportToken",
                        parameters.required("ImportToken").asText(),
                        "EncryptedKeyMaterial",
                        cipher.doFinal(value),
                        "ExpirationModel",
                        "KEY_MATERIAL_DOES_NOT_EXPIRE"));
    }
}
