package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.ops.route.KeyFixture;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Secrets are stored by an import, and read only by an export. */
@Tag("full")
class SecretsTest {
    private static final Map<String, String> RAW = Map.of("format", "raw");
    private static final byte[] VALUE = "correct horse".getBytes(StandardCharsets.UTF_8);

    private final KeyFixture keys = new KeyFixture();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void addsAVersionOnlyAfterTheCurrentOneAndKeepsTheOthersReadable() {
        String first = create("db", VALUE);
        byte[] largest = new byte[VersionedSecrets.MAX_BYTES];

        assertThat(done(keys.call(AdminOperation.KEY_IMPORT, "", version(first, largest)))
                        .path("words")
                        .asText())
                .isEqualTo("Stored version 2 of the secret \"db\" in token \"demo\".");

        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT, "", version(first, VALUE))))
                .contains("not the current version");
        assertThat(read("secret:db")).isEqualTo(largest);
        assertThat(read("secret:db.v1")).isEqualTo(VALUE);
    }

    @Test
    void refusesLargeValuesTakenNamesAndKeys() {
        String secret = create("db", VALUE);
        String key = keys.generate("aes", "aes");

        byte[] tooLong = new byte[VersionedSecrets.MAX_BYTES + 1];
        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT, "", version(secret, tooLong))))
                .contains("at most 557056 bytes");
        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("file", "A".repeat(64 * 1024 + 1)))))
                .contains("A key file can have at most");
        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT, "", first("db", VALUE))))
                .contains("already has a secret");
        assertThat(refusal(keys.call(AdminOperation.KEY_IMPORT, "", version(key, VALUE))))
                .contains("is not a secret");
        assertThat(refusal(keys.call(AdminOperation.KEY_EXPORT, key, RAW))).contains("is not a secret");
    }

    @Test
    void storesAnEmptySecretUnderANameWithSlashes() {
        create("team/db", new byte[0]);

        assertThat(read(KeySelector.secret("team/db").text())).isEmpty();
    }

    @Test
    void showsTheValueNowhereElse() {
        String secret = create("db", VALUE);

        assertThat(keys.show("secret:db").toString() + keys.list(Map.of()))
                .contains("\"attributes\"")
                .doesNotContain(HexFormat.of().formatHex(VALUE));
        assertThat(refusal(keys.call(AdminOperation.KEY_EXPORT, secret, Map.of("format", "pem"))))
                .contains("cannot be exported");
    }

    private String create(String name, byte[] value) {
        return done(keys.call(AdminOperation.KEY_IMPORT, "", first(name, value)))
                .at("/objects/0")
                .asText();
    }

    private byte[] read(String secret) {
        return Base64.getDecoder()
                .decode(done(keys.call(AdminOperation.KEY_EXPORT, secret, RAW))
                        .path("file")
                        .asText());
    }

    private static Map<String, Object> first(String name, byte[] value) {
        return Map.of("secret", true, "label", name, "file", Base64.getEncoder().encodeToString(value));
    }

    private static Map<String, Object> version(String key, byte[] value) {
        return Map.of(
                "secret",
                true,
                "newVersion",
                true,
                "key",
                key,
                "file",
                Base64.getEncoder().encodeToString(value));
    }
}
