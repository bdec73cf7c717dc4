package io.craton.hsm.kms.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.io.Output;
import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.kms.vault.VaultClient;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;

/**
 * Transit and KV.
 *
 * @param user cannot create keys, so its encryption with a free name is refused
 */
record VaultKeys(VaultClient client, VaultClient user) implements KeyClient {
    private static final String TEXT = Base64.getEncoder().encodeToString(DATA);

    private static JsonNode data(VaultClient.Answer answer) {
        assertThat(answer.status()).as("%s", answer).isLessThan(500);
        if (answer.status() >= 400) {
            throw new Refused(answer.toString());
        }
        return answer.json().path("data");
    }

    JsonNode get(String path) {
        return data(client.get("demo/" + path));
    }

    JsonNode post(String path, String members, Object... arguments) {
        return data(client.post("demo/" + path, "{" + members + "}", arguments));
    }

    void configure(String name, String setting, Object value) {
        post("keys/" + name + "/config", "'%s':%s", setting, value);
    }

    /** Imports an AES key, wrapped as Vault's clients do it. */
    void importKey(String name) {
        byte[] info = PemText.read(
                        "PUBLIC KEY", get("wrapping_key").path("public_key").asText())
                .orElseThrow();
        try {
            Cipher rsa = Cipher.getInstance("RSA/ECB/OAEPPadding");
            rsa.init(
                    Cipher.ENCRYPT_MODE,
                    KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(info)),
                    new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
            Cipher aes = Cipher.getInstance("AES/KWP/NoPadding");
            aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(DATA, "AES"));
            ByteArrayOutputStream wrapped = new ByteArrayOutputStream();
            wrapped.writeBytes(rsa.doFinal(DATA));
            wrapped.writeBytes(aes.doFinal(DATA));
            post(
                    "keys/" + name + "/import",
                    "'ciphertext':'%s'",
                    Base64.getEncoder().encodeToString(wrapped.toByteArray()));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void create(String name) {
        post("keys/" + name, "'type':'aes256-gcm96'");
    }

    @Override
    public Output encrypt(String name) {
        return encrypt(name, CURRENT);
    }

    @Override
    public Output encrypt(String name, int version) {
        JsonNode made = data(user.post("demo/encrypt/" + name, "{'plaintext':'%s','key_version':%d}", TEXT, version));
        return key -> assertThat(post("decrypt/" + key, "'ciphertext':%s", made.get("ciphertext"))
                        .path("plaintext")
                        .asText())
                .isEqualTo(TEXT);
    }

    @Override
    public Output sign(String name) {
        JsonNode signature = post("sign/" + name, "'input':'%s'", TEXT).get("signature");
        return key -> assertThat(post("verify/" + key, "'input':'%s','signature':%s", TEXT, signature)
                        .path("valid")
                        .asBoolean())
                .isTrue();
    }

    @Override
    public void export(String name) {
        assertThat(get("export/encryption-key/" + name + "/1").at("/keys/1").asText())
                .isNotEmpty();
    }

    @Override
    public void read(String name) {
        assertThat(get("data/" + name + "?version=1").path("data")).isNotEmpty();
    }

    @Override
    public void rotate(String name) {
        post("keys/" + name + "/rotate", "");
    }

    @Override
    public void destroy(String name) {
        data(client.delete("demo/keys/" + name));
    }
}
