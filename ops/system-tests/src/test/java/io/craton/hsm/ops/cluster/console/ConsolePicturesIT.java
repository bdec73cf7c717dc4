package io.craton.hsm.ops.cluster.console;

import static io.craton.hsm.ops.cluster.ConsoleBrowser.button;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.field;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.follow;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.leave;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.seen;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.submit;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.auth.Role;
import io.craton.hsm.ops.admin.Traffic;
import io.craton.hsm.ops.admin.TrafficFile;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks every page of a busy cluster whose lists are full. With {@code -Dcraton.screenshots=DIRECTORY}, it also takes
 * the pictures in docs/operate/console.
 */
@Tag("long")
@Tag("own-cluster")
@Timeout(1_200)
class ConsolePicturesIT {
    private static final @Nullable String DIRECTORY = System.getProperty("craton.screenshots");
    private static final Set<Role> ADMINISTRATOR =
            EnumSet.of(Role.OPERATOR, Role.SECURITY_OFFICER, Role.CRYPTO_OFFICER, Role.CLUSTER_ADMIN, Role.APPROVER);
    private static final List<String> SERVICES =
            List.of("billing", "checkout", "code-signing", "mail", "partner-api", "vpn", "web-shop");
    private static final int LOAD_SECONDS = 900;

    /** The pictures of the documentation, by the kind of their page. */
    private static final Map<String, String> NAMES = Map.of("/", "dashboard", "/approvals", "approvals");

    private final List<LoopClient> applications = new ArrayList<>();
    private final PageChecks checks = new PageChecks(true);
    private TestCluster cluster;
    private ConsoleBrowser browser;

    @BeforeEach
    void start() {
        cluster = TestCluster.up(3, ConsolePicturesIT::writeHistory);
        browser = new ConsoleBrowser(cluster);
    }

