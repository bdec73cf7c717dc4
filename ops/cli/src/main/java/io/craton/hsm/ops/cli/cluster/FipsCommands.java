package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;

/** The {@code fips} commands: backends and self-tests. */
@Command(
        name = "fips",
        description = "Show the cryptographic backends, and show or rerun their self-tests.",
        subcommands = {FipsCommands.Status.class, FipsCommands.Test.class})
public final class FipsCommands {
    private FipsCommands() {}

    @Command(
            name = "status",
            description = "Show backends and self-test results for all nodes. Exits with code 1 if a test failed.")
    static final class Status extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            JsonNode tests = client().call(AdminOperation.SELF_TEST_LIST);
            print(tests, () -> SelfTestText.of(tests));
            return ClusterText.stream(tests.path("nodes")).allMatch(FipsCommands::isUsable)
                    ? ExitCode.OK
                    : ExitCode.FAILED;
        }
    }

    @Command(
            name = "test",
            description = "Rerun the self-tests on the node that handles the request (--endpoint). Exits with code"
                    + " 1 if a test fails.")
    static final class Test extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            JsonNode node = client().call(AdminOperation.SELF_TEST_RUN);
            print(node, () -> SelfTestText.ofNode(node));
            return isUsable(node) ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private static boolean isUsable(JsonNode node) {
        return ClusterText.stream(node.path("backends"))
                .allMatch(backend -> backend.path("usable").asBoolean());
    }
}
