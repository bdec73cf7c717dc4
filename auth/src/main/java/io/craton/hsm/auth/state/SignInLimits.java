package io.craton.hsm.auth.state;

/** The limits of the replicated state. They are not configurable, because all replicas must make the same decisions. */
public final class SignInLimits {
    public static final int MAX_SESSIONS = 4_096;

    /** At the limit, a new session ends the operator's oldest. */
    public static final int MAX_SESSIONS_PER_OPERATOR = 16;

    /** Sign-ins that are waiting for a code. At the limit, a new one evicts the oldest. */
    public static final int MAX_PENDING = 1_024;

    /** How long a sign-in waits for its code. */
    public static final long PENDING_MILLIS = 5 * 60_000L;

    /** A session of a directory's operator ends if the directory has not confirmed it for this long. */
    public static final long MAX_UNCONFIRMED_MILLIS = 15 * 60_000L;

    public static final int MAX_OPERATORS = 10_000;

    /**
     * Maximum number of names, and of sources, with failure counters. At the limit, the least recently used is evicted.
     */
    public static final int MAX_FAILURE_COUNTERS = 4_096;

    /** Failures after which a name is locked for {@link #LOCK_MILLIS}. */
    public static final int MAX_NAME_FAILURES = 10;

    /** Failures after which a source is locked. Higher than for names, because many people may share an address. */
    public static final int MAX_SOURCE_FAILURES = 100;

    public static final long LOCK_MILLIS = 15 * 60_000L;

    /** A failure counter is reset after this time without a failure. */
    public static final long FORGET_MILLIS = 60 * 60_000L;

    public static final long FIRST_BACK_OFF_MILLIS = 100;
    public static final long MAX_BACK_OFF_MILLIS = 5_000;

    /** The use of a session is recorded at most this often. An event for every request would flood the log. */
    public static final long SEEN_GRAIN_MILLIS = 60_000;

    /** Groups recorded in all sessions together. Beyond it, new sessions record only the groups that have a role. */
    public static final int MAX_RECORDED_GROUPS = 8_192;

    public static final int MAX_SOURCE_BYTES = 64;

    private SignInLimits() {}
}
