package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.NodeCertificates;
import java.security.cert.X509Certificate;
import picocli.CommandLine.Command;

/** {@code ca}: replaces the CA of the nodes. */
@Command(
        name = "ca",
        description = {
            "Replace the cluster's CA step by step.",
            "Apply each step to all nodes before the next one. If a step is interrupted, run it again."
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

    @Command(name = "add", description = "Create a new CA, which nodes trust in addition to the old one.")
    static final class Add extends FilesCommand {
        @Override
        void run() {
            try (Cluster cluster = open()) {
                print(added(new NodeCertificates(cluster).addAuthority()));
                printDelivery(cluster);
                print("Give the new ca.pem to operators and to applications on other machines. After that, run: "
                        + program() + " certificate renew --all");
            }
        }
    }

    @Command(name = "drop", description = "Remove the old CA, once every node has a certificate from the new one.")
    static final class Drop extends FilesCommand {
        @Override
        void run() {
            try (Cluster cluster = open()) {
                print(dropped(new NodeCertificates(cluster).dropAuthority()));
                printDelivery(cluster);
            }
        }
    }
}
