package io.craton.hsm.ops.cluster.access;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import io.craton.hsm.auth.ldap.Ldif;
import io.craton.hsm.auth.ldap.Slapd;
import io.craton.hsm.auth.oidc.NodeProvider;
import io.craton.hsm.auth.oidc.TestBrowser;
import io.craton.hsm.auth.totp.TotpCodes;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ApiClient.Reply;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.SignInProviders;
import io.craton.hsm.ops.cluster.TestCluster;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Operators sign in at three nodes through the API, command line and browser, using a third-party directory and OpenID
 * provider. {@link KilledNodeIT} checks that a sign-in survives the loss of its node.
 */
@Tag("cluster")
@Timeout(240)
@Tag("full")
class SignInIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @TempDir
    private static Path directory;

    private static Slapd slapd;
    private static TestCluster cluster;
    private static SignInProviders providers;
    private static NodeProvider provider;
    private static ConsoleBrowser browser;
    private static ApiClient officer;

    @BeforeAll
    static void start() throws Exception {
        NodeProvider.install();
        cluster = TestCluster.shared();
        providers = new SignInProviders(cluster.home());
        slapd = providers.startDirectory(directory.resolve("slapd"), entries());
        provider = providers.startIssuer("first");
        browser = new ConsoleBrowser(cluster);
        officer = ApiClient.demo(cluster.home(), "n2");
    }

    @AfterAll
    static void stop() throws Exception {
        if (officer != null) {
            officer.close();
        }
        if (browser != null) {
            browser.close();
        }
        if (provider != null) {
            provider.close();
        }
        if (slapd != null) {
            slapd.close();
        }
    }

    /** Officers belong to the security officer group through a nested group. */
    private static String entries() {
        return Ldif.directory(0)
                + Stream.of("alice", "bob", "dave")
                        .map(name -> Ldif.person(name, ""))
                        .reduce("", String::concat)
                + Ldif.group("officers", "uid=alice,ou=people", "uid=dave,ou=people")
                + Ldif.group("security", "cn=officers,ou=groups")
                + Ldif.group("readers", "uid=bob,ou=people");
    }

    @Test
    void aSignInOfTheDirectoryCountsAtEveryNode() {
        try (ApiClient first = api("n1");
                ApiClient second = api("n2");
                ApiClient third = api("n3")) {
            Reply begun = first.post("/api/v1/sign-in", entered("alice", "right-alice"));
            assertThat(begun.at("/state").asText()).as(begun.body()).isEqualTo("enrolment-needed");
            String token = enrolled(second, third, begun);
            Reply known = operator(second, token);
            assertThat(known.at("/name").asText()).as(known.body()).isEqualTo("alice");
            assertThat(known.at("/roles/0").asText()).isEqualTo("security-officer");
            assertThat(known.at("/secondFactor").asText()).isEqualTo("shown");
            assertThat(operator(third, token).status()).isEqualTo(200);
            assertThat(operator(first, token).status()).isEqualTo(200);
        }
    }

    /** Ten failures with their back-off delays take 21 s. */
    @Test
    void failuresAtAnyNodeCountTogetherAndLockTheNameAtAllUntilAnOfficerUnlocksIt() {
        List<ApiClient> nodes = List.of(api("n1"), api("n2"), api("n3"));
        try {
            AtomicInteger turn = new AtomicInteger();
            Awaitility.await()
                    .atMost(DEADLINE)
                    .pollInterval(Duration.ofMillis(300))
                    .until(() -> {
                        ApiClient node = nodes.get(turn.getAndIncrement() % nodes.size());
                        assertThat(node.post("/api/v1/sign-in", entered("bob", "wrong"))
                                        .status())
                                .isIn(401, 429);
                        return isLocked("bob");
                    });
            for (ApiClient node : nodes) {
                assertThat(node.post("/api/v1/sign-in", entered("bob", "right-bob"))
                                .status())
                        .isEqualTo(429);
            }
            officer("unlock", "corp", "bob");
            Reply signedIn = nodes.get(2).post("/api/v1/sign-in", entered("bob", "right-bob"));
            assertThat(signedIn.at("/state").asText()).as(signedIn.body()).isEqualTo("signed-in");
        } finally {
            nodes.forEach(ApiClient::close);
        }
    }

    @Test
    void aCommandLineSignsInByDeviceUntilTheProviderEndsItAtAnotherNode() throws Exception {
        Path log = directory.resolve("login.log");
        Process login = admin(
                log,
                "login",
                "--device-code",
                "--endpoint",
                ApiClient.url(cluster.home(), "n3"),
                "--ca",
                cluster.home().resolve("ca/ca.pem").toString());
        Pattern told = Pattern.compile("Open (\\S+) in a browser on any device and enter the code (\\S+)\\.");
        MatchResult where = Awaitility.await()
                .atMost(DEADLINE)
                .until(() -> told.matcher(Files.readString(log)).results().toList(), found -> !found.isEmpty())
                .getFirst();
        try (TestBrowser person = new TestBrowser(URI.create(where.group(1)));
                ApiClient third = api("n3")) {
            confirm(person, where.group(2));
            assertThat(login.waitFor(60, TimeUnit.SECONDS))
                    .as(Files.readString(log))
                    .isTrue();
            assertThat(login.exitValue()).as(Files.readString(log)).isZero();
            AdminProgram admin = new AdminProgram(directory.resolve("cli/admin.conf"));
            assertThat(admin.run("cluster status").exitCode()).isZero();

            String token =
                    Files.readAllLines(directory.resolve("cli/admin.token")).getFirst();
            assertThat(operator(third, token).at("/provider").asText()).isEqualTo("idp");
            person.open(URI.create("http://127.0.0.1:" + providers.issuerPort() + "/session/end"));
            person.submit(Map.of("logout", "yes"));
            Awaitility.await()
                    .atMost(DEADLINE)
                    .until(() -> operator(third, token).status() == 401);
            assertThat(admin.run("status").exitCode()).isEqualTo(3);
        }
    }

    @Test
    void theProviderMayRestartWithAnotherKeyWhileNodesRun() throws Exception {
        signInByDevice("n1");
        provider.close();
        provider = providers.startIssuer("second");
        signInByDevice("n1");
    }

    @Test
    void aBrowserSignsInWithAPasswordEnrolsACodeAndIsKnownAtTheNextNode() {
        try (BrowserContext context = browser.stranger()) {
            Page page = context.newPage();
            page.navigate(console("n1") + "/nodes");
            page.locator("#provider").selectOption("corp");
            page.locator("#name").fill("dave");
            page.locator("#password").fill("right-dave");
            page.locator("form[action='/sign-in/password'] button").click();
            seen(page, ".qr svg");
            String forgotten = page.locator("#secret").textContent();
            page.locator("#code").fill("000000");
            page.locator("form[action='/sign-in/code'] button").click();
            seen(page, "text=Sign-in failed");
            page.locator("form[action='/sign-in/enrolment'] button").click();
            seen(page, ".qr svg");
            String secret = page.locator("#secret").innerText();
            assertThat(secret).isNotEqualTo(forgotten);
            page.locator("#code").fill(code(secret));
            page.locator("form[action='/sign-in/code'] button").click();
            page.waitForURL(console("n1") + "/");

            page.navigate(console("n2") + "/nodes");
            assertThat(page.locator("h1").textContent()).isEqualTo("Nodes");
            assertThat(page.locator(".who .name").textContent()).isEqualTo("dave");
            assertThat(context.cookies().stream().filter(cookie -> cookie.name.equals("__Host-craton-console")))
                    .singleElement()
                    .satisfies(cookie -> {
                        assertThat(requireNonNull(cookie.httpOnly) && requireNonNull(cookie.secure))
                                .isTrue();
                        assertThat(requireNonNull(cookie.sameSite).name()).isEqualTo("STRICT");
                    });
            page.click(".who > button");
            page.click("text=Sign out");
            page.waitForURL(console("n2") + "/sign-in");
            page.navigate(console("n1") + "/nodes");
            assertThat(page.url()).isEqualTo(console("n1") + "/sign-in");
        }
    }

    @Test
    void aBrowserGoesToTheProviderFromOneNodeAndComesBackToAnother() {
        try (BrowserContext context = browser.stranger()) {
            Page page = context.newPage();
            page.navigate(console("n1") + "/");
            page.click("text=Sign in with idp");
            page.locator("input[name=login]").fill("alice");
            page.locator("input[name=password]").fill("any");
            page.locator("button[type=submit]").click();
            page.locator("button[type=submit]").click();
            page.waitForURL(console("n2") + "/");
            assertThat(page.locator(".who .name").textContent()).isEqualTo("alice");
            page.navigate(console("n3") + "/nodes");
            assertThat(page.locator("h1").textContent()).isEqualTo("Nodes");
        }
    }

    @Test
    void aSignInFormIsBoundToItsBrowser() {
        try (BrowserContext context = browser.stranger()) {
            Page page = context.newPage();
            page.navigate(console("n1") + "/sign-in");
            page.evaluate("document.querySelector('form[action=\"/sign-in/password\"] [name=form-token]').value = 'x'");
            page.locator("#provider").selectOption("corp");
            page.locator("#name").fill("bob");
            page.locator("#password").fill("right-bob");
            page.locator("form[action='/sign-in/password'] button").click();
            seen(page, "text=Sign-in failed");
            assertThat(context.cookies()).noneMatch(cookie -> cookie.name.equals("__Host-craton-console"));
        }
    }

    private static void signInByDevice(String node) throws Exception {
        try (ApiClient api = api(node)) {
            Reply begun = api.post("/api/v1/sign-in/device", "{\"provider\":\"idp\"}");
            assertThat(begun.status()).as(begun.body()).isEqualTo(200);
            String asked =
                    "{\"provider\":\"idp\",\"device\":\"" + begun.at("/device").asText() + "\"}";
            assertThat(api.post("/api/v1/sign-in/device/answer", asked)
                            .at("/state")
                            .asText())
                    .isEqualTo("waiting");
            try (TestBrowser person =
                    new TestBrowser(URI.create(begun.at("/address").asText()))) {
                confirm(person, begun.at("/userCode").asText());
            }
            Reply signedIn = api.post("/api/v1/sign-in/device/answer", asked);
            assertThat(signedIn.at("/state").asText()).as(signedIn.body()).isEqualTo("signed-in");
        }
    }

    private static void confirm(TestBrowser person, String userCode) throws Exception {
        person.submit(Map.of("user_code", userCode));
        person.submit(Map.of("confirm", "yes"));
        person.submit(Map.of("login", "alice", "password", "any"));
        person.submit(Map.of());
    }

    /** Enrols at one node, submits the first code at another, and returns the token. */
    private static String enrolled(ApiClient enrolling, ApiClient finishing, Reply begun) {
        String pending = begun.at("/pending").asText();
        Reply enrolment = enrolling.post("/api/v1/sign-in/enrolment", "{\"pending\":\"" + pending + "\"}");
        String uri = enrolment.at("/uri").asText();
        String secret = uri.replaceAll(".*[?&]secret=([A-Z2-7]+).*", "$1");
        Reply finished = finishing.post(
                "/api/v1/sign-in/code", "{\"pending\":\"" + pending + "\",\"code\":\"" + code(secret) + "\"}");
        assertThat(finished.at("/state").asText()).as(finished.body()).isEqualTo("signed-in");
        return finished.at("/token").asText();
    }

    private static String code(String secret) {
        return new String(TotpCodes.of(secret.replace(" ", ""), Instant.now()));
    }

    private static String entered(String name, String password) {
        return "{\"provider\":\"corp\",\"name\":\"" + name + "\",\"password\":\"" + password + "\"}";
    }

    private static Reply operator(ApiClient api, String token) {
        return api.get("/api/v1/operator", "Authorization", "Bearer " + token);
    }

    private static void officer(String act, String provider, String name) {
        // The break-glass account needs no approval for this.
        try (ApiClient anybody = ApiClient.anonymous(cluster.home(), "n1")) {
            Reply done = anybody.post(
                    "/api/v1/operators/" + act,
                    "{\"provider\":\"" + provider + "\",\"name\":\"" + name + "\"}",
                    "Authorization",
                    "Bearer " + cluster.signIn("n1"));
            assertThat(done.at("/changed").asBoolean()).as(done.body()).isTrue();
        }
    }

    private static boolean isLocked(String name) {
        for (var operator : officer.get("/api/v1/operators").at("/operators")) {
            if (operator.path("name").asText().equals(name)) {
                return operator.hasNonNull("lockedUntil");
            }
        }
        return false;
    }

    private static ApiClient api(String node) {
        return ApiClient.anonymous(cluster.home(), node);
    }

    private static String console(String node) {
        return browser.url(node);
    }

    private static void seen(Page page, String what) {
        ConsoleBrowser.seen(page.locator(what));
    }

    /** Runs the command line without a client certificate. */
    private static Process admin(Path log, String... arguments) throws Exception {
        List<String> command = Stream.concat(
                        Stream.of(Repository.resolve("bin/craton-admin").toString()), Stream.of(arguments))
                .toList();
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment()
                .put("CRATON_ADMIN_CONFIG", directory.resolve("cli/admin.conf").toString());
        return builder.start();
    }
}
