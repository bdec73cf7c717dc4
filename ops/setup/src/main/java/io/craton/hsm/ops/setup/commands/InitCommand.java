package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.ops.setup.cluster.Home;
import io.craton.hsm.ops.setup.cluster.Lifetimes;
import io.craton.hsm.ops.setup.cluster.NewCluster;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.Ports;
import io.craton.hsm.ops.setup.cluster.ProfileOption;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code init}: the files of a cluster on several machines, for copying by hand. */
@Command(
        name = "init",
        description = {
            "Create the files for all nodes at once, to copy them by hand.",
            "This creates the CAs, the cluster key, four operators and a directory for each node, then"
                    + " prints the next steps. The output includes the CAs' private keys, so run it on a machine"
                    + " that is not a node."
        },
        footer = {"%nExample:", "  ${ROOT-COMMAND-NAME} init --home cluster 192.0.2.11 192.0.2.12 192.0.2.13"})
public final class InitCommand extends FilesCommand {
    @SuppressWarnings("InlineFormatString") // Templates of many lines are easier to read on their own.
    private static final String STEPS = """
        Created cluster %s in %s. Remaining steps:

        1. Install the package craton-hsm-node on each machine, and copy its directory there:
        %s
        2. On each machine, install the files, delete the copy and start the node:
             sudo craton-hsm install --new-cluster DIRECTORY && rm -r DIRECTORY
             sudo systemctl enable --now craton-hsm
           The nodes must reach each other on ports %s and %s. Operators use %s and %s,
           and applications %s (PKCS#11), %s (gRPC, REST and the Vault API) and %s (KMIP).
        3. Give each operator their two files from %2$s/operators:
             cluster-admin.pem, .key     nodes, backups and upgrades
             security-officer.pem, .key  tokens, operators and the cluster key
             crypto-officer.pem, .key    keys and other objects
             auditor.pem, .key           the audit log
           Move break-glass.password, the password for emergencies, from there to a safe place.
        4. As the security officer, sign in and create a token:
             craton-admin login --endpoint %s \\
               --ca %2$s/ca/ca.pem \\
               --certificate %2$s/operators/security-officer.pem \\
               --private-key %2$s/operators/security-officer.key
             craton-admin token create --label first
        5. Onboard each application:
             craton-admin application onboard NAME --for pkcs11 --token first --key LABEL --out NAME
        6. Keep %2$s on an encrypted disk, away from the nodes and their backups.
           It has the cluster key, without which no backup can be restored, and the keys of the CAs.
        7. Watch the alerts. Operators' certificates expire in %s days
           ("craton-admin operator certificate renew"), and the CAs in %s days.
        """;

    @Parameters(
            paramLabel = "HOST",
            description = "The addresses or host names of three or five nodes, named n1, n2 and so on.")
    private List<String> hosts = new ArrayList<>();

    @Mixin
    private ProfileOption profile = new ProfileOption();

    @Override
    void run() {
        checkHosts();
        Home home = requireHome();
        requireOwnDirectory(home);
        Ports ports = Ports.STANDARD;
        List<Node> nodes = IntStream.range(0, hosts.size())
                .mapToObj(i -> new Node("n" + (i + 1), hosts.get(i), ports))
                .toList();
        String name = NewCluster.randomName();
        profile.apply();
        NewCluster.onSeveralMachines(home, name, nodes);
        print(STEPS.formatted(
                name,
                home.directory(),
                nodes.stream()
                        .map(node -> "     " + node.host() + ": " + home.nodeDirectory(node.name()))
                        .collect(Collectors.joining("\n")),
                ports.raft(),
                ports.actor(),
                ports.admin(),
                ports.console(),
                ports.gateway(),
                ports.kms(),
                ports.kmip(),
                hosts.stream()
                        .map(host -> "https://" + host + ":" + ports.admin())
                        .collect(Collectors.joining(",")),
                Lifetimes.OPERATOR.toDays(),
                Lifetimes.NODE.toDays()));
    }

    /** The directory becomes private, so it must not be one that has other uses. */
    private static void requireOwnDirectory(Home home) {
        List<Path> entries = SafeFiles.list(home.directory());
        if (entries.stream().anyMatch(entry -> !entry.endsWith(".lock"))
                && entries.stream()
                        .noneMatch(entry -> entry.getFileName().toString().startsWith("cluster."))) {
            throw new SetupException(home.directory() + " is not empty; specify a new directory");
        }
    }

    private void checkHosts() {
        if (hosts.size() != 3 && hosts.size() != 5) {
            throw usage("init requires three or five hosts, not " + hosts.size());
        }
        for (String host : hosts) {
            if (!Node.isHost(host) || Node.isLocal(host)) {
                throw usage(host + " is not an address or host name that other machines can reach");
            }
        }
        if (hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).distinct().count() != hosts.size()) {
            throw usage("a host is listed twice");
        }
    }
}
