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
import java.util.stream.Stream;

/**
 * The recorded states, holds and constraints of the keys of a token. Immutable.
 *
 * @param destroyed the keys in {@code records} that no longer exist. Their records are only history.
 * @param byTime the keys, by the time of their last change
 * @param expiries the imported keys, by the time at which their value is to be erased
 */
public record KeyStates(
        Table<ObjectHandle, StateRecord> records,
        Table<ObjectHandle, Boolean> destroyed,
        HandleIndex byTime,
        HandleIndex expiries) {
    public static final KeyStates EMPTY = new KeyStates(
            TokenTable.STATES.byHandle(),
            TokenTable.DESTROYED.byHandle(),
            TokenTable.STATES_BY_TIME.index(),
            TokenTable.EXPIRIES.index());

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
            all = new KeyStates(all.records, all.destroyed.plus(key, true), all.byTime, all.expiries);
        }
        return all;
    }

    private KeyStates replaced(ObjectHandle key, Optional<StateRecord> after) {
        StateRecord before = of(key);
        return new KeyStates(
                after.map(it -> records.plus(key, it)).orElseGet(() -> records.minus(key)),
                after.isPresent() ? destroyed : destroyed.minus(key),
                byTime.moved(
                        key,
                        before.last().map(StateChange::atMillis),
                        after.flatMap(StateRecord::last).map(StateChange::atMillis)),
                // In two steps, so that writing a record again completes the index.
                expiries.moved(key, before.constraints().valueExpiry(), Optional.empty())
                        .moved(
                                key,
                                Optional.empty(),
                                after.flatMap(it -> it.constraints().valueExpiry())));
    }

    /** A key whose imported value has expired, and is still to be erased. */
    public Optional<ObjectHandle> firstExpired(long nowMillis) {
        return expiries.after(HandleIndex.Entry.START)
                .findFirst()
                .filter(it -> it.group() <= nowMillis)
                .map(HandleIndex.Entry::member);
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

    /** Adds the record of the key to its stored attributes, where {@link KeyValidity#of} finds it. */
    public Attributes overlay(ObjectHandle key, Attributes stored) {
        return of(key).addedTo(stored);
    }

    public KeyStates with(ObjectHandle object, StateRecord record) {
        return replaced(object, Optional.of(record).filter(it -> !it.equals(StateRecord.NONE)));
    }

    /** Gives an object that was deleted its record again. */
    public KeyStates revived(ObjectHandle object, StateRecord record) {
        return replaced(object, Optional.empty()).with(object, record);
    }

    /** What remains after an object was destroyed. */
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
