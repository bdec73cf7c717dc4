package io.craton.hsm.kms.vault.transit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.VaultClient;
import io.craton.hsm.kms.vault.VaultClient.Answer;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The options, batches and errors of Transit's cryptographic endpoints. */
class TransitCryptographyTest {
    private static final String HELLO = "aGVsbG8=";
    private static final String HELLO_SHA_256 = "LPJNul+wow4m6DsqxbninhsWHlwfp0JecwQzYpOLmCQ=";
    private static final String OTHER = "b3RoZXI=";

    private final KmsFixture fixture = new KmsFixture();
    private final VaultClient vault = VaultClient.of(fixture);
    private final KeyService keys = fixture.keys();

    @Test
    void warnsOfAMisspeltOptionInABatch() {
        String batch = "{'batch_input':[{'plaintext':'','reference':'a'},{'plaintext':'','%s':'AA=='}]}";

        assertThat(vault.post("transit/encrypt/misspelt", batch, "associatedData")
                        .json()
                        .at("/warnings/0")
                        .asText())
                .contains("[associatedData]");
        assertThat(vault.post("transit/encrypt/misspelt", batch, "associated_data")
                        .json()
                        .get("warnings")
                        .isNull())
                .isTrue();
        assertThat(post("encrypt/misspelt", "{'context':'AA==','batch_input':[{'plaintext':'','aad':'AA=='}]}")
                        .json()
                        .get("warnings")
                        .toString())
                .contains("[aad]");
    }

    @Test
    void encryptsWithEveryCipher() {
        for (String type : List.of("aes-128", "aes-256", "chacha20", "rsa-2048")) {
            generate(type, type);
            for (String plaintext : List.of(HELLO, "")) {
                String ciphertext =
                        post("encrypt/" + type, "{'plaintext':'%s'}", plaintext).text("ciphertext");

                assertThat(post("decrypt/" + type, "{'ciphertext':'%s'}", ciphertext)
                                .text("plaintext"))
                        .isEqualTo(plaintext);
                assertRefused(post("decrypt/" + type, "{'ciphertext':'vault:v1:AAAA'}"), "The ciphertext is damaged");
            }
        }
        assertRefused(post("encrypt/rsa-2048", "{'plaintext':'','associated_data':'%s'}", HELLO), "associated_data");
    }

    @Test
    void rewrapsWithTheCurrentOrAChosenVersion() {
        Key key = generate("k", "aes");
        String first = post("encrypt/k", "{'plaintext':'%s'}", HELLO).text("ciphertext");
        keys.rotation().rotate(key, Overlap.of(Duration.ofDays(1)), Staging.NEVER);

        String second = post("rewrap/k", "{'ciphertext':'%s'}", first).text("ciphertext");

        assertThat(second).startsWith("vault:v2:");
        assertThat(post("decrypt/k", "{'ciphertext':'%s'}", second).text("plaintext"))
                .isEqualTo(HELLO);
        assertRefused(post("decrypt/k", "{'ciphertext':'%s','associated_data':'%s'}", second, OTHER), "damaged");
        assertThat(post("encrypt/k", "{'plaintext':'','key_version':'1'}").text("key_version"))
                .isEqualTo("1");
        assertRefused(post("encrypt/k", "{'plaintext':'','key_version':3}"), "version 3");
        assertRefused(post("encrypt/k", "{'plaintext':'','key_version':-1}"), "negative");
    }

    @Test
    void rewrapsACiphertextWithItsAssociatedData() {
        generate("k", "aes");
        String request = "{'ciphertext':'%s','associated_data':'%s'}";
        String first = post("encrypt/k", "{'plaintext':'%s','associated_data':'%s'}", HELLO, OTHER)
                .text("ciphertext");

        String second = post("rewrap/k", request, first, OTHER).text("ciphertext");

        assertThat(post("decrypt/k", request, second, OTHER).text("plaintext")).isEqualTo(HELLO);
        assertRefused(post("rewrap/k", request, first, HELLO), "damaged");
    }

