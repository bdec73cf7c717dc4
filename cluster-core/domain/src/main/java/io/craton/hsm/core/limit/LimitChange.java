package io.craton.hsm.core.limit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An operator's change of the limits of one operation of a key. Idempotent. The number of one-time keys cannot change.
 */
public sealed interface LimitChange {
    LimitedOperation operation();

    KeyLimits applyTo(KeyLimits limits);

    /** Why the change is refused for a key with this status, in words for the operator. */
    Optional<String> problem(LimitStatus status);

    /**
     * Sets limits and raises counts. Whatever is empty stays as it is. After a restore, it unblocks the operation, and
     * must have the count for each of its limits.
     */
    record SetLimits(
            LimitedOperation operation,
            Optional<Long> total,
            Optional<Long> perDay,
            Optional<Long> used,
            Optional<Long> usedToday)
            implements LimitChange {
        /** @throws IllegalArgumentException if a number is out of range */
        public SetLimits {
            if (Stream.of(total, perDay, used, usedToday)
                    .flatMap(Optional::stream)
                    .anyMatch(number -> number < 0 || number > Limit.MAX)) {
                throw new IllegalArgumentException("limits and counts must be between 0 and " + Limit.MAX);
            }
        }

        @Override
        public KeyLimits applyTo(KeyLimits limits) {
            KeyLimits withTotal = total.map(max -> limits.with(new Limit(operation, false, max)))
                    .orElse(limits);
            return perDay.map(max -> withTotal.with(new Limit(operation, true, max)))
                    .orElse(withTotal);
        }

        @Override
        public Optional<String> problem(LimitStatus status) {
            List<Limit> limits = applyTo(status.limits()).on(operation);
            LimitStatus.Count count = status.count(operation);
            if (limits.isEmpty()) {
                return Optional.of(
                        "The key has no limit for " + operation.label() + ". Give a total or a daily limit.");
            }
            if (used.orElse(count.total()) < count.total()) {
                return Optional.of("Counts never decrease. The total count is already " + count.total() + ".");
            }
            if (usedToday.orElse(count.today()) < count.today()) {
                return Optional.of("Counts never decrease. Today's count is already " + count.today() + ".");
            }
            return limits.stream()
                    .filter(limit -> count.isBlocked() && (limit.isDaily() ? usedToday : used).isEmpty())
                    .findFirst()
                    .map(limit -> "The key was restored, so its count is unknown. Give the number of uses "
                            + (limit.isDaily() ? "today" : "in total") + " (at least " + status.used(limit) + ").");
        }
    }

    /** Removes the total limit, the daily limit, or both. The counts stay. */
    record RemoveLimits(LimitedOperation operation, boolean total, boolean perDay) implements LimitChange {
        @Override
        public KeyLimits applyTo(KeyLimits limits) {
            return limits.without(limit -> limit.operation() == operation && (limit.isDaily() ? perDay : total));
        }

        @Override
        public Optional<String> problem(LimitStatus status) {
            return Optional.empty();
        }
    }
}
