package io.craton.hsm.core.lease;

/**
 * A node's lease on one token: until when it may use its cached data, and to which state of the token that data
 * belongs.
 *
 * @param term the term of the leader that granted it; messages from lower terms are ignored
 * @param stamp the token's stamp at the last grant or revocation; all cached data is valid for this stamp
 * @param validUntilNanos on the holder's monotonic clock, counted from before it sent the request
 * @param askedAfterNanos grants requested up to this time are ignored, because the lease was returned then
 */
public record HeldLease(long term, long stamp, long validUntilNanos, long askedAfterNanos) {
    /** No lease yet. */
    public static HeldLease none(long nowNanos) {
        return new HeldLease(0, 0, nowNanos, nowNanos - 1);
    }

    /** What to do with the holder's cached entries. */
    public enum Entries {
        KEEP,
        DROP_NAMED,
        DROP_ALL
    }

    /** A new lease and what to do with cached entries before it is used. */
    public record Revision(HeldLease lease, Entries entries) {}

    public boolean isValidAt(long nowNanos) {
        return nowNanos - validUntilNanos < 0;
    }

    /**
     * Applies a grant or renewal. A grant with a higher stamp means that a revocation was missed, so the whole cache is
     * dropped. A late grant, from an earlier term or from before a revocation that has already arrived, changes
     * nothing.
     */
    public Revision granted(long grantTerm, long grantStamp, long askedNanos) {
        if (grantTerm < term || grantStamp < stamp || askedNanos - askedAfterNanos <= 0) {
            return new Revision(this, Entries.KEEP);
        }
        long until = askedNanos + LeaseDurations.DURATION.toNanos();
        if (grantTerm == term && grantStamp == stamp) {
            return new Revision(until - validUntilNanos > 0 ? with(term, stamp, until) : this, Entries.KEEP);
        }
        Entries entries = grantStamp == stamp ? Entries.KEEP : Entries.DROP_ALL;
        return new Revision(with(grantTerm, grantStamp, until), entries);
    }

    /**
     * Applies a revocation that moved the token from {@code fromStamp} to {@code toStamp}. The holder may confirm it
     * once it has dropped the entries.
     */
    public Revision revoked(long revokeTerm, long fromStamp, long toStamp) {
        if (revokeTerm < term || toStamp <= stamp) {
            return new Revision(this, Entries.KEEP);
        }
        Entries entries = fromStamp == stamp ? Entries.DROP_NAMED : Entries.DROP_ALL;
        return new Revision(with(revokeTerm, toStamp, validUntilNanos), entries);
    }

    /**
     * Returns the lease and invalidates all grants requested so far. The holder may notify the leader once it has
     * dropped the entries.
     */
    public Revision givenBack(long nowNanos) {
        return new Revision(new HeldLease(term, stamp, nowNanos, nowNanos), Entries.DROP_ALL);
    }

    /** Whether an entry that a leader of {@code entryTerm} read at {@code entryStamp} may be cached under this lease. */
    public boolean covers(long entryTerm, long entryStamp) {
        return entryTerm == term && entryStamp == stamp;
    }

    private HeldLease with(long newTerm, long newStamp, long newValidUntilNanos) {
        return new HeldLease(newTerm, newStamp, newValidUntilNanos, askedAfterNanos);
    }
}
