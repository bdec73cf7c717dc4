package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Home;
import io.craton.hsm.ops.setup.cluster.Lifetimes;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.NodeCertificateRenewal;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.files.SetupException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code certificate}: the certificates of nodes, and the revocation lists. */
@Command(
        name = "certificate",
        description = "List certificates, and renew or revoke node certificates.",
        footer = {
            "%nExamples:",
            "  ${ROOT-COMMAND-NAME} certificate renew --all",
            "  ${ROOT-COMMAND-NAME} certificate revoke --removed n3"
        },
        subcommands = {CertificateList.class, CertificateCommands.Renew.class, CertificateCommands.Revoke.class})
public final class CertificateCommands {
    private CertificateCommands() {}

    @Command(
            name = "renew",
            description = {
                "Give nodes new private keys and certificates, without a restart.",
                "Use this after a key is stolen, to add a host name, or after 'ca add'."
            })
    static final class Renew extends FilesCommand {
        /** Nodes on this machine reload changed files within this time. */
        private static final Duration RELOAD = Duration.ofSeconds(6);

        @Parameters(paramLabel = "NODE", description = "The nodes to renew.")
        private List<String> nodes = new ArrayList<>();

        @Option(names = "--all", description = "Renew all nodes.")
        private boolean all;

        @Option(names = "--new-ca", description = "Also replace the CA. All nodes must be on this machine.")
        private boolean newCa;

        @Option(names = "--days", paramLabel = "N", description = "Lifetime (default: that of the CA).")
        private @Nullable Integer days;

        @Option(
                names = "--add-host",
                paramLabel = "HOST",
                description = "An extra DNS name or IPv4 address, such as a load balancer's. Later renewals keep"
                        + " it. Repeatable.")
        private List<String> addedHosts = new ArrayList<>();

        @Override
        void run() throws InterruptedException {
            if (Stream.of(!nodes.isEmpty(), all, newCa).filter(on -> on).count() != 1) {
                throw usage("specify either the nodes to renew, --all or --new-ca");
            }
            if (!addedHosts.stream().allMatch(Node::isHost)) {
                throw usage("--add-host needs a DNS name or an IPv4 address");
            }
            try (Cluster cluster = open()) {
                Duration lifetime = lifetime(days, Lifetimes.NODE);
                List<String> names = nodes.isEmpty() ? cluster.layout().nodes() : nodes;
                if (newCa) {
                    replaceAuthority(cluster, lifetime);
                } else {
                    renew(cluster, names, lifetime);
                }
                printDelivery(cluster, names);
            }
        }

        private void renew(Cluster cluster, List<String> names, Duration lifetime) {
            new NodeCertificateRenewal(cluster).renew(names, lifetime, addedHosts);
            for (String name : names) {
                X509Certificate renewed = cluster.certificateOf(name);
                print("Renewed " + NodeFile.CERTIFICATE.in(cluster.layout().nodeDirectory(name))
                        + " and node.key, issued by "
                        + renewed.getIssuerX500Principal().getName()
                        + " and valid until " + date(renewed.getNotAfter().toInstant()) + ".");
            }
        }

        private void replaceAuthority(Cluster cluster, Duration lifetime) throws InterruptedException {
            List<String> names = cluster.layout().nodes();
            if (cluster.layout() instanceof Home ? !cluster.isDemo() : names.size() > 1) {
                throw new SetupException("the nodes run on separate machines: run 'ca add', 'certificate renew' and"
                        + " 'ca drop' one by one, and copy the files to the nodes after each step"
                        + " (see docs/operate/cluster.md)");
            }
            NodeCertificateRenewal certificates = new NodeCertificateRenewal(cluster);
            print(CaCommands.added(certificates.addAuthority()));
            Thread.sleep(RELOAD);
            renew(cluster, names, lifetime);
            Thread.sleep(RELOAD);
            print(CaCommands.dropped(certificates.dropAuthority()));
        }
    }

    @Command(
            name = "revoke",
            description = {
                "Revoke a node's old certificates, so that other nodes reject them.",
                "The latest certificate stays valid. Install it on the node first."
            })
    static final class Revoke extends FilesCommand {
        @Parameters(paramLabel = "NODE", description = "The node.")
        private String name = "";

        @Option(
                names = "--removed",
                description = "Also revoke the latest certificate, because the node has left the cluster.")
        private boolean removed;

        @Override
        void run() {
            checkName(name, "a node");
            try (Cluster cluster = open()) {
                if (removed || !cluster.layout().nodes().contains(name)) {
                    new NodeCertificateRenewal(cluster).revokeAll(name);
                    print("Revoked all certificates of " + name + ".");
                } else {
                    new NodeCertificateRenewal(cluster).revokeEarlier(name);
                    print("Revoked all earlier certificates of " + name + ". The current one in "
                            + NodeFile.CERTIFICATE.in(cluster.layout().nodeDirectory(name))
                            + " stays valid; --removed revokes it too.");
                }
                printDelivery(cluster);
            }
        }
    }
}
