package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Keys, ciphertexts, a MAC and a secret of the native API. */
final class NativeContent implements Content {
    private static final String KEYS = "/kms/v1/tokens/TOKEN/keys";
    private static final String SECRET = "/kms/v1/tokens/TOKEN/secrets/native/secret";

    private final Shop shop;
    private final List<String> ciphertexts = new ArrayList<>();
    private String mac = "";

    NativeContent(Shop shop) {
        this.shop = shop;
    }

    @Override
    public void create(String node) throws Exception {
        BearerClient api = shop.at(node);
        api.post(KEYS, Map.of("name", "native-aes", "type", "aes-256"));
        ciphertexts.add(encrypt(api));
        api.post(KEYS + "/native-aes/rotate", Map.of("currentVersion", 1));
        ciphertexts.add(encrypt(api));
        api.post(KEYS, Map.of("name", "native-mac", "type", "sha256-hmac"));
        mac = mac(api);
        api.call("PUT", SECRET, Map.of("value", Shop.DATA));
    }

    @Override
    public void check(String node) throws Exception {
        BearerClient api = shop.at(node);
        for (String ciphertext : List.of(ciphertexts.getFirst(), ciphertexts.getLast(), encrypt(api))) {
            assertThat(api.post(KEYS + "/native-aes/decrypt", Map.of("ciphertext", ciphertext))
                            .required("plaintext")
                            .asText())
                    .isEqualTo(Shop.DATA);
        }
        assertThat(mac(api)).isEqualTo(mac);
        assertThat(api.get(SECRET).required("value").asText()).isEqualTo(Shop.DATA);
    }

    private static String encrypt(BearerClient api) throws Exception {
        return api.post(KEYS + "/native-aes/encrypt", Map.of("plaintext", Shop.DATA))
                .required("ciphertext")
                .asText();
    }

    private static String mac(BearerClient api) throws Exception {
        return api.post(KEYS + "/native-mac/mac", Map.of("message", Shop.DATA))
                .required("mac")
                .asText();
    }
}
