package io.craton.hsm.core.session;

import io.craton.hsm.core.token.StoredObject;

/**
 * An estimate of the objects in a session's journal, including destroyed and replaced ones. Only the current objects are
 * charged, so the journal must stay in proportion to them. Not thread-safe.
 */
public final class SessionJournalSize {
    /** What a session without objects may keep. */
    static final long SLACK_BYTES = 128 * 1024;

    private long bytes;

    /** Call for every event, also during recovery. */
    public void applied(SessionEvent event) {
        bytes += SessionMachine.stored(event).stream()
                .mapToLong(StoredObject::bytes)
                .sum();
    }

    /** The recovery may have started from a snapshot. */
    public void recovered(SessionState state) {
        bytes = Math.max(bytes, SessionSize.of(state).storedBytes());
    }

    /** Whether a snapshot of {@code state} must replace the journal. If so, the estimate assumes that it does. */
    public boolean compactsTo(SessionState state) {
        if (bytes <= SLACK_BYTES) {
            return false;
        }
        long current = SessionSize.of(state).storedBytes();
        boolean isDue = bytes > SLACK_BYTES + 2 * current;
        bytes = isDue ? current : bytes;
        return isDue;
    }
}
