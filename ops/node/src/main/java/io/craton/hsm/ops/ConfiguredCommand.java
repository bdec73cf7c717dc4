package io.craton.hsm.ops;

import io.craton.hsm.ops.config.ConfigurationException;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.node.NodeStartException;
import io.craton.hsm.ops.node.logging.LogLayout;
import io.craton.hsm.ops.program.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Base class of commands that load a node's configuration. Prints one line per configuration problem. */
abstract class ConfiguredCommand implements Callable<Integer> {
    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "The node's configuration file, such as /etc/craton-hsm/node.conf.")
    private Path config = Path.of("");

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public final Integer call() {
        PrintWriter err = spec.commandLine().getErr();
        try {
            NodeConfiguration configuration = NodeConfiguration.load(config);
            LogLayout.configure(
                    configuration.logFormat(), configuration.node().name(), ProcessEnvironment.logsToJournal());
            run(configuration);
            return ExitCode.OK;
        } catch (ConfigurationException e) {
            e.problems().forEach(problem -> err.println("craton: " + problem));
            return ExitCode.USAGE;
        } catch (NodeStartException e) {
            err.println("craton: " + e.getMessage());
            return e.isRemoval() ? NodeCommand.REMOVED : ExitCode.FAILED;
        }
    }

    abstract void run(NodeConfiguration configuration) throws NodeStartException, ConfigurationException;

    final void print(String line) {
        spec.commandLine().getOut().println(line);
    }
}
