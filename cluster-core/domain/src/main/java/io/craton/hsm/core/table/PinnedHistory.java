package io.craton.hsm.core.table;

import java.util.List;

/**
 * A consistent view of one actor's snapshot and events in a replica. It keeps deleted data on the disk until it is
 * closed.
 *
 * @param history the latest snapshot, if any, followed by the later events
 * @param records the records of that snapshot
 */
public record PinnedHistory(List<Object> history, RecordSource records, Runnable release) implements AutoCloseable {
    @Override
    public void close() {
        release.run();
    }
}
