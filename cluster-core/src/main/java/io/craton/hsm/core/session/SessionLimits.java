package io.craton.hsm.core.session;

/** The limits of one session. They are not configurable, because all copies must make the same decisions. */
public final class SessionLimits {
    public static final int MAX_OBJECTS = 4_096;

    /** Handles of one session's objects are never reused, and a handle has 24 bits for them. */
    public static final long MAX_OBJECTS_EVER = (1L << 24) - 1;

    /** Results kept for retries. A session has far fewer requests in flight. */
    public static final int MAX_RESULTS = 128;

    /** A larger change is answered after its commit. */
    public static final int MAX_RECEIPT_BYTES = 16 * 1024;

    /** Receipts in one request. A client that has more sends several requests. */
    public static final int MAX_PRESENTED_RECEIPTS = 4_096;

    private SessionLimits() {}
}
