package io.craton.hsm.ops.cluster;

import static io.craton.hsm.ops.cluster.ConsoleBrowser.HEIGHT;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.PAGES;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.SMALLEST_WIDTH;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.WIDTH;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.seen;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Browses the console of a three-node cluster. {@link KilledNodeIT} checks the console while a node is killed. */
@Tag("cluster")
@Timeout(240)
class ConsoleIT {
    /** More than the number of tab stops on any page. */
    private static final int MAX_STOPS = 200;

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
    void everyPageCanBeReadInBothSchemesAndFitsTheSmallestScreen() throws IOException {
        String contrast = resource("contrast.js");
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            for (String path : PAGES) {
                page.navigate(url() + path);
                assertThat(page.locator("h1").count()).as(path).isEqualTo(1);
                assertThat(page.locator(".cli code").textContent()).as(path).startsWith("craton-admin ");
                for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
                    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
                    for (int width : List.of(SMALLEST_WIDTH, WIDTH)) {
                        page.setViewportSize(width, HEIGHT);
                        String where = path + " at " + width + ", " + scheme;
                        assertThat(page.evaluate("document.documentElement.scrollWidth - innerWidth"))
                                .as("overflow of " + where)
                                .isEqualTo(0);
                        assertThat((List<?>) page.evaluate(contrast)).as(where).isEmpty();
                    }
                }
            }
        }
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void everyPageWorksByKeyboardWithoutFocusTraps() {
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            for (String path : PAGES) {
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
    void createsAKeyThatIsFoundAgainAndDestroysIt() throws IOException {
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            page.navigate(url() + "/objects");
            page.locator("#pin-" + cluster.slot()).fill(Files.readString(cluster.pinFile()));
            page.locator("form[action='/slots/" + cluster.slot() + "/open'] button")
                    .click();
            page.locator("#make-label").fill("of-the-console");
            page.click("text=Generate key");
            seen(page.getByText("Key generated."));

            page.locator("#part").pressSequentially("THE-CONS");
            PlaywrightAssertions.assertThat(page.locator("#rows tr"))
                    .hasCount(2, new LocatorAssertions.HasCountOptions().setTimeout(ConsoleBrowser.PATIENCE_MILLIS));
            page.locator("#rows a").first().click();
            page.locator("input[type=checkbox]").check();
            page.locator("form.danger button.danger").click();
            seen(page.getByText("Object destroyed."));
        }
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void allowsAnEnrolmentAndTriesAProvider() {
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            page.navigate(url() + "/operators");
            page.click("button:text-is('Allow enrolment')");
            page.locator("dialog[open] [name=name]").fill("console-olga");
            page.click("dialog[open] button[type=submit]");
            seen(page.getByText("The operator may enrol until"));
            seen(page.locator("tr", new Page.LocatorOptions().setHasText("console-olga"))
                    .getByText("may enrol until"));
            page.navigate(url() + "/operators/providers");
            page.getByLabel("Actions for certificate").click();
            page.locator("form[action='/providers/certificate/test'] button").click();
            seen(page.getByText("The provider works."));
        }
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void refusesAFormThatDoesNotCarryTheSessionsToken() {
        try (BrowserContext operator = browser.operator("n1")) {
            Page page = browser.signIn(operator, "n1");
            page.navigate(url() + "/nodes");
            page.evaluate("document.querySelector('form[action$=drain] [name=form-token]').value = 'x'");
            page.locator("form[action$=drain] button").first().click();
            seen(page.getByText("Nothing was changed"));
        }
    }

    private static String url() {
        return browser.url("n1");
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(ConsoleIT.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
