package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.NodeCertificateRenewal;
import io.craton.hsm.ops.setup.cluster.OperatorAuthority;
import java.security.cert.X509Certificate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ca}: replaces the CA of the nodes or of the operators. */
@Command(
        name = "ca",
        description = {
            "Replace the certificate authority (CA) of the nodes or operators.",
            "Add a new CA, renew all certificates, then drop the old CA. Finish each step on all nodes"
                    + " before the next. If a step is interrupted, run it again."
        },
        footer = {
            "%nExample:",
            "  ${ROOT-COMMAND-NAME} ca add",
            "  ${ROOT-COMMAND-NAME} certificate renew --all",
            "  ${ROOT-COMMAND-NAME} ca drop"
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

    /** A step that concerns one of the two CAs. */
    abstract static class Step extends FilesCommand {
        @Option(names = "--operators", description = "Act on the operators' CA instead of the nodes' CA.")
        boolean operators;
    }

    @Command(name = "add", description = "Create a new CA, which nodes trust in addition to the old one.")
    static final class Add extends Step {
        @Override
        void run() {
            try (Cluster cluster = open()) {
                print(added(
                        operators
                                ? new OperatorAuthority(cluster).add()
                                : new NodeCertificateRenewal(cluster).addAuthority()));
                printDelivery(cluster);
                print(
                        operators
                                ? "After that, run for each operator: " + program() + " operator-certificate NAME"
                                : "Give the new ca.pem to operators and to applications on other machines. After that,"
                                        + " run: "
                                        + program() + " certificate renew --all");
            }
        }
    }

    @Command(name = "drop", description = "Remove the old CA, once all certificates are renewed.")
    static final class Drop extends Step {
        @Option(names = "--force", description = "Proceed even if this locks out operators without a new certificate.")
        private boolean force;

        @Override
        void run() {
            if (force && !operators) {
                throw usage("--force requires --operators");
            }
            try (Cluster cluster = open()) {
                print(dropped(
                        operators
                                ? new OperatorAuthority(cluster).drop(force)
                                : new NodeCertificateRenewal(cluster).dropAuthority()));
                printDelivery(cluster);
            }
        }
    }
}
