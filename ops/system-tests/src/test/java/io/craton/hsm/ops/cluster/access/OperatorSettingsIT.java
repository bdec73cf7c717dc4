package io.craton.hsm.ops.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.craton.hsm.auth.TestPki;
import io.craton.hsm.auth.ldap.Ldif;
import io.craton.hsm.auth.ldap.Slapd;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ApiClient.Reply;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.JmxClients;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes providers and roles at one node of a running cluster, and checks the effect at the others. */
@Tag("own-cluster")
@Timeout(400)
class OperatorSettingsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String READERS = " --provider corp --group CN=Readers,ou=groups,dc=example,dc=com";
    private static final String BOB = "{\"provider\":\"corp\",\"name\":\"bob\",\"password\":\"right-bob\"}";

    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static AdminProgram admin;
    private static Slapd slapd;
    private static Path authorities;
    private static String addProvider;

    @BeforeAll
    static void start() throws Exception {
        TestPki pki = new TestPki(directory, "ldap");
        authorities = pki.file("ca.pem");
        slapd = new Slapd(
                directory.resolve("slapd"),
                pki,
                Ldif.directory(0) + Ldif.person("bob", "") + Ldif.group("readers", "uid=bob,ou=people"));
        addProvider =
                "operator provider ldap corp --servers 127.0.0.1:" + slapd.tlsPort() + " --trusted-ca " + authorities
                        + " --account-dn cn=hsm,dc=example,dc=com --people-base ou=people,dc=example,dc=com"
                        + " --object-class inetOrgPerson --groups-base ou=groups,dc=example,dc=com --secret-file ";
        cluster = TestCluster.up(3);
        admin = AdminProgram.demo(cluster, directory);
        await(() -> assertThat(admin.json("operator policy").path("replicated").asBoolean())
                .isTrue());
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
        if (slapd != null) {
            slapd.close();
        }
    }

    private static void await(ThrowingRunnable check) {
        Awaitility.await().atMost(PATIENCE).pollInSameThread().untilAsserted(check);
    }

    private static String secret(String text) throws IOException {
        return Files.writeString(directory.resolve("secret"), text).toString();
    }

    private static void addDirectory() throws IOException {
        admin.doneApproved(cluster, addProvider + secret("service"));
        admin.doneWhenAvailable("operator grant viewer" + READERS);
    }

    private static String signInAsBob(ApiClient node) {
        return Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .pollDelay(Duration.ZERO)
                .until(() -> node.post("/api/v1/sign-in", BOB), reply -> reply.status() == 200)
                .at("/token")
                .asText();
    }

    private static Reply operator(ApiClient node, String token) {
        return node.get("/api/v1/operator", "Authorization", "Bearer " + token);
    }

    @Test
    void aDirectoryIsAddedUsedOnOtherNodesAndRemoved() throws Exception {
        AdminProgram.Ended wrong = admin.run(addProvider + secret("wrong"));
        assertThat(wrong.exitCode()).as(wrong.err()).isEqualTo(ExitCode.FAILED);
        assertThat(wrong.out()).contains("Nothing was saved");
        addDirectory();
        try (ApiClient second = ApiClient.anonymous(cluster.home(), "n2");
                ApiClient third = ApiClient.anonymous(cluster.home(), "n3")) {
            String token = signInAsBob(second);
            assertThat(admin.run("operator provider test corp --user bob").out())
                    .contains("cn=readers", "viewer");
            await(() -> assertThat(operator(third, token).body()).contains("viewer"));
            try (JMXConnector jmx = new JmxClients(cluster.home()).connect("n3", null, "corp/bob", "right-bob")) {
                MBeanServerConnection beans = jmx.getMBeanServerConnection();
                assertThat(beans.getMBeanCount()).isPositive();

                admin.done("operator provider remove corp --yes");

                await(() -> assertThat(operator(third, token).status()).isEqualTo(401));
                await(() -> assertThatThrownBy(beans::getMBeanCount).isInstanceOf(SecurityException.class));
            }
            await(() -> assertThat(operator(second, token).status()).isEqualTo(401));
            assertThat(second.post("/api/v1/sign-in", BOB).status()).isEqualTo(404);
        }
    }

    @Test
    void theBreakGlassAccountEndsALockOut() {
        String officers =
                "{\"provider\":\"certificate\",\"group\":\"ou=administrators\",\"roles\":[\"security-officer\"]}";
        // No certificate has the group ou=security-officers, and no one can approve.
        admin.done("approval require operators 1");
        admin.done("operator ungrant security-officer --group ou=administrators");
        try (ApiClient demo = ApiClient.demo(cluster.home(), "n2");
                ApiClient anybody = ApiClient.anonymous(cluster.home(), "n2")) {
            await(() -> assertThat(demo.get("/api/v1/operators").status()).isEqualTo(403));

            String[] breakGlass = {"Authorization", "Bearer " + cluster.signIn("n2")};
            assertThat(anybody.post(
                                    "/api/v1/operators/approval-rules",
                                    "{\"rules\":[{\"effect\":\"operators\",\"approvers\":0}]}",
                                    breakGlass)
                            .status())
                    .isEqualTo(200);
            assertThat(anybody.post("/api/v1/operators/roles/grant", officers, breakGlass)
                            .status())
                    .isEqualTo(200);
        }
        await(() -> admin.done("operator list"));
    }

    @Test
    @Tag("long")
    void aSecurityOfficerManagesOperatorsInTheConsole() throws Exception {
        try (ConsoleBrowser browser = new ConsoleBrowser(cluster);
                BrowserContext context = browser.operator("n1");
                ApiClient second = ApiClient.anonymous(cluster.home(), "n2")) {
            Page page = browser.signIn(context, "n1");
            page.navigate(browser.url("n1") + "/operators/providers");
            submit(page, "Add LDAP directory", "The connection test failed", directoryFields("wrong"));
            page.fill("dialog[open] [name=secret]", "service");
            page.click("dialog[open] button[type=submit]");
            approveWhatIsShown(page);
            submit(page, "Add LDAP directory", "Provider corp added", directoryFields("service"));
            page.getByLabel("Actions for corp").click();
            submit(page, "Change corp", "Change the sign-in provider corp", Map.of("groupsBase", "dc=example,dc=com"));
            page.getByLabel("Actions for corp").click();
            submit(page, "Test a user of corp", "cannot sign in. Groups: cn=readers", Map.of("user", "bob"));

            page.navigate(browser.url("n1") + "/operators/roles");
            open(page, "Grant roles");
            page.selectOption("dialog[open] [name=provider]", "corp");
            page.check("dialog[open] [value=viewer]");
            fill(page, "now has the role viewer", Map.of("assignee", "cn=readers,ou=groups,dc=example,dc=com"));
            assertThat(signInAsBob(second)).isNotEmpty();
            page.getByLabel("Actions for cn=readers").click();
            submit(page, "Revoke roles from cn=readers", "no longer has the role viewer", Map.of());

            page.navigate(browser.url("n1") + "/operators/rules");
            submit(page, "Change sign-in policy", "after 20 minutes without use or", Map.of("idleMinutes", "20"));
            page.getByLabel("Actions for cluster").click();
            open(page, "Change rule for cluster");
            page.selectOption("dialog[open] [name=approvers]", "1");
            fill(page, "1 approval for cluster", Map.of());
            open(page, "Use a preset");
            page.selectOption("dialog[open] [name=preset]", "standard");
            fill(page, "Waiting for 1 more approval", Map.of());
        } finally {
            // The other tests expect no rules.
            try (ApiClient anybody = ApiClient.anonymous(cluster.home(), "n2")) {
                anybody.post(
                        "/api/v1/operators/approval-rules",
                        "{\"rules\":[{\"effect\":\"cluster\",\"approvers\":0}]}",
                        "Authorization",
                        "Bearer " + cluster.signIn("n2"));
            }
            admin.run("operator provider remove corp --yes");
        }
    }

    private static Map<String, String> directoryFields(String secret) throws IOException {
        return Map.of(
                "provider",
                "corp",
                "servers",
                "127.0.0.1:" + slapd.tlsPort(),
                "accountDn",
                "cn=hsm,dc=example,dc=com",
                "peopleBase",
                "ou=people,dc=example,dc=com",
                "groupsBase",
                "ou=groups,dc=example,dc=com",
                "authorities",
                Files.readString(authorities),
                "secret",
                secret);
    }

    private static void approveWhatIsShown(Page page) {
        ConsoleBrowser.seen(page.getByText("Waiting for 1 more approval"));
        assertThat(admin.approve(cluster, page.innerText("body")).exitCode()).isZero();
        page.reload();
    }

    private static void open(Page page, String button) {
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button))
                .click();
    }

    private static void submit(Page page, String button, String result, Map<String, String> fields) {
        open(page, button);
        fill(page, result, fields);
    }

    private static void fill(Page page, String result, Map<String, String> fields) {
        fields.forEach((name, value) -> page.fill("dialog[open] [name=" + name + "]", value));
        page.click("dialog[open] button[type=submit]");
        ConsoleBrowser.seen(page.getByText(result));
    }

    @Test
    @Tag("long")
    @Timeout(900)
    void settingsSurviveANewClusterKeyAChangedFileAndTheLossOfTheMajority() throws Exception {
        addDirectory();
        admin.done("operator grant auditor --name demo-reader");
        cluster.makeOperator("demo-reader", "nobody");
        for (String step : List.of("begin", "activate", "finish")) {
            try (ApiClient demo = ApiClient.demo(cluster.home(), "n1")) {
                Awaitility.await()
                        .atMost(Duration.ofMinutes(4))
                        .pollInterval(Duration.ofSeconds(2))
                        .until(() ->
                                demo.post("/api/v1/cluster/key/" + step, "{}").status() == 200);
            }
        }
        cluster.killAll();
        Files.writeString(
                cluster.home().resolve("n2/node.conf"), "approvals.creation = 1\n", StandardOpenOption.APPEND);
        cluster.craton("up");
        try (ApiClient second = ApiClient.anonymous(cluster.home(), "n2");
                ApiClient reader = ApiClient.operator(cluster.home(), "n2", "demo-reader")) {
            assertThat(signInAsBob(second)).isNotEmpty();
            assertThat(reader.get("/api/v1/operators/approval-rules")
                            .at("/rules/1/approvers")
                            .asInt(-1))
                    .isZero();
            assertThat(cluster.log("n2")).containsOnlyOnce("ignoring admin.operators.roles, sign-in and approvals");
            assertThat(cluster.log("n1")).doesNotContain("ignoring admin.operators.roles");
            cluster.signal("n1", "KILL");
            cluster.signal("n3", "KILL");
            await(() -> assertThat(reader.get("/health/quorum").status()).isEqualTo(503));
            assertThat(reader.get("/api/v1/operator").body()).contains("auditor");
            assertThat(reader.get("/api/v1/cluster").status()).isEqualTo(200);
        } finally {
            cluster.repair();
        }
        admin.doneWhenAvailable("operator provider remove corp --yes");
    }
}
