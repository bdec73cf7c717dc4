package io.craton.hsm.ops.cluster.admin;

import static io.craton.hsm.ops.cluster.ConsoleBrowser.link;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.seen;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.console.page.Documentation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs {@code bin/docs}, which checks all links, and reads the site through the console of a running node. */
@Tag("cluster")
@Tag("full")
@Timeout(240)
class DocumentationSiteIT {
    private static final Path QUESTIONS =
            Repository.resolve("ops/system-tests/src/test/resources/search-questions.txt");

    private static TestCluster cluster;
    private static ConsoleBrowser browser;

    @BeforeAll
    static void build() {
        cluster = TestCluster.shared();
        cluster.run(
                Map.of(), Duration.ofMinutes(10), Repository.resolve("bin/docs").toString());
        browser = new ConsoleBrowser(cluster);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void everyRunbookCanBeReadWithoutSignIn() {
        try (BrowserContext stranger = browser.stranger()) {
            assertThat(AlertKind.values())
                    .allSatisfy(kind -> assertThat(
                                    stranger.request().get(url(kind.runbook())).text())
                            .contains("<article", "id=\"" + kind.runbook().split("#")[1] + "\""));
        }
    }

    @Test
    void searchesAndDrawsChartsInTheSandbox() {
        try (BrowserContext operator = browser.operator("n1")) {
            Page console = browser.signIn(operator, "n1");
            Page page =
                    operator.waitForPage(() -> link(console, "Documentation").click());
            page.fill(".sidebar-search", "alert no quorum");
            page.press(".sidebar-search", "Enter");
            seen(page.locator("#search-results .context"));
            page.locator("#search-results a[href*='alerts/README']").first().click();
            page.waitForURL("**/alerts/README.html*");

            page.navigate(url("docs/how-it-works.md"));
            seen(page.locator(".mermaid svg"));
            seen(page.locator(".copybtn"));
        }
    }

    @Test
    void findsTheRightPageAmongTheFirstThreeForNineOfTenQuestions() throws IOException {
        List<List<String>> questions = Files.readAllLines(QUESTIONS).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split(" +\\| ")))
                .toList();
        List<String> missed = new ArrayList<>();
        try (BrowserContext stranger = browser.stranger()) {
            Page page = stranger.newPage();
            page.navigate(url("search.md"));
            for (List<String> question : questions) {
                List<String> hits = search(page, question.getFirst());
                assertThat(hits).noneMatch(hit -> hit.matches("docs/(adr|fips|internals)/.*"));
                if (hits.stream().limit(3).noneMatch(question.subList(1, question.size())::contains)) {
                    missed.add(question.getFirst() + " finds "
                            + hits.stream().limit(3).toList());
                }
            }
        }

        System.out.println("Missed: " + missed);
        assertThat(questions).hasSizeGreaterThanOrEqualTo(30);
        assertThat(missed).hasSizeLessThanOrEqualTo(questions.size() / 10);
    }

    /** Returns the pages that are found, such as {@code docs/operate/keys}. */
    private static List<String> search(Page page, String question) {
        page.fill(".sidebar-search", question);
        page.press(".sidebar-search", "Enter");
        assertThat(page.textContent("#search-results h1")).contains(question);
        Object found =
                page.locator("#search-results a").evaluateAll("hits => hits.map(hit => hit.getAttribute('href'))");
        return ((List<?>) requireNonNull(found))
                .stream()
                        .map(hit -> hit.toString().replaceFirst("\\.html.*", ""))
                        .toList();
    }

    @Test
    void scriptsOfTheSiteCannotActAsTheOperator() {
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            assertThat(attempt(page, "fetch('/nodes')")).isEqualTo("allowed");
            assertThat(attempt(page, "import('/help/_static/site-storage.js')")).isEqualTo("TypeError");

            page.navigate(url("README.md"));
            assertThat(attempt(page, "document.title")).isEqualTo("allowed");
            assertThat(attempt(page, "document.cookie")).isEqualTo("SecurityError");
            assertThat(attempt(page, "navigator.serviceWorker")).isEqualTo("SecurityError");
            assertThat(page.evaluate("window.open('/nodes')")).isNull();
            for (String target : new String[] {"/nodes", "/sign-in", ApiClient.url(cluster.home(), "n1")}) {
                assertThat(attempt(page, "fetch('" + target + "', {credentials: 'include'})"))
                        .isEqualTo("TypeError");
            }
            Response signIn = page.waitForResponse("**/sign-in/certificate", () -> page.evaluate("""
                    document.body.innerHTML = '<form method="post" action="/sign-in/certificate"></form>';
                    document.forms[0].submit()"""));
            assertThat(signIn.request().headerValue("Origin")).isEqualTo("null");
            assertThat(signIn.status()).isEqualTo(403);
        }
    }

    private static Object attempt(Page page, String expression) {
        return requireNonNull(page.evaluate(
                "async () => { try { await " + expression + "; return 'allowed' } catch (e) { return e.name } }"));
    }

    private static String url(String page) {
        return browser.url("n1") + Documentation.address(page);
    }
}
