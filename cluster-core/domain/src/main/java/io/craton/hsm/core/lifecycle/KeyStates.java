package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.table.Table;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The recorded states, holds and constraints of the keys of a token. Immutable.
 *
 * @param destroyed the keys in {@code records} that no longer exist and were never copied. Their records are only
 *     history. Those of destroyed keys that {@linkplain DuplicatedKeys were copied} stay for ever, and are not listed.
 * @param byTime the keys, by the time of their last change
 */
public record KeyStates(
        Table<ObjectHandle, StateRecord> records, Table<ObjectHandle, Boolean> destroyed, HandleIndex byTime) {
    public static final KeyStates EMPTY = new KeyStates(
            TokenTable.STATES.byHandle(), TokenTable.DESTROYED.byHandle(), TokenTable.STATES_BY_TIME.index());

    /** Beyond this, the record of the oldest destroyed key is dropped. */
    public static final int MAX_DESTROYED = 16_384;

    /** A key pair with its copies. */
    public static final int MAX_KEYS_AT_ONCE = 256;

    public StateRecord of(ObjectHandle key) {
        return records.find(key).orElse(StateRecord.NONE);
    }

    /** The keys whose last change was this one. */
    public Stream<ObjectHandle> changedBy(StateChange change) {
        return byTime.members(change.atMillis()).filter(key -> of(key).last().equals(Optional.of(change)));
    }

    /** @param gone the keys among {@code more} that belong to {@link #destroyed} */
    public KeyStates plus(Map<ObjectHandle, StateRecord> more, Collection<ObjectHandle> gone) {
        KeyStates all = this;
        for (var entry : more.entrySet()) {
            all = all.replaced(entry.getKey(), Optional.of(entry.getValue()));
        }
        for (ObjectHandle key : gone) {
            all = new KeyStates(all.records, all.destroyed.plus(key, true), all.byTime);
        }
        return all;
    }

    private KeyStates replaced(ObjectHandle key, Optional<StateRecord> after) {
        return new KeyStates(
                after.map(it -> records.plus(key, it)).orElseGet(() -> records.minus(key)),
                after.isPresent() ? destroyed : destroyed.minus(key),
                byTime.moved(
                        key,
                        of(key).last().map(StateChange::atMillis),
                        after.flatMap(StateRecord::last).map(StateChange::atMillis)));
    }

    /** See {@link StateRecord#after}. */
    public KeyStates with(List<ObjectHandle> keys, StateChange change, StateChange.Effect effect) {
        KeyStates changed = this;
        for (ObjectHandle key : keys) {
            changed = changed.replaced(key, Optional.of(of(key).after(change, effect)));
        }
        return changed;
    }

    /** Places or lifts a hold. */
    public KeyStates with(List<ObjectHandle> objects, KeyHold hold, boolean isPlaced) {
        KeyStates changed = this;
        for (ObjectHandle object : objects) {
            StateRecord next = of(object).with(hold, isPlaced);
            changed = changed.replaced(object, Optional.of(next).filter(it -> !it.equals(StateRecord.NONE)));
        }
        return changed;
    }

    public KeyStates with(ObjectHandle object, Constraints constraints) {
        return replaced(object, Optional.of(of(object).with(constraints)).filter(it -> !it.equals(StateRecord.NONE)));
    }

    /** The constraints of the key, and of the keys that it was copied from. */
    public VersionConstraints constraintsWithOriginals(ObjectHandle key, Attributes stored) {
        return KeyCopies.originals(stored).stream()
                .map(original -> of(original).constraints().ofVersion())
                .reduce(of(key).constraints().ofVersion(), VersionConstraints::and);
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

    /** What the state of the key would follow from without holds and constraints. Changes of state apply to this. */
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

    /** What remains after an object without copies was destroyed. */
    public KeyStates without(ObjectHandle object) {
        if (!records.containsKey(object)) {
            return this;
        }
        KeyStates rest = destroyed.size() < MAX_DESTROYED
                ? this
                : replaced(destroyed.keySet().iterator().next(), Optional.empty());
        return rest.plus(Map.of(), List.of(object));
    }

    /** What remains after the token was initialised again or blanked. */
    public KeyStates afterInitialization() {
        return EMPTY;
    }
}
