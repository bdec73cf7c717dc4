package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.Search;
import io.craton.hsm.formats.log.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Reads the audit logs of a cluster's nodes directly from disk. */
public record AuditLogs(TestCluster cluster) {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private Path directory(String node) {
        return cluster.home().resolve(node).resolve("data/audit");
    }

    private List<Path> files() throws IOException {
        return AuditFiles.in(cluster.nodes().stream().map(this::directory).toList());
    }

    /** The successful records of an operation, by any actor. */
    public List<JsonNode> find(String operation) throws IOException {
        return find(operation, null, null);
    }

    private List<JsonNode> find(String operation, @Nullable Integer slot, @Nullable String object) throws IOException {
        List<JsonNode> found = new ArrayList<>();
        new Search(null, null, null, operation, "Success", slot, object, Search.Names.ANY)
                .in(files(), record -> found.add(record.fields()));
        return found;
    }

    /** @param key the handle of a key in the test's token */
    public List<JsonNode> signaturesWith(String key) throws IOException {
        return find("Sign", cluster.slot(), key);
    }

    /** The handles of the private keys that were created in the test's token. */
    public Set<String> keysMade() throws IOException {
        Set<String> made = new TreeSet<>();
        for (JsonNode entry : find("GenerateKeyPair", cluster.slot(), null)) {
            made.add(entry.at("/operation/GenerateKeyPair/private_key").asText());
        }
        return made;
    }

    private List<NoteKey> keys() {
        List<NoteKey> keys = new ArrayList<>();
        try (ApiClient api = ApiClient.demo(cluster.home(), "n2")) {
            api.get("/api/v1/audit/tree")
                    .at("/logs")
                    .forEach(log ->
                            keys.add(NoteKey.parse(log.path("key").asText()).orElseThrow()));
        }
        return keys;
    }

    /** Waits until every log verifies and is anchored in a tree signed by more than one node. */
    public void awaitVerified() {
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> {
            Verification.Result result = new Verification(keys(), _ -> {}).check(files());
            assertThat(result.findings()).isEmpty();
            assertThat(result.logs()).hasSize(3).allMatch(log -> log.anchored() > 0);
            assertThat(result.head().orElseThrow().signers(keys())).hasSizeGreaterThan(1);
        });
    }
}
