package io.craton.hsm.core.limit;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import java.util.Map;

/**
 * The usage limits and counters of the keys of a token. Immutable.
 *
 * @param keys the keys that have or had limits
 * @param warned the keys of {@link LimitWarnings}
 * @param epoch the number of restores and recoveries of the token's Raft group that this ledger has taken into account
 * @param signsStatefully whether an operator has accepted the risk of signing with stateful keys
 */
public record LimitLedger(
        Table<ObjectHandle, LimitedKey> keys, HandleIndex warned, long epoch, boolean signsStatefully) {
    public static final LimitLedger EMPTY = empty(0, false);

    /** Keys of a token that can get limits. It bounds the work of blocking them after a restore. */
    public static final int MAX_KEYS = 16_384;

    /** A ledger without keys. */
    public static LimitLedger empty(long epoch, boolean signsStatefully) {
        return new LimitLedger(TokenTable.LIMITS.byHandle(), TokenTable.LIMIT_WARNINGS.index(), epoch, signsStatefully);
    }

    public LimitedKey key(ObjectHandle handle) {
        return keys.find(handle).orElse(LimitedKey.UNLIMITED);
    }

    public LimitLedger with(ObjectHandle handle, LimitedKey key) {
        return new LimitLedger(
                keys.plus(handle, key),
                LimitWarnings.reindexed(warned, handle, key(handle), key),
                epoch,
                signsStatefully);
    }

    public LimitLedger plus(Map<ObjectHandle, LimitedKey> more) {
        LimitLedger all = this;
        for (var key : more.entrySet()) {
            all = all.with(key.getKey(), key.getValue());
        }
        return all;
    }

    /** Gives the limits and the counts of one object to another. Both keep their one-time keys. */
    public LimitLedger moved(ObjectHandle from, ObjectHandle to) {
        if (!key(from).isLimited()) {
            return this;
        }
        LimitedKey taken = key(to).countedAs(key(from).withBlocksUsedUp());
        return cleared(from).with(to, taken.with(taken.limits().and(key(to).limits())));
    }

    private LimitLedger cleared(ObjectHandle object) {
        LimitedKey rest = key(object).countedAs(LimitedKey.UNLIMITED);
        return rest.limits().isEmpty() ? without(object) : with(object, rest);
    }

    public LimitLedger after(LimitEvent event) {
        return switch (event) {
            case LimitEvent.KeyUpdated it -> with(it.handle(), it.key());
            case LimitEvent.Moved it -> moved(it.from(), it.to());
            case LimitEvent.EpochBegan it -> inEpoch(it.epoch());
            case LimitEvent.StatefulSigningSet it -> new LimitLedger(keys, warned, epoch, it.isOn());
        };
    }

    /** This ledger if it is of the group's current epoch. Otherwise it comes from the past, and its keys are blocked. */
    public LimitLedger inEpoch(long current) {
        return current == epoch ? this : new LimitLedger(keys, warned, current, signsStatefully).restored();
    }

    /** Blocks every key; see {@link LimitedKey#restored}. */
    public LimitLedger restored() {
        LimitLedger restored = this;
        for (Map.Entry<ObjectHandle, LimitedKey> key : keys.entrySet()) {
            restored = restored.with(key.getKey(), key.getValue().restored());
        }
        return restored;
    }

    /** What remains after the object was destroyed. */
    public LimitLedger without(ObjectHandle object) {
        return keys.containsKey(object)
                ? new LimitLedger(
                        keys.minus(object),
                        LimitWarnings.reindexed(warned, object, key(object), LimitedKey.UNLIMITED),
                        epoch,
                        signsStatefully)
                : this;
    }

    /** What remains after the token was initialised again or blanked. */
    public LimitLedger afterInitialization() {
        return empty(epoch, false);
    }
}
