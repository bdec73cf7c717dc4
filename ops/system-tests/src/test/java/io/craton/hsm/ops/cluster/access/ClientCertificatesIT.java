package io.craton.hsm.ops.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Renews the certificates of operators and applications without their CAs, and replaces these CAs, on a running node. */
@Tag("full")
@Tag("own-node")
class ClientCertificatesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final TestCluster CLUSTER = TestCluster.up(1);
    private static final Path HOME = CLUSTER.home();

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    @Test
    void anOperatorRenewsWithoutTheCaAndIsListedUntilRevoked() throws IOException {
        CLUSTER.makeOperator("alice", "auditors");
        Path key = HOME.resolve("operators/operators.key");
        Path offline = Files.move(key, HOME.resolve("offline.key"));
        try {
            assertThat(admin("alice", "operator", "certificate", "renew", "--days", "200"))
                    .contains("Renewed the certificate of operator");
            assertThat(admin("alice", "cluster", "certificates", "--clients"))
                    .containsPattern("operator +alice +\\w+ +renewed")
                    .containsPattern("operator +alice +\\w+ +valid");
        } finally {
            Files.move(offline, key);
        }

        admin("demo", "operator", "certificate", "revoke", "alice", "--yes");

        assertThat(CLUSTER.craton("certificate", "list", "--all")).containsPattern("alice .* revoked");
    }

    @Test
    void anApplicationSignsWithACertificateThatNoCaHasIssued() throws IOException {
        Path first = CLUSTER.onboardRemote("shop", "use,create");
        Path enrolled = HOME.resolve("enrolled");

        admin("demo", "application", "certificate", "shop", "--out", enrolled.toString());

        for (String file : List.of("client.conf", "ca.pem")) {
            Files.copy(first.resolve(file), enrolled.resolve(file));
        }
        assertSigns(enrolled, "shop");
        assertThat(admin("demo", "cluster", "certificates", "--clients"))
                .containsPattern("application +shop +\\w+ +valid");
    }

    @Test
    void theOperatorsCaIsReplacedWithoutARestart() throws IOException {
        CLUSTER.makeOperator("left", "auditors");
        CLUSTER.craton("ca", "add", "--operators");
        CLUSTER.craton("operator-certificate", "demo");
        awaitAccepted("demo");
        awaitAccepted("left");

        try (ApiClient open = ApiClient.operator(HOME, "n1", "left")) {
            assertThat(open.get("/api/v1/operator").status()).isEqualTo(200);
            CLUSTER.craton("ca", "drop", "--operators", "--force");
            assertThat(open.get("/api/v1/operator").status()).isEqualTo(401);
        }

        awaitAccepted("demo");
    }

    private static void awaitAccepted(String operator) {
        await().atMost(PATIENCE).ignoreExceptions().until(() -> {
            try (ApiClient api = ApiClient.operator(HOME, "n1", operator)) {
                return api.get("/api/v1/operator").status() == 200;
            }
        });
    }

    private static void assertSigns(Path files, String label) {
        assertThat(CLUSTER.loop(files.resolve("client.conf"), "sign", label, 1).operations())
                .isNotEmpty()
                .allMatch(Operation::succeeded);
    }

    private static String admin(String operator, String... words) {
        Path files = HOME.resolve("operators").resolve(operator);
        Stream<String> program = Stream.of(
                Repository.resolve("bin/craton-admin").toString(),
                "--endpoint=" + CLUSTER.status().getFirst().adminUrl(),
                "--ca=" + HOME.resolve("ca/ca.pem"),
                "--certificate=" + files + ".pem",
                "--private-key=" + files + ".key");
        return CLUSTER.run(
                Map.of(), PATIENCE, Stream.concat(program, Stream.of(words)).toArray(String[]::new));
    }
}
