package io.craton.hsm.auth.approval;

/** The limits of the replicated state. They are not configurable, because all replicas must make the same decisions. */
public final class ApprovalLimits {
    /** Maximum number of approvals that a change can require. */
    public static final int MAX_APPROVERS = 8;

    /** How long a request stays open for approval and execution. */
    public static final long OPEN_MILLIS = 24 * 3_600_000L;

    /** After this time a request is deleted, and remains only in the audit logs. */
    public static final long KEPT_MILLIS = 2 * OPEN_MILLIS;

    /**
     * Maximum number of open and ended requests for changes in the cluster. At the limit, a new request evicts the oldest ended
     * one.
     */
    public static final int MAX_REQUESTS = 64;

    public static final int MAX_OPEN_PER_OPERATOR = 8;

    /** The same for the use of keys. They are counted apart, so that applications cannot keep operators from asking. */
    public static final int MAX_ACCESS_REQUESTS = 40;

    /** Pending requests and temporary rights together. */
    public static final int MAX_OPEN_PER_APPLICATION = 8;

    /** For this long after a denial, the same call is refused instead of making a new request. */
    public static final long DENIAL_MILLIS = 5 * 60_000L;

    /** The uses of one right whose repetition is recognised. Each is committed alone, so few are ever unanswered. */
    public static final int MAX_RECENT_USES = 32;

    /** More than a cluster has nodes. */
    public static final int MAX_WITNESSES = 32;

    /** Longer requests are refused rather than truncated, because approvers must see the whole request. */
    public static final int MAX_TEXT_CHARS = 2_048;

    private ApprovalLimits() {}
}
