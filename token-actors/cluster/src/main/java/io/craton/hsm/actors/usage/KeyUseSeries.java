package io.craton.hsm.actors.usage;

import io.craton.hsm.core.id.SlotId;

/**
 * A node's count of the uses of one key by one user, for metrics.
 *
 * @param key the key's label, or one of the constants
 */
public record KeyUseSeries(SlotId slot, String key, String user, long uses) {
    /** Stands for all session keys. */
    public static final String SESSION_KEYS = "(session keys)";

    /** Stands for the keys and users beyond the limit of series. */
    public static final String OTHER = "(other)";
}
