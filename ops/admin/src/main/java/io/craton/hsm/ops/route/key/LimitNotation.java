package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads all usage limits of a key from one text, such as {@code sign=1000,sign=10/day}. */
final class LimitNotation {
    private LimitNotation() {}

    static KeyLimits parse(String text) {
        return KeyLimits.parse(text)
                .filter(it -> it.oneTimeKeys() == 0)
                .orElseThrow(
                        () -> Refusal.malformed("Write limits like sign=1000,sign=10/day, each once, with numbers up"
                                + " to " + Limit.MAX + " and these operations: "
                                + Stream.of(LimitedOperation.values())
                                        .map(LimitedOperation::label)
                                        .collect(Collectors.joining(", "))
                                + "."));
    }

    /** New limits come before removals, so that an operation keeps its count. */
    static List<LimitChange> changes(KeyLimits present, KeyLimits wanted) {
        List<LimitChange> changes = new ArrayList<>();
        for (LimitedOperation operation : LimitedOperation.values()) {
            Optional<Long> total = max(wanted, operation, false);
            Optional<Long> perDay = max(wanted, operation, true);
            if (!present.limits().containsAll(wanted.on(operation))) {
                changes.add(new LimitChange.SetLimits(operation, total, perDay, Optional.empty(), Optional.empty()));
            }
            LimitChange removal = new LimitChange.RemoveLimits(operation, total.isEmpty(), perDay.isEmpty());
            if (!removal.applyTo(present).equals(present)) {
                changes.add(removal);
            }
        }
        return changes;
    }

    private static Optional<Long> max(KeyLimits limits, LimitedOperation operation, boolean isDaily) {
        return limits.on(operation).stream()
                .filter(it -> it.isDaily() == isDaily)
                .map(Limit::max)
                .findFirst();
    }
}
