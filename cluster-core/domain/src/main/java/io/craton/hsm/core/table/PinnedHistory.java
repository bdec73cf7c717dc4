package io.craton.hsm.core.table;

import java.util.List;

/**
 * What one replica had stored for an actor at one instant. It keeps deleted data on the disk until it is closed.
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
