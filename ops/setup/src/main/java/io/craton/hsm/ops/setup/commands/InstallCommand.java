package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.setup.cluster.CopiedFiles;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code install}: puts files that were copied by hand in their place. */
@Command(
        name = "install",
        description = {
            "Install the files that you copied to this node.",
            "The first run installs everything in /etc/craton-hsm. Later runs replace only certificates,"
                    + " their private key and revocation lists, which need no restart."
        },
        footer = {
            "%nExamples:",
            "  sudo ${ROOT-COMMAND-NAME} install --new-cluster n2    # after init",
            "  sudo ${ROOT-COMMAND-NAME} install n2                  # after a renewal"
        })
public final class InstallCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "DIRECTORY", description = "The copy of this node's directory.")
    private Path directory = Path.of("");

    @Option(
            names = "--new-cluster",
            description = "Start a new, empty cluster after init. Never use this for a cluster that has been in use.")
    private boolean newCluster;

    @Option(names = "--instance", paramLabel = "NAME", description = "Install the node of craton-hsm@NAME.service.")
    private @Nullable String instance;

    @Override
    public Integer call() {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        Installation installation = Installation.system(instance);
        CopiedFiles copy = new CopiedFiles(directory);
        NodeConf conf = copy.conf();
        String node = "node " + conf.self().name() + " in " + installation.configuration();
        if (installation.conf().isPresent()) {
            boolean renewed = copy.update(installation).contains(NodeFile.CERTIFICATE);
            out.println(
                    "Updated the " + (renewed ? "certificate, " : "") + "CAs and revocation lists of " + node + ".");
            out.println("A running node loads them within seconds.");
        } else {
            copy.install(installation, instance == null ? conf : conf.at(installation), newCluster);
            out.println("Installed " + node + ".");
            out.println(
                    newCluster
                            ? "It creates the cluster when it starts."
                            : "When it starts, it waits for the data of the other nodes.");
            out.println(
                    "Start it with: sudo systemctl enable --now craton-hsm" + (instance == null ? "" : "@" + instance));
        }
        out.println("Delete " + directory + " if you no longer need it: it may contain keys.");
        out.flush();
        return ExitCode.OK;
    }
}
