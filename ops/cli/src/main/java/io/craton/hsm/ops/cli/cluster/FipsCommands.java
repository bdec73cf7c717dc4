package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.NodeTests;
import io.craton.hsm.ops.api.cluster.ClusterApi.SelfTests;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;

/** The {@code fips} commands: backends and self-tests. */
@Command(
        name = "fips",
        description = "Show and rerun the cryptographic self-tests.",
        subcommands = {FipsCommands.Status.class, FipsCommands.Test.class})
public final class FipsCommands {
    private FipsCommands() {}

    @Command(
            name = "status",
            description = {
                "Show each node's cryptographic modules and self-test results.",
                "Exits with code 1 if a test failed."
            })
    static final class Status extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            Response<SelfTests> tests = client().call(ClusterApi.SELF_TESTS);
            show(tests, SelfTestText::of);
            return tests.value().nodes().stream().allMatch(FipsCommands::isUsable) ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    @Command(
            name = "test",
            description = {"Rerun the self-tests on the node that you connect to.", "Exits with code 1 if a test fails."
            })
    static final class Test extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            Response<NodeTests> node = client().call(ClusterApi.RUN_SELF_TESTS);
            show(node, it -> SelfTestText.tests(List.of(it)));
            return isUsable(node.value()) ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private static boolean isUsable(NodeTests node) {
        return node.backends().stream().allMatch(backend -> backend.usable());
    }
}
