package io.craton.hsm.actors.token;

import io.craton.hsm.core.token.RestoreStep;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.UsageReport;

/** Decides when a token takes a snapshot, which bounds a new leader's replay. Owned by the token actor; not thread-safe. */
final class SnapshotPace {
    /** The interval in events. A token with many objects and counted keys waits for an eighth of their number. */
    private static final int EVENTS = 256;

    private static final int OBJECTS_PER_EVENT = 8;

    /** A report of key uses can be as much work as a thousand other events, so its entries are counted too. */
    static final int REPORTED_ENTRIES = 16_384;

    private long reportedEntries;

    /** Call for every event, also during recovery. */
    void applied(TokenEvent event) {
        if (event instanceof TokenEvent.UsesReported(UsageReport report)) {
            reportedEntries += report.entries().size();
        }
    }

    /** Whether to take a snapshot after this event. */
    boolean isDue(TokenState state, TokenEvent event, long sequenceNumber) {
        int size = state.objects().size() + state.encryptions().used().size();
        boolean isDue = event instanceof TokenEvent.SealedAgain it && it.isEmpty()
                || event instanceof TokenEvent.Restoring(var _, RestoreStep.Finish _)
                || sequenceNumber % Math.max(EVENTS, size / OBJECTS_PER_EVENT) == 0
                || reportedEntries >= Math.max(REPORTED_ENTRIES, size);
        if (isDue) {
            reportedEntries = 0;
        }
        return isDue;
    }
}
