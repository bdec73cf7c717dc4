package io.craton.hsm.ops.route.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.limit.LimitedOperation;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The usage limits of a key, with their counters.
 *
 * @param day today in UTC, by cluster time
 * @param unlimited the operations that the key permits without a limit
 * @param oneTimeKeys only for a stateful key
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KeyLimitView(
        String key,
        String day,
        List<LimitEntry> limits,
        List<String> unlimited,
        @Nullable OneTimeKeys oneTimeKeys) {
    static final String TOTAL = "total";
    static final String DAILY = "day";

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

    static KeyLimitView of(ObjectSummary key, LimitStatus status) {
        KeyLimits limits = status.limits();
        boolean isStateful = limits.oneTimeKeys() > 0;
        return new KeyLimitView(
                KeyEntry.handle(key.object()),
                LocalDate.ofEpochDay(status.day()).toString(),
                limits.limits().stream().map(limit -> entry(limit, status)).toList(),
                Stream.of(LimitedOperation.values())
                        .filter(operation ->
                                operation.isPermittedBy(key.attributes()) && !limits.restrict(operation) && !isStateful)
                        .map(LimitedOperation::label)
                        .toList(),
                isStateful
                        ? new OneTimeKeys(
                                Long.toString(limits.oneTimeKeys()),
                                Long.toString(status.oneTimeKeysUsed()),
                                Long.toString(status.oneTimeKeysLeft()),
                                status.isIndexLost())
                        : null);
    }

    private static LimitEntry entry(Limit limit, LimitStatus status) {
        return new LimitEntry(
                limit.operation().label(),
                limit.isDaily() ? DAILY : TOTAL,
                limit.max(),
                status.used(limit),
                status.reserved(limit),
                status.left(limit),
                status.count(limit.operation()).isBlocked());
    }
}
