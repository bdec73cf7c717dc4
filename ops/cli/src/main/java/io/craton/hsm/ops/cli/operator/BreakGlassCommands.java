package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.api.operator.OperatorApi;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code operator break-glass} commands. */
@Command(
        name = "break-glass",
        description = "Manage the break-glass account, which is for emergency access.",
        subcommands = {BreakGlassCommands.Rotate.class, BreakGlassCommands.Disable.class})
final class BreakGlassCommands {
    private BreakGlassCommands() {}

    @Command(
            name = "rotate",
            footer = "This also enables a disabled account. It needs approval, unless you are signed in as"
                    + " that account.")
    static final class Rotate extends OperationCommand {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        Rotate() {
            super(AdminOperation.BREAK_GLASS_ROTATE);
        }

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> "The current break-glass password stops working, and its sessions end.");
            show(client().call(OperatorApi.BREAK_GLASS_ROTATE), it -> it.password() + System.lineSeparator());
            note("Keep this password in a safe place. It cannot be shown again.");
            return ExitCode.OK;
        }
    }

    @Command(name = "disable")
    static final class Disable extends OperationCommand {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        Disable() {
            super(AdminOperation.BREAK_GLASS_DISABLE);
        }

        @Override
        public Integer call() throws CliException {
            confirmation.require(
                    () ->
                            "The break-glass password stops working. Only two security officers together can create a new one.");
            return report(client().call(OperatorApi.BREAK_GLASS_DISABLE), ActionResult::words);
        }
    }
}
