package io.craton.hsm.ops.program;

/** Exit codes of the command-line programs. */
public final class ExitCode {
    public static final int OK = 0;

    /** The operation failed, or no node is serving. */
    public static final int FAILED = 1;

    /** The command line or the configuration is invalid; retrying does not help. */
    public static final int USAGE = 2;

    /** Not signed in, permission denied, or wrong PIN. */
    public static final int DENIED = 3;

    /** No node is reachable, or the cluster has no quorum. */
    public static final int UNAVAILABLE = 4;

    /** The change requires approval by other operators. */
    public static final int APPROVAL_PENDING = 5;

    /** The server has not generated the test vectors yet. */
    public static final int NOT_READY = 6;

    /** The test vectors have expired. */
    public static final int EXPIRED = 7;

    /** Alerts are active, and none of them is critical. */
    public static final int WARNING_ALERT = 8;

    /** A critical alert is active. */
    public static final int CRITICAL_ALERT = 9;

    /** A key does not meet a policy of the inventory. */
    public static final int POLICY_FINDING = 10;

    /** Some objects of a migration were not, or cannot be, imported. */
    public static final int PARTIAL = 11;

    /** The cluster differs from the file of {@code apply --dry-run}. */
    public static final int DIFFERENT = 12;

    private ExitCode() {}
}
