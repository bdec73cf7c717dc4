package io.craton.hsm.ops.program;

import io.craton.hsm.kubernetes.KubernetesMain;
import io.craton.hsm.ops.Main;
import io.craton.hsm.ops.cert.CertCli;
import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.setup.SetupMain;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The command trees of our programs. */
final class Programs {
    private Programs() {}

    /** Those in the packages. */
    static Stream<CommandSpec> installed() {
        CommandLine node = SetupMain.commandLine();
        new CommandLine(Main.class).getSubcommands().forEach(node::addSubcommand);
        return Stream.of(AdminCli.commandLine(), node, KubernetesMain.commandLine())
                .map(CommandLine::getCommandSpec);
    }

    static Stream<CommandSpec> all() {
        return Stream.concat(installed(), Stream.of(CertCli.program().getCommandSpec()));
    }

    /** A command and all visible commands below it, in the order of the help. */
    static Stream<CommandSpec> tree(CommandSpec command) {
        return Stream.concat(
                Stream.of(command), ManualPage.subcommands(command).stream().flatMap(Programs::tree));
    }
}
