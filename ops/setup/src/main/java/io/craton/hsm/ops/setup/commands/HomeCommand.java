package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.ops.setup.cluster.Home;
import io.craton.hsm.ops.setup.cluster.LocalCluster;
import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.NewNodes;
import io.craton.hsm.ops.setup.cluster.Node;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code home}: the steps of {@code bin/craton up}, {@code add} and {@code remove} that change files. */
@Command(name = "home", hidden = true, description = "Change the files of a CRATON_HOME. For bin/craton only.")
public final class HomeCommand extends FilesCommand {
    private enum Step {
        /** Followed by the number of nodes. */
        PREPARE,
        /** Followed by a host. Prints the node's name, host and two ports in one line, and then what to do next. */
        ADD,
        /** Followed by the name of a node. */
        ADDED,
        /** Followed by the name of a node. */
        REMOVED
    }

    @Parameters(index = "0", paramLabel = "STEP")
    private Step step = Step.PREPARE;

    @Parameters(index = "1", paramLabel = "VALUE")
    private String value = "";

    @Option(names = "--module", required = true, paramLabel = "FILE")
    private Path module = Path.of("");

    @Override
    void run() {
        Home home = requireHome();
        LocalCluster cluster = new LocalCluster(home, module);
        switch (step) {
            case PREPARE -> {
                if (!value.matches("[1-7]")) {
                    throw usage("a cluster has 1 to 7 nodes");
                }
                cluster.prepare(Integer.parseInt(value));
            }
            case ADD -> printAdded(home, cluster.add(value));
            case ADDED -> cluster.added(value);
            case REMOVED -> cluster.removed(value);
        }
    }

    private void printAdded(Home home, Member node) {
        print(node.name() + " " + node.host() + " " + node.raftPort() + " " + node.actorPort());
        if (node.host().equals(Node.LOOPBACK)) {
            return;
        }
        Path directory = home.nodeDirectory(node.name());
        if (NewNodes.isPortable(directory)) {
            print("Created node " + node.name() + ". Copy " + directory + " to " + node.host() + " and run there:");
            print("  sudo craton-hsm install DIRECTORY && rm -r DIRECTORY");
            print("  sudo systemctl enable --now craton-hsm");
        } else {
            print("Created node " + node.name() + ". Copy these files into one directory on " + node.host() + ":");
            print("  " + node.name() + "/ cluster.key ca/ca.pem ca/ca.crl operators/operators.pem"
                    + " operators/operators.crl");
            print("Start it with: " + program() + " node --config DIRECTORY/" + node.name() + "/node.conf");
        }
        print("If the cluster key has been replaced since init, first overwrite cluster.key with that of a running"
                + " node.");
        print("Then run: craton-admin node add " + node.name() + " --host " + node.host() + " --raft-port "
                + node.raftPort() + " --actor-port " + node.actorPort());
    }
}
