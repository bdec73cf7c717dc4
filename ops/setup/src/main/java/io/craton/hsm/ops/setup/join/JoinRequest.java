package io.craton.hsm.ops.setup.join;

import java.security.PublicKey;

/**
 * A request of a joining machine. It can be repeated.
 *
 * @param name the name that the node should have; empty to let the cluster choose
 * @param host the address at which the other nodes reach it
 * @param level the feature level of its build
 * @param key the public key of the node
 */
record JoinRequest(Step step, JoinToken token, String name, String host, int level, PublicKey key) {
    enum Step {
        /** Claim the token, and get the node's files. */
        FILES,
        /** The node is running: add it to the cluster. */
        ADD
    }
}
