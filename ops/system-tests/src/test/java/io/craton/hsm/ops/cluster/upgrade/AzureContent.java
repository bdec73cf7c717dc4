package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A key of Azure Key Vault with two versions and a wrapped key, a secret and a certificate. */
final class AzureContent implements Content {
    private static final String API = "?api-version=7.6";
    private static final String ALGORITHM = "RSA-OAEP-256";

    private final Shop shop;
    private final Map<String, JsonNode> answers = new LinkedHashMap<>();
    private String firstVersion = "";
    private String wrapped = "";

    AzureContent(Shop shop) {
        this.shop = shop;
    }

    @Override
    public void create(String node) throws Exception {
        BearerClient azure = shop.at(node);
        Map<String, ?> key = Map.of("kty", "RSA", "key_size", 2048, "tags", Map.of("team", "billing"));
        firstVersion = URI.create(azure.post("/keys/azure-rsa/create" + API, key)
                        .requiredAt("/key/kid")
                        .asText())
                .getPath();
        wrapped = azure.post(firstVersion + "/wrapkey" + API, Map.of("alg", ALGORITHM, "value", Shop.DATA))
                .required("value")
                .asText();
        azure.post("/keys/azure-rsa/rotate" + API, Map.of());
        azure.call("PUT", "/secrets/azure-secret" + API, Map.of("value", "s3cret", "contentType", "text/plain"));
        azure.post(
                "/certificates/azure-tls/create" + API,
                Map.of(
                        "policy",
                        Map.of("issuer", Map.of("name", "Self"), "x509_props", Map.of("subject", "CN=azure"))));
        for (String path :
                List.of(firstVersion, "/keys/azure-rsa", "/secrets/azure-secret", "/certificates/azure-tls")) {
            answers.put(path, read(node, path));
        }
    }

    @Override
    public void check(String node) throws Exception {
        assertThat(shop.at(node)
                        .post(firstVersion + "/unwrapkey" + API, Map.of("alg", ALGORITHM, "value", wrapped))
                        .required("value")
                        .asText())
                .isEqualTo(Shop.DATA);
        for (Map.Entry<String, JsonNode> answer : answers.entrySet()) {
            assertThat(AnswerChanges.between(answer.getValue(), read(node, answer.getKey()), Set.of()))
                    .as(answer.getKey())
                    .isEmpty();
        }
    }

    /** Identifiers begin with the address of the node that was asked. */
    private JsonNode read(String node, String path) throws Exception {
        String url = shop.application().cluster().kmsUrl(node);
        return new ObjectMapper()
                .readTree(shop.at(node).get(path + API).toString().replace(url, ""));
    }
}
