package io.craton.hsm.core.table;

import io.craton.hsm.core.Octets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stored records of one actor as one snapshot left them, in the unsigned order of their keys. Reads block on the
 * disk, and throw {@link StaleRecordsException} when that state is no longer there. Thread-safe.
 */
public interface RecordSource {
    /** A scan ends when its values have this size, but not before {@link #MIN_SCAN_RECORDS}. */
    int MAX_SCAN_BYTES = 1 << 20;

    /** Most scans find one or two records. This tells them that they are complete, without a second read. */
    int MIN_SCAN_RECORDS = 3;

    Optional<Octets> get(Octets key);

    /**
     * The first records from {@code from} (inclusive) to {@code to} (exclusive), at most {@code limit}. There are no
     * more if it returns fewer than both the limit and {@link #MIN_SCAN_RECORDS}.
     */
    List<Map.Entry<Octets, Octets>> scan(Octets from, Octets to, int limit);

    /** Keeps these records readable while a snapshot replaces them, until the result is run. */
    default Runnable hold() {
        return () -> {};
    }

    /** Called before a read fails because the value under this key cannot be decoded. */
    default void reportUnreadable(Octets key) {}
}
