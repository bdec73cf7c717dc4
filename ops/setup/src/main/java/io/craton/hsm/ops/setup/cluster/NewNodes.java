package io.craton.hsm.ops.setup.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.pki.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates the files of further nodes in a {@link Home}. They have no founding marker, so they wait to be added. */
public final class NewNodes {
    private NewNodes() {}

    /** Creates the node's key, certificate and configuration, with the settings of the first node. */
    public static void add(Cluster cluster, Node node) {
        NodeConf model = cluster.model();
        Path modelDirectory = cluster.layout().nodeDirectory(model.self().name());
        List<Member> members = Stream.concat(cluster.nodes().stream().map(NodeConf::self), Stream.of(node.member()))
                .toList();
        NodeConf conf = model.forNewNode(members, node);
        if (isPortable(modelDirectory)) {
            byte[] clusterKey = SafeFiles.read(NodeFile.CLUSTER_KEY.in(modelDirectory));
            cluster.store(node.name(), NewCluster.files(cluster, node, conf, clusterKey));
        } else {
            inPlace(cluster, node, conf);
        }
    }

    /**
     * Whether a node's directory has the layout of {@code /etc/craton-hsm}. The nodes of a demo cluster use
     * the files of the {@link Home} instead.
     */
    public static boolean isPortable(Path nodeDirectory) {
        return Files.exists(NodeFile.NODE_CA.in(nodeDirectory));
    }

    /** Creates the files of a node that is not {@linkplain #isPortable portable}. */
    static void inPlace(Cluster cluster, Node node, NodeConf conf) {
        KeyPair keys = Pem.newKeyPair();
        X509Certificate certificate =
                cluster.issueNode(node.name(), node.certified(), keys.getPublic(), Lifetimes.NODE);
        Path directory = cluster.layout().nodeDirectory(node.name());
        SafeFiles.directory(directory, FileAccess.PRIVATE);
        SafeFiles.directory(directory.resolve("log"), FileAccess.PRIVATE);
        cluster.store(
                node.name(),
                Map.of(
                        NodeFile.PRIVATE_KEY, Pem.of(keys.getPrivate()),
                        NodeFile.CERTIFICATE, Pem.of(certificate),
                        NodeFile.CONFIGURATION, conf.text().getBytes(UTF_8)));
    }
}