    @Test
    void padsWithPkcs1OnRequestAndUnderTheRightsOfTheToken() {
        post("keys/k", "{'type':'rsa-2048'}").data();
        String first = post("encrypt/k", "{'plaintext':'%s','padding_scheme':'pkcs1v15'}", HELLO)
                .text("ciphertext");
        post("keys/k/rotate", "{}").data();
        String request = "{'ciphertext':'%s','%spadding_scheme':'pkcs1v15'}";

        assertThat(post("decrypt/k", request, first, "").text("plaintext")).isEqualTo(HELLO);
        assertRefused(post("decrypt/k", "{'ciphertext':'%s'}", first), "damaged");
        Answer oaep = post("rewrap/k", request, first, "decrypt_");
        assertThat(oaep.warning()).contains("random bytes");
        String second =
                post("rewrap/k", request, oaep.text("ciphertext"), "encrypt_").text("ciphertext");
        assertThat(second).startsWith("vault:v2:");
        assertThat(post("decrypt/k", request, second, "").text("plaintext")).isEqualTo(HELLO);
        Answer key = post("datakey/plaintext/k", "{'padding_scheme':'pkcs1v15','key_version':1}");
        assertThat(key.text("key_version")).isEqualTo("1");
        assertThat(post("decrypt/k", request, key.text("ciphertext"), "").text("plaintext"))
                .isEqualTo(key.text("plaintext"));

        // A wrong padding gives no error, and the right to decrypt is not enough for a key that signs.
        assertThat(post("decrypt/k", request, oaep.text("ciphertext"), "").text("plaintext"))
                .isNotEqualTo(HELLO);
        assertThat(vault.as("reader", "slot=0 keys=all allow=decrypt")
                        .post("transit/decrypt/k", request, first, "")
                        .error(403))
                .contains("needs sign");
        post("keys/k/config", "{'min_decryption_version':2}").data();
        assertRefused(post("decrypt/k", request, first, ""), "too old");
        assertRefused(post("encrypt/missing", "{'plaintext':'','padding_scheme':'pkcs1v15'}"), "no key named");
    }

    @Test
    void computesACmacWithAKeyWhoseNameHasASlash() {
        post("keys/shop/mac", "{'type':'aes256-cmac'}").data();

        assertThat(post("cmac/shop/mac", "{'input':''}").text("cmac")).hasSize(33);
        assertThat(post("cmac/shop/mac/3", "{'input':''}").text("cmac")).hasSize(13);
    }

    @Test
    void separatesContextsAndConvergesWithinOne() {
        keys.generate("k", KeySpec.named("aes"), KeyProperties.DEFAULT.withDerivation(KeyDerivation.CONVERGENT));
        String request = "{'plaintext':'%s','context':'%s'}";

        String ciphertext = post("encrypt/k", request, HELLO, HELLO).text("ciphertext");

        assertThat(post("encrypt/k", request, HELLO, HELLO).text("ciphertext")).isEqualTo(ciphertext);
        assertRefused(post("decrypt/k", "{'ciphertext':'%s','context':'%s'}", ciphertext, OTHER), "damaged");
        assertRefused(post("decrypt/k", "{'ciphertext':'%s'}", ciphertext), "needs a \"context\"");
        assertThat(post("hmac/k", "{'input':'','context':'%s'}", HELLO).text("hmac"))
                .isEqualTo(post("hmac/k", "{'input':''}").text("hmac"));
        assertRefused(
                post("encrypt/k", "{'plaintext':'','context':'%s','associated_data':'%s'}", HELLO, OTHER),
                "no associated data");
    }

