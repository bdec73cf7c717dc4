package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.craton.hsm.ops.cluster.FaultPhases;
import io.craton.hsm.ops.cluster.KmsGuides;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.ProgramLoad;
import io.craton.hsm.ops.cluster.ProgramLoad.Request;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests unmodified clients with three nodes behind HAProxy, set up as in {@code docs/integrate}.
 * All of them then repeat their checks while the token's leader is killed. Programs that are not installed are skipped.
 */
abstract class ClientsBehindHaproxy {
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
    private final FaultPhases phases = new FaultPhases(System::nanoTime);

    @BeforeAll
    static void start() throws IOException {
        ProgramHost.needs("haproxy", "curl");
        cluster = TestCluster.up(3);
        guides = new KmsGuides(cluster, root);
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

    /** One test for each program, made by {@link #follows}. */
    abstract Stream<DynamicTest> programs(TestCluster cluster, KmsGuides guides) throws IOException;

    /** Requests that run beside the checks of the programs. */
    Map<String, Request> furtherChecks(KmsGuides guides) throws IOException {
        return Map.of();
    }

    /** The last test uses the programs that the others have set up. */
    @TestFactory
    Stream<DynamicTest> programsFollowTheirGuidesAndContinueWhenANodeIsKilled() throws IOException {
        return Stream.concat(
                programs(cluster, guides),
                Stream.of(dynamicTest("no check fails while the token's leader is killed", this::killTheLeader)));
    }

    final DynamicTest follows(String program, Callable<Request> setUp) {
        return dynamicTest(program + " works as its guide shows", () -> {
            assumeTrue(SELECTED.matcher(program).find(), "not selected by craton.clients");
            Request check = setUp.call();
            check.send();
            checks.put(program, check);
        });
    }

    private void killTheLeader() throws IOException {
        checks.putAll(furtherChecks(guides));
        assumeTrue(!checks.isEmpty(), "none of the programs is installed");
        phases.begin("all run");
        List<ProgramLoad> loads = checks.entrySet().stream()
                .map(check -> new ProgramLoad(check.getKey(), 1, check.getValue()))
                .toList();
        try {
            awaitChecks(loads, 1);
            String leader = cluster.leader();
            cluster.signal(leader, "KILL");
            phases.begin(leader + " killed");
            awaitChecks(loads, CHECKS);
            assertThat(cluster.leader()).isNotEqualTo(leader);
        } finally {
            loads.forEach(ProgramLoad::close);
            System.out.println(phases.table(loads));
        }
        assertThat(phases.problems(loads.stream().flatMap(load -> load.outcomes().stream()), PATIENCE))
                .isEmpty();
    }

    /** Waits until every program has completed checks that began in this phase, successfully or not. */
    private void awaitChecks(List<ProgramLoad> loads, int count) {
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(loads)
                        .allSatisfy(load -> assertThat(phases.inCurrent(load))
                                .as("checks of %s, %s", load.program(), phases.current())
                                .hasSizeGreaterThanOrEqualTo(count)));
    }
}
