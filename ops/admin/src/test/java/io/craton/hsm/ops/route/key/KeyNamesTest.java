package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.ops.http.JsonCaller;
import io.craton.hsm.ops.route.KeyFixture;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operators generate, select and destroy keys by name, and the answers name the key and its token. */
class KeyNamesTest {
    private final KeyFixture keys = new KeyFixture();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void generatesPostQuantumAndOtherKeysWithAnIdAndAUsage() {
        for (String type : List.of("ml-dsa-44", "ml-kem", "slh-dsa-sha2-128f", "x-wing", "x25519", "hkdf", "aes")) {
            JsonNode key = keys.show(keys.generate(type, type)).path("key");

            assertThat(key.path("algorithm").asText())
                    .isEqualTo(KeySpec.named(type).toString());
            assertThat(key.path("id").asText()).as(type).isNotEmpty();
            assertThat(key.at("/availability/reasons").toString()).as(type).isIn("[]", "[\"stateful-signing-off\"]");
        }
    }

    @Test
    @Tag("full")
    void generatesEveryFamilyOfTheCatalogue() {
        for (KeySpec.Family family : KeySpec.families()) {
            assertThat(keys.show(keys.generate(family.name(), family.name()))
                            .at("/key/algorithm")
                            .asText())
                    .isEqualTo(family.spec().toString());
        }
    }

    @Test
    void generatesKeysWithOnePurposeAndBindsThoseThatOnlyEncrypt() {
        generate(Map.of("type", "aes"));
        generate(Map.of("type", "aes", "label", "open", "bound", false));
        generate(Map.of("type", "rsa-2048", "label", "signing"));
        generate(Map.of("type", "rsa-2048", "label", "opening", "usage", "encrypt"));

        assertThat(keys.show("web").path("mechanisms"))
                .extracting(JsonNode::asText)
                .containsExactly("AES_GCM", "AES_KEY_WRAP", "AES_KEY_WRAP_KWP");
        assertThat(keys.show("opening").path("mechanisms"))
                .extracting(JsonNode::asText)
                .containsExactly("RSA_PKCS_OAEP");
        assertThat(keys.show("open").path("protection").toString()).contains("Allows every mechanism");
        assertThat(keys.list(Map.of("search", "signing")).at("/keys/0/usages"))
                .extracting(JsonNode::asText)
                .containsExactly("sign", "verify");
    }

    @Test
    void generatesAKeyWithDates() {
        generate(Map.of("validFrom", "2999-01-01", "validUntil", "2999-12-31"));

        JsonNode key = keys.show("web").path("key");
        assertThat(List.of(key.path("state"), key.path("validFrom"), key.path("validUntil")))
                .extracting(JsonNode::asText)
                .containsExactly("pre-active", "2999-01-01", "2999-12-31");
        assertThat(refusal(generate(Map.of("validUntil", "tomorrow")))).contains("YYYY-MM-DD");
        assertThat(refusal(generate(Map.of("label", "old", "validUntil", "2020-12-31"))))
                .contains("in the past");
    }

    @Test
    void refusesASizeThatDoesNotApplyToTheType() {
        assertThat(refusal(generate(Map.of("bits", 384)))).contains("takes no bits", "Its curve sets the size");
    }

    @Test
    void refusesATakenLabelOrId() {
        assertThat(done(generate(Map.of("id", "01"))).path("words").asText()).contains("key \"web\" in token \"demo\"");

        assertThat(refusal(generate(Map.of()))).contains("Token \"demo\" already has a key named \"web\"");
        assertThat(refusal(generate(Map.of("label", "other", "id", "01")))).contains("with this ID");
        assertThat(keys.list(Map.of()).path("keys")).hasSize(1);
    }

    @Test
    void selectsVersionsByNameLabelAndId() {
        String first = done(generate(Map.of("id", "01"))).path("key").asText();
        JsonNode rotated = done(keys.call(AdminOperation.KEY_ROTATE, "name:web", Map.of()));

        assertThat(rotated.path("words").asText()).startsWith("Version 2 of the key \"web\" in token \"demo\"");
        assertThat(keys.show("web").at("/key/key")).isEqualTo(rotated.path("newest"));
        for (String selector : List.of("web.v1", "id:01", first)) {
            assertThat(keys.show(selector).at("/key/key").asText()).isEqualTo(first);
            assertThat(keys.show(selector).at("/key/name").asText()).isEqualTo("web");
        }
        assertThat(refusal(keys.call(AdminOperation.KEY_SHOW, "www", Map.of())))
                .isEqualTo("Token \"demo\" has no key named \"www\".");
        assertThat(done(keys.call(AdminOperation.KEY_SUSPEND, "web", Map.of("reason", "test")))
                        .path("words")
                        .asText())
                .isEqualTo("The key \"web\" in token \"demo\" is suspended on all nodes, in all versions.");
    }

