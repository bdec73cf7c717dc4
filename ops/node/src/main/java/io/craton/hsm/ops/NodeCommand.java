package io.craton.hsm.ops;

import io.craton.hsm.ops.config.AddressCheck;
import io.craton.hsm.ops.config.BackupSettings;
import io.craton.hsm.ops.config.ConfigurationException;
import io.craton.hsm.ops.config.Hosts;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.hardening.HardeningException;
import io.craton.hsm.ops.hardening.ProcessHardening;
import io.craton.hsm.ops.node.NodeMode;
import io.craton.hsm.ops.node.NodeProcess;
import io.craton.hsm.ops.node.NodeStartException;
import io.craton.hsm.ops.node.SealedStart;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs one node in the foreground until it receives SIGTERM or SIGINT. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        description = "Run one node in the foreground, for example as a system service.",
        footer = {
            "",
            "Exit codes: 0 valid configuration (--check); 1 the node failed; 2 invalid configuration; 4"
                    + " the node was removed from the cluster; 143 stopped gracefully by SIGTERM (130 by SIGINT)."
        })
final class NodeCommand extends ConfiguredCommand {
    /** The exit code of a node that was removed from its cluster. A service manager should not restart it. */
    static final int REMOVED = 4;

    /** Prints a stack trace for every peer whose name does not resolve. Held here, or it would lose its level. */
    private static final Logger RAFT_CHANNELS =
            Logger.getLogger("org.apache.ratis.thirdparty.io.grpc.internal.ManagedChannelImpl");

    @Option(names = "--check", description = "Check the configuration, report any problems and exit.")
    private boolean check;

    @Override
    void run(NodeConfiguration configuration) throws NodeStartException, ConfigurationException {
        AddressCheck addresses = new AddressCheck(configuration, Hosts.SYSTEM);
        addresses.requireUsable();
        List<String> warnings = addresses.warnings();
        if (check) {
            requireBackupDirectory(configuration);
            warnings.forEach(warning -> print("warning: " + warning));
            print(configuration.file() + (warnings.isEmpty() ? ": no problems found" : ": valid, with warnings"));
            return;
        }
        warnings.forEach(LoggerFactory.getLogger(NodeCommand.class)::warn);
        configuration.kmip().ifPresent(it -> it.range().allowInThisProcess());
        ProcessEnvironment.requireExecutable(Path.of(System.getProperty("java.io.tmpdir", "/tmp")));
        // Limit libraries that bypass SLF4J to warnings, like all other libraries.
        Logger.getLogger("").setLevel(Level.WARNING);
        RAFT_CHANNELS.setLevel(Level.SEVERE);
        try {
            ProcessHardening.apply();
        } catch (HardeningException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
        run(new NodeProcess(configuration, new SealedStart(NodeMode.CLUSTER)));
    }

    /** Only a check refuses this: a node must start while its backup server is down. */
    private static void requireBackupDirectory(NodeConfiguration configuration) throws ConfigurationException {
        BackupSettings backup = configuration.backup();
        Optional<String> problem =
                backup.directory().startsWith(configuration.node().dataDirectory())
                        ? Optional.empty()
                        : backup.directoryProblem(ProcessEnvironment.serviceWrites());
        if (problem.isPresent()) {
            throw new ConfigurationException(List.of(configuration.file() + ": backup.directory: " + problem.get()));
        }
    }

    private static void run(NodeProcess node) throws NodeStartException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node), "craton-stop"));
        node.run();
    }

    private static void stop(NodeProcess node) {
        if (!node.stop()) {
            System.err.println("craton: the node did not stop within limits.stop-seconds; forcing exit");
            Runtime.getRuntime().halt(ExitCode.FAILED);
        }
    }
}
