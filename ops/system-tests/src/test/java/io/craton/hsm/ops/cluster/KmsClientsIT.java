package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.craton.hsm.ops.cluster.ProgramLoad.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests unmodified clients of the KMS listener with three nodes behind HAProxy, set up as in {@code docs/integrate}.
 * All of them then repeat their checks while the token's leader is killed. Programs that are not installed are skipped.
 */
@Tag("own-cluster")
@Tag("full")
class KmsClientsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** For each program, after the kill. */
    private static final int CHECKS = 2;

    /** To run some programs only: {@code bin/test -Dcraton.clients=SOPS KmsClientsIT}. */
    private static final Pattern SELECTED = Pattern.compile(System.getProperty("craton.clients", ""));

    @TempDir
    static Path root;

    private static TestCluster cluster;
    private static KmsGuides guides;

    private final Map<String, Request> checks = new LinkedHashMap<>();

    @BeforeAll
    static void start() throws IOException {
        ProgramHost.needs("haproxy", "curl");
        cluster = TestCluster.up(3);
        guides = new KmsGuides(cluster, root);
        guides.startHaproxy();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (guides != null) {
            guides.stop();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Each kill tests the programs that were set up since the previous one. */
    @TestFactory
    List<DynamicTest> programsFollowTheirGuidesAndContinueWhenANodeIsKilled() {
        AzureGuides azure = new AzureGuides(cluster, guides);
        AwsGuides aws = new AwsGuides(guides);
        KmipGuides kmip = new KmipGuides(cluster, guides);
        return List.of(
                follows("vault command", guides::vaultCommand),
                follows("Vault server", guides::vaultServer),
                follows("SOPS", guides::sops),
                follows("cosign", guides::cosign),
                follows("OpenTofu", guides::openTofu),
                follows("hvac", guides::hvac),
                follows("Spring Vault", guides::springVault),
                follows("MariaDB", guides::mariaDb),
                follows("grpcurl", guides::grpcurl),
                follows("curl", guides::curl),
                follows("AWS CLI", aws::commandLine),
                follows("AWS SDK for Python", aws::boto3),
                follows("AWS SDK for Java", aws::java),
                follows("SOPS with AWS", aws::sops),
                follows("cosign with AWS", aws::cosign),
                follows("OpenTofu with AWS", aws::openTofu),
                follows("Vault server with AWS", aws::vaultServer),
                follows("AWS XKS", aws::externalKeyStore),
                follows("Azure SDK for Java", azure::java),
                follows("Azure SDK for JavaScript", azure::javaScript),
                follows("SOPS with Azure", azure::sops),
                follows("cosign with Azure", azure::cosign),
                follows("Vault server with Azure", azure::vaultServer),
                follows("Azure EKM", azure::ekm),
                dynamicTest("no check fails while the token's leader is killed", () -> {
                    checks.putAll(guides.streams().series());
                    String killed = killTheLeader();
                    cluster.start(killed, Map.of());
                    cluster.awaitKmsHealth(killed, 200);
                }),
                // PyKMIP's check has hundreds of requests. Beside all other programs, it would hardly get a processor.
                follows("PyKMIP", kmip::pyKmip),
                follows("MongoDB with KMIP", () -> kmip.mongoDb(false)),
                follows("MongoDB with delegated KMIP", () -> kmip.mongoDb(true)),
                dynamicTest("no check over KMIP fails while the token's leader is killed", this::killTheLeader));
    }

    private DynamicTest follows(String program, Callable<Request> setUp) {
        return dynamicTest(program + " works as its guide shows", () -> {
            assumeTrue(SELECTED.matcher(program).find(), "not selected by craton.clients");
            Request check = setUp.call();
            check.send();
            checks.put(program, check);
        });
    }

    /** Returns the name of the node. */
    private String killTheLeader() {
        FaultPhases phases = new FaultPhases(System::nanoTime);
        phases.begin("all run");
        List<ProgramLoad> loads = checks.entrySet().stream()
                .map(check -> new ProgramLoad(check.getKey(), 1, check.getValue()))
                .toList();
        checks.clear();
        String leader;
        try {
            awaitChecks(phases, loads, 1);
            leader = cluster.leader();
            cluster.signal(leader, "KILL");
            phases.begin(leader + " killed");
            awaitChecks(phases, loads, CHECKS);
            assertThat(cluster.leader()).isNotEqualTo(leader);
        } finally {
            loads.forEach(ProgramLoad::close);
            System.out.println(phases.table(loads));
        }
        assertThat(phases.problems(loads.stream().flatMap(load -> load.outcomes().stream()), PATIENCE))
                .isEmpty();
        return leader;
    }

    /** Waits until every program has completed checks that began in this phase, successfully or not. */
    private static void awaitChecks(FaultPhases phases, List<ProgramLoad> loads, int count) {
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(loads)
                        .allSatisfy(load -> assertThat(phases.inCurrent(load))
                                .as("checks of %s, %s", load.program(), phases.current())
                                .hasSizeGreaterThanOrEqualTo(count)));
    }
}
