package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.ops.setup.cluster.ClientAuthority;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.NodeCertificates;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.security.cert.X509Certificate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ca}: replaces the CA of the nodes, of the operators or of the applications. */
@Command(
        name = "ca",
        description = {
            "Replace the CA of the nodes, the operators or the applications step by step.",
            "Apply each step to all nodes before the next one. If a step is interrupted, run it again."
        },
        footer = {
            "%nExamples:",
            "  ${ROOT-COMMAND-NAME} ca add",
            "  ${ROOT-COMMAND-NAME} certificate renew --all",
            "  ${ROOT-COMMAND-NAME} ca drop",
            "",
            "  ${ROOT-COMMAND-NAME} ca add --operators",
            "  ${ROOT-COMMAND-NAME} operator-certificate alice",
            "  ${ROOT-COMMAND-NAME} ca drop --operators"
        },
        subcommands = {CaCommands.Add.class, CaCommands.Drop.class})
public final class CaCommands {
    private CaCommands() {}

    static String added(X509Certificate authority) {
        return "Added " + authority.getSubjectX500Principal().getName() + ". Nodes trust both CAs.";
    }

    static String dropped(X509Certificate remaining) {
        return "Dropped the old CA. Nodes trust only "
                + remaining.getSubjectX500Principal().getName() + ".";
    }

    /** A step that concerns one of the three CAs. */
    abstract static class Step extends FilesCommand {
        @Option(names = "--operators", description = "The CA of the operators, instead of that of the nodes.")
        private boolean operators;

        @Option(names = "--applications", description = "The CA of the applications.")
        private boolean applications;

        final Purpose purpose() {
            if (operators && applications) {
                throw usage("specify either --operators or --applications");
            }
            if (operators || applications) {
                return operators ? Purpose.OPERATORS : Purpose.APPLICATIONS;
            }
            return Purpose.NODES;
        }
    }

    @Command(name = "add", description = "Create a new CA, which nodes trust in addition to the old one.")
    static final class Add extends Step {
        @Override
        void run() {
            Purpose purpose = purpose();
            try (Cluster cluster = open()) {
                print(added(
                        purpose == Purpose.NODES
                                ? new NodeCertificates(cluster).addAuthority()
                                : new ClientAuthority(cluster, purpose).add()));
                printDelivery(cluster);
                print(
                        switch (purpose) {
                            case NODES ->
                                "Give the new ca.pem to operators and to applications on other machines. After that, run: "
                                        + program() + " certificate renew --all";
                            case OPERATORS ->
                                "After that, run for each operator: " + program() + " operator-certificate NAME";
                            case APPLICATIONS ->
                                "After that, run for each application: " + program() + " client-certificate NAME";
                        });
            }
        }
    }

    @Command(name = "drop", description = "Remove the old CA, once every holder has a certificate from the new one.")
    static final class Drop extends Step {
        @Option(names = "--force", description = "Lock out the operators or applications that have no new certificate.")
        private boolean force;

        @Override
        void run() {
            Purpose purpose = purpose();
            if (force && purpose == Purpose.NODES) {
                throw usage("--force requires --operators or --applications");
            }
            try (Cluster cluster = open()) {
                print(dropped(
                        purpose == Purpose.NODES
                                ? new NodeCertificates(cluster).dropAuthority()
                                : new ClientAuthority(cluster, purpose).drop(force)));
                printDelivery(cluster);
            }
        }
    }
}
