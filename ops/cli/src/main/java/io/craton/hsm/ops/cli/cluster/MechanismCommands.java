package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.MechanismView;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code mechanism} commands. */
@Command(
        name = "mechanism",
        description = "Show the PKCS#11 mechanisms (algorithms) and their usage.",
        subcommands = MechanismCommands.List.class)
public final class MechanismCommands {
    private MechanismCommands() {}

    @Command(name = "list")
    static final class List extends OperationCommand {
        @Option(names = "--in-use", description = "Only mechanisms used since the nodes started.")
        private boolean inUse;

        List() {
            super(AdminOperation.MECHANISM_LIST);
        }

        @Override
        public Integer call() throws CliException {
            MechanismView all = client().call(ClusterApi.MECHANISMS).value();
            MechanismView shown = new MechanismView(
                    all.boundsMicros(),
                    all.mechanisms().stream()
                            .filter(it -> !inUse || !it.uses().isEmpty())
                            .toList());
            return show(Response.of(shown), List::table);
        }

        private static String table(MechanismView found) {
            TextTable table = new TextTable(
                    "MECHANISM", "OPERATION", "KEY", "BACKENDS", "SUCCEEDED", "FAILED", "P50 US", "P99 US");
            for (MechanismView.Entry mechanism : found.mechanisms()) {
                for (String operation : mechanism.operations()) {
                    MechanismView.Use use = mechanism.uses().stream()
                            .filter(each -> each.operation().equals(operation))
                            .findFirst()
                            .orElse(null);
                    table.row(
                            mechanism.name(),
                            operation,
                            mechanism.keyType(),
                            mechanism.backends(),
                            use == null ? "" : use.done(),
                            use == null ? "" : use.refused(),
                            use == null ? "" : micros(use.p50Micros()),
                            use == null ? "" : micros(use.p99Micros()));
                }
            }
            return table.toString();
        }

        static String micros(double micros) {
            return micros <= 0 ? "" : String.format(Locale.ROOT, "%.0f", micros);
        }
    }
}
