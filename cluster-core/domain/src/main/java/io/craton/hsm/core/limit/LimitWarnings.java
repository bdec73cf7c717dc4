package io.craton.hsm.core.limit;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The keys of a token whose usage limits need an operator. Each list has the first {@value #MAX_KEYS} keys.
 *
 * @param blocked by a restore
 * @param nearlyUsedUp keys that have used 90 % of a total limit or of their one-time keys
 */
public record LimitWarnings(List<KeyName> blocked, List<KeyName> nearlyUsedUp) {
    public static final LimitWarnings NONE = new LimitWarnings(List.of(), List.of());

    public static final int MAX_KEYS = 5;

    /** The groups in {@link LimitLedger#warned}. */
    private static final long BLOCKED = 0;

    private static final long NEARLY_USED_UP = 1;

    public static LimitWarnings of(LimitLedger ledger, Function<ObjectHandle, KeyName> names) {
        return new LimitWarnings(keys(ledger, names, BLOCKED), keys(ledger, names, NEARLY_USED_UP));
    }

    private static List<KeyName> keys(LimitLedger ledger, Function<ObjectHandle, KeyName> names, long group) {
        return ledger.warned().members(group).limit(MAX_KEYS).map(names).toList();
    }

    static HandleIndex reindexed(HandleIndex warned, ObjectHandle key, LimitedKey before, LimitedKey after) {
        LimitStatus was = before.status(0);
        LimitStatus is = after.status(0);
        return warned.moved(key, in(BLOCKED, was.isBlocked()), in(BLOCKED, is.isBlocked()))
                .moved(key, in(NEARLY_USED_UP, isNearlyUsedUp(was)), in(NEARLY_USED_UP, isNearlyUsedUp(is)));
    }

    private static Optional<Long> in(long group, boolean isMember) {
        return isMember ? Optional.of(group) : Optional.empty();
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
