package io.craton.hsm.kms;

import java.util.function.BooleanSupplier;

/**
 * What adapters tell clients about this node.
 *
 * @param isServing whether the node can carry out requests at the moment; must not block
 */
public record KmsNode(String cluster, String name, String version, BooleanSupplier isServing) {}
