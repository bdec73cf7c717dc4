package io.craton.hsm.core.session;

import io.craton.hsm.core.id.SessionHandle;

/** Tells a client that it may drop the {@linkplain Receipt receipts} of a session up to and including a version. */
public record CommittedVersion(SessionHandle session, long version) {
    /** No receipt of an ended session is needed. */
    public static CommittedVersion ofEnded(SessionHandle session) {
        return new CommittedVersion(session, Long.MAX_VALUE);
    }
}
