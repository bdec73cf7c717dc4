package io.craton.hsm.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.command.OutputFormat;
import io.craton.hsm.ops.program.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Tests which commands are built for which arguments. */
class AdminCliTest {
    private static Set<String> commands(String... arguments) {
        return AdminCli.commandLine(List.of(arguments)).getSubcommands().keySet();
    }

    @Test
    void createsOnlyTheCommandsThatAreNamed() {
        assertThat(commands("-o", "json", "fips", "status")).containsExactlyInAnyOrder("fips", "status");
        assertThat(commands("key", "generate", "--label", "pin")).containsExactlyInAnyOrder("key", "pin");
    }

    @Test
    void buildsAllCommandsIfNoneIsNamedOrHelpIsRequested() {
        Set<String> all = commands();

        assertThat(all).contains("login", "status", "completion").hasSizeGreaterThan(10);
        assertThat(commands("stauts")).isEqualTo(all);
        assertThat(commands("--help")).isEqualTo(all);
        assertThat(commands("cluster", "-h")).isEqualTo(all);
        assertThat(commands("completion")).isEqualTo(all);
    }

    @Test
    void aCommandBuiltAloneAcceptsTheGlobalOptions() {
        CommandLine line = AdminCli.commandLine(List.of("cluster", "transfer"));

        CommandLine.ParseResult parsed =
                line.parseArgs("cluster", "transfer", "g1", "n2", "-o", "yaml", "--endpoint", "https://127.0.0.1:1");

        assertThat(parsed.subcommand().subcommand().commandSpec().name()).isEqualTo("transfer");
        assertThat(((AdminCli) line.getCommand()).output()).isEqualTo(OutputFormat.yaml);
    }

    @Test
    void aSimpleCommandShowsTheTitleOfItsOperation() {
        var sessions =
                Objects.requireNonNull(AdminCli.commandLine().getSubcommands().get("session"));
        var close = Objects.requireNonNull(sessions.getSubcommands().get("close"));

        assertThat(close.getCommandSpec().usageMessage().description())
                .containsExactly(AdminOperation.SESSION_CLOSE.title() + ".");
    }

    @Test
    void upgradesTheClusterOnlyAfterAConfirmation() {
        StringWriter errors = new StringWriter();

        int exitCode = AdminCli.commandLine().setErr(new PrintWriter(errors)).execute("cluster", "upgrade");

        assertThat(exitCode).isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString()).contains("cannot be undone", "--yes");
    }
}
