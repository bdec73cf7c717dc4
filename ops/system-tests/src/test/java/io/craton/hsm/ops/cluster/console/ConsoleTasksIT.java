package io.craton.hsm.ops.cluster.console;

import static io.craton.hsm.ops.cluster.ConsoleBrowser.button;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.field;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.follow;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.leave;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.link;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.seen;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.submit;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import io.craton.hsm.auth.Role;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A working day in the console, in which each role does its part. Then every page is checked for each role. */
@Tag("own-node")
@Timeout(900)
class ConsoleTasksIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String KEY = "invoices";

    private final PageChecks checks = new PageChecks(false);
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
    void everyRoleDoesItsDailyTasksAndIsOfferedNothingElse() throws IOException {
        Page keys = signIn("carol", Role.CRYPTO_OFFICER);
        Page officer = signIn("sam", Role.SECURITY_OFFICER);
        Page auditor = signIn("audrey", Role.AUDITOR);

        generateAKeyAndRequestItsCertificate(keys);
        grantTheKeyToANewApplication(officer);
        LoopClient application = cluster.loop(cluster.preferring("n1"), "sign", KEY, 600);
        try {
            application.awaitOperationsAfter(0, 3);
            seeWhoMayUseTheKeyAndWhoDid(keys);
            revokeTheApplication(officer);
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> application.linesSoFar().stream().anyMatch(line -> line.startsWith("fail ")));
        } finally {
            application.kill();
        }
        findTheUsersOfTheKeyInTheAuditLog(auditor);
        createATokenAndRequestItsDeletion(officer);

        assertThat(crawl(keys, Role.CRYPTO_OFFICER))
                .contains("/slots/#/keys/#?view=certificates")
                .doesNotContain("/audit");
        assertThat(crawl(officer, Role.SECURITY_OFFICER))
                .contains("/applications/#", "/operators/rules", "/audit/integrity")
                .doesNotContain("/keys");
        assertThat(crawl(auditor, Role.AUDITOR)).contains("/audit/usage").doesNotContain("/keys");

        approveTheDeletion(officer);
        searchEverything(officer);
        destroyTheKey(keys);
        useAKeyOnApproval(officer, keys);
        // Last, because a rule for suspending also applies to destroying.
        ConsoleBrowser.openKeys(keys, cluster.token());
        generateTheKey(keys);
        suspendTheSelectedKeysWithApproval(officer, keys);
        assertThat(checks.problems()).isEmpty();
        assertThat(browser.complaints()).isEmpty();
    }

    private Page signIn(String name, Role role) {
        cluster.makeOperator(name, role.label() + "s");
        Page page = browser.signIn(browser.operatorNamed(name, "n1"), "n1");
        // The dashboard would keep the browser and the node busy while the other roles work.
        follow(page, "Nodes");
        return page;
    }

    private Set<String> crawl(Page page, Role role) {
        return checks.crawl(page, Set.of(role), _ -> {});
    }

    private void generateAKeyAndRequestItsCertificate(Page page) throws IOException {
        follow(page, "Keys");
        checks.check(page, "choice of a token", Set.of(Role.CRYPTO_OFFICER));
        follow(page, "Open token " + cluster.token());
        generateTheKey(page);

        openTheKey(page);
        follow(page, "Public key and certificates");
        assertThat(page.locator("pre").first().textContent()).startsWith("-----BEGIN PUBLIC KEY-----");
        button(page, "Create CSR").click();
        submit(page);
        assertThat(page.waitForDownload(() -> button(page, "Download").click()).path())
                .content()
                .startsWith("-----BEGIN CERTIFICATE REQUEST-----");
    }

    private static void generateTheKey(Page page) {
        button(page, "Generate key").click();
        field(page, "Label").fill(KEY);
        submit(page);
    }

    private void openTheKey(Page page) {
        ConsoleBrowser.openKeys(page, cluster.token());
        follow(page, KEY);
    }

    private static void grantTheKeyToANewApplication(Page page) {
        follow(page, "Applications");
        button(page, "Onboard application").click();
        field(page, "Name").fill("billing");
        field(page, "Client").selectOption("pkcs11-local");
        field(page, "Token").selectOption("");
        field(page, "Identified by").selectOption("user");
        field(page, "User").fill(System.getProperty("user.name"));
        submit(page);
        follow(page, "Go to billing");
        seen(page.getByText("It sees no token until it is granted keys."));

        button(page, "Grant access").click();
        field(page, "Label").fill(KEY);
        submit(page);
        seen(page.locator("tbody th").getByText(KEY));
    }

    private void seeWhoMayUseTheKeyAndWhoDid(Page page) {
        openTheKey(page);
        seen(page.locator("[aria-labelledby=permitted]").getByText("billing"));
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .atMost(PATIENCE)
                .until(() -> {
                    page.reload();
                    return page.locator("[aria-labelledby=recent]").innerText().contains("billing");
                });

        follow(page, "Dashboard");
        seen(page.locator("[aria-labelledby=busiest-keys]").getByText(KEY));
        seen(page.locator("[aria-labelledby=busiest-applications]").getByText("billing"));
        seen(page.locator(".chart").first().getByText(Pattern.compile("^[1-9].* in total")));
        follow(page, "Mechanisms");
        seen(page.getByText("Elliptic curves"));
    }

    private static void revokeTheApplication(Page page) {
        button(page, "Revoke billing").click();
        seen(page.locator("dialog[open] .loss").getByText("Its grant is removed."));
        submit(page);
        seen(page.locator(".pill:text-is('revoked')"));
    }

    private static void findTheUsersOfTheKeyInTheAuditLog(Page page) {
        follow(page, "Audit");
        seen(page.getByText("intact"));
        field(page, "Operator").fill("sam");
        leave(page, button(page, "Filter"));
        seen(page.locator("tbody th").getByText("application.revoke"));
        button(page, "Export").click();
        assertThat(page.waitForDownload(
                                () -> link(page, "CSV, for spreadsheets").click())
                        .path())
                .content()
                .contains("application.grant");

        field(page, "Operator").fill("carol");
        leave(page, button(page, "Filter"));
        assertThat(page.locator("tbody th").allInnerTexts())
                .as("one row for each action")
                .containsExactly("key.csr", "key.generate", "SignIn");

        follow(page, "Who used a key");
        field(page, "Key label").fill(KEY);
        leave(page, button(page, "Show users"));
        seen(page.locator("tbody th").getByText("billing"));
    }

    private static void createATokenAndRequestItsDeletion(Page page) {
        follow(page, "Operators");
        follow(page, "Providers");
        button(page, "Actions for certificate").click();
        leave(page, button(page, "Test connection"));
        seen(page.getByText("The provider works."));

        follow(page, "Tokens");
        button(page, "Create token").click();
        Map.of("Label", "trial", "SO PIN", "officer-7731", "User PIN", "user-4410")
                .forEach((label, value) -> field(page, label).fill(value));
        submit(page);
        follow(page, "Tokens");
        follow(page, "trial");
        seen(page.getByText("Unattended."));
        button(page, "Manage").click();
        button(page, "Delete").click();
        field(page, "Type trial").fill("trial");
        assertThat(submit(page)).contains("Approval required");
    }

    private void approveTheDeletion(Page requester) {
        cluster.craton("operator-certificate", "--group", "security-officers", "--group", "approvers", "alex");
        Page page = browser.signIn(browser.operatorNamed("alex", "n1"), "n1");
        follow(page, "Approvals");
        seen(page.locator("tbody th").getByText(Pattern.compile("Delete token .*trial")));
        checks.check(page, "/approvals", Set.of(Role.SECURITY_OFFICER, Role.APPROVER));
        button(page, "Approve").click();
        submit(page);

        follow(requester, "Tokens");
        assertThat(requester.locator("tbody th").allInnerTexts()).containsExactly(cluster.token());
    }

    private void searchEverything(Page page) {
        for (String name : List.of(KEY, "billing", "carol")) {
            String part = name.substring(1);
            page.keyboard().press("Control+k");
            page.keyboard().type(part + "\n");
            page.waitForURL(url -> url.endsWith("/search?q=" + part));
            assertThat(page.locator(".hits a").allInnerTexts()).contains(name);
        }
        checks.check(page, "/search", Set.of(Role.SECURITY_OFFICER));
    }

    private void useAKeyOnApproval(Page officer, Page page) {
        AdminProgram admin = AdminProgram.demo(cluster, cluster.home());
        String token = " --token " + cluster.token();
        admin.done("key generate --type ec --label release" + token);
        admin.done("application onboard ci --for pkcs11 --key release --allow on-approval --out "
                + cluster.applicationFiles("ci") + token);
        admin.done("approval require use 1" + token);
        assertThat(admin.done("key show release" + token)).contains("demo-local, ci (needs approval)");

        follow(officer, "Applications");
        assertThat(officer.locator("tbody").innerText()).contains("SHA-256").doesNotContainPattern("\\p{XDigit}{64}");
        assertThat(requireNonNull(officer.locator("tbody td")
                                .getByText("Request approval")
                                .boundingBox())
                        .width)
                .isGreaterThan(190);

        ConsoleBrowser.openKeys(page, cluster.token());
        follow(page, "release");
        seen(page.locator("[aria-labelledby=permitted]").getByText("demo-local, ci (needs approval)"));
        button(page, "Require approval").click();
        submit(page);
        seen(page.getByText("Every use of this key needs an approval."));
        seen(page.locator("[aria-labelledby=permitted]").getByText("demo-local (needs approval)"));

        button(page, "Request access").click();
        Map.of("Application", "ci", "Number of uses", "3", "Reason", "Release 2.4")
                .forEach((label, value) -> field(page, label).fill(value));
        submit(page);
        seen(page.locator("tbody th")
                .getByText(Pattern.compile("Let application \"ci\" sign .*\"release\".* 3 times")));
    }

    private void suspendTheSelectedKeysWithApproval(Page officer, Page page) {
        follow(officer, "Operators");
        follow(officer, "Rules");
        button(officer, "Actions for stop").click();
        button(officer, "Change rule for stop").click();
        field(officer, "Approvals").selectOption("1");
        submit(officer);

        ConsoleBrowser.openKeys(page, cluster.token());
        field(page, "Select " + KEY).check();
        button(page, "Suspend").click();
        seen(page.locator("dialog[open] .picked").getByText(KEY));
        field(page, "Reason").fill("unused");
        submit(page);
        assertThat(page.locator("main").innerText()).contains("0 of 1 done", KEY, "Approval required");
        seen(page.locator("[data-count='/approvals']"));
        checks.check(page, "results of a bulk action", Set.of(Role.CRYPTO_OFFICER));
        follow(page, "Back to the list");
        seen(page.locator("tbody").getByText("Enabled"));
    }

    private void destroyTheKey(Page page) {
        openTheKey(page);
        button(page, "Destroy").click();
        seen(page.locator("dialog[open] .loss").getByText("billing"));
        field(page, "Type " + KEY).fill(KEY);
        submit(page);
        seen(page.getByText("No keys"));
    }
}
