package io.craton.hsm.audit;

/**
 * How much of its audit log a node keeps.
 *
 * @param keepBytes the limit for the log and the copy of the tree together, or {@link #AUTOMATIC}
 * @param keepsUnconfirmed whether records are kept until an auditor confirms their export
 */
public record RetentionPolicy(long keepBytes, WhenFull whenFull, boolean keepsUnconfirmed) {
    /** The limit follows the size of the disk. */
    public static final long AUTOMATIC = 0;

    /** The size of two segments, because the newest segment is never deleted. */
    public static final long MIN_BYTES = 2 * AuditLog.SEGMENT_BYTES;

    /** About 150 million records. */
    static final long MAX_AUTOMATIC_BYTES = 10L << 30;

    public enum WhenFull {
        /** Delete the oldest records, and warn in advance if they were not exported or forwarded. */
        ALERT_AND_DELETE,
        /** Delete the oldest records; the operator has accepted that. */
        DELETE,
        /** Keep everything. The node rejects audited operations when its disk is full. */
        STOP
    }

    /**
     * The size limit in bytes. An automatic limit is at most a quarter of the disk and half of the room. It does not
     * fall below the present size for lack of room, so that filling the disk does not erase the log.
     *
     * @param usedBytes the present size of the log
     * @param roomBytes the size at which the log would have filled the disk
     */
    long limitBytes(long usedBytes, long roomBytes, long diskBytes) {
        if (whenFull == WhenFull.STOP) {
            return Long.MAX_VALUE;
        }
        if (keepBytes != AUTOMATIC) {
            return keepBytes;
        }
        long share = Math.clamp(diskBytes / 4, MIN_BYTES, MAX_AUTOMATIC_BYTES);
        return Math.clamp(Math.max(usedBytes, roomBytes / 2), MIN_BYTES, share);
    }
}
