package io.craton.hsm.ops.cluster.console;

import static io.craton.hsm.ops.cluster.ConsoleBrowser.DESKTOP;
import static io.craton.hsm.ops.cluster.ConsoleBrowser.PHONE;
import static java.util.Objects.requireNonNull;

import com.deque.html.axecore.args.AxeRunOptions;
import com.deque.html.axecore.playwright.AxeBuilder;
import com.deque.html.axecore.results.AxeResults;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ViewportSize;
import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.Role;
import io.craton.hsm.ops.cli.AdminCli;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** Visits every kind of console page by following links, and collects violations of the rules for all pages. */
final class PageChecks {
    private static final int MAX_SCREENS = 3;
    private static final ViewportSize SMALL_PHONE = new ViewportSize(360, PHONE.height);
    private static final ViewportSize LAPTOP = new ViewportSize(1_366, 768);
    private static final Pattern SHELL_WORD = Pattern.compile("(?:'[^']*'|[^ '])+");

    private final CommandLine cli = AdminCli.commandLine();
    private final Set<String> problems = new TreeSet<>();

    /** The pages and dialogs whose appearance has been checked. That is slow, so it is not repeated for each role. */
    private final Set<String> inspected = new HashSet<>();

    private final boolean thorough;

    /** @param thorough whether axe-core also analyses each page on a phone in the dark scheme, which doubles the time */
    PageChecks(boolean thorough) {
        this.thorough = thorough;
    }

    Set<String> problems() {
        return problems;
    }

    /**
     * Checks one page of each kind that can be reached from the dashboard.
     *
     * @param roles those of the signed-in operator
     * @param visitor gets the kind of each page while it is shown
     * @return the kinds of the visited pages, such as {@code /slots/#}
     */
    Set<String> crawl(Page page, Set<Role> roles, Consumer<String> visitor) {
        URI base = URI.create(page.url());
        Set<String> kinds = new TreeSet<>(Set.of("/"));
        Deque<String> next = new ArrayDeque<>(List.of("/"));
        while (!next.isEmpty()) {
            String link = next.removeFirst();
            Response response = requireNonNull(page.navigate(base.resolve(link).toString()));
            if (response.status() != 200) {
                problems.add(link + ": status " + response.status() + " for " + roles);
                continue;
            }
            if (link.equals("/")) {
                page.locator("#busiest-keys").waitFor();
            }
            page.waitForCondition(() -> page.locator("[hx-trigger=load]").count() == 0);
            visitor.accept(kind(link));
            check(page, kind(link), roles);
            for (String found : attributes(page, "a[href^='/']:not([download], [href^='/help/'])", "href")) {
                if (!found.matches(".*([?&](sort|page|size|cursor|follow)=|/export|\\.pem).*")
                        && kinds.add(kind(found))) {
                    next.addLast(found);
                }
            }
        }
        return kinds;
    }

    /** Replaces the numbers and names of things, and the values of filters. */
    private static String kind(String link) {
        return link.replaceAll("/(\\d+|[0-9a-f]{16,}|name(-hex)?:[^/?]+)(?=$|[/?])", "/#")
                .replaceAll("^/applications/[^/?]+", "/applications/#")
                .replaceAll("^/\\?hours=.*", "/")
                .replaceAll("(?<=[?&])(?!view=|show=)([^=]+)=[^&]*", "$1");
    }

    /** Checks the current page. */
    void check(Page page, String kind, Set<Role> roles) {
        if (page.locator("h1").count() != 1 || page.locator(".heading > .cli").count() != 1) {
            problems.add(kind + ": needs one title and one command");
        }
        page.locator(".cli code").allTextContents().forEach(command -> checkCommand(kind, command));
        for (String action : attributes(page, "form[method=post]", "action")) {
            ConsoleActions.operation(action)
                    .ifPresentOrElse(
                            operation -> operation
                                    .permission()
                                    .filter(needed -> !PermissionTable.allows(roles, needed))
                                    .ifPresent(_ -> problems.add(kind + ": offers " + operation.id() + " to " + roles)),
                            () -> problems.add(kind + ": " + action + " is missing in ConsoleActions"));
        }
        if (inspected.add(kind)) {
            checkAppearance(page, kind);
        }
        checkDialogs(page, kind);
    }

