package io.craton.hsm.core.limit;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.Attributes;
import java.util.Map;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The usage limits and counters of the keys of a token. Immutable.
 *
 * @param keys the keys that have or had limits
 * @param epoch the number of restores and recoveries of the token's Raft group that this ledger has taken into account
 * @param signsStatefully whether an operator has accepted the risk of signing with stateful keys
 */
public record LimitLedger(PSortedMap<ObjectHandle, LimitedKey> keys, long epoch, boolean signsStatefully) {
    public static final LimitLedger EMPTY = new LimitLedger(TreePMap.empty(), 0);

    /** Keys of a token that can get limits. It bounds the size of a snapshot. */
    public static final int MAX_KEYS = 16_384;

    /** A ledger whose stateful keys do not sign. */
    public LimitLedger(PSortedMap<ObjectHandle, LimitedKey> keys, long epoch) {
        this(keys, epoch, false);
    }

    public LimitedKey key(ObjectHandle handle) {
        return keys.getOrDefault(handle, LimitedKey.UNLIMITED);
    }

    public LimitLedger with(ObjectHandle handle, LimitedKey key) {
        return new LimitLedger(keys.plus(handle, key), epoch, signsStatefully);
    }

    /** The attributes of an object as applications see them: with its limits. */
    public Attributes shown(ObjectHandle handle, Attributes stored) {
        return key(handle).limits().applyTo(stored);
    }

    public LimitLedger after(LimitEvent event) {
        return switch (event) {
            case LimitEvent.KeyUpdated it -> with(it.handle(), it.key());
            case LimitEvent.EpochBegan it -> inEpoch(it.epoch());
            case LimitEvent.StatefulSigningSet it -> new LimitLedger(keys, epoch, it.isOn());
        };
    }

    /** This ledger if it is of the group's current epoch. Otherwise it comes from the past, and its keys are blocked. */
    public LimitLedger inEpoch(long current) {
        return current == epoch ? this : new LimitLedger(restored().keys, current, signsStatefully);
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
        return keys.containsKey(object) ? new LimitLedger(keys.minus(object), epoch, signsStatefully) : this;
    }

    /** What remains after the token was initialised again or blanked. */
    public LimitLedger afterInitialization() {
        return new LimitLedger(TreePMap.empty(), epoch);
    }
}