    @Test
    void createsAMissingKeyOnlyForGoodInputAndWithTheRight() {
        assertRefused(
                vault.as("limited", "slot=0 keys=all allow=use").post("transit/encrypt/typo", "{'plaintext':''}"),
                "has no key named \"typo\", or the application has no grant");
        for (String bad : List.of(
                "{'plaintext':'!'}",
                "{'plaintext':'','nonce':'AAAA'}",
                "{'plaintext':'','key_version':2}",
                "{'plaintext':'','type':'ed25519'}",
                "{'plaintext':'','context':'AAAA','convergent_encryption':true,'associated_data':'AAAA'}")) {
            assertThat(post("encrypt/new", bad).status()).as(bad).isEqualTo(400);
        }
        assertThat(keys.list("").keys()).isEmpty();

        post("encrypt/new", "{'plaintext':'','type':'chacha20-poly1305','context':'%s'}", HELLO)
                .data();

        Key key = keys.operations().key("new");
        assertThat(key.main().attributes().keyType()).contains(KeyType.CHACHA20);
        assertThat(KeyDerivation.of(key.main().attributes())).isEqualTo(KeyDerivation.CONTEXT);
    }

    @Test
    void generatesDataKeys() {
        generate("k", "aes");

        Answer key = post("datakey/plaintext/k", "{'bits':'512'}");

        assertThat(Base64.getDecoder().decode(key.text("plaintext"))).hasSize(64);
        assertThat(post("decrypt/k", "{'ciphertext':'%s'}", key.text("ciphertext"))
                        .text("plaintext"))
                .isEqualTo(key.text("plaintext"));
        assertThat(post("datakey/wrapped/k", "{}").data().has("plaintext")).isFalse();
        assertRefused(post("datakey/wrapped/k", "{'bits':64}"), "bits");
        assertRefused(post("datakey/other/k", "{}"), "The path must be");
    }

    @Test
    void signsWithEveryTypeOfKeyAndFormat() {
        for (String type : List.of("ec-p-256", "ec-p-521", "rsa-2048", "ed25519", "ml-dsa-65", "slh-dsa-sha2-128f")) {
            generate(type, type);
            for (String format : List.of("asn1", "jws")) {
                String options = "'marshaling_algorithm':'" + format + "'";
                String signature = post("sign/" + type + "/sha2-384", "{'input':'%s',%s}", HELLO, options)
                        .text("signature");
                String check = "{'input':'%s','signature':'%s','hash_algorithm':'sha2-384',%s}";

                assertThat(post("verify/" + type, check, HELLO, signature, options)
                                .text("valid"))
                        .as(type)
                        .isEqualTo("true");
                assertThat(post("verify/" + type, check, OTHER, signature, options)
                                .text("valid"))
                        .as(type)
                        .isEqualTo("false");
            }
        }
        assertRefused(post("verify/ec-p-256", "{'input':'','signature':'vault:v1:AAAA'}"), "ASN.1");
    }

    @Test
    void signsADigestAsCosignAsksForIt() {
        generate("k", "ec");
        String request = "{'input':'%s','prehashed':true,'signature_algorithm':'pkcs1v15','key_version':'0'}";

        String signature = post("sign/k/sha2-256", request, HELLO_SHA_256).text("signature");

        assertThat(post("verify/k", "{'input':'%s','signature':'%s'}", HELLO, signature)
                        .text("valid"))
                .isEqualTo("true");
    }

    @Test
    void signsAnEcdsaDigestWithoutTheNameOfItsHash() {
        generate("k", "ec-p-384");
        String digest =
                post("hash/sha2-384", "{'input':'%s','format':'base64'}", HELLO).text("sum");
        String request = "{'input':'%s','prehashed':true,'signature_algorithm':'pkcs1v15'}";

        for (String path : List.of("sign/k", "sign/k/none")) {
            String signature = post(path, request, digest).text("signature");
            assertThat(post("verify/k/sha2-384", "{'input':'%s','signature':'%s'}", HELLO, signature)
                            .text("valid"))
                    .isEqualTo("true");
        }
    }

    /** Half of all signatures would have a high s. SEC 2, section 2.4.1, has the order. */
    @Test
    void signsWithSecp256k1AndALowS() {
        BigInteger half =
                new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16).shiftRight(1);
        assertThat(post("keys/k", "{'type':'ecdsa-secp256k1'}").text("type")).isEqualTo("ecdsa-secp256k1");
        String request = "{'input':'%s','prehashed':true,'marshaling_algorithm':'jws'%s}";

