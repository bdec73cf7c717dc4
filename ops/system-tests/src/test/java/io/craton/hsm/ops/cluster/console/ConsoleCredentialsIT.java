package io.craton.hsm.ops.cluster.console;

import static io.craton.hsm.ops.cluster.ConsoleBrowser.button;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.field;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.follow;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.seen;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.submit;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import io.craton.hsm.auth.Role;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.KmipApplication;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The credentials for the KMS listener in the console. It has its own cluster, because it adds an approval rule. */
@Tag("own-node")
@Tag("full")
@Timeout(600)
class ConsoleCredentialsIT {
    private static final Set<Role> OFFICER = Set.of(Role.SECURITY_OFFICER, Role.APPROVER);

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final PageChecks checks = new PageChecks(false);

    @TempDir
    Path downloads;

    private TestCluster cluster;
    private ConsoleBrowser browser;

    @BeforeEach
    void start() {
        cluster = TestCluster.up(1);
        browser = new ConsoleBrowser(cluster);
    }

    @AfterEach
    void stop() {
        if (browser != null) {
            browser.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aSecurityOfficerManagesApiTokensAndJwtCredentials() {
        Page officer = signInOfficer("sam");
        addAnIssuerAndChangeIt(officer);
        registerAnApplicationWithoutACertificate(officer);
        String token = createAnApiToken(officer);
        addAJwtCredential(officer);
        anAuditorSeesThemAndIsOfferedNoChange(token);

        AdminProgram admin = AdminProgram.demo(cluster, downloads);
        admin.done("application set shop --for vault,aws");
        // A credential needs an approval only if it gives access to something.
        admin.done("application grant shop --key orders --token " + cluster.token());
        Page approver = signInOfficer("alex");
        aSecondApiTokenWaitsForApproval(officer, approver);
        theSameRuleGuardsAnAccessKeyThatIsShownOnce(officer, approver);
        button(officer, "Revoke API token").click();
        assertThat(submit(officer)).startsWith("API token revoked.");
        assertThat(officer.locator("table[aria-labelledby=api-tokens] tbody tr").count())
                .isEqualTo(1);
        removeTheJwtCredentialAndItsIssuer(officer);

        assertThat(checks.problems()).isEmpty();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void theShownSettingsWorkUntilRevocationAndTheKeyNamesItsUser() throws Exception {
        var _ = KmsApplication.create(cluster, "shop");
        Page page = signIn("demo");
        follow(page, "shop");
        button(page, "Create API token").click();
        submit(page);
        String id =
                requireNonNull(page.getByLabel("the API token").textContent()).split("_", -1)[2];
        download(page, "the API token", "ca.pem");
        String listKeys =
                requireNonNull(page.getByLabel("the settings for REST").textContent());
        String encrypt = page.getByLabel("the settings for Vault").textContent() + """
            curl --cacert "$VAULT_CACERT" -H "X-Vault-Token: $VAULT_TOKEN" "$VAULT_ADDR/v1/transit/encrypt/orders" \\
              -d '{"type":"chacha20-poly1305","convergent_encryption":true,"context":"YQ==","plaintext":"YQ=="}'
            """;
        assertThat(run(encrypt)).contains("vault:v1:");
        assertThat(run(listKeys)).contains("orders");

        follow(page, "Back to shop");
        button(page, "Revoke API token " + id).click();
        submit(page);
        assertThat(run(encrypt)).contains("errors").doesNotContain("vault:v1:");
        thePageOfTheKeyNamesTheApplication(page);
        onboardAnApplicationForThatKey(page);
        onboardAPkcs11Application(page);
        continueAfterEachApproval(page);
        assertThat(checks.problems()).isEmpty();
    }

    private static void fillInTheOnboarding(Page page, String name, String client, String key) {
        follow(page, "Applications");
        button(page, "Onboard application").click();
        field(page, "Name").fill(name);
        field(page, "Client").selectOption(client);
        field(page, "Label").fill(key);
    }

    private void onboardAnApplicationForThatKey(Page page) throws IOException, InterruptedException {
        fillInTheOnboarding(page, "reports", "native", "orders");
        assertThat(page.locator("dialog[open] datalist option[value=orders]").count())
                .isOne();
        assertThat(submit(page)).startsWith("Download the files now.");
        download(page, "api.token", "ca.pem");
        assertThat(run(requireNonNull(page.getByLabel("the settings").textContent())))
                .contains("orders");
        checks.check(page, "onboarded", Set.of(Role.values()));

        follow(page, "Go to reports");
        seen(page.locator("[aria-labelledby=matching]").getByText("orders"));
        assertThat(page.content()).doesNotContain("craton_api_");
        checks.check(page, "/applications/#", Set.of(Role.values()));
        follow(page, "Applications");
        checks.check(page, "/applications", Set.of(Role.values()));
    }

    private void onboardAPkcs11Application(Page page) throws IOException, InterruptedException {
        String list =
                "CRATON_HSM_CONFIG=$PWD/client.conf pkcs11-tool -O --pin its-own-pin --module " + cluster.module();
        fillInTheOnboarding(page, "web", "pkcs11", "orders");
        field(page, "Give it its own PIN").check();
        field(page, "User PIN").fill(Files.readString(cluster.pinFile()).strip());
        field(page, "PIN of the application").fill("its-own-pin");
        submit(page);
        download(page, "client.pem", "client.key", "client.conf");
        assertThat(run(list)).contains("orders");
        String first = Files.readString(downloads.resolve("client.pem"));

        follow(page, "Go to web");
        button(page, "Renew certificate").click();
        submit(page);
        download(page, "client.pem", "client.key");
        assertThat(downloads.resolve("client.pem")).content().isNotEqualTo(first);
        assertThat(run(list)).contains("orders");
    }

    private void continueAfterEachApproval(Page page) throws Exception {
        AdminProgram admin = AdminProgram.demo(cluster, downloads);
        admin.done("approval require access 1");
        fillInTheOnboarding(page, "vcenter", "vsphere", "");
        page.locator("dialog[open] [type=submit]").click();
        assertThat(admin.approve(cluster, page.locator(".problem").innerText()).exitCode())
                .isZero();

        String pending = submit(page);
        download(page, "client.pem", "client.key");
        assertThat(admin.json("application show vcenter").path("credentials")).isEmpty();
        assertThat(admin.approve(cluster, pending).exitCode()).isZero();

        assertThat(admin.done("application show vcenter")).contains("owner=vcenter allow=export,create");
        assertThat(KmipApplication.of(cluster, "n1", downloads.resolve("client"))
                        .locate("orders"))
                .isEmpty();
    }

    private void download(Page page, String... files) {
        for (String file : files) {
            var download =
                    page.waitForDownload(() -> button(page, "Download " + file).click());
            download.saveAs(downloads.resolve(download.suggestedFilename()));
        }
    }

    private void thePageOfTheKeyNamesTheApplication(Page page) throws IOException {
        ConsoleBrowser.openKeys(page, cluster.token());
        follow(page, "orders");
        assertThat(page.locator(".facts").innerText()).contains("ChaCha20 256", "Derived and convergent");
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .atMost(PATIENCE)
                .until(() -> {
                    page.reload();
                    return page.locator("[aria-labelledby=recent]").innerText().contains("shop");
                });
    }

    /** Runs a script with the downloaded files. */
    private String run(String script) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder(
                        "bash", "-c", script.replaceAll("<directory>|/etc/craton-hsm/applications/\\w+", "."))
                .directory(downloads.toFile())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(shell.waitFor(PATIENCE)).isTrue();
            return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            shell.destroy();
        }
    }

    private Page signInOfficer(String name) {
        cluster.craton("operator-certificate", "--group", "security-officers", "--group", "approvers", name);
        return signIn(name);
    }

    private Page signIn(String name) {
        Page page = browser.signIn(browser.operatorNamed(name, "n1"), "n1");
        follow(page, "Applications");
        return page;
    }

    private void addAnIssuerAndChangeIt(Page page) {
        follow(page, "JWT issuers");
        button(page, "Add issuer").click();
        field(page, "Name").fill("gitlab");
        field(page, "Issuer").fill("https://gitlab.example.com");
        field(page, "Audience").fill("hsm");
        field(page, "Public keys").selectOption("url");
        field(page, "JWKS URL").fill("https://gitlab.example.com/keys");
        assertThat(submit(page)).startsWith("JWT issuer saved.");

        button(page, "Actions for gitlab").click();
        button(page, "Change").click();
        field(page, "Audience").fill("craton");
        submit(page);
        assertThat(page.locator("tbody tr").innerText())
                .contains("craton", "Keys from https://gitlab.example.com/keys");
    }

    private static void registerAnApplicationWithoutACertificate(Page page) {
        follow(page, "Applications");
        button(page, "Onboard application").click();
        field(page, "Name").fill("shop");
        field(page, "Client").selectOption("vault");
        field(page, "Token").selectOption("");
        submit(page);
        follow(page, "Go to shop");
        button(page, "Revoke API token").click();
        submit(page);
        seen(page.getByText("No certificate, JWT or Unix user identifies this application."));
    }

    private String createAnApiToken(Page page) {
        button(page, "Create API token").click();
        field(page, "Days").fill("7");
        submit(page);
        String token = page.getByLabel("the API token").textContent();
        assertThat(token).startsWith("craton_api_");
        assertThat(page.waitForDownload(
                                () -> button(page, "Download the API token").click())
                        .path())
                .hasContent(token);
        page.locator("summary:text-is('Vault')").click();
        assertThat(page.getByLabel("the settings for Vault").innerText())
                .contains(
                        "VAULT_ADDR='" + cluster.kmsUrl("n1") + "'\n",
                        "VAULT_TOKEN=\"$(cat '<directory>/api.token')\"\n");
        checks.check(page, "new API token", OFFICER);

        page.reload();
        seen(page.locator(".pill:text-is('expiring')"));
        assertThat(page.content()).doesNotContain(token);
        return requireNonNull(token);
    }

    private void addAJwtCredential(Page page) {
        button(page, "Add credential").click();
        field(page, "Identified by").selectOption("jwt");
        field(page, "Claims").fill("project_path=shop/*\nref=main");
        submit(page);
        seen(page.locator("tbody th").getByText("JWT from gitlab with project_path=shop/* and ref=main"));
        checks.check(page, "/applications/#", OFFICER);
        follow(page, "Applications");
        follow(page, "JWT issuers");
        checks.check(page, "/jwt-issuers", OFFICER);
    }

    private void anAuditorSeesThemAndIsOfferedNoChange(String token) {
        cluster.makeOperator("audrey", "auditors");
        Page page = signIn("audrey");
        follow(page, "JWT issuers");
        checks.check(page, "/jwt-issuers", Set.of(Role.AUDITOR));
        follow(page, "shop");
        seen(page.locator(".pill:text-is('expiring')"));
        checks.check(page, "/applications/#", Set.of(Role.AUDITOR));
        follow(page, "Audit");
        assertThat(page.content()).contains("api-token.create").doesNotContain(token);
    }

    private static void aSecondApiTokenWaitsForApproval(Page page, Page approver) {
        follow(page, "Operators");
        follow(page, "Rules");
        button(page, "Actions for access").click();
        button(page, "Change rule for access").click();
        field(page, "Approvals").selectOption("1");
        submit(page);
        follow(page, "Applications");
        follow(page, "shop");
        button(page, "Create API token").click();
        assertThat(submit(page)).contains("Approval required");

        follow(approver, "Approvals");
        button(approver, "Approve").click();
        submit(approver);
        assertThat(approver.content()).doesNotContain("craton_api_");

        follow(page, "Show open requests");
        button(page, "Complete").click();
        assertThat(submit(page)).startsWith("Copy the API token now.");
        follow(page, "Back to shop");
        seen(page.getByText("Revoke one to create another."));
    }

    private void theSameRuleGuardsAnAccessKeyThatIsShownOnce(Page page, Page approver) {
        page.getByText("Choose an interface").click();
        seen(page.locator("summary:has-text('AWS KMS (needs an access key)')"));
        button(page, "Create access key").click();
        assertThat(submit(page)).contains("Approval required");
        follow(approver, "Approvals");
        button(approver, "Approve").click();
        submit(approver);

        button(page, "Create access key").click();
        assertThat(submit(page)).startsWith("Copy the access key now.");
        String[] words =
                requireNonNull(page.getByLabel("the access key").textContent()).split("[=\n]", -1);
        String id = words[1];
        String secret = words[3];
        assertThat(page.getByLabel("the settings for AWS KMS").textContent()).contains(". '<directory>/access.key'\n");
        checks.check(page, "new access key", OFFICER);

        follow(page, "Back to shop");
        approver.reload();
        assertThat(page.content() + approver.content()).contains(id).doesNotContain(secret);
        button(page, "Revoke access key " + id).click();
        assertThat(submit(page)).startsWith("Access key revoked.");
    }

    private static void removeTheJwtCredentialAndItsIssuer(Page page) {
        button(page, "Remove JWT from gitlab").click();
        assertThat(submit(page)).startsWith("Credential removed.");
        follow(page, "Applications");
        follow(page, "JWT issuers");
        button(page, "Actions for gitlab").click();
        button(page, "Remove").click();
        seen(page.locator("dialog[open] .loss").getByText("No application uses it."));
        submit(page);
        seen(page.getByText("No JWT issuers"));
    }
}
