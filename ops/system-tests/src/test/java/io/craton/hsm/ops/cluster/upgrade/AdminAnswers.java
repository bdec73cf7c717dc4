package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** What the craton-admin of 1.0.0 prints as JSON about everything in the cluster. Scripts rely on it. */
final class AdminAnswers {
    /** Text for people, what grows with each release, what moves with the clock, and statistics, which are saved late. */
    private static final Set<String> CHANGING = Set.of(
            "words",
            "meaning",
            "hints",
            "title",
            "contents",
            "permissions",
            "day",
            "next",
            "completed",
            "uses",
            "days",
            "lastUsedAt",
            "lastUsedBy",
            "recentUsers");

    /** In the list of tokens, these count who is connected now. */
    private static final Set<String> CONNECTED = Set.of("applications", "sessions", "readWriteSessions", "logins");

    /** An answer leaves out labels and keys while a token is slow to respond, as after a start. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final List<String> OF_CLUSTER = List.of(
            "token list",
            "token show --token attended",
            "application list",
            "application show shop",
            "application show remote",
            "application show job",
            "application jwt-issuer list",
            "operator roles",
            "operator certificate list",
            "operator policy",
            "approval rules",
            "approval list",
            "attest status",
            "backup schedule",
            "cluster key status");

    private static final Set<String> SETTINGS = Set.of("kms-secret-defaults", "kms-disable-upsert");
    private static final Set<String> NO_OBJECTS = Set.of("kms-secret-defaults", "kms-disable-upsert", "orders");

    private final Map<String, JsonNode> answers = new LinkedHashMap<>();
    private final String token;

    AdminAnswers(OldCluster cluster, OldAdmin admin) throws IOException {
        this.token = cluster.nodes().token();
        List<String> commands = new ArrayList<>(OF_CLUSTER);
        Stream.of("key list --all", "key list --all --objects", "key limit show limited", "key limit show exhausted")
                .forEach(command -> commands.add(command + cluster.inToken()));
        Stream.of(
                        "suspended",
                        "compromised",
                        "on-approval",
                        "scheduled",
                        "doomed",
                        "staged",
                        "tagged",
                        "certified",
                        "transit",
                        "p11-copy")
                .flatMap(key -> Stream.of("key show " + key, "key versions " + key))
                .forEach(command -> commands.add(command + cluster.inToken()));
        for (String command : commands) {
            AtomicReference<JsonNode> last = new AtomicReference<>(admin.json(command));
            eventually().untilAsserted(() -> {
                JsonNode again = admin.json(command);
                assertThat(AnswerChanges.between(last.getAndSet(again), again, ignored(command)))
                        .as(command)
                        .isEmpty();
            });
            answers.put(command, last.get());
        }
    }

    interface Program {
        JsonNode json(String command) throws IOException;
    }

    /** Asks again, and fails with each value that was lost or changed. */
    void assertSameFrom(Program admin) {
        assertFrom(admin, (_, before) -> before);
    }

    /** The same after the upgrade, which changes what the changelog announces. */
    void assertUpgradedFrom(Program admin) {
        assertFrom(command -> withoutValueless(admin.json(command)), this::expected);
    }

    private void assertFrom(Program admin, BiFunction<String, JsonNode, JsonNode> expected) {
        assertAll(answers.entrySet().stream()
                .map(answer -> () -> eventually()
                        .untilAsserted(() -> assertThat(AnswerChanges.between(
                                        expected.apply(answer.getKey(), answer.getValue()),
                                        admin.json(answer.getKey()),
                                        ignored(answer.getKey())))
                                .as(answer.getKey())
                                .isEmpty())));
    }

    /** A key whose deletion is scheduled is restricted now, and what stood for something else is no object. */
    private JsonNode expected(String command, JsonNode before) {
        JsonNode answer = withoutValueless(before.deepCopy());
        Set<String> gone = command.contains("--objects") ? NO_OBJECTS : SETTINGS;
        removeRows(answer, row -> gone.contains(row.path("label").asText()));
        answer.findParents("privateObjects").stream()
                .filter(it -> it.path("label").asText().equals(token))
                .forEach(it -> Stream.of("objects", "privateObjects")
                        .forEach(count ->
                                ((ObjectNode) it).put(count, it.path(count).asInt() - SETTINGS.size())));
        answer.findParents("state").stream()
                .filter(it -> command.contains(" doomed ") || it.hasNonNull("deletionAt"))
                .filter(it -> it.path("state").asText().equals("active") && !command.contains("--objects"))
                .forEach(it -> ((ObjectNode) it).put("state", "restricted"));
        return answer;
    }

    /** {@link ValuelessContent} compares these through their own APIs. */
    private static JsonNode withoutValueless(JsonNode answer) {
        removeRows(answer, row -> {
            String label = row.path("label").asText();
            return row.path("kind").asText().equals("pending-import")
                    || label.endsWith(".import")
                    || (label.startsWith(ValuelessContent.FOLDER) && !label.endsWith(".v1"));
        });
        return answer;
    }

    private static void removeRows(JsonNode list, Predicate<JsonNode> isRemoved) {
        for (JsonNode rows : List.of(list, list.path("keys"), list.path("objects"))) {
            if (rows instanceof ArrayNode array) {
                int before = array.size();
                array.removeIf(isRemoved);
                if (list.path("total").isInt()) {
                    ((ObjectNode) list).put("total", list.path("total").asInt() - before + array.size());
                }
            }
        }
    }

    private static Set<String> ignored(String command) {
        return command.startsWith("token ")
                ? Stream.concat(CHANGING.stream(), CONNECTED.stream()).collect(Collectors.toSet())
                : CHANGING;
    }

    private static ConditionFactory eventually() {
        return await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .pollInSameThread();
    }
}
