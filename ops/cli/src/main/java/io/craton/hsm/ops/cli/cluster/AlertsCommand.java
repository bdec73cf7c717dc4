package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.AlertText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;

/** The {@code alerts} command. */
@Command(
        name = "alerts",
        description = {
            "Show the active alerts of the whole cluster, with start time, recommended action and runbook.",
            AlertText.EXIT_CODES,
            "",
            "Example: craton-admin alerts -o json"
        })
public final class AlertsCommand extends AdminCommand {
    @Override
    public Integer call() throws CliException {
        JsonNode alerts = client().readPreferring(
                        AdminOperation.ALERT_LIST, it -> AlertText.exitCode(it) != ExitCode.UNAVAILABLE);
        print(alerts, () -> AlertText.details(alerts));
        return AlertText.exitCode(alerts);
    }
}
