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
    /** A scan ends with the record that brings its values to this size. */
    int MAX_SCAN_BYTES = 1 << 20;

    Optional<Octets> get(Octets key);

    /**
     * The first records from {@code from} (inclusive) to {@code to} (exclusive), at most {@code limit}. Only an empty
     * result means that there are no more.
     */
    List<Map.Entry<Octets, Octets>> scan(Octets from, Octets to, int limit);

    /** Called before a read fails because the value under this key cannot be decoded. */
    default void reportUnreadable(Octets key) {}
}
