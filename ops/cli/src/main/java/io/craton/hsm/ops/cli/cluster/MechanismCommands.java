package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code mechanism} commands. */
@Command(
        name = "mechanism",
        description = "Show mechanisms and their usage.",
        subcommands = MechanismCommands.List.class)
public final class MechanismCommands {
    private MechanismCommands() {}

    @Command(name = "list")
    static final class List extends OperationCommand {
        @Option(names = "--in-use", description = "Show only mechanisms that were used since the nodes started.")
        private boolean inUse;

        List() {
            super(AdminOperation.MECHANISM_LIST);
        }

        @Override
        public Integer call() throws CliException {
            JsonNode found = request();
            if (inUse && found.path("mechanisms") instanceof ArrayNode all) {
                all.removeIf(mechanism -> mechanism.path("uses").isEmpty());
            }
            print(found, () -> table(found));
            return ExitCode.OK;
        }

        private static String table(JsonNode found) {
            TextTable table = new TextTable(
                    "MECHANISM", "OPERATION", "KEY", "BACKENDS", "SUCCEEDED", "FAILED", "P50 US", "P99 US");
            for (JsonNode mechanism : found.path("mechanisms")) {
                for (JsonNode operation : mechanism.path("operations")) {
                    JsonNode use = ClusterText.stream(mechanism.path("uses"))
                            .filter(each -> each.path("operation").equals(operation))
                            .findFirst()
                            .orElse(mechanism.path("none"));
                    table.row(
                            mechanism.path("name").asText(),
                            operation.asText(),
                            mechanism.path("keyType").asText(),
                            ClusterText.joined(mechanism.path("backends")),
                            use.path("done").asText(),
                            use.path("refused").asText(),
                            micros(use.path("p50Micros")),
                            micros(use.path("p99Micros")));
                }
            }
            return table.toString();
        }

        static String micros(JsonNode micros) {
            return micros.asDouble() <= 0 ? "" : String.format(Locale.ROOT, "%.0f", micros.asDouble());
        }
    }
}