    @Test
    void theStateOfAHandleSaysWhatIsKnownOfItsName() {
        String key = keys.generate("aes", "data");
        assertThat(nameInState(key)).isEqualTo("the key \"data\" in token \"demo\"");

        keys.logOut();
        assertThat(nameInState(key))
                .isEqualTo("the key with handle " + key + " (log in to see its name) in token \"demo\"");

        keys.logIn();
        done(keys.call(AdminOperation.KEY_DESTROY, key, Map.of()));
        assertThat(nameInState(key)).isEqualTo("the destroyed key with handle " + key + " in token \"demo\"");
    }

    private String nameInState(String key) {
        return done(keys.call(AdminOperation.KEY_SHOW_STATE, key, Map.of()))
                .path("name")
                .asText();
    }

    @Test
    void destroysOneVersionOrAll() {
        generate(Map.of());
        done(keys.call(AdminOperation.KEY_ROTATE, "web", Map.of()));
        done(keys.call(AdminOperation.KEY_ROTATE, "web", Map.of()));

        assertThat(keys.list(Map.of()).findValues("usages"))
                .hasSize(3)
                .containsOnly(keys.show("web").at("/key/usages"));

        assertThat(done(keys.call(AdminOperation.KEY_DESTROY, "web.v1", Map.of()))
                        .path("words")
                        .asText())
                .contains("only version 1", "2 other versions: the key \"web\" (active) and the key \"web.v2\"");
        assertThat(keys.list(Map.of()).findValuesAsText("label")).containsExactly("web", "web.v2");
        done(keys.call(AdminOperation.KEY_DESTROY, "web", Map.of("allVersions", "true")));
        assertThat(done(keys.call(AdminOperation.OBJECT_LIST, "", Map.of())).path("objects"))
                .isEmpty();
    }

    @Test
    void schedulesAndCancelsADeletion() {
        generate(Map.of());

        assertThat(refusal(keys.call(AdminOperation.KEY_DELETION_SET, "web", Map.of("after", "59m"))))
                .contains("from 1h");
        String words = done(keys.call(AdminOperation.KEY_DELETION_SET, "web", Map.of("after", "30d")))
                .path("words")
                .asText();
        assertThat(words)
                .contains(" at " + keys.show("web").at("/key/deletionAt").asText("never"));
        for (String answer : List.of("its deletion is cancelled", "was not scheduled")) {
            assertThat(done(keys.call(AdminOperation.KEY_DELETION_CANCEL, "web", Map.of()))
                            .path("words")
                            .asText())
                    .contains(answer);
        }
        assertThat(keys.show("web").path("key").has("deletionAt")).isFalse();
    }

    @Test
    void reportsAKeyWhoseLimitIsUsedUp() {
        String key = keys.generate("ec", "web");
        done(keys.call(AdminOperation.KEY_LIMIT_SET, "web", Map.of("operation", "sign", "total", 2)));
        keys.sign("shop", key, Mechanism.ECDSA, 1);
        assertThat(keys.show("web").at("/key/availability/reasons")).isEmpty();

        keys.sign("batch", key, Mechanism.ECDSA, 1);

        assertThat(keys.show("web").at("/key/availability/reasons/0").asText()).isEqualTo("exhausted");
        assertThat(keys.list(Map.of("state", "exhausted")).path("keys")).hasSize(1);
    }

    @Test
    void warnsBeforeRotatingADecryptionKeyThatApplicationsUse() {
        ObjectHandle data = new ObjectHandle(Long.parseLong(keys.generateUnbound("data")));
        keys.sign("shop", keys.generate("ec", "signing"), Mechanism.ECDSA, 1);
        assertThat(warning("data")).isEmpty();

        OperationSpec use = new OperationSpec(Mechanism.AES_ECB, MechanismParameters.None.NONE, data);
        keys.as("orders", 1, session -> new HsmRequest.Encrypt(session, use, Slice.of(new byte[16])));

        assertThat(warning("signing")).isEmpty();
        assertThat(warning("data")).contains("\"orders\"", "cannot decrypt", "\"data.v1\"");
    }

    private String warning(String key) {
        return done(keys.call(AdminOperation.KEY_VERSIONS, key, Map.of()))
                .at("/rotationWarning/words")
                .asText();
    }

    private JsonCaller.Reply generate(Map<String, ?> more) {
        Map<String, Object> fields = new HashMap<>(Map.of("type", "ec", "label", "web"));
        fields.putAll(more);
        return keys.call(AdminOperation.KEY_GENERATE, "", fields);
    }
}
