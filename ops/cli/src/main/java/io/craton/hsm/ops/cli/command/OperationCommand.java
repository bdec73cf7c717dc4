package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.program.CliException;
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

    public final JsonNode request(Object... pathValues) throws CliException {
        return client().call(operation, pathValues);
    }

    public final JsonNode send(RequestBody body, Object... pathValues) throws CliException {
        return client().send(operation, body, pathValues);
    }
}
