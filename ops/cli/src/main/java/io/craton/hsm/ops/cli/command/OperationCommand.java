package io.craton.hsm.ops.cli.command;

import io.craton.hsm.core.admin.AdminOperation;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that calls one admin operation. Its help text is the operation's title. */
public abstract class OperationCommand extends AdminCommand {
    private final AdminOperation operation;

    public OperationCommand(AdminOperation operation) {
        this.operation = operation;
    }

    @Spec
    final void describe(CommandSpec command) {
        command.usageMessage().description(operation.title() + ".");
    }
}
