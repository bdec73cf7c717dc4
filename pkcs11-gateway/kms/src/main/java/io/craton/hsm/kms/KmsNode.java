package io.craton.hsm.kms;

import java.util.function.BooleanSupplier;

/**
 * The names, version and health of this node, which adapters report to clients.
 *
 * @param isServing whether the node can carry out requests at the moment; must not block
 * @param isDevelopment whether this is the one node of {@code craton-hsm dev}
 */
public record KmsNode(String cluster, String name, String version, BooleanSupplier isServing, boolean isDevelopment) {
    /** A node of a cluster. */
    public KmsNode(String cluster, String name, String version, BooleanSupplier isServing) {
        this(cluster, name, version, isServing, false);
    }
}
