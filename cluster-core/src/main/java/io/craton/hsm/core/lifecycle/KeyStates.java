package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.function.Function;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The recorded states and holds of the keys of a token. Immutable.
 *
 * @param destroyed the keys in {@code records} that no longer exist; their copies still follow their records
 */
public record KeyStates(PSortedMap<ObjectHandle, StateRecord> records, PSortedSet<ObjectHandle> destroyed) {
    public static final KeyStates EMPTY = new KeyStates(TreePMap.empty(), TreePSet.empty());

    /** Beyond this, the record of the oldest destroyed key is dropped. */
    public static final int MAX_DESTROYED = 16_384;

    /** A key pair with its copies. */
    public static final int MAX_KEYS_AT_ONCE = 256;

    public StateRecord of(ObjectHandle key) {
        return records.getOrDefault(key, StateRecord.NONE);
    }

    /** See {@link StateRecord#after}. */
    public KeyStates with(List<ObjectHandle> keys, StateChange change, StateChange.Effect effect) {
        PSortedMap<ObjectHandle, StateRecord> changed = records;
        for (ObjectHandle key : keys) {
            changed = changed.plus(key, of(key).after(change, effect));
        }
        return new KeyStates(changed, destroyed);
    }

    /** Places or lifts a hold. */
    public KeyStates with(List<ObjectHandle> objects, KeyHold hold, boolean isPlaced) {
        PSortedMap<ObjectHandle, StateRecord> changed = records;
        for (ObjectHandle object : objects) {
            StateRecord next = of(object).with(hold, isPlaced);
            changed = next.equals(StateRecord.NONE) ? changed.minus(object) : changed.plus(object, next);
        }
        return new KeyStates(changed, destroyed);
    }

    /** Adds the record of the key to its stored attributes, where {@link KeyValidity#of} finds it. */
    public Attributes overlay(ObjectHandle key, Attributes stored) {
        StateRecord record = records.get(key);
        return record == null ? stored : record.validity().addedTo(started(record, stored));
    }

    /** Like {@link #overlay}, and includes the records of the keys that this one was copied from. */
    public Attributes overlayWithOriginals(ObjectHandle key, Attributes stored) {
        return overlayWithOriginals(key, stored, StateRecord::validity);
    }

    /** What the state of the key would follow from if it were enabled. Changes of state apply to this. */
    public KeyValidity validityWithoutHolds(ObjectHandle key, Attributes stored) {
        return KeyValidity.of(overlayWithOriginals(
                key, stored, record -> record.withoutHolds().validity()));
    }

    private Attributes overlayWithOriginals(
            ObjectHandle key, Attributes stored, Function<StateRecord, KeyValidity> validity) {
        KeyValidity recorded = validity.apply(of(key));
        for (ObjectHandle original : KeyCopies.originals(stored)) {
            recorded = recorded.and(validity.apply(of(original)));
        }
        return recorded.addedTo(started(of(key), stored));
    }

    private static Attributes started(StateRecord record, Attributes stored) {
        return record.earlyStartMillis()
                .filter(millis -> millis < KeyDates.startMillis(stored))
                .map(millis -> KeyDates.startedAt(stored, millis))
                .orElse(stored);
    }

    /** What remains after the object was destroyed. */
    public KeyStates without(ObjectHandle object) {
        if (!records.containsKey(object)) {
            return this;
        }
        return destroyed.size() < MAX_DESTROYED
                ? new KeyStates(records, destroyed.plus(object))
                : new KeyStates(
                        records.minus(destroyed.first()),
                        destroyed.minus(destroyed.first()).plus(object));
    }

    /** What remains after the token was initialised again or blanked. */
    public KeyStates afterInitialization() {
        return EMPTY;
    }
}
