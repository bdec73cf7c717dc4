package io.craton.hsm.ops.console.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.console.Areas;
import io.craton.hsm.ops.console.DashboardPages;
import io.craton.hsm.ops.console.page.ConsoleSession.OpenToken;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.TokenCredential;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The command shown at the top of each page must be a valid {@code craton-admin} command, even while the node is
 * unavailable.
 */
@Tag("full")
class CommandLinesTest {
    private static final Operator EVERYBODY =
            new Operator(new OperatorId("certificate", "anne"), Set.of(Role.values()), SecondFactorUse.NOT_REQUIRED);

    @TempDir
    Path directory;

    private Routes routes;
    private PageWriter writer;

    @BeforeEach
    void makePages() throws Exception {
        NodeAccess away = new FakeNode();
        RouteCaller api = new RouteCaller(
                Api.routes(new NodeFiles(directory).load(), away, () -> new Route.Text("text/plain", ""), "test"),
                new MemoryTrail().operators());
        writer = new PageWriter(away, "test", Assets.load());
        routes = Areas.routes(api, writer, new DashboardPages(api, writer));
    }

    @Test
    void everyPageShowsACommandThatTheProgramTakes() {
        Set<String> lines = new HashSet<>();
        routes.pages().values().stream()
                .map(page -> page.render(
                        request(),
                        new PageParameters(Map.of("slot", "1", "key", "42", "name", "web"), Map.of(), false)))
                .filter(page -> page.html().contains("<main"))
                .forEach(page -> lines.add(taken(page)));
        lines.add(taken(writer.notFound(request())));
        lines.add(taken(writer.refusedForm(request())));
        assertThat(lines)
                .hasSizeGreaterThan(8)
                .contains("craton-admin key list --slot 1", "craton-admin application show web");
    }

    @Test
    void urlContentIsNotInsertedIntoCommands() {
        Routes.Renderer page = Objects.requireNonNull(routes.pages().get("/sessions"));
        assertThat(taken(page.render(request(), new PageParameters(Map.of(), Map.of("slot", "0; rm -rf /"), false))))
                .isEqualTo("craton-admin session applications --slot 0");
    }

    private static String taken(Page page) {
        Matcher line = Pattern.compile("<p class=\"cli\">.*?<code>(.*?)</code>", Pattern.DOTALL)
                .matcher(page.html());
        assertThat(line.find()).as(page.html()).isTrue();
        List<String> words = Arrays.asList(line.group(1).split(" "));
        assertThat(words.getFirst()).isEqualTo("craton-admin");
        String[] arguments = words.subList(1, words.size()).toArray(String[]::new);
        assertThatCode(() -> AdminCli.commandLine().parseArgs(arguments))
                .as(line.group(1))
                .doesNotThrowAnyException();
        return line.group(1);
    }

    private static SignedInRequest request() {
        RouteCaller.Caller caller = new RouteCaller.Caller(EVERYBODY, "192.0.2.1");
        ConsoleSession session = new ConsoleSession(caller, "form");
        session.open(new OpenToken("1", TokenCredential.WithoutPin.ROLE));
        return new SignedInRequest(session, caller);
    }
}
