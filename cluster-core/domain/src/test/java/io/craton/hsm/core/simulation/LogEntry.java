package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import java.util.List;
import java.util.Optional;

/** One entry of the Raft log; compared by identity, as it is never changed. */
final class LogEntry {
    /**
     * A write by a copy of the token or of a session.
     *
     * @param slot the slot of the token or session
     * @param session empty for a write of the token
     * @param writer the unique id of the copy
     * @param writerTerm the term in which the copy was started; {@link #ANY_TERM} for a session, which any node may
     *     write
     * @param fromSequence number of the first event, 1-based
     */
    record Write(
            SlotId slot,
            Optional<SessionHandle> session,
            long writer,
            long writerTerm,
            long fromSequence,
            List<byte[]> events) {}

    static final long ANY_TERM = Long.MAX_VALUE;

    private final long term;
    private final Optional<Write> write;

    LogEntry(long term, Optional<Write> write) {
        this.term = term;
        this.write = write;
    }

    long term() {
        return term;
    }

    /** Empty in the entry a new leader begins with. */
    Optional<Write> write() {
        return write;
    }
}
