package io.craton.hsm.ops.route.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.usage.UsageLimits;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.ops.route.KeyFixture;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeyResourcesTest {
    private final KeyFixture keys = new KeyFixture();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void showsWhoCreatedAKeyAndWhoUsedItHowOften() {
        String key = keys.generate("ec", "tls");
        keys.sign("batch", key, Mechanism.ECDSA, 2);
        keys.sign("web", key, Mechanism.ECDSA, 5);
        keys.sign("confused", key, Mechanism.RSA_PKCS, 1);

        JsonNode shown = keys.show(key);

        assertThat(shown.at("/key/createdBy").asText()).isEqualTo("certificate:anne");
        assertThat(shown.at("/key/uses").asLong()).isEqualTo(7);
        assertThat(shown.at("/key/lastUsedBy").asText()).isEqualTo("web");
        assertThat(shown.path("recentUsers").findValuesAsText("name")).containsExactly("web", "batch");
        assertThat(shown.path("days")).hasSize(UsageLimits.MAX_DAYS);
        assertThat(shown.path("days").findValues("uses").stream()
                        .mapToLong(JsonNode::asLong)
                        .sum())
                .isEqualTo(7);
        assertThat(shown.path("loss").asText())
                .contains(
                        "the private key \"tls\"",
                        "the public key \"tls\"",
                        "7 recorded uses",
                        "application \"web\"",
                        "application \"batch\"");
    }

    @Test
    void ranksKeysAndApplicationsAndForgetsADestroyedKey() {
        String busy = keys.generate("ec", "busy");
        keys.sign("web", busy, Mechanism.ECDSA, 3);
        keys.sign("batch", keys.generate("ec", "quiet"), Mechanism.ECDSA, 1);
        assertThat(usage().path("keys").findValuesAsText("label")).containsExactly("busy", "quiet");
        assertThat(usage().path("applications").findValuesAsText("name")).containsExactly("web", "batch");

        KeyFixture.done(keys.call(
                AdminOperation.OBJECT_DESTROY,
                busy,
                Map.of("with", keys.show(busy).at("/objects/1/object").asText())));

        assertThat(usage().path("keys").findValuesAsText("label")).containsExactly("quiet");
        assertThat(labels(Map.of())).containsExactly("quiet");
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.USAGE_SHOW, "", Map.of("days", "31"))))
                .contains("between 1 and 30");
    }

    @Test
    void destroysNothingIfOneObjectDoesNotExist() {
        String key = keys.generate("aes", "kept");

        KeyFixture.refusal(keys.call(AdminOperation.OBJECT_DESTROY, "99999998", Map.of("with", key)));

        assertThat(labels(Map.of())).containsExactly("kept");
    }

    @Test
    void listsEachPairOnceEvenIfLabelsAndIdsRepeat() {
        KeySpec spec = KeySpec.named("ed25519");
        KeyProperties same = KeyProperties.DEFAULT.withId(Octets.ofHex("01"));
        keys.as(
                "web",
                2,
                session -> new HsmRequest.GenerateKeyPair(
                        session,
                        spec.mechanism(),
                        Template.of(spec.template("same", same, ObjectClass.PUBLIC_KEY)),
                        Template.of(spec.template("same", same, ObjectClass.PRIVATE_KEY))));

        JsonNode list = keys.list(Map.of());

        assertThat(list.findValuesAsText("kind")).containsExactly("key-pair", "key-pair");
        assertThat(list.findValuesAsText("algorithm")).containsOnly("Ed25519");
        assertThat(list.findValuesAsText("key"))
                .allSatisfy(key -> assertThat(keys.show(key).path("objects")).hasSize(2));
    }

    @Test
    void filtersSortsAndPages() {
        keys.sign("web", keys.generate("ec", "b-used"), Mechanism.ECDSA, 1);
        keys.generate("aes", "C-secret");
        String id = keys.show(keys.generate("ec", "a-idle")).at("/key/id").asText();

        assertThat(labels(Map.of())).containsExactly("a-idle", "b-used", "C-secret");
        assertThat(labels(Map.of("sort", "-uses"))).startsWith("b-used");
        assertThat(labels(Map.of("search", "SECRET"))).containsExactly("C-secret");
        assertThat(labels(Map.of("search", id))).containsExactly("a-idle");
        assertThat(labels(Map.of("kind", "key-pair", "unusedDays", "7"))).containsExactly("a-idle");
        assertThat(labels(Map.of("usage", "decrypt", "keyType", "aes"))).containsExactly("C-secret");
        assertThat(labels(Map.of(
                        "cursor", keys.list(Map.of("limit", "2")).path("next").asText())))
                .containsExactly("C-secret");
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_LIST, "", Map.of("sort", "size"))))
                .contains("last-used");
    }

    @Test
    void reportsAKeyAsDeactivatedAfterItsEndDate() {
        String key = keys.generate("ec", "old");
        Attributes expired = Attributes.builder()
                .put(AttributeType.END_DATE, Octets.wrap("20200131".getBytes(StandardCharsets.US_ASCII)))
                .build();
        keys.as(
                "web",
                1,
                session -> new HsmRequest.SetAttributes(
                        session, new ObjectHandle(Long.parseLong(key)), Template.of(expired)));
        keys.sign("web", key, Mechanism.ECDSA, 1);

        JsonNode entry = keys.list(Map.of("state", "expired")).at("/keys/0");

        assertThat(entry.path("validUntil").asText()).isEqualTo("2020-01-31");
        assertThat(entry.path("uses").asLong()).isZero();
    }

    @Test
    void generatesKeysWithExactlyTheChosenUsage() {
        String key = KeyFixture.done(keys.call(
                        AdminOperation.KEY_GENERATE, "", Map.of("type", "ec", "label", "ecdh", "usage", "derive")))
                .path("key")
                .asText();

        assertThat(keys.show(key).at("/key/usages"))
                .extracting(JsonNode::asText)
                .containsExactly("derive");
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_CSR, key, Map.of("subject", "CN=a"))))
                .contains("may sign");
        assertThat(KeyFixture.refusal(keys.call(
                        AdminOperation.KEY_GENERATE, "", Map.of("type", "ec", "label", "x", "usage", "wrap"))))
                .contains("sign, derive");
    }

    @Test
    void refusesMalformedSubjectsAndNames() {
        String key = keys.generate("ec", "tls");

        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_CSR, key, Map.of("subject", "example"))))
                .contains("distinguished name");
        for (String name : List.of("1.2.3", "999.1.1.1", "a..b", "ü.example", "a:b")) {
            assertThat(KeyFixture.refusal(
                            keys.call(AdminOperation.KEY_CSR, key, Map.of("subject", "CN=a", "names", name))))
                    .contains("is not a DNS name");
        }
        assertThat(KeyFixture.refusal(
                        keys.call(AdminOperation.KEY_CSR, key, Map.of("subject", "CN=a", "names", "a ".repeat(101)))))
                .contains("100 names");
    }

    @Test
    void leavesNothingBehindWhenAnImportFails() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        String key = PemText.of(
                "PRIVATE KEY", generator.generateKeyPair().getPrivate().getEncoded());
        String other =
                PemText.of("PUBLIC KEY", generator.generateKeyPair().getPublic().getEncoded());

        assertThat(refusedImport(key + other)).contains("belongs to another private key");
        assertThat(refusedImport(key + key)).contains("only one key");
        assertThat(refusedImport("text")).contains("no key or certificate");
        assertThat(refusedImport(key.substring(0, 60))).contains("no END line");
        assertThat(refusedImport(key.replace("PRIVATE", "ENCRYPTED PRIVATE")))
                .startsWith("The file cannot be imported");
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", key))))
                .contains("needs a label");
        assertThat(labels(Map.of())).isEmpty();

        KeyFixture.done(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", key, "label", "first")));
        assertThat(refusedImport(key)).contains("already has this key", "first");
        assertThat(labels(Map.of())).containsExactly("first");
    }

    @Test
    void refusesEveryTruncatedKeyWithoutAnInternalError() throws GeneralSecurityException {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        Map.of(
                        "PRIVATE KEY",
                        pair.getPrivate().getEncoded(),
                        "PUBLIC KEY",
                        pair.getPublic().getEncoded(),
                        "CERTIFICATE",
                        pair.getPublic().getEncoded())
                .forEach((label, encoded) -> IntStream.range(0, encoded.length / 8)
                        .forEach(step -> assertThat(refusedImport(PemText.of(label, Arrays.copyOf(encoded, 8 * step))))
                                .startsWith("The file cannot be imported")));
    }

    @Test
    @Tag("long")
    void listsALargeTokenOldestFirstAndStillFindsTheNewest() {
        Attributes data = Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, true)
                .build();
        keys.as("loader", KeyService.MAX_LISTED, session -> new HsmRequest.CreateObject(session, Template.of(data)));
        Map<String, String> search = Map.of("search", "newest");
        // On a busy machine, any single scan can run out of time, and then has no total either.
        await().atMost(Duration.ofMinutes(1)).until(() -> keys.list(search).has("total"));
        keys.generate("aes", "newest");

        JsonNode page = keys.list(search);
        assertThat(page.has("total")).isFalse();
        for (int pages = 1; page.path("keys").isEmpty() && page.has("next"); pages++) {
            assertThat(pages).as("pages without a match").isLessThan(100);
            page = keys.list(
                    Map.of("search", "newest", "cursor", page.path("next").asText()));
        }
        assertThat(page.findValuesAsText("label")).containsExactly("newest");
        assertThat(keys.list(Map.of()).has("total")).isFalse();
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_LIST, "", Map.of("sort", "uses"))))
                .contains("too many keys to sort");
        assertThat(labels(Map.of("label", "newest"))).containsExactly("newest");
    }

    @Test
    void pagesOldestFirstThroughFiltersAndFindsAWholeLabel() {
        List.of("z", "y", "x").forEach(name -> {
            keys.generate("ec", name);
            keys.generate("aes", name + "-data");
        });

        JsonNode first = keys.list(Map.of("sort", "handle", "keyType", "aes", "limit", "2"));
        JsonNode second =
                keys.list(Map.of("keyType", "aes", "cursor", first.path("next").asText()));

        assertThat(first.findValuesAsText("label")).containsExactly("z-data", "y-data");
        assertThat(second.findValuesAsText("label")).containsExactly("x-data");
        assertThat(second.has("next")).isFalse();
        assertThat(labels(Map.of("label", "y"))).containsExactly("y");
    }

    private String refusedImport(String pem) {
        return KeyFixture.refusal(keys.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", pem, "label", "imported")));
    }

    private JsonNode usage() {
        return KeyFixture.done(keys.call(AdminOperation.USAGE_SHOW, "", Map.of()));
    }

    private List<String> labels(Map<String, String> query) {
        return keys.list(query).findValuesAsText("label");
    }
}
