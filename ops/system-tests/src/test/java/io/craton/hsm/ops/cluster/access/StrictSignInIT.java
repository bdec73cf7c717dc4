package io.craton.hsm.ops.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import io.craton.hsm.auth.totp.TotpCodes;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ApiClient.Reply;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sign-in at a node that requires a one-time code in addition to the certificate. Needs its own cluster, because the
 * node would reject the operators of other tests.
 */
@Timeout(180)
@Tag("full")
class StrictSignInIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static ConsoleBrowser browser;

    @BeforeAll
    static void start() {
        cluster = TestCluster.up(1, home -> {
            // The demo operator could not register the application that creates the demo token.
            Files.createFile(home.resolve("token.initialised"));
            Files.writeString(
                    home.resolve("n1/node.conf"),
                    "sign-in.certificate.second-factor = required\n",
                    StandardOpenOption.APPEND);
        });
        browser = new ConsoleBrowser(cluster);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        cluster.close();
    }

    @Test
    void whereACertificateNeedsACodeItIsTheFirstStepAndTheSessionNeedsIt() throws Exception {
        cluster.makeOperator("olga");
        try (ApiClient strict = ApiClient.operator(cluster.home(), "n1", "olga");
                ApiClient another = ApiClient.demo(cluster.home(), "n1");
                ApiClient anybody = ApiClient.anonymous(cluster.home(), "n1")) {
            Reply alone = strict.get("/api/v1/cluster");
            assertThat(alone.status()).isEqualTo(401);
            assertThat(alone.at("/type").asText()).endsWith("code-needed");
            assertThat(anybody.post("/api/v1/sign-in/certificate", "{}").status())
                    .isEqualTo(401);

            String token = loggedInWithCertificate("olga");
            assertThat(operator(strict, token).at("/name").asText()).isEqualTo("olga");
            assertThat(operator(anybody, token).status()).isEqualTo(401);
            assertThat(operator(another, token).status()).isEqualTo(401);
        }
    }

    @Test
    void aBrowserShowsACertificateAndEntersACodeIfTheNodeAsksForOne() {
        cluster.makeOperator("petra");
        try (BrowserContext context = browser.operatorNamed("petra", "n1")) {
            Page page = context.newPage();
            page.navigate(browser.url("n1") + "/nodes");
            page.click("text=Sign in as petra");
            ConsoleBrowser.seen(page.locator(".qr svg"));
            page.navigate(browser.url("n1") + "/nodes");
            assertThat(page.url()).as("before the code nobody is in").contains("/sign-in");
            page.click("text=Sign in as petra");
            ConsoleBrowser.seen(page.locator(".qr svg"));
            String secret = page.locator("#secret").innerText();
            page.locator("#code").fill(code(secret));
            page.locator("form[action='/sign-in/code'] button").click();
            page.waitForURL(browser.url("n1") + "/");
            assertThat(page.locator(".who .name").textContent()).isEqualTo("petra");
        }
    }

    /**
     * Logs in with the command line, which shows the TOTP secret and prompts for the first code. Returns the stored
     * token.
     */
    private static String loggedInWithCertificate(String name) throws Exception {
        Path log = directory.resolve("certificate.log");
        Path operators = cluster.home().resolve("operators");
        ProcessBuilder command = new ProcessBuilder(
                        Repository.resolve("bin/craton-admin").toString(),
                        "login",
                        "--endpoint",
                        ApiClient.url(cluster.home(), "n1"),
                        "--ca",
                        cluster.home().resolve("ca/ca.pem").toString(),
                        "--certificate",
                        operators.resolve(name + ".pem").toString(),
                        "--private-key",
                        operators.resolve(name + ".key").toString(),
                        "--code-file",
                        "-",
                        "--config",
                        directory.resolve("olga/admin.conf").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Process login = command.start();
        Pattern told = Pattern.compile("[?&]secret=([A-Z2-7]+)");
        String secret = Awaitility.await()
                .atMost(DEADLINE)
                .until(() -> told.matcher(Files.readString(log)).results().toList(), found -> !found.isEmpty())
                .getFirst()
                .group(1);
        try (var typed = login.outputWriter()) {
            typed.write(code(secret) + "\n");
        }
        assertThat(login.waitFor(60, TimeUnit.SECONDS))
                .as(Files.readString(log))
                .isTrue();
        assertThat(login.exitValue()).as(Files.readString(log)).isZero();
        new AdminProgram(directory.resolve("olga/admin.conf")).done("cluster status");
        String kept = Files.readAllLines(directory.resolve("olga/admin.token")).getFirst();
        assertThat(kept).endsWith(" certificate");
        return kept.replace(" certificate", "");
    }

    private static Reply operator(ApiClient api, String token) {
        return api.get("/api/v1/operator", "Authorization", "Bearer " + token);
    }

    private static String code(String secret) {
        return new String(TotpCodes.of(secret.replace(" ", ""), Instant.now()));
    }
}
