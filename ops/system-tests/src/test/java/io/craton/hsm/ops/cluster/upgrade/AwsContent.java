package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cluster.Signer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A rotated key of AWS KMS with an alias, tags, a ciphertext and a data key. */
final class AwsContent implements Content {
    private static final Map<String, String> CONTEXT = Map.of("purpose", "upgrade");

    private final Shop shop;
    private final Map<String, JsonNode> answers = new LinkedHashMap<>();
    private final Map<String, String> plaintexts = new LinkedHashMap<>();
    private String arn = "";

    AwsContent(Shop shop) {
        this.shop = shop;
    }

    @Override
    public void create(String node) throws Exception {
        try (Signer.Aws aws = new Signer.Aws(shop.https(node), shop.accessKey())) {
            arn = aws.call(
                            "CreateKey",
                            Map.of(
                                    "Description",
                                    "for orders",
                                    "Tags",
                                    List.of(Map.of("TagKey", "team", "TagValue", "billing"))))
                    .requiredAt("/KeyMetadata/Arn")
                    .asText();
            aws.call("CreateAlias", Map.of("AliasName", "alias/orders", "TargetKeyId", arn));
            JsonNode encrypted =
                    aws.call("Encrypt", Map.of("KeyId", arn, "Plaintext", Shop.DATA, "EncryptionContext", CONTEXT));
            plaintexts.put(encrypted.required("CiphertextBlob").asText(), Shop.DATA);
            aws.call("RotateKeyOnDemand", Map.of("KeyId", arn));
            JsonNode dataKey = aws.call(
                    "GenerateDataKey",
                    Map.of("KeyId", "alias/orders", "KeySpec", "AES_256", "EncryptionContext", CONTEXT));
            plaintexts.put(
                    dataKey.required("CiphertextBlob").asText(),
                    dataKey.required("Plaintext").asText());
            for (String action : List.of("DescribeKey", "ListResourceTags", "ListAliases", "GetKeyRotationStatus")) {
                answers.put(action, aws.call(action, Map.of("KeyId", arn)));
            }
        }
    }

    @Override
    public void check(String node) throws Exception {
        check(node, Set.of());
    }

    @Override
    public void checkAsImported(String node) throws Exception {
        check(node, Set.of("Origin"));
    }

    private void check(String node, Set<String> changed) throws Exception {
        try (Signer.Aws aws = new Signer.Aws(shop.https(node), shop.accessKey())) {
            for (Map.Entry<String, String> known : plaintexts.entrySet()) {
                JsonNode decrypted =
                        aws.call("Decrypt", Map.of("CiphertextBlob", known.getKey(), "EncryptionContext", CONTEXT));
                assertThat(decrypted.required("Plaintext").asText()).isEqualTo(known.getValue());
                assertThat(decrypted.required("KeyId").asText()).isEqualTo(arn);
            }
            for (Map.Entry<String, JsonNode> answer : answers.entrySet()) {
                assertThat(AnswerChanges.between(
                                answer.getValue(), aws.call(answer.getKey(), Map.of("KeyId", arn)), changed))
                        .as(answer.getKey())
                        .isEmpty();
            }
        }
    }
}
