package io.craton.hsm.ops.setup.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.ops.setup.files.Access;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Pem;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Creates the CAs, the cluster key, the first operators and the files of the first nodes of a cluster. */
public final class NewCluster {
    private static final int KEY_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private NewCluster() {}

    public static String randomName() {
        return "craton-" + HexFormat.of().formatHex(random(4));
    }

    /**
     * Sets up the first node of a cluster on this machine, with the {@link Operators#FIRST} operators. It can be
     * repeated after an interruption, and then keeps the CAs and the cluster key.
     */
    public static void onThisMachine(Installation installation, String name, Node node) {
        if (!Node.isName(name)) {
            throw new SetupException("a cluster's name must have 1 to 32 lower-case letters, digits and hyphens");
        }
        installation.requireUnused();
        SafeFiles.directory(installation.configuration(), Access.PUBLIC);
        SafeFiles.directory(installation.secrets(), Access.PRIVATE);
        try (Cluster cluster = new Cluster(installation, InstantSource.system())) {
            installation.requireUnused();
            createAuthorities(cluster);
            createFirstOperators(cluster);
            Path key = NodeFile.CLUSTER_KEY.in(installation.configuration());
            byte[] clusterKey = Files.exists(key) ? SafeFiles.read(key) : random(KEY_BYTES);
            NodeConf conf = NodeConf.installed(name, List.of(node.member()), node, installation);
            installation.install(files(cluster, node, conf, clusterKey), true);
        }
    }

    private static void createAuthorities(Cluster cluster) {
        for (Purpose purpose : Purpose.values()) {
            cluster.authority(purpose).create(cluster.listEnd());
        }
    }

    private static void createFirstOperators(Cluster cluster) {
        Operators.FIRST.forEach(operator -> new Operators(cluster).issue(operator, Lifetimes.OPERATOR));
    }

    /** All files of a node whose key is generated here. */
    static Map<NodeFile, byte[]> files(Cluster cluster, Node node, NodeConf conf, byte[] clusterKey) {
        KeyPair keys = Pem.newKeyPair();
        Map<NodeFile, byte[]> files = cluster.certify(node, keys.getPublic());
        files.put(NodeFile.PRIVATE_KEY, Pem.of(keys.getPrivate()));
        files.put(NodeFile.CLUSTER_KEY, clusterKey);
        files.put(NodeFile.CONFIGURATION, conf.text().getBytes(UTF_8));
        return files;
    }

    static byte[] random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
