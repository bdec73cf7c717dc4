package io.craton.hsm.core.limit;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The keys of a token whose usage limits need an operator. Each list has the first {@value #MAX_KEYS} keys.
 *
 * @param blocked by a restore
 * @param nearlyUsedUp keys that have used 90 % of a total limit or of their one-time keys
 */
public record LimitWarnings(List<KeyName> blocked, List<KeyName> nearlyUsedUp) {
    public static final LimitWarnings NONE = new LimitWarnings(List.of(), List.of());

    public static final int MAX_KEYS = 5;

    public static LimitWarnings of(LimitLedger ledger, Function<ObjectHandle, KeyName> names) {
        return new LimitWarnings(
                keys(ledger, names, LimitStatus::isBlocked), keys(ledger, names, LimitWarnings::isNearlyUsedUp));
    }

    private static List<KeyName> keys(
            LimitLedger ledger, Function<ObjectHandle, KeyName> names, Predicate<LimitStatus> test) {
        return ledger.keys().entrySet().stream()
                .filter(key -> test.test(key.getValue().status(0)))
                .map(Map.Entry::getKey)
                .limit(MAX_KEYS)
                .map(names)
                .toList();
    }

    private static boolean isNearlyUsedUp(LimitStatus status) {
        return isNear(status.oneTimeKeysUsed(), status.limits().oneTimeKeys())
                || status.limits().limits().stream()
                        .anyMatch(limit -> !limit.isDaily() && isNear(status.used(limit), limit.max()));
    }

    /** A limit of zero forbids an operation on purpose. */
    private static boolean isNear(long used, long max) {
        return max > 0 && used >= max - max / 10;
    }
}