    private void checkCommand(String kind, String command) {
        List<String> words = SHELL_WORD
                .matcher(command)
                .results()
                .map(word -> word.group().replace("'", ""))
                .takeWhile(word -> !word.equals(">") && !word.equals("|"))
                .toList();
        try {
            if (!words.getFirst().equals("craton-admin")) {
                problems.add(kind + ": not a craton-admin command: " + command);
            } else if (!command.matches(".* [A-Z]+( .*|$)")) {
                // Placeholders such as N cannot be parsed.
                cli.parseArgs(words.subList(1, words.size()).toArray(String[]::new));
            }
        } catch (CommandLine.ParameterException e) {
            problems.add(kind + ": " + command + ": " + e.getMessage());
        }
    }

    /** Checks the size and accessibility of the current page: dark on a phone, and light on a desktop. */
    void checkAppearance(Page page, String kind) {
        measure(page, kind, SMALL_PHONE, false);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        measure(page, kind, PHONE, true);
        if (thorough) {
            analyse(new AxeBuilder(page), kind + " on a phone");
        }
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
        measure(page, kind, LAPTOP, false);
        measure(page, kind, DESKTOP, true);
        analyse(new AxeBuilder(page), kind);
    }

    private void measure(Page page, String kind, ViewportSize size, boolean length) {
        page.setViewportSize(size.width, size.height);
        if ((int) requireNonNull(page.evaluate("document.documentElement.scrollWidth")) > size.width) {
            problems.add(kind + ": scrolls sideways at " + size.width + " px");
        }
        int height = (int) requireNonNull(page.evaluate("document.documentElement.scrollHeight"));
        if (length && height > MAX_SCREENS * size.height) {
            problems.add(kind + ": " + height + " px long at " + size.width + " px");
        }
    }

    /** Analyses all new dialogs of the page in one run, by showing them in the flow of the page. */
    private void checkDialogs(Page page, String kind) {
        List<String> fresh = new ArrayList<>();
        for (String action : attributes(page, "dialog > form[action]", "action")) {
            if (inspected.add(ConsoleActions.operation(action).map(Enum::name).orElse(action))) {
                fresh.add(action);
            }
        }
        if (!fresh.isEmpty()) {
            page.evaluate("""
                    actions => actions.forEach(action => {
                      const form = [...document.querySelectorAll('dialog > form')]
                          .find(each => each.getAttribute('action') === action);
                      const copy = document.body.appendChild(form.parentElement);
                      copy.style.position = 'static';
                      copy.open = true;
                    })""", fresh);
            analyse(new AxeBuilder(page).include("dialog[open]"), "dialogs of " + kind);
            page.reload();
        }
    }

    private void analyse(AxeBuilder axe, String where) {
        AxeRunOptions options = new AxeRunOptions();
        options.setResultTypes(List.of("violations"));
        // The legacy mode runs in the page itself, which is faster and sufficient without frames.
        AxeResults results = axe.options(options).setLegacyMode(true).analyze();
        if (results.isErrored()) {
            problems.add(where + ": " + results.getErrorMessage());
            return;
        }
        results.getViolations().stream()
                .filter(rule -> Set.of("serious", "critical").contains(rule.getImpact()))
                .forEach(rule -> problems.add(where + ": " + rule.getId() + ": "
                        + rule.getNodes().getFirst().getHtml()));
    }

    private static List<String> attributes(Page page, String selector, String name) {
        Locator all = page.locator(selector);
        return ((List<?>) requireNonNull(
                        all.evaluateAll("(all, name) => all.map(each => each.getAttribute(name))", name)))
                .stream().map(String::valueOf).toList();
    }
}
