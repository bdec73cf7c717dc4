package io.craton.hsm.core.session;

import io.craton.hsm.core.Octets;

/**
 * The additional state of a session that has used {@linkplain Receipt receipts}. Immutable.
 *
 * @param key the key that seals its receipts, sealed under the cluster key
 * @param moves the application's moves when the present copy was made; older requests cannot change the session
 * @param isIssuing whether the present copy may issue receipts
 * @param version that of the latest change; receipts up to it are ignored
 * @param lastAssigned the highest version that any copy may have used
 * @param loggedOutAt receipts up to this version restore no private objects
 */
public record ReceiptState(
        Octets key, long moves, boolean isIssuing, long version, long lastAssigned, long loggedOutAt) {

    static ReceiptState first(Octets key, long moves) {
        return new ReceiptState(key, moves, true, 0, 0, 0);
    }

    /** Whether a receipt of an earlier copy can still have this version. The next change of this copy ends that. */
    boolean awaits(long presented) {
        return version < presented && presented <= lastAssigned;
    }

    ReceiptState issuing() {
        return new ReceiptState(key, moves, true, version, lastAssigned, loggedOutAt);
    }

    ReceiptState withKey(Octets resealed) {
        return new ReceiptState(resealed, moves, isIssuing, version, lastAssigned, loggedOutAt);
    }

    /** Versions and object numbers that the present copy may have used without the journal's knowledge. */
    long unrecorded() {
        return isIssuing ? SessionLimits.MAX_OPEN_RECEIPTS : 0;
    }

    ReceiptState takenOver(long newMoves) {
        return new ReceiptState(key, newMoves, false, version, lastAssigned + unrecorded(), loggedOutAt);
    }

    ReceiptState changed() {
        return new ReceiptState(key, moves, isIssuing, lastAssigned + 1, lastAssigned + 1, loggedOutAt);
    }

    ReceiptState restored(long presented) {
        return new ReceiptState(key, moves, isIssuing, presented, lastAssigned, loggedOutAt);
    }

    /** Unchanged if no receipt could restore a private object anyway. */
    ReceiptState loggedOut() {
        return awaits(lastAssigned)
                ? new ReceiptState(key, moves, isIssuing, version, lastAssigned, lastAssigned)
                : this;
    }
}
