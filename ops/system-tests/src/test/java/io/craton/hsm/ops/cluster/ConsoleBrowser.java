package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ClientCertificate;
import com.microsoft.playwright.options.ViewportSize;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Drives a cluster's console with Chromium and collects browser console errors. */
public final class ConsoleBrowser implements AutoCloseable {
    public static final ViewportSize DESKTOP = new ViewportSize(1_440, 900);
    public static final ViewportSize PHONE = new ViewportSize(390, 844);

    public static final double PATIENCE_MILLIS = 90_000;

    private final TestCluster cluster;
    private final Playwright playwright;
    private final Browser browser;
    private final List<String> complaints = new CopyOnWriteArrayList<>();

    public ConsoleBrowser(TestCluster cluster) {
        this.cluster = cluster;
        this.playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        this.browser = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(Path.of("/usr/bin/chromium"))
                        .setArgs(List.of(
                                "--no-sandbox",
                                "--disable-quic",
                                "--disable-background-networking",
                                "--disable-component-update",
                                "--disable-sync")));
    }

    /** A browser without a client certificate. */
    public BrowserContext stranger() {
        return patient(browser.newContext(options()));
    }

    /** A browser that presents the demo operator's certificate to {@code node}. */
    public BrowserContext operator(String node) {
        return operatorNamed("demo", node);
    }

    public BrowserContext operatorNamed(String name, String node) {
        return showing(name, node, options());
    }

    private BrowserContext showing(String name, String node, Browser.NewContextOptions options) {
        Path operators = cluster.home().resolve("operators");
        return patient(browser.newContext(options.setClientCertificates(List.of(new ClientCertificate(url(node))
                .setCertPath(operators.resolve(name + ".pem"))
                .setKeyPath(operators.resolve(name + ".key"))))));
    }

    /** Uses long timeouts, because other tests run at the same time. */
    private static BrowserContext patient(BrowserContext context) {
        context.setDefaultTimeout(PATIENCE_MILLIS);
        return context;
    }

    private static Browser.NewContextOptions options() {
        return new Browser.NewContextOptions()
                .setIgnoreHTTPSErrors(true)
                .setViewportSize(DESKTOP)
                .setTimezoneId("UTC");
    }

    /** Signs in at {@code node} and returns the dashboard page. */
    public Page signIn(BrowserContext context, String node) {
        Page page = context.newPage();
        page.onConsoleMessage(message -> {
            // Chromium takes two PINs and a repeated passphrase for a sign-in form and a registration form.
            if (!message.text().startsWith("[DOM] Multiple forms")) {
                complaints.add(message.text());
            }
        });
        page.onPageError(complaints::add);
        page.navigate(url(node) + "/");
        page.click("text=Sign in as");
        page.waitForURL(url(node) + "/");
        return page;
    }

    /**
     * The messages that pages have logged to the browser console so far, including content security policy violations.
     */
    public List<String> complaints() {
        return List.copyOf(complaints);
    }

    public void forgetComplaints() {
        complaints.clear();
    }

    public static void seen(Locator what) {
        PlaywrightAssertions.assertThat(what.first())
                .isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(PATIENCE_MILLIS));
    }

    public static void gone(Locator what) {
        PlaywrightAssertions.assertThat(what.first())
                .isHidden(new LocatorAssertions.IsHiddenOptions().setTimeout(PATIENCE_MILLIS));
    }

    /** The visible button whose name starts with {@code name}; in the open dialog, if there is one. */
    public static Locator button(Page page, String name) {
        return scope(page)
                .getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(Pattern.compile("^" + name)))
                .first();
    }

    public static Locator link(Page page, String name) {
        return page.getByRole(
                        AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true))
                .first();
    }

    /** The visible field whose label starts with {@code label}; in the open dialog, if there is one. */
    public static Locator field(Page page, String label) {
        return scope(page)
                .getByLabel(Pattern.compile("^" + label))
                .filter(new Locator.FilterOptions().setVisible(true))
                .first();
    }

    private static Locator scope(Page page) {
        return page.locator("dialog[open], body:not(:has(dialog[open]))");
    }

    /** Follows a link and waits for the new page and its script. */
    public static void follow(Page page, String name) {
        leave(page, link(page, name));
    }

    /** Submits the open dialog, and returns the notice on the next page. */
    public static String submit(Page page) {
        leave(page, page.locator("dialog[open] [type=submit]"));
        return String.join(" ", page.locator("main > .notice").allInnerTexts());
    }

    /** Goes to the keys of an unattended token. */
    public static void openKeys(Page page, String token) {
        follow(page, "Keys");
        follow(page, "Open token " + token);
    }

    /** Clicks something that replaces the page. Fails at once if a form is rejected instead. */
    public static void leave(Page page, Locator target) {
        page.evaluate(
                "document.querySelector('main').dataset.left = 'true'; document.querySelector('.problem')?.remove()");
        target.click();
        page.locator("main:not([data-left]), .problem").first().waitFor();
        page.waitForLoadState();
        assertThat(page.locator(".problem").allInnerTexts()).isEmpty();
    }

    /** The address of a node's console. */
    public String url(String node) {
        try {
            Matcher port = Pattern.compile("console \\{ port = (\\d+) }")
                    .matcher(Files.readString(cluster.home().resolve(node).resolve("node.conf")));
            assertThat(port.find()).isTrue();
            return "https://127.0.0.1:" + port.group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        playwright.close();
    }
}
