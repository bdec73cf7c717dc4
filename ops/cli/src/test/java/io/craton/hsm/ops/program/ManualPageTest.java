package io.craton.hsm.ops.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cli.AdminCli;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

class ManualPageTest {
    private static final ManualPage PAGE = new ManualPage(1, "1.0.0", LocalDate.EPOCH);

    @Test
    void everyCommandOfCratonAdminHasAPageWithItsOptions() {
        check(AdminCli.commandLine().getCommandSpec());
    }

    private static void check(CommandSpec command) {
        String text = PAGE.text(command, "").replace("\\-", "-");
        assertThat(text)
                .contains(".SH NAME\n" + command.qualifiedName("-") + " - ")
                .doesNotContain("${", "%n");
        for (OptionSpec option : command.options()) {
            if (!option.inherited() && !option.usageHelp() && !option.versionHelp()) {
                assertThat(text).contains("\\fB" + option.longestName() + "\\fR");
            }
        }
        command.subcommands()
                .forEach((typed, subcommand) ->
                        assertThat(subcommand.getCommandSpec().names()).contains(typed));
        ManualPage.subcommands(command).forEach(ManualPageTest::check);
    }

    @Test
    void helpTextsCannotBecomeRoffRequests() {
        CommandSpec command = CommandSpec.create().name("tool");
        command.usageMessage().description("Do it.", ".so a\\b 'c' é");

        assertThat(PAGE.text(command, "")).contains(".PP\n\\&.so a\\eb \\(aqc\\(aq \\[u00E9]\n");
    }
}
