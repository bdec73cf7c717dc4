package io.craton.hsm.ops.api.key;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The usage limits of a key, with their counters.
 *
 * @param day today in UTC, by cluster time
 * @param unlimited the operations that the key permits without a limit
 * @param oneTimeKeys only for a stateful key
 */
public record KeyLimitView(
        String key,
        String day,
        List<LimitEntry> limits,
        List<String> unlimited,
        @Nullable OneTimeKeys oneTimeKeys) {
    public static final String TOTAL = "total";
    public static final String DAILY = "day";

    /**
     * @param period {@code total} or {@code day}
     * @param reserved uses that a busy or unreachable node holds; any of them may have been used
     * @param blocked whether the count is unknown after a restore, so that the operation is refused
     */
    public record LimitEntry(
            String operation, String period, long max, long used, long reserved, long left, boolean blocked) {}

    /**
     * The numbers are decimal strings, because they can exceed 2^53.
     *
     * @param blocked whether the key can never sign again because it was restored
     */
    public record OneTimeKeys(String max, String used, String left, boolean blocked) {}
}
