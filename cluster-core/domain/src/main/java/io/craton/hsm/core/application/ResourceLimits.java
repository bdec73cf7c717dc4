package io.craton.hsm.core.application;

/** How much of each node an application may take. A limit of {@link #NODE_DEFAULT} leaves it to the node's setting. */
public record ResourceLimits(int connections, int sessions, int requestMegabytes) {
    public static final int NODE_DEFAULT = 0;
    public static final int MAX_CONNECTIONS = 131_072;
    public static final int MAX_SESSIONS = 1_048_576;

    /** The longest request must fit. */
    public static final int MIN_REQUEST_MEGABYTES = 2;

    /** Larger than the heap of any node. */
    public static final int MAX_REQUEST_MEGABYTES = 1_024;

    public static final ResourceLimits DEFAULT = new ResourceLimits(NODE_DEFAULT, NODE_DEFAULT, NODE_DEFAULT);

    public ResourceLimits {
        check("connections", connections, 1, MAX_CONNECTIONS);
        check("sessions", sessions, 1, MAX_SESSIONS);
        check("request megabytes", requestMegabytes, MIN_REQUEST_MEGABYTES, MAX_REQUEST_MEGABYTES);
    }

    private static void check(String what, int value, int min, int max) {
        if (value != NODE_DEFAULT && (value < min || value > max)) {
            throw new IllegalArgumentException(
                    "the limit of " + what + " must be from " + min + " to " + max + ", or 0 for the node's default");
        }
    }
}
