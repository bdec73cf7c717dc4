package io.craton.hsm.ops.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.api.token.TokenHeaders;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ApiClient.Reply;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient.Version;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** The administration API of a cluster of three processes, over TLS with the demo operator's certificate. */
@Tag("cluster")
@Timeout(240)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AdminApiIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String SO_PIN = "officer-7731";
    private static final String USER_PIN = "user-4410";

    private static TestCluster cluster;
    private static ApiClient api;

    private static final String API = "/api/v1/tokens/api";
    private static final String PIN = TokenHeaders.USER_PIN;

    /** The slot in which the test creates its token. */
    private static String slot;

    @BeforeAll
    static void start() {
        cluster = TestCluster.shared().withOwnToken("many-objects");
        slot = "/api/v1/tokens/slot:" + cluster.takeSlot();
        api = ApiClient.demo(cluster.home(), "n1");
    }

    @AfterAll
    static void stop() {
        if (api != null) {
            api.close();
        }
    }

    @Test
    @Order(1)
    void showsEveryNodeFromAnyNode() {
        for (String node : cluster.nodes()) {
            try (ApiClient here = ApiClient.demo(cluster.home(), node)) {
                Reply reply = allAnswer(here);
                assertThat(reply.status()).isEqualTo(200);
                assertThat(reply.response().version()).isEqualTo(Version.HTTP_2);
                assertThat(reply.at("/answeredBy").asText()).isEqualTo(node);
                assertThat(reply.at("/failureTolerance/words").asText()).isEqualTo("one more node may fail");
                assertThat(reply.at("/nodes")).hasSize(3).allSatisfy(each -> {
                    assertThat(each.get("answers").asBoolean()).isTrue();
                    assertThat(each.at("/certificates/0/notAfter").asText()).startsWith("20");
                });
            }
        }
    }

    /** Nodes poll each other every few seconds, and leadership moves to the preferred nodes soon after start-up. */
    private static Reply allAnswer(ApiClient api) {
        return await().atMost(SOON)
                .until(
                        () -> api.get("/api/v1/cluster"),
                        reply -> reply.at("/failureTolerance/words").asText().equals("one more node may fail")
                                && StreamSupport.stream(reply.at("/nodes").spliterator(), false)
                                        .allMatch(each -> each.path("answers").asBoolean()));
    }

    @Test
    @Order(2)
    void requiresACertificateExceptForHealthMetricsAndOpenApi() {
        try (ApiClient anonymous = ApiClient.anonymous(cluster.home(), "n2")) {
            Reply refused = anonymous.get("/api/v1/cluster");
            assertThat(refused.status()).isEqualTo(401);
            assertThat(refused.at("/type").asText()).isEqualTo("urn:craton-hsm:problem:not-signed-in");
            for (String check : List.of("live", "ready", "quorum", "self-test", "sealed", "safe-to-stop")) {
                await(check)
                        .atMost(SOON)
                        .until(() -> anonymous.get("/health/" + check).status() == 200);
            }
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(anonymous.get("/metrics").body())
                            .contains("craton_cluster_failure_tolerance 1", "craton_peer_reachable{id=\"n3\"} 1"));
            assertThat(anonymous.get("/api/v1/openapi.json").at("/openapi").asText())
                    .isEqualTo("3.1.0");
        }
    }

    /** The first node to start created the account. A sign-in on one node is valid on all. */
    @Test
    @Order(2)
    void signsInByPasswordOnOneNodeForAllAndOutAgain() {
        String password = cluster.breakGlassPassword();

        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(cluster.home().resolve(node).resolve("data"))
                        .isDirectoryNotContaining("glob:**break-glass*"));
        try (ApiClient first = ApiClient.anonymous(cluster.home(), "n1");
                ApiClient second = ApiClient.anonymous(cluster.home(), "n2");
                ApiClient third = ApiClient.anonymous(cluster.home(), "n3")) {
            assertThat(first.get("/api/v1/providers").at("/providers"))
                    .extracting(JsonNode::asText)
                    .contains("local");
            Reply wrong = first.post("/api/v1/sign-in", entered("wrong"));
            assertThat(wrong.status()).isEqualTo(401);
            assertThat(wrong.at("/detail").asText()).startsWith("Sign-in failed.");

            Reply signedIn = first.post("/api/v1/sign-in", entered(password));
            assertThat(signedIn.at("/state").asText()).as(signedIn.body()).isEqualTo("signed-in");
            String token = signedIn.at("/token").asText();
            Reply who = second.get("/api/v1/operator", "Authorization", "Bearer " + token);
            assertThat(who.at("/name").asText()).as(who.body()).isEqualTo("break-glass");
            assertThat(who.at("/roles")).hasSize(2);
            assertThat(third.get("/api/v1/cluster", "Authorization", "Bearer " + token)
                            .status())
                    .isEqualTo(200);
            assertThat(third.get("/api/v1/cluster", "Authorization", "Bearer nonsense")
                            .status())
                    .isEqualTo(401);

            assertDone(third.post("/api/v1/sign-out", "{\"token\":\"" + token + "\"}"));
            assertThat(first.get("/api/v1/operator", "Authorization", "Bearer " + token)
                            .status())
                    .isEqualTo(401);
        }
    }

    private static String entered(String password) {
        return "{\"provider\":\"local\",\"name\":\"break-glass\",\"password\":\"" + password + "\"}";
    }

    @Test
    @Order(3)
    void initialisesATokenCreatesKeysAndPagesThroughThem() {
        assertDone(api.post(slot + "/init", "{\"label\":\"api\",\"soPin\":\"" + SO_PIN + "\"}"));
        assertDone(api.put(slot + "/user-pin", "{\"soPin\":\"" + SO_PIN + "\",\"newPin\":\"" + USER_PIN + "\"}"));
        assertThat(api.get(slot).at("/token/label").asText()).isEqualTo("api");
        assertThat(api.get("/api/v1/tokens").at("/slots").findValuesAsText("label"))
                .contains("api");

        Reply wrong = api.get(API + "/keys", PIN, "not%20the pin");
        assertThat(wrong.status()).isEqualTo(422);
        assertThat(wrong.at("/fault").asText()).isEqualTo("PIN_INCORRECT");

        assertThat(api.get(API + "/keys").at("/reason").asText()).isEqualTo("pin-required");
        assertThat(api.get(API + "/keys", PIN, "100%").status()).isEqualTo(400);

        for (int i = 0; i < 5; i++) {
            Reply made = api.post(
                    API + "/keys",
                    "{\"type\":\"ec\",\"label\":\"Key " + i + "\",\"id\":\"0" + i + "\"}",
                    PIN,
                    USER_PIN);
            assertThat(made.status()).as(made.body()).isEqualTo(200);
        }
        List<String> seen = new ArrayList<>();
        String next = "";
        do {
            Reply page = api.get(API + "/objects?limit=3" + (next.isEmpty() ? "" : "&cursor=" + next), PIN, USER_PIN);
            assertThat(page.status()).as(page.body()).isEqualTo(200);
            page.at("/objects").forEach(object -> seen.add(object.get("object").asText()));
            next = page.at("/next").asText();
        } while (!next.isEmpty());
        assertThat(seen).hasSize(10).doesNotHaveDuplicates();

        Reply found = api.get(API + "/objects?labelPart=KEY%203&objectClass=private-key", PIN, USER_PIN);
        assertThat(found.at("/objects")).hasSize(1);
        String object = found.at("/objects/0/object").asText();
        assertThat(api.get(API + "/objects/" + object, PIN, USER_PIN)
                        .at("/extractable")
                        .asBoolean())
                .isFalse();
        assertDone(api.delete(API + "/objects/" + object, PIN, USER_PIN));
        assertThat(api.get(API + "/objects/" + object, PIN, USER_PIN).status()).isEqualTo(404);

        assertThat(api.get(API + "/objects?limit=1000", TokenHeaders.PUBLIC_ONLY, "true")
                        .at("/objects"))
                .as("without a PIN public keys alone are seen")
                .hasSize(5);
        assertThat(api.get(slot + "/sessions").at("/sessions")).isEmpty();
    }

    @Test
    @Order(4)
    void evictsAnApplicationThatHoldsASession() {
        String token = "/api/v1/tokens/" + cluster.token();
        LoopClient loop = cluster.loop(cluster.preferring("n1"), "sign", "held", 60);
        try (ApiClient elsewhere = ApiClient.demo(cluster.home(), "n3")) {
            JsonNode process = await().atMost(Duration.ofMinutes(1))
                    .until(
                            () -> elsewhere.get(token + "/applications").at("/applications/0"),
                            found -> found.path("login").asText().equals("user") && found.has("name"));
            String id = process.path("application").asText();
            String name = process.path("name").asText();
            assertThat(api.get(token + "/sessions?application=" + id).at("/sessions"))
                    .hasSize(1);

            assertDone(elsewhere.delete(token + "/applications/" + name.replace(" ", "%20")));

            assertThat(elsewhere
                            .get("/api/v1/audit/records?operation=application.evict")
                            .at("/records/0/line")
                            .asText())
                    .contains("\"name\":\"" + name + "\"", "\"processes\":1", "\"token\":\"" + cluster.token());
        } finally {
            loop.kill();
        }
    }

    @Test
    @Order(5)
    void executesARepeatedRequestOnce() {

        String body = "{\"type\":\"aes\",\"label\":\"once\"}";
        Reply first = api.post(API + "/keys", body, "Idempotency-Key", "it-1", PIN, USER_PIN);
        Reply again = api.post(API + "/keys", body, "Idempotency-Key", "it-1", PIN, USER_PIN);

        assertThat(again.body()).isEqualTo(first.body());
        assertThat(api.get(API + "/objects?label=once", PIN, USER_PIN).at("/objects"))
                .hasSize(1);
    }

    /** 12 000 objects with {@code -Dcraton.long=true}, which fit into the smallest heap. */
    @Test
    @Order(5)
    @Tag("full")
    void pagesThroughMoreObjectsThanAnAnswerHolds() {
        int objects = Boolean.getBoolean("craton.long") ? 12_000 : 2_500;
        cluster.run(
                Map.of("CRATON_HSM_CONFIG", cluster.clientConfiguration("n1").toString()),
                Duration.ofMinutes(15),
                cluster.module().resolveSibling("craton-load").toString(),
                cluster.module().toString(),
                cluster.token(),
                cluster.pinFile().toString(),
                "fill",
                String.valueOf(objects));
        try (ApiClient elsewhere = ApiClient.demo(cluster.home(), "n3")) {
            Set<String> seen = new HashSet<>();
            String next = "";
            int pages = 0;
            do {
                Reply page = elsewhere.get(
                        "/api/v1/tokens/" + cluster.token() + "/objects?objectClass=secret-key&limit=1000"
                                + (next.isEmpty() ? "" : "&cursor=" + next),
                        PIN,
                        demoPin());
                assertThat(page.status()).as(page.body()).isEqualTo(200);
                assertThat(page.at("/objects").size()).isBetween(1, 1_000);
                page.at("/objects")
                        .forEach(object -> assertThat(
                                        seen.add(object.get("object").asText()))
                                .isTrue());
                next = page.at("/next").asText();
                pages++;
            } while (!next.isEmpty());
            assertThat(seen).hasSize(objects);
            assertThat(pages).isBetween(objects / 1_000, objects / 1_000 + 1);
        }
    }

    private static String demoPin() {
        try {
            return Files.readString(cluster.pinFile()).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void followsTheAuditLogWithoutGapsOrRepetitions() throws IOException {
        String follow = "/api/v1/audit/following?operation=key.generate&token=" + cluster.token();
        long start = api.get("/api/v1/audit/records?limit=1")
                .at("/records/0/sequence")
                .asLong();
        String pin = Files.readString(cluster.pinFile()).strip();
        for (String label : List.of("followed-1", "followed-2")) {
            assertDone(api.post(
                    "/api/v1/tokens/" + cluster.token() + "/keys",
                    "{\"type\":\"aes\",\"label\":\"" + label + "\"}",
                    PIN,
                    pin));
            Reply page = api.get(follow + "&after=" + start);

            assertThat(page.at("/records")).singleElement().asString().contains(label);
            start = page.at("/after").asLong();
        }
        assertThat(api.get(follow + "&after=" + Long.MAX_VALUE).status()).isEqualTo(409);
        assertThat(api.get("/api/v1/audit/following?operation=audit.follow").status())
                .isEqualTo(400);
    }

    private static void assertDone(Reply reply) {
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    }
}
