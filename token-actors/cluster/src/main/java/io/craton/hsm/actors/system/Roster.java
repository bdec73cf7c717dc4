package io.craton.hsm.actors.system;

import java.util.List;
import java.util.Optional;

/**
 * The current nodes of the cluster, always including this one. Membership changes at run time, so callers must not
 * cache the result. Thread-safe; never blocks.
 */
@FunctionalInterface
public interface Roster {
    /** All nodes, with distinct names. Members have the same order on every node. */
    List<NodeAddress> nodes();

    /**
     * Whether this node is a member and may therefore form the actor cluster. False while it is waiting to be added.
     */
    default boolean hasThisNode() {
        return true;
    }

    /** The current node with this name. */
    default Optional<NodeAddress> find(String name) {
        return nodes().stream().filter(node -> node.name().equals(name)).findFirst();
    }
}