    @AfterEach
    void stop() {
        applications.forEach(LoopClient::kill);
        if (browser != null) {
            browser.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Generates six hours of traffic with one incident, as if the node had been running before. */
    private static void writeHistory(Path home) throws IOException {
        Random random = new Random(1);
        Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);
        SortedMap<Instant, Traffic> minutes = new TreeMap<>();
        for (int ago = 0; ago <= 360; ago++) {
            boolean incident = ago > 130 && ago < 150;
            double count = 2_400 + 1_200 * Math.sin(ago / 55.0) + random.nextInt(900);
            double typical = (incident ? 7.5 : 6) + random.nextDouble();
            List<Long> buckets = IntStream.range(0, OperationUse.BUCKETS)
                    .mapToObj(i -> Math.round(count * Math.exp(-Math.pow(i - typical, 2) / 2)))
                    .toList();
            minutes.put(
                    now.minus(ago, ChronoUnit.MINUTES),
                    new Traffic(60_000, random.nextInt(incident ? 30 : 2), buckets));
        }
        TrafficFile.write(home.resolve("n1/data").resolve(TrafficFile.NAME), minutes);
    }

    @Test
    void everyPageOfABusyClusterFollowsTheRules() throws IOException {
        cluster.craton("operator-certificate", "--group", "administrators", "--group", "approvers", "maria");
        BrowserContext context = browser.operatorNamed("maria", "n1");
        Page signIn = context.newPage();
        signIn.navigate(browser.url("n1") + "/sign-in");
        checks.checkAppearance(signIn, "sign-in");
        signIn.close();

        Page page = browser.signIn(context, "n1");
        follow(page, "Nodes");
        addKeys(page);
        addApplications(page);
        addRequests();
        follow(page, "Dashboard");
        seen(page.locator("[aria-labelledby=busiest-keys] li").nth(2));

        var _ = checks.crawl(page, ADMINISTRATOR, kind -> picture(page, NAMES.getOrDefault(kind, "")));
        inspectKeys(page);
        AdminProgram.demo(cluster, cluster.home())
                .doneApproved(cluster, "approval require stop 0" + AdminProgram.as(cluster, "maria"));
        operateNodes(page);
        inspectAFailure(page);
        assertThat(checks.problems()).isEmpty();
    }

    private void addKeys(Page page) throws IOException {
        post(page, "/slots/create", "label", "payments", "soPin", "officer-7731", "userPin", "user-4410");
        post(page, "/slots/create", "label", "staging", "soPin", "officer-7731", "userPin", "user-4410");
        assertThat(send(page, "/slots/2/open", "pin", "a wrong PIN")).contains("\"bad\"");
        post(page, "/slots/0/open", "pin", Files.readString(cluster.pinFile()).strip());
        for (String service : SERVICES) {
            post(page, "/slots/0/generate", "label", service + "-2026", "type", "ec");
            post(page, "/slots/0/generate", "label", service + "-archive", "type", "aes");
            post(page, "/slots/0/generate", "label", service + "-tokens", "type", "ed25519");
        }
        post(page, "/slots/0/keys/name:billing-archive/rotate", "overlap", "7d");
        post(page, "/slots/0/keys/name:billing-archive/rotate", "overlap", "7d");
    }

    private void addApplications(Page page) {
        for (String service : SERVICES) {
            for (String stage : List.of("", "-canary", "-test")) {
                assertThat(send(
                                page,
                                "/applications",
                                "client",
                                "pkcs11",
                                "application",
                                service + stage,
                                "kind",
                                "cn",
                                "cn",
                                service + stage,
                                "description",
                                stage.isEmpty() ? "Production" : ""))
                        .contains("Settings for PKCS#11");
                post(
                        page,
                        "/applications/" + service + stage + "/grant",
                        "slot",
                        stage.equals("-test") ? "2" : "0",
                        "keys",
                        "label",
                        "label",
                        service + "-*",
                        "allow[]",
                        "use");
            }
        }
        post(page, "/applications/billing-test/revoke");
        post(page, "/jwt-issuers", "name", "gitlab", "issuer", "https://gitlab.example.com", "audience", "craton");
        post(page, "/applications/code-signing/credentials", "kind", "jwt", "jwt", "gitlab", "claims", "ref=main");
        assertThat(send(page, "/applications/billing/api-tokens", "days", "90")).contains("Copy the API token now");
        for (String service : List.of("billing", "checkout", "web-shop")) {
            Path files = cluster.applicationFiles(service);
            AdminProgram admin = AdminProgram.demo(cluster, cluster.home());
            admin.done("application certificate " + service + " --out " + files);
            admin.done(
                    "application onboard " + service + " --for pkcs11 --credential cn:" + service + " --out " + files);
            Path configuration = files.resolve("client.conf");
            applications.add(cluster.loop(configuration, "sign", service + "-2026", LOAD_SECONDS));
        }
    }

    private void addRequests() {
        try (BrowserContext context = browser.operator("n1")) {
            Page page = browser.signIn(context, "n1");
            page.navigate(browser.url("n1") + "/slots/0");
            post(page, "/operators/approval-rules", "effect", "stop", "approvers", "1");
            for (String service : SERVICES) {
                post(page, "/applications/" + service + "-canary/revoke");
            }
            post(
                    page,
                    "/slots/0/blank",
                    "serial",
                    page.locator("[name=serial]").first().inputValue());
        }
    }

    private void inspectKeys(Page page) {
        assertThat(selfSign(page)).contains("Approval required");
        String request = page.locator("main .notice p").first().innerText().split("[ :]", 3)[1];
        cluster.craton("operator-certificate", "--group", "administrators", "--group", "approvers", "nina");
        AdminProgram.demo(cluster, cluster.home())
                .done("approval approve " + request + AdminProgram.as(cluster, "nina"));
        assertThat(selfSign(page)).contains("Certificate issued.");
        field(page, "Select billing-archive").check();
        field(page, "Select checkout-archive").check();
        inspect(page, "keys");
        follow(page, "billing-2026");
        inspect(page, "key");
        follow(page, "Audit");
        follow(page, "Changes only");
        seen(page.locator("figure.chart"));
        inspect(page, "audit");
        follow(page, "Applications");
        button(page, "Onboard application").click();
        field(page, "Name").fill("invoices");
        field(page, "Label").fill("billing-*");
        picture(page, "onboarding");
        page.keyboard().press("Escape");
    }

    /** Returns the notice. The certificate expires soon, which raises an alert. */
    private static String selfSign(Page page) {
        post(page, "/slots/0/keys/name:billing-2026/self-sign", "subject", "CN=billing.example.com", "days", "10");
        follow(page, "Keys");
        return page.locator("main .notice").innerText();
    }

    private static void operateNodes(Page page) {
        follow(page, "Backups");
        button(page, "Create a backup").click();
        assertThat(submit(page)).startsWith("Backup written to ");
        follow(page, "Nodes");
        button(page, "Actions for node n2").click();
        button(page, "Drain").click();
        submit(page);
        button(page, "Actions for node n2").click();
        leave(page, button(page, "Stop draining"));
    }

    private void inspectAFailure(Page page) {
        follow(page, "Dashboard");
        seen(page.locator(".alerts").getByText("is certified until"));
        cluster.craton("kill", "n3");
        seen(page.locator(".alerts").getByText("n3"));
        seen(page.locator("[data-count='/alerts']"));
        checks.checkAppearance(page, "dashboard with alerts");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        picture(page, "dashboard-dark");
        follow(page, "Alerts");
        checks.checkAppearance(page, "alerts");
        seen(page.locator("a[href='/help/docs/operate/alerts/README.html#node-unreachable']"));
    }

    private void inspect(Page page, String name) {
        checks.checkAppearance(page, name);
        picture(page, name);
    }

    private static void post(Page page, String path, String... namesAndValues) {
        assertThat(send(page, path, namesAndValues)).as(path).contains("\"next\"");
    }

    /** Sends a form as the console's script does, which is much faster than filling it in. */
    private static String send(Page page, String path, String... namesAndValues) {
        return String.valueOf(page.evaluate("""
            async ([path, fields]) => {
              const body = new URLSearchParams({'form-token': document.querySelector('[name=form-token]').value});
              for (let i = 0; i < fields.length; i += 2) body.append(fields[i], fields[i + 1]);
              return (await fetch(path, {method: 'POST', headers: {'X-Console-Form': '1'}, body})).text();
            }\
            """, List.of(path, List.of(namesAndValues))));
    }

    private static void picture(Page page, String name) {
        if (DIRECTORY == null || name.isEmpty()) {
            return;
        }
        seen(page.locator("[data-count='/approvals']"));
        page.evaluate("""
            () => {
              const label = Object.assign(document.createElement('span'),
                  {id: 'generated', className: 'pill warn', textContent: 'Generated example data'});
              Object.assign(label.style, {position: 'fixed', left: '24px', bottom: '16px'});
              document.body.append(label);
              scrollTo(0, 0);
            }\
            """);
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of(DIRECTORY, name + ".png")));
        page.evaluate("document.getElementById('generated').remove()");
    }
}
