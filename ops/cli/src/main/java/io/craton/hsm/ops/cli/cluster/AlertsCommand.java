package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.Alerts;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.AlertText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;

/** The {@code alerts} command. */
@Command(
        name = "alerts",
        description = {
            "Show the active alerts and what to do about each.",
            AlertText.EXIT_CODES,
            "",
            "Example:",
            "  craton-admin alerts -o json"
        })
public final class AlertsCommand extends AdminCommand {
    @Override
    public Integer call() throws CliException {
        Response<Alerts> alerts = client().readPreferring(
                        ClusterApi.ALERTS, it -> AlertText.exitCode(it.alerts()) != ExitCode.UNAVAILABLE);
        show(alerts, it -> AlertText.details(it.alerts()));
        return AlertText.exitCode(alerts.value().alerts());
    }
}
