package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Layout;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.pki.Authority;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files with the Secrets that the Helm chart mounts. The cluster key has a file of its own, because applying it
 * again after the key was replaced would make the data unreadable.
 */
public record SecretManifests(Layout layout) {
    private static final String SECRET = """
            ---
            apiVersion: v1
            kind: Secret
            metadata:
              name: "%1$s-%2$s"
              namespace: "%3$s"
              labels: {app.kubernetes.io/name: craton-hsm, app.kubernetes.io/instance: "%1$s"}
            type: Opaque
            data:
            """;

    public Path clusterKey() {
        return directory().resolve("cluster-key.yaml");
    }

    /** Has the CAs' certificates and revocation lists, and the nodes' certificates and keys. */
    public Path certificates() {
        return directory().resolve("certificates.yaml");
    }

    public boolean exist() {
        return Files.exists(certificates());
    }

    /** Writes the certificates again each time, and the cluster key only together with their first version. */
    public void write(Cluster cluster, Release release) {
        SafeFiles.directory(directory(), FileAccess.PRIVATE);
        if (!exist()) {
            Path key = NodeFile.CLUSTER_KEY.in(
                    layout.nodeDirectory(cluster.model().self().name()));
            SafeFiles.write(
                    clusterKey(), secret(release, "cluster-key", Map.of("cluster.key", key)), FileAccess.PRIVATE);
        }
        Map<String, Path> trust = new TreeMap<>();
        for (Purpose purpose : Purpose.values()) {
            Authority authority = cluster.authority(purpose);
            trust.put(purpose.stem() + ".pem", authority.certificateFile());
            trust.put(purpose.stem() + ".crl", authority.revocationListFile());
        }
        Map<String, Path> nodes = new TreeMap<>();
        for (String node : layout.nodes()) {
            nodes.put(node + ".pem", NodeFile.CERTIFICATE.in(layout.nodeDirectory(node)));
            nodes.put(node + ".key", NodeFile.PRIVATE_KEY.in(layout.nodeDirectory(node)));
        }
        SafeFiles.write(
                certificates(), secret(release, "trust", trust) + secret(release, "nodes", nodes), FileAccess.PRIVATE);
    }

    private static String secret(Release release, String suffix, Map<String, Path> files) {
        StringBuilder yaml = new StringBuilder(SECRET.formatted(release.name(), suffix, release.namespace()));
        files.forEach((key, file) ->
                yaml.append("  " + key + ": \"" + Base64.getEncoder().encodeToString(SafeFiles.read(file)) + "\"\n"));
        return yaml.toString();
    }

    private Path directory() {
        return layout.secrets().resolve("kubernetes");
    }
}
