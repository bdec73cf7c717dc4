package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.FaultPhases;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.GuideServer;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.ProgramLoad;
import io.craton.hsm.ops.cluster.ProgramLoad.Outcome;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends continuous signing requests to programs set up as in {@code docs/integrate}, while nodes die one by one and
 * then all stop. Requests may fail only without a majority, and the programs must recover on their own.
 */
@Tag("long")
@Timeout(900)
@Tag("own-cluster")
class ProgramsUnderFaultsIT {
    /** A slower request counts as hung. A module call times out after ten seconds, and several calls may queue. */
    private static final Duration REQUEST_DEADLINE = Duration.ofSeconds(40);

    private static final Duration PATIENCE = Duration.ofSeconds(150);

    /** Responses per program and phase. A zone update takes seconds. */
    private static final int ANSWERS = 5;

    /** All four workers must respond. With this many requests, a worker is missed once in 20 000 runs. */
    private static final int ANSWERS_OF_NGINX = 40;

    @TempDir
    static Path root;

    private static TestCluster cluster;
    private static MailServer mail;
    private static ProgramHost host;

    private final FaultPhases phases = new FaultPhases(System::nanoTime);
    private final List<Program> programs = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** @param answers the number of responses to wait for in each phase */
    private record Program(GuideServer server, ProgramLoad load, int answers) {}

    @BeforeAll
    static void prepare() throws IOException {
        ProgramHost.needs("nginx", "stunnel4", "knotd", "kdig", "curl");
        ProgramHost.needsRoot();
        cluster = TestCluster.up(3);
        host = ProgramHost.prepared(cluster, root, "www");
        mail = new MailServer();
    }

    @AfterAll
    static void stop() throws IOException, InterruptedException {
        if (host != null) {
            host.stop();
        }
        if (mail != null) {
            mail.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void programsFailOnlyWithoutAMajorityAndRecoverByThemselves() throws IOException {
        phases.begin("all run");
        GuideServer nginx = GuideServer.nginx(host);
        load("nginx", 3, nginx, "served with a key of the token", ANSWERS_OF_NGINX);
        load("stunnel", 2, GuideServer.stunnel(host, mail.port()), "Verification: OK", ANSWERS);
        load("Java", 1, GuideServer.java(host), "served with a key of the token", ANSWERS);
        GuideServer knot = GuideServer.knot(host);
        awaitAnswer(knot, "RRSIG");
        AtomicInteger changes = new AtomicInteger();
        ProgramLoad zoneChanges =
                new ProgramLoad("Knot DNS", 1, () -> changeZone(knot.guide(), changes.incrementAndGet()));
        programs.add(new Program(knot, zoneChanges, ANSWERS));
        try {
            awaitAnswers();
            killEachNode();
            stopAll(nginx);
        } finally {
            programs.forEach(program -> program.load().close());
            System.out.println(phases.table(programs.stream().map(Program::load).toList()));
        }
        problems.addAll(phases.problems(
                programs.stream().flatMap(program -> program.load().outcomes().stream()), REQUEST_DEADLINE));
        assertThat(problems).isEmpty();
    }

    private void killEachNode() {
        Map<GuideServer, Set<ProcessHandle>> processes = processes();
        assertThat(processes.get(programs.getFirst().server()))
                .as("nginx and its workers")
                .hasSize(5);
        for (String node : cluster.nodes()) {
            phases.begin(node + " killed");
            cluster.craton("kill", node);
            awaitAnswers();
            cluster.craton("start", node);
            cluster.awaitService();
            checkThatThereAreStill(processes);
        }
    }

    /** During the outage nginx starts a worker that has never connected to the cluster. */
    private void stopAll(GuideServer nginx) {
        Map<GuideServer, Set<ProcessHandle>> processes = processes();
        phases.beginWithoutMajority("all stopped");
        cluster.craton("down");
        awaitFailures();
        checkThatThereAreStill(processes);

        phases.beginWithoutMajority("a worker of nginx replaced");
        ProcessHandle worker = nginx.process().children().findFirst().orElseThrow();
        worker.destroyForcibly();
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> !worker.isAlive() && nginx.processes().size() == 5);
        processes = processes();
        awaitFailures();

        cluster.craton("up");
        cluster.awaitService();
        phases.begin("all run again");
        awaitAnswers();
        checkThatThereAreStill(processes);
    }

    /** Loads a server with the check from its documentation page. */
    private void load(String name, int clients, GuideServer server, String answer, int answers) {
        awaitAnswer(server, answer);
        ProgramLoad load = new ProgramLoad(name, clients, () -> check(server.guide(), answer));
        programs.add(new Program(server, load, answers));
    }

    private static void awaitAnswer(GuideServer server, String answer) {
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> check(server.guide(), answer));
    }

    private static void check(Guide guide, String... answer) throws IOException {
        assertThat(guide.follow(Guide.CHECK, REQUEST_DEADLINE)).contains(answer);
    }

    /** Adds a name to the zone, which requires a signature, and queries it. */
    private static void changeZone(Guide guide, int number) throws IOException {
        String name = "www" + number;
        guide.with(" www ", " " + name + " ").follow("Change the zone", REQUEST_DEADLINE);
        check(guide.with("example.org SOA", name + ".example.org A"), "192.0.2.2", "RRSIG");
    }

    /** Waits until every program has completed enough requests in this phase, successfully or not. */
    private void awaitAnswers() {
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(programs)
                        .allSatisfy(program -> assertThat(phases.inCurrent(program.load()))
                                .as("requests to %s, %s", program.load().program(), phases.current())
                                .hasSizeGreaterThanOrEqualTo(program.answers())));
    }

    /** Waits until every program has failed enough requests, which shows that it depends on the cluster. */
    private void awaitFailures() {
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(programs)
                        .allSatisfy(program -> assertThat(phases.inCurrent(program.load()))
                                .as("failures of %s, %s", program.load().program(), phases.current())
                                .filteredOn(Outcome::failed)
                                .hasSizeGreaterThanOrEqualTo(program.answers())));
    }

    private Map<GuideServer, Set<ProcessHandle>> processes() {
        return programs.stream()
                .map(Program::server)
                .collect(Collectors.toMap(server -> server, GuideServer::processes));
    }

    private void checkThatThereAreStill(Map<GuideServer, Set<ProcessHandle>> processes) {
        for (Program program : programs) {
            Set<ProcessHandle> before = processes.get(program.server());
            Set<ProcessHandle> now = program.server().processes();
            if (!now.equals(before)) {
                problems.add(program.load().program() + ", " + phases.current() + ": processes " + before
                        + " have become " + now);
            }
        }
    }
}
