package io.craton.hsm.ops.cluster.console;

import static io.craton.hsm.ops.cluster.ConsoleBrowser.button;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.field;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.follow;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.seen;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.submit;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.TestCluster;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks what all pages of the console share, on a three-node cluster. {@link ConsoleTasksIT} checks each page, and {@link KilledNodeIT} the dashboard while a node is killed. */
@Tag("cluster")
@Timeout(240)
@Tag("full")
class ConsoleIT {
    /** More than the number of tab stops on any page. */
    private static final int MAX_STOPS = 200;

    private static final List<String> PAGES = List.of(
            "/",
            "/alerts",
            "/counts",
            "/search?q=demo",
            "/keys",
            "/applications",
            "/jwt-issuers",
            "/slots",
            "/slots/0",
            "/sessions",
            "/approvals",
            "/audit",
            "/operators",
            "/nodes",
            "/mechanisms/all",
            "/self-tests");

    private static TestCluster cluster;
    private static ConsoleBrowser browser;

    @BeforeAll
    static void start() {
        cluster = TestCluster.shared();
        browser = new ConsoleBrowser(cluster);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void forgetWhatOtherTestsHeard() {
        browser.forgetComplaints();
    }

    @Test
    void servesNoPageWithoutSignIn() {
        try (BrowserContext stranger = browser.stranger()) {
            Page page = stranger.newPage();
            for (String path : PAGES) {
                page.navigate(url() + path);
                assertThat(page.url()).isEqualTo(url() + "/sign-in");
                assertThat(page.content()).contains("presented no client certificate");
            }
        }
    }

    @Test
    void pagesWorkByKeyboardWithoutFocusTraps() {
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            for (String path : List.of("/slots/0", "/operators", "/nodes", "/mechanisms/all")) {
                page.navigate(url() + path);
                page.keyboard().press("Tab");
                assertThat(focused(page)).as("first stop of " + path).isEqualTo("Skip to content");
                page.keyboard().press("Enter");
                assertThat(page.evaluate("document.activeElement.id")).as(path).isEqualTo("main");
                assertThat(stopsUntilTheEnd(page, path)).as(path).isLessThan(MAX_STOPS);
            }
        }
    }

    private static String focused(Page page) {
        return String.valueOf(page.evaluate("document.activeElement.textContent.trim()"));
    }

    /** Presses Tab until the focus leaves the page, and checks that it is visible at each stop. */
    private static int stopsUntilTheEnd(Page page, String path) {
        for (int stops = 0; stops < MAX_STOPS; stops++) {
            page.keyboard().press("Tab");
            Object unseen = page.evaluate("""
                    () => {
                      const focused = document.activeElement;
                      if (focused === document.body) {
                        return null;
                      }
                      const style = getComputedStyle(focused);
                      const seen = style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) >= 2
                          && focused.getClientRects().length > 0;
                      return seen ? '' : 'not to be seen: ' + focused.outerHTML;
                    }""");
            if (unseen == null) {
                return stops;
            }
            assertThat(unseen).as("focus on %s", path).isEqualTo("");
        }
        return MAX_STOPS;
    }

    @Test
    void endsASessionPermanently() {
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            page.click(".who > button");
            page.click("text=Sign out");
            page.waitForURL(url() + "/sign-in");
            page.navigate(url() + "/nodes");
            assertThat(page.url()).isEqualTo(url() + "/sign-in");
        }
    }

    @Test
    void shortcutsMenusAndDialogsWorkByKeyboard() {
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            page.keyboard().press("?");
            seen(page.locator("dialog[open]").getByText("Keyboard shortcuts"));
            page.keyboard().press("Escape");
            page.keyboard().type("gn");
            page.waitForURL(url() + "/nodes");

            page.keyboard().type("jj");
            assertFocus(button(page, "Actions for node n2"));
            page.keyboard().press("Enter");
            assertFocus(button(page, "Drain node n2"));
            page.keyboard().press("ArrowDown");
            page.keyboard().press("Enter");
            seen(page.locator("dialog[open] .loss").getByText("keeps 2 of its 3 copies"));
            page.keyboard().press("Escape");
            assertFocus(button(page, "Actions for node n2"));

            page.navigate(url() + "/mechanisms/all");
            page.keyboard().type("/ecdsa_sha3\n");
            seen(page.getByText("ECDSA_SHA3_256"));
        }
        assertThat(browser.complaints()).isEmpty();
    }

    private static void assertFocus(Locator element) {
        PlaywrightAssertions.assertThat(element)
                .isFocused(new LocatorAssertions.IsFocusedOptions().setTimeout(ConsoleBrowser.PATIENCE_MILLIS));
    }

    @Test
    void aRejectedFormKeepsItsInputUntilItIsClosed() {
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            follow(page, "Nodes");
            button(page, "Actions for the cluster").click();
            button(page, "Add a node").click();
            Map.of("Name", "not a name", "Host", "example.test", "Raft port", "1", "Actor port", "2")
                    .forEach((label, value) -> field(page, label).fill(value));
            button(page, "Add").click();

            seen(page.locator("dialog[open] [role=alert]"));
            assertThat(field(page, "Host").inputValue()).isEqualTo("example.test");
            button(page, "Cancel").click();
            page.waitForCondition(() -> page.locator("[name=host]").inputValue().isEmpty());
        }
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void showsTimesInTheChosenZoneAndCopiesValues() {
        try (BrowserContext operator = browser.operator("n1")) {
            operator.grantPermissions(List.of("clipboard-read", "clipboard-write"));
            Page page = browser.signIn(operator, "n1");
            page.navigate(url() + "/nodes/certificates");
            button(page, "Time zone").click();
            field(page, "Show times in").selectOption("Asia/Tokyo");
            submit(page);

            Locator time = page.locator("time").first();
            LocalDateTime expected =
                    LocalDateTime.ofInstant(Instant.parse(time.getAttribute("datetime")), ZoneId.of("Asia/Tokyo"));
            assertThat(requireNonNull(time.textContent()).replace(' ', 'T'))
                    .isEqualTo(expected.truncatedTo(ChronoUnit.MINUTES).toString());
            button(page, "Copy the command").click();
            page.waitForCondition(() -> requireNonNull(page.evaluate("navigator.clipboard.readText()"))
                    .equals("craton-admin cluster certificates"));
        }
    }

    @Test
    void refusesAFormThatDoesNotCarryTheSessionsToken() {
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            page.navigate(url() + "/backups");
            page.evaluate("document.querySelector('form[action$=create] [name=form-token]').value = 'x'");
            button(page, "Create a backup").click();
            submit(page);
            seen(page.getByText("Nothing was changed"));
        }
    }

    @Test
    void everyNodeVerifiesAndHandsOverItsAuditLog() {
        try (BrowserContext auditor = browser.operatorNamed("auditor", "n1")) {
            Page page = browser.signIn(auditor, "n1");
            seen(page.locator(".checklist").getByText("Requires the role"));
            page.navigate(url() + "/audit/integrity");
            button(page, "Verify all records").click();
            submit(page);

            seen(page.locator(".pill:text-is('passed')").nth(2));
            assertThat(page.waitForDownload(
                                    () -> button(page, "Download the log of n2").click())
                            .path())
                    .content(StandardCharsets.ISO_8859_1)
                    .containsPattern("n2/\\d+\\.jsonl");
        }
    }

    private static String url() {
        return browser.url("n1");
    }
}
