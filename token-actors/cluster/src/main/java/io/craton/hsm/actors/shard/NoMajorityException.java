package io.craton.hsm.actors.shard;

/**
 * The group has had no leader for longer than an election takes, so no node that this node can reach is able to answer.
 */
public final class NoMajorityException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Without a stack trace: during an outage every request ends in one. */
    NoMajorityException(int group) {
        super("this node cannot reach a majority of group " + group, null, false, false);
    }
}
