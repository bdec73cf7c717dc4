package io.craton.hsm.core.session;

/** The limits of one session. They are not configurable, because all copies must make the same decisions. */
public final class SessionLimits {
    public static final int MAX_OBJECTS = 4_096;

    /** The stored size of all objects. A snapshot of a session is written whole, which takes several times as much. */
    public static final int MAX_BYTES = 8 * 1024 * 1024;

    /** Handles of one session's objects are never reused, and a handle has 24 bits for them. A session that uses
     * receipts continues with wide handles; see {@code ObjectHandle}. */
    public static final long MAX_OBJECTS_EVER = (1L << 24) - 1;

    /** Results kept for retries. A session has far fewer requests in flight. */
    public static final int MAX_RESULTS = 128;

    /** A larger change is answered after its commit. */
    public static final int MAX_RECEIPT_BYTES = 16 * 1024;

    /** Receipts in one request. A client that has more sends several requests. */
    public static final int MAX_PRESENTED_RECEIPTS = 4_096;

    /**
     * How far the versions and object numbers in receipts may be ahead of the journal. A copy that takes over skips this
     * many, so the value must never change.
     */
    public static final int MAX_OPEN_RECEIPTS = 2_048;

    /** The size of the open receipts, and of one write. The journal accepts half as much again. */
    public static final int MAX_OPEN_BYTES = 1024 * 1024;

    /** Changes that wait for the journal, with or without a receipt. Reached only if the journal is stuck. */
    static final int MAX_UNCOMMITTED_CHANGES = 4 * MAX_OPEN_RECEIPTS;

    /** How many later changes of its session a slow request survives. */
    static final int MAX_EXECUTED_REQUESTS = 8_192;

    private SessionLimits() {}
}
