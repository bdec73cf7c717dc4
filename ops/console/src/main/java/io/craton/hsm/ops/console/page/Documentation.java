package io.craton.hsm.ops.console.page;

import io.craton.hsm.listener.SecurityHeaders;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Serves the site that {@code bin/docs} builds. It needs no sign-in, so that runbooks can be read while nobody can sign
 * in. Its scripts are not ours, and run in a {@linkplain SecurityHeaders#OF_DOCUMENTATION sandbox}. Thread-safe.
 */
public final class Documentation {
    public static final String PREFIX = "/help/";

    /** No segment is empty or starts with a dot, and nothing is escaped, so the path cannot leave the site. */
    private static final Pattern FILE = Pattern.compile("(\\w[\\w.-]{0,99}/){0,8}\\w[\\w.-]{0,99}");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "png", "image/png",
            "svg", "image/svg+xml");

    private final Path site;

    Documentation(Path site) {
        this.site = site;
    }

    /** The site in the directory that the launcher names. It may be built while the node runs. */
    public static Documentation installed() {
        return new Documentation(Path.of(System.getProperty("craton.site", "/usr/lib/craton-hsm/site")));
    }

    /** The URL path of a page, such as {@code docs/operate/backups.md}, which may have a fragment. */
    public static String address(String page) {
        return PREFIX + page.replaceFirst("\\.md(?=#|$)", ".html");
    }

    public void addTo(JavalinConfig config) {
        config.routes.addHttpHandler(
                HandlerType.GET, PREFIX, context -> ConsoleResponses.redirect(context, address("docs/README.md")));
        config.routes.addHttpHandler(HandlerType.GET, PREFIX + "<file>", this::serve);
    }

    private void serve(Context context) throws IOException {
        String name = context.path().substring(PREFIX.length());
        Optional<Path> file = find(name);
        if (isLoadedByConsole(context)) {
            ConsoleResponses.text(context, 403, "Console pages cannot load files of the documentation.");
        } else if (file.isPresent()) {
            send(context, file.get());
        } else if (FILE.matcher(name).matches() && find("index.html").isEmpty()) {
            ConsoleResponses.text(
                    context,
                    503,
                    "The documentation site is not built on this node. In the source tree, run bin/docs and reload"
                            + " this page, or read " + name.replaceFirst("\\.html$", ".md") + ".");
        } else {
            ConsoleResponses.text(context, 404, "File not found.");
        }
    }

    private Optional<Path> find(String name) {
        return Optional.of(name)
                .filter(FILE.asMatchPredicate())
                .map(site::resolve)
                .filter(Files::isRegularFile);
    }

    /** The console's policy allows every script of its origin. Requests from the sandbox count as cross-site. */
    private static boolean isLoadedByConsole(Context context) {
        return "same-origin".equals(context.header("Sec-Fetch-Site"))
                && !"navigate".equals(context.header("Sec-Fetch-Mode"));
    }

    /** A slow reader holds a thread. The listener's budget for anonymous connections limits how many. */
    private static void send(Context context, Path file) throws IOException {
        String extension = file.toString().substring(file.toString().lastIndexOf('.') + 1);
        SecurityHeaders.OF_DOCUMENTATION.forEach(context::header);
        context.contentType(TYPES.getOrDefault(extension, "text/plain; charset=utf-8"));
        context.res().setContentLengthLong(Files.size(file));
        Files.copy(file, context.res().getOutputStream());
    }
}
