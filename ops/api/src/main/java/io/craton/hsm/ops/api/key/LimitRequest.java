package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.OnRecord;
import org.jspecify.annotations.Nullable;

/**
 * Sets usage limits or raises their counts. Whatever is absent stays as it is.
 *
 * @param operation for example {@code sign} or {@code decrypt}
 * @param total the maximum for the life of the key, including the uses counted so far
 * @param perDay the maximum for each day in UTC
 * @param used raises the total count; required for a total limit after a restore
 * @param usedToday raises today's count; required for a daily limit after a restore
 */
public record LimitRequest(
        String operation,
        @Nullable Long total,
        @Nullable Long perDay,
        @Nullable Long used,
        @Nullable Long usedToday) implements OnRecord {}
