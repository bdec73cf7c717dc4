package io.craton.hsm.ops.cluster.failover;

import static io.craton.hsm.ops.cluster.JmxClients.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ApiClient.Reply;
import io.craton.hsm.ops.cluster.AuditLogs;
import io.craton.hsm.ops.cluster.ClientCommand;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.JmxClients;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.management.Notification;
import javax.management.remote.JMXConnector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills and restarts a node that leads a token's group, and checks the effect on applications, operators and
 * monitoring. The tests run in order: while the node is down, its restart, then the resulting state.
 */
@Tag("faults")
@Timeout(500)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
class KilledNodeIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    /** The preferred leader of the token's group. */
    private static final String VICTIM = "n2";

    /** Longer than the whole test; the test stops the applications. */
    private static final int LOOP_SECONDS = 300;

    private static final int WHILE_IT_IS_DOWN = 1;
    private static final int START = 2;
    private static final int AFTERWARDS = 3;

    private static TestCluster cluster;
    private static ConsoleBrowser browser;
    private static BrowserContext operator;
    private static Page dashboard;
    private static ApiClient api;
    private static JMXConnector connector;
    private static final Queue<Notification> TOLD = new ConcurrentLinkedQueue<>();

    /** An operator's sign-in, created at the node that is killed. */
    private static String signIn;

    private static LoopClient generator;

    /** Two applications that connect over TLS. The second is configured with only the node that is killed. */
    private static Application everywhere;

    private static Application narrow;

    private static long pid;

    /** @param before the number of signatures when the node was killed */
    private record Application(LoopClient signer, int before) {
        private static Application start(Path configuration, String name) {
            LoopClient signer = cluster.loop(configuration, "sign", name, LOOP_SECONDS);
            await().atMost(SOON).until(() -> signer.linesSoFar().size() > 3);
            return new Application(signer, signer.linesSoFar().size());
        }

        private List<Operation> signatures() {
            signer.stop();
            return signer.operations();
        }
    }

    @BeforeAll
    static void killANode() throws Exception {
        cluster = TestCluster.shared();
        cluster.lead(VICTIM);
        browser = new ConsoleBrowser(cluster);
        operator = browser.operator("n1");
        dashboard = browser.signIn(operator, "n1");
        ConsoleBrowser.seen(dashboard.getByText("One more node may fail."));
        api = ApiClient.demo(cluster.home(), "n1");
        connector = new JmxClients(cluster.home()).connect("n1", "demo");
        connector
                .getMBeanServerConnection()
                .addNotificationListener(name("type=Cluster"), (notification, _) -> TOLD.add(notification), null, null);
        signIn = cluster.signIn(VICTIM);
        generator = cluster.loop(cluster.preferring(VICTIM), "generate", "audited", LOOP_SECONDS);
        everywhere = Application.start(remoteConfiguration("web", 3), "over-tls");
        narrow = Application.start(remoteConfiguration("narrow", 1), "narrow");
        await().atMost(SOON).until(() -> generator.linesSoFar().size() > 5);
        pid = cluster.pid(VICTIM);
        cluster.craton("kill", VICTIM);
    }

    @AfterAll
    static void repair() throws IOException {
        Stream.of(generator, everywhere == null ? null : everywhere.signer(), narrow == null ? null : narrow.signer())
                .filter(client -> client != null)
                .forEach(LoopClient::kill);
        if (connector != null) {
            connector.close();
        }
        if (api != null) {
            api.close();
        }
        if (browser != null) {
            browser.close();
        }
        cluster.repair();
    }

    /**
     * The configuration from {@code application onboard}, limited to the given number of gateways, with the
     * node that is killed first.
     */
    private static Path remoteConfiguration(String application, int gateways) throws IOException {
        Path files = cluster.onboardRemote(application, "use,create,destroy");
        List<String> lines = Files.readAllLines(files.resolve("client.conf"));
        List<String> all =
                lines.stream().filter(line -> line.startsWith("socket = ")).toList();
        assertThat(all).hasSize(3).allMatch(line -> line.startsWith("socket = tls://"));
        String first = "socket = "
                + NodeConf.read(cluster.home().resolve(VICTIM).resolve("node.conf"))
                        .gatewayUrl()
                        .orElseThrow();
        assertThat(all).contains(first);
        Stream<String> inOrder = Stream.concat(Stream.of(first), all.stream().filter(line -> !line.equals(first)))
                .limit(gateways);
        return Files.write(
                files.resolve("chosen.conf"),
                Stream.concat(inOrder, lines.stream().filter(line -> !line.startsWith("socket = ")))
                        .toList());
    }

    @Test
    @Order(WHILE_IT_IS_DOWN)
    void theConsoleShowsItWithinSeconds() {
        ConsoleBrowser.seen(dashboard.locator("[data-node=" + VICTIM + "]").getByText("unreachable"));
        ConsoleBrowser.seen(dashboard.locator("#tolerance").getByText("The next node failure stops the cluster."));
        alertsOfTheLoss().forEach(ConsoleBrowser::seen);
    }

    /** Other classes leave alerts on the shared cluster, for example about certificates that expire soon. */
    private static Stream<Locator> alertsOfTheLoss() {
        return Stream.of(AlertKind.NO_FAULT_TOLERANCE.title(), AlertKind.NODE_UNREACHABLE.title() + ": " + VICTIM)
                .map(title -> dashboard.locator(".alerts").getByText(title));
    }

    @Test
    @Order(WHILE_IT_IS_DOWN)
    void anAuditorSeesWhoUsedAKeyOnTheOtherNodesAndThatOneIsMissing(@TempDir Path directory) {
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        Path auditor = cluster.home().resolve("operators/auditor");
        String asAuditor = " --certificate " + auditor + ".pem --private-key " + auditor + ".key";
        await().atMost(SOON.multipliedBy(4)).untilAsserted(() -> {
            AdminProgram.Ended search = admin.run("audit search --key over-tls --application web --limit 5");
            assertThat(search.out()).contains("127.0.0.1", "Sign").doesNotContain(" " + VICTIM + " ");
            AdminProgram.Ended usage = admin.run("key usage over-tls --since 15m --verify" + asAuditor);
            assertThat(usage.out())
                    .as(usage.err())
                    .containsPattern("web +Sign +[1-9].* 127.0.0.1")
                    .contains("Verified: ");
            assertThat(List.of(search, usage)).allSatisfy(ended -> {
                assertThat(ended.err()).contains("Node " + VICTIM + " did not answer");
                assertThat(ended.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
            });
        });
    }

    @Test
    @Order(WHILE_IT_IS_DOWN)
    void theApiReportsItAndThatNoFurtherOneMayFail() {
        await().atMost(SOON).untilAsserted(() -> {
            Reply reply = api.get("/api/v1/cluster");
            assertThat(reply.at("/failureTolerance/words").asText())
                    .isEqualTo("the next node failure stops the cluster");
            JsonNode lost = StreamSupport.stream(reply.at("/nodes").spliterator(), false)
                    .filter(each -> each.get("name").asText().equals(VICTIM))
                    .findFirst()
                    .orElseThrow();
            assertThat(lost.get("answers").asBoolean()).isFalse();
            assertThat(lost.get("lastContact").asText()).startsWith("20");
        });
        assertThat(api.put("/api/v1/nodes/n3/drain", "{\"draining\":true}").status())
                .as("too few would be left to lead")
                .isEqualTo(409);
    }

    @Test
    @Order(WHILE_IT_IS_DOWN)
    void listenersAreNotifiedOfTheLossAndOfTheNewLeader() {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(TOLD)
                        .anySatisfy(it -> {
                            assertThat(it.getType()).isEqualTo("craton.leader.changed");
                            assertThat(it.getUserData()).isEqualTo(TestCluster.TOKEN_GROUP);
                            assertThat(it.getMessage()).endsWith("replacing " + VICTIM);
                        })
                        .anySatisfy(it ->
                                assertThat(it.getType()).isEqualTo("craton.alert.started.warning.node-unreachable")));
    }

    @Test
    @Order(WHILE_IT_IS_DOWN)
    void theStatusShowsIt() {
        assertThat(cluster.craton("status")).containsPattern(VICTIM + " .*down");
        assertThat(cluster.status())
                .filteredOn(node -> !node.serving())
                .extracting(NodeReport::name)
                .contains(VICTIM);
    }

    @Test
    @Order(WHILE_IT_IS_DOWN)
    void aSignInOutlivesTheNodeItBeganAtUntilAnOfficerEndsItForAll() {
        try (ApiClient first = ApiClient.anonymous(cluster.home(), "n1");
                ApiClient third = ApiClient.anonymous(cluster.home(), "n3")) {
            for (ApiClient node : List.of(first, third)) {
                Reply who = node.get("/api/v1/operator", "Authorization", "Bearer " + signIn);
                assertThat(who.at("/name").asText()).as(who.body()).isEqualTo("break-glass");
            }
            Reply listed = api.get("/api/v1/operators");
            assertThat(listed.at("/operators"))
                    .filteredOn(each -> each.path("name").asText().equals("break-glass"))
                    .singleElement()
                    .satisfies(each ->
                            assertThat(each.at("/sessions/0/source").asText()).isEqualTo("127.0.0.1"));
            assertThat(listed.body()).doesNotContain(signIn);
            String whom = "{\"provider\":\"local\",\"name\":\"break-glass\"}";
            Reply ended = api.post("/api/v1/operators/end-sessions", whom);
            assertThat(ended.at("/changed").asBoolean()).as(ended.body()).isTrue();
            assertThat(third.get("/api/v1/operator", "Authorization", "Bearer " + signIn)
                            .status())
                    .isEqualTo(401);
            assertThat(api.post("/api/v1/operators/end-sessions", whom)
                            .at("/changed")
                            .asBoolean())
                    .isFalse();
            assertThat(first.get("/api/v1/operators").status()).isEqualTo(401);
        }
    }

    @Test
    @Order(WHILE_IT_IS_DOWN)
    void anApplicationThatStartsNowCreatesAKey() throws IOException {
        ClientCommand.pkcs11Tool(cluster, "--keypairgen", "--key-type", "EC:prime256v1", "--label", "meanwhile")
                .run();
    }

    @Test
    @Order(START)
    void itStartsAgainAndServes() {
        cluster.craton("start", VICTIM);

        assertThat(cluster.pid(VICTIM)).isPositive().isNotEqualTo(pid);
        await().atMost(SOON).untilAsserted(() -> assertThat(cluster.status()).allMatch(NodeReport::serving));
        ConsoleBrowser.seen(dashboard.getByText("One more node may fail."));
        alertsOfTheLoss().forEach(ConsoleBrowser::gone);
        ConsoleBrowser.seen(dashboard.getByText(Pattern.compile("No active alerts|alerts? (is|are) active")));
    }

    @Test
    @Order(AFTERWARDS)
    void noSignatureOverTlsFailed() {
        assertThat(everywhere.signatures())
                .hasSizeGreaterThan(everywhere.before())
                .allMatch(Operation::succeeded, "succeeded");
        assertThat(cluster.log(VICTIM)).contains("with TLS");
    }

    @Test
    @Order(AFTERWARDS)
    void anApplicationContinuedOnNodesMissingFromItsConfiguration() {
        assertThat(narrow.signatures())
                .hasSizeGreaterThan(narrow.before() + 3)
                .allMatch(Operation::succeeded, "succeeded");
    }

    @Test
    @Order(AFTERWARDS)
    void noAcknowledgedKeyIsWithoutARecord() throws IOException {
        generator.stop();
        List<Operation> acknowledged = generator.operations();
        assertThat(acknowledged).hasSizeGreaterThan(10).allMatch(Operation::succeeded);

        AuditLogs logs = new AuditLogs(cluster);
        assertThat(logs.keysMade())
                .containsAll(acknowledged.stream().map(Operation::detail).toList());
        assertThat(logs.find("StartNode")).hasSizeGreaterThanOrEqualTo(4);
        logs.awaitVerified();
    }
}
