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

    /** Large objects count as one object for each this many bytes of their charge, so that snapshots fill no disk. */
    private static final int BYTES_PER_OBJECT = 4 * 1024;

    /** Events with this many bytes of objects are worth a snapshot, unless the token itself is larger. */
    static final long WRITTEN_BYTES = 16L << 20;

    private long reportedEntries;
    private long writtenBytes;

    /** The objects in the events and snapshots since the last compaction. */
    private long journalBytes;

    /** Call for every event, also during recovery. */
    void applied(TokenEvent event) {
        writtenBytes += MemoryAdmission.writtenBytes(event);
        if (event instanceof TokenEvent.UsesReported(UsageReport report)) {
            reportedEntries += report.entries().size();
        }
    }

    /**
     * Whether to take a snapshot after this event.
     *
     * @param chargedBytes the memory of the token's objects, which is about twice their stored size
     */
    boolean isDue(TokenState state, TokenEvent event, long sequenceNumber, long chargedBytes) {
        long size =
                Math.max(state.objects().size() + state.encryptions().used().size(), chargedBytes / BYTES_PER_OBJECT);
        boolean isDue = event instanceof TokenEvent.SealedAgain it && it.isEmpty()
                || event instanceof TokenEvent.Restoring(var _, RestoreStep.Finish _)
                || sequenceNumber % Math.max(EVENTS, size / OBJECTS_PER_EVENT) == 0
                || writtenBytes >= Math.max(WRITTEN_BYTES, chargedBytes / 4)
                || reportedEntries >= Math.max(REPORTED_ENTRIES, size);
        if (isDue) {
            journalBytes += writtenBytes + chargedBytes / 2;
            reportedEntries = 0;
            writtenBytes = 0;
        }
        return isDue;
    }

    /** Call when a snapshot was saved. Returns whether the records before it are too large to wait for the retention. */
    boolean compacts() {
        boolean isDue = journalBytes >= WRITTEN_BYTES;
        journalBytes = isDue ? 0 : journalBytes;
        return isDue;
    }
}