        for (int i = 0; i < 40; i++) {
            String signature = post("sign/k", request, HELLO_SHA_256, "").text("signature");

            byte[] bytes = Base64.getUrlDecoder().decode(signature.substring("vault:v1:".length()));
            assertThat(new BigInteger(1, bytes, 32, 32)).isLessThanOrEqualTo(half);
            assertThat(post("verify/k", request, HELLO_SHA_256, ",'signature':'" + signature + "'")
                            .text("valid"))
                    .isEqualTo("true");
        }
    }

    /** Ceph's gateway sends a context for every key. */
    @Test
    void ignoresWithAWarningWhatVaultIgnores() {
        generate("k", "aes");
        generate("ec", "ec");

        for (String option : List.of("context", "associated_data")) {
            Answer key = post("datakey/plaintext/k", "{'%s':'%s'}", option, HELLO);
            assertThat(key.warning()).contains(option);
            assertThat(post("rewrap/k", "{'ciphertext':'%s','%s':'%s'}", key.text("ciphertext"), option, OTHER)
                            .warning())
                    .contains(option);
            assertThat(post("decrypt/k", "{'ciphertext':'%s','context':'%s'}", key.text("ciphertext"), OTHER)
                            .text("plaintext"))
                    .isEqualTo(key.text("plaintext"));
            assertThat(post("encrypt/k", "{'batch_input':[{'plaintext':''}],'%s':'AAAA'}", option)
                            .warning())
                    .contains("in each item");
        }
        String signature = post("sign/ec", "{'input':'','context':'AAAA','signature_context':'AAAA'}")
                .text("signature");
        assertThat(post("verify/ec", "{'input':'','signature':'%s'}", signature).text("valid"))
                .isEqualTo("true");
    }

    /** SPIRE sends PUT without a Content-Type, and chooses the padding in the body and the hash in the path. */
    @Test
    void signsAsSpireAsksForIt() {
        generate("k", "rsa-2048");
        String request =
                "{\"input\":\"%s\",\"prehashed\":true,\"marshaling_algorithm\":\"asn1\",\"signature_algorithm\":\"pkcs1v15\"}";

        Answer signed = vault.send(KmsFixture.request(
                "PUT",
                "/v1/transit/sign/k/sha2-256",
                Map.of("x-vault-token", KmsFixture.OWNER),
                request.formatted(HELLO_SHA_256).getBytes(StandardCharsets.UTF_8)));

        assertThat(signed.text("signature"))
                .isEqualTo(post("sign/k", "{'input':'%s','signature_algorithm':'pkcs1v15'}", HELLO)
                        .text("signature"));
    }

    /** RFC 4493, section 4, example 1. */
    @Test
    void computesCmacs() {
        byte[] value = HexFormat.of().parseHex("2b7e151628aed2a6abf7158809cf4f3c");
        try (SuppliedKey key =
                SuppliedKey.ofSecretKey(KeyType.AES, keys.secretMemory().take(value))) {
            keys.importKey("k", key, KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.SIGN)));
        }
        String expected = "vault:v1:ux1pKelZNyh/o30Sm3VnRg==";

        assertThat(post("cmac/k", "{'input':''}").text("cmac")).isEqualTo(expected);
        assertThat(post("verify/k", "{'input':'','cmac':'%s'}", expected).text("valid"))
                .isEqualTo("true");
        assertRefused(post("cmac/k/17", "{'input':''}"), "mac_length");
        assertThat(post("hmac/k", "{'input':'','mac_length':8}").warning()).contains("mac_length");

        String check = "{'input':'%s','cmac':'vault:v1:ux1pKelZNyg=','mac_length':%d}";
        assertThat(post("cmac/k/8", "{'input':''}").text("cmac")).isEqualTo("vault:v1:ux1pKelZNyg=");
        assertThat(post("verify/k", check, "", 8).text("valid")).isEqualTo("true");
        assertThat(post("verify/k", check, HELLO, 8).text("valid")).isEqualTo("false");
        assertThat(post("verify/k", check, "", 0).text("valid")).isEqualTo("false");
        assertThat(vault.as("verifier", "slot=0 keys=all allow=verify")
                        .post("transit/verify/k", "{'input':'','cmac':'vault:v1:uw==','mac_length':1}")
                        .error(403))
                .contains("sign");
    }

    @Test
    void signsADigestInfoWithoutAHash() {
        generate("k", "rsa-2048");
        String sha256 = "3031300d060960864801650304020105000420";
        String info = Base64.getEncoder()
                .encodeToString(HexFormat.of()
                        .parseHex(sha256
                                + HexFormat.of().formatHex(Base64.getDecoder().decode(HELLO_SHA_256))));
        String request = "{'input':'%s','prehashed':%s,'signature_algorithm':'pkcs1v15'}";
        String check = "{'input':'%s','prehashed':true,'signature_algorithm':'pkcs1v15','signature':'%s'}";

        String signature = post("sign/k/none", request, info, true).text("signature");

        assertThat(signature).isEqualTo(post("sign/k", request, HELLO, false).text("signature"));
        assertThat(post("verify/k/none", check, info, signature).text("valid")).isEqualTo("true");
        assertThat(post("verify/k/none", check, HELLO, signature).text("valid")).isEqualTo("false");
        assertRefused(post("sign/k/none", request, info, false), "prehashed");
        assertRefused(post("sign/k/none", "{'input':'','prehashed':true}"), "pkcs1v15");
        assertRefused(post("sign/k/none", request, "A".repeat(328), true), "too long");
    }

    @Test
    void refusesUnsupportedOptionsByName() {
        generate("aes", "aes");
        generate("ed", "ed25519");

        assertRefused(post("encrypt/aes", "{'plaintext':'','nonce':'AAAA'}"), "\"nonce\"");
        assertRefused(post("encrypt/aes", "{'plaintext':'','padding_scheme':'pkcs1v15'}"), "\"padding_scheme\"");
        assertRefused(post("sign/ed", "{'input':'','prehashed':true}"), "\"prehashed\"");
        assertRefused(post("sign/ed", "{'input':'','signature_context':'AAAA'}"), "\"signature_context\"");
        assertRefused(post("sign/ed/none", "{'input':''}"), "\"none\"");
        assertRefused(post("verify/ed", "{'input':'','signature':'vault:v1:','hmac':'vault:v1:'}"), "exactly one");
        assertRefused(post("decrypt/aes", "{'ciphertext':'AAAA'}"), "vault:v1:");
    }

    @Test
    void answersEachItemOfABatchInOrder() {
        generate("k", "aes");
        String batch = "{'batch_input':[{'plaintext':'%s','reference':'a'},{'plaintext':'!','reference':'b'}]%s}";
        String partial = ",'partial_failure_response_code':207";

        Answer answer = post("encrypt/k", batch, HELLO, "");

        JsonNode results = answer.json().at("/data/batch_results");
        assertThat(answer.status()).isEqualTo(400);
        assertThat(results.findValuesAsText("reference")).containsExactly("a", "b");
        assertThat(results.at("/0/ciphertext").asText()).startsWith("vault:v1:");
        assertThat(results.at("/1/error").asText()).contains("Base64");
        assertThat(post("encrypt/k", batch, HELLO, partial).status()).isEqualTo(207);
        assertThat(post("encrypt/k", batch, "!", partial).status()).isEqualTo(400);
        assertThat(post("hmac/k", "{'batch_input':[{'input':''},{}]}")
                        .data()
                        .at("/batch_results/1/error")
                        .asText())
                .contains("input");
        assertThat(vault.as("limited", "slot=0 keys=all allow=decrypt")
                        .post("transit/encrypt/k", batch, HELLO, partial)
                        .status())
                .isEqualTo(403);
    }

    @Test
    void boundsBatches() {
        generate("k", "aes");
        generate("long", "ml-dsa-87");

        assertThat(batchOf("hmac/k", Parameters.MAX_ITEMS).data().get("batch_results"))
                .hasSize(Parameters.MAX_ITEMS);
        assertRefused(batchOf("hmac/k", Parameters.MAX_ITEMS + 1), "at most");
        assertRefused(batchOf("hmac/k", 0), "is empty");
        assertRefused(batchOf("hmac/missing", 2), "has no key named");

        Answer signatures = batchOf("sign/long", Parameters.MAX_ITEMS);
        List<String> made = signatures.json().findValuesAsText("signature");
        assertThat(signatures.status()).isEqualTo(413);
        assertThat(made).hasSize(Batch.MAX_RESULT_CHARS / made.getFirst().length() + 1);
    }

    @Test
    void hashesAndGeneratesRandomBytes() {
        assertThat(post("hash", "{'input':'%s','format':'base64'}", HELLO).text("sum"))
                .isEqualTo(HELLO_SHA_256);
        assertThat(post("hash/sha3-512", "{'input':''}").text("sum")).startsWith("a69f73cca23a9ac5");
        assertThat(post("random/platform", "{}").text("random_bytes")).hasSize(44);
        assertThat(post("random/8", "{'format':'hex'}").text("random_bytes")).matches("[0-9a-f]{16}");
        assertThat(post("random/all/3", "{}").text("random_bytes")).hasSize(4);
        assertRefused(post("random/0", "{}"), "between 1 and");
    }

    @Test
    void servesOnlyApprovedCryptographyInApprovedMode() {
        KmsFixture node = new KmsFixture(InMemoryNode.inApprovedMode());
        VaultClient approved = VaultClient.of(node);
        KeyService token = node.keys();
        for (String type : List.of("aes", "ec", "rsa-2048", "generic-secret")) {
            token.generate(type, KeySpec.named(type), KeyProperties.DEFAULT);
        }
        String input = "{'input':'%s','prehashed':%s}";

        approved.post("transit/encrypt/aes", "{'plaintext':''}").data();
        approved.post("transit/sign/ec", input, HELLO, false).data();
        approved.post("transit/sign/rsa-2048", input, HELLO, false).data();
        approved.post("transit/hmac/generic-secret", "{'input':''}").data();
        assertRefused(approved.post("transit/sign/ec", input, HELLO_SHA_256, true), "exemption prehashed-signing");
        approved.post("transit/encrypt/rsa-2048", "{'plaintext':'%s'}", HELLO).data();
        assertRefused(
                approved.post("transit/encrypt/rsa-2048", "{'plaintext':'AA==','padding_scheme':'pkcs1v15'}"),
                "approved mode");
        approved.post("transit/keys/cmac", "{'type':'aes256-cmac'}").data();
        approved.post("transit/cmac/cmac", "{'input':''}").data();
        assertRefused(approved.post("transit/hmac/aes", "{'input':''}"), "approved mode");
        assertThatThrownBy(() -> token.generate("c", KeySpec.named("chacha20"), KeyProperties.DEFAULT))
                .isInstanceOf(Refusal.class);
        for (KeyDerivation derivation : List.of(KeyDerivation.CONTEXT, KeyDerivation.CONVERGENT)) {
            String name = derivation.name();
            token.generate(name, KeySpec.named("aes"), KeyProperties.DEFAULT.withDerivation(derivation));
            byte[] data = {1, 2, 3};
            var inContext = token.operations().withContext(data);
            byte[] sealed = inContext.encrypt(name, data, new byte[0]).value().toByteArray();
            assertThat(inContext.decrypt(name, 1, sealed, new byte[0])).isEqualTo(data);
        }
    }

    private Answer batchOf(String path, int items) {
        return post(path, "{'batch_input':[%s]}", String.join(",", Collections.nCopies(items, "{'input':''}")));
    }

    private Answer post(String path, String json, Object... arguments) {
        return vault.post("transit/" + path, json, arguments);
    }

    private Key generate(String name, String type) {
        return keys.generate(name, KeySpec.named(type), KeyProperties.DEFAULT);
    }

    private static void assertRefused(Answer answer, String words) {
        assertThat(answer.error(400)).contains(words);
    }
}
