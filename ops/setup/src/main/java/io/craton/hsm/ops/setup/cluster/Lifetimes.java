package io.craton.hsm.ops.setup.cluster;

import java.time.Duration;

/** How long certificates and revocation lists are valid. */
public final class Lifetimes {
    public static final Duration NODE = Duration.ofDays(365);
    public static final Duration OPERATOR = Duration.ofDays(90);

    /** For the nodes and operators of a demo cluster, which nobody maintains. */
    static final Duration DEMO = Duration.ofDays(3650);

    /**
     * An expired revocation list stops the cluster. Lists therefore outlive every node's certificate by this time and
     * are renewed with each of them, so the warnings about a node's certificate always come first.
     */
    static final Duration LIST_MARGIN = Duration.ofDays(30);

    private Lifetimes() {}
}
