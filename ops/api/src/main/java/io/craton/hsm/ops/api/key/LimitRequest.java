package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        @Nullable Long usedToday) implements AuditedRequest {
    /** @throws Refusal if no limit can have this operation */
    public static LimitedOperation operationNamed(String label) {
        return LimitedOperation.labelled(label)
                .orElseThrow(() -> Refusal.malformed("The operation must be one of "
                        + Stream.of(LimitedOperation.values())
                                .map(LimitedOperation::label)
                                .collect(Collectors.joining(", "))
                        + "."));
    }
}
