package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.crypto.seal.StorageCrypto;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Home;
import io.craton.hsm.ops.setup.cluster.Lifetimes;
import io.craton.hsm.ops.setup.cluster.NewCluster;
import io.craton.hsm.ops.setup.cluster.NewNodes;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.ProfileOption;
import io.craton.hsm.ops.setup.kubernetes.Release;
import io.craton.hsm.ops.setup.kubernetes.SecretManifests;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kubernetes-secrets}: what {@code init} does, for the Helm chart. */
@Command(
        name = "kubernetes-secrets",
        description = {
            "Create or update the Secrets for the Helm chart.",
            "The first run creates the CAs, the cluster key, four operators and the nodes' certificates. Later runs"
                    + " keep them, and write the Secrets again after certificates were renewed or revoked."
        },
        footer = {
            "%nExamples:",
            "  ${ROOT-COMMAND-NAME} kubernetes-secrets --home hsm --release hsm --namespace hsm",
            "  ${ROOT-COMMAND-NAME} kubernetes-secrets --home hsm --replicas 5"
        })
public final class KubernetesSecretsCommand extends FilesCommand {
    private static final int DEFAULT_REPLICAS = 3;

    private static final String CREATED = """
        Created the Secrets for the release %s in the namespace %s. Remaining steps:

        1. Load them, and install the chart (docs/install/kubernetes.md):
             kubectl create -f %s
             kubectl apply --server-side -f %s
        2. Keep %s on an encrypted disk, away from the backups.
           It has the cluster key, without which no backup can be restored, and the keys of the CAs.
        3. Watch the alerts. Operators' certificates expire in %s days ("craton-admin operator certificate renew"),
           and the CAs in %s days.
        """;

    private static final String UPDATED = """
        Updated the Secrets for %s. Load them:
          kubectl apply --server-side -f %s
        If certificates of running nodes were renewed, restart the pods:
          kubectl --namespace %s rollout restart statefulset/%s
        """;

    @Option(names = "--release", paramLabel = "NAME", description = "The name of the Helm release.")
    private @Nullable String name;

    @Option(names = "--namespace", paramLabel = "NAME", description = "Its namespace.")
    private @Nullable String namespace;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "Number of nodes: 1, 3, 5 or 7 (default: 3). To add nodes, repeat with a higher number.")
    private @Nullable Integer replicas;

    @Option(names = "--cluster-domain", paramLabel = "DOMAIN", description = "Default: cluster.local.")
    private @Nullable String domain;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description =
                    "A further name for the nodes' certificates, such as that of a load balancer. Can be repeated.")
    private List<String> hosts = new ArrayList<>();

    @Mixin
    private ProfileOption profile = new ProfileOption();

    @Override
    void run() {
        if (replicas != null && !Set.of(1, 3, 5, 7).contains(replicas)) {
            throw usage("--replicas must be 1, 3, 5 or 7");
        }
        Home home = requireHome();
        if (!Files.exists(home.nameFile())) {
            create(home);
        }
        try (Cluster cluster = Cluster.open(home)) {
            Release release = Release.of(cluster);
            requireSame(release);
            for (Node node : release.nodes(Objects.requireNonNullElse(replicas, 0))) {
                if (!home.nodes().contains(node.name())) {
                    NewNodes.add(cluster, node);
                }
            }
            write(cluster, release, home);
        }
    }

    private void create(Home home) {
        if (name == null || namespace == null) {
            throw usage("there is no cluster in " + home.directory() + "; to create one, specify --release and"
                    + " --namespace");
        }
        Release release = new Release(name, namespace, Objects.requireNonNullElse(domain, "cluster.local"), hosts);
        profile.apply();
        NewCluster.onSeveralMachines(home, name, release.nodes(Objects.requireNonNullElse(replicas, DEFAULT_REPLICAS)));
        if (StorageCrypto.isValidated()) {
            print("The chart writes the configuration: add \"crypto.profile = fips\" to its value extraConfig.\n");
        }
    }

    private void requireSame(Release release) {
        if ((name != null && !name.equals(release.name()))
                || (namespace != null && !namespace.equals(release.namespace()))
                || (domain != null && !domain.equals(release.domain()))
                || !release.hosts().containsAll(hosts)) {
            throw usage("this directory is for the release " + release.name() + " in the namespace "
                    + release.namespace() + ", with the domain " + release.domain() + " and the hosts "
                    + String.join(", ", release.hosts()) + "; these cannot be changed");
        }
    }

    private void write(Cluster cluster, Release release, Home home) {
        SecretManifests files = new SecretManifests(home);
        boolean updated = files.exist();
        files.write(cluster, release);
        if (updated) {
            print(UPDATED.formatted(
                    String.join(", ", home.nodes()), files.certificates(), release.namespace(), release.name()));
        } else {
            print(CREATED.formatted(
                    release.name(),
                    release.namespace(),
                    files.clusterKey(),
                    files.certificates(),
                    home.directory(),
                    Lifetimes.OPERATOR.toDays(),
                    Lifetimes.NODE.toDays()));
        }
    }
}
