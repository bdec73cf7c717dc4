package io.craton.hsm.ops.setup.cluster;

import java.time.Duration;

/** How long certificates are valid. None outlasts its CA. */
public final class Lifetimes {

    /** As long as the CA. Members know each other by their recorded keys, and clients see short-lived certificates. */
    public static final Duration NODE = Duration.ofDays(3650);

    public static final Duration OPERATOR = Duration.ofDays(365);

    /** For the operators of a demo cluster, which nobody maintains. */
    static final Duration DEMO = Duration.ofDays(3650);

    private Lifetimes() {}
}
