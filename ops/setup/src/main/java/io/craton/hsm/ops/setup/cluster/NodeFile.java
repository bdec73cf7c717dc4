package io.craton.hsm.ops.setup.cluster;

import io.craton.hsm.ops.setup.pki.Purpose;
import java.nio.file.Path;
import java.util.List;

/** The files that a node needs, in the order in which they are installed. */
public enum NodeFile {
    CLUSTER_KEY("key/cluster.key"),
    NODE_LIST("ca.crl"),
    NODE_CA("ca.pem"),
    OPERATOR_LIST("operators.crl"),
    OPERATOR_CA("operators.pem"),
    PRIVATE_KEY("node.key"),
    CERTIFICATE("node.pem"),
    /** Last, because it marks the files as complete: the service starts only if it exists. */
    CONFIGURATION("node.conf");

    private final String path;

    NodeFile(String path) {
        this.path = path;
    }

    /** The file in a directory with the layout of {@code /etc/craton-hsm}. */
    public Path in(Path directory) {
        return directory.resolve(path);
    }

    public boolean isSecret() {
        return this == CLUSTER_KEY || this == PRIVATE_KEY;
    }

    /** The revocation list and the certificates of a CA, in this order. */
    static List<NodeFile> of(Purpose purpose) {
        return switch (purpose) {
            case NODES -> List.of(NODE_LIST, NODE_CA);
            case OPERATORS -> List.of(OPERATOR_LIST, OPERATOR_CA);
        };
    }
}
