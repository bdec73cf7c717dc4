package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.Duplicates;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides an operator's change of the state of a key, and of the keys that share its value. */
public final class KeyStateDecisions {
    private final TokenState state;
    private final Function<StoredObject, Optional<Attributes>> reader;

    /** @param reader returns nothing for a private object while nobody is logged in */
    public KeyStateDecisions(TokenState state, Function<StoredObject, Optional<Attributes>> reader) {
        this.state = state;
        this.reader = reader;
    }

    /** Includes the dates only of a public object. Empty if the token never had an object with this handle. */
    public Optional<KeyStatus> status(ObjectHandle key) {
        if (!key.isWellFormed()
                || key.isSessionObject()
                || key.isBuiltIn()
                || key.value() >>> 1 > state.objectCounter()) {
            return Optional.empty();
        }
        Optional<Attributes> attributes =
                state.object(key).filter(object -> !object.isPrivate()).flatMap(reader);
        return Optional.of(
                new KeyStatus(state.object(key).isPresent(), states().of(key), validity(states(), key, attributes)));
    }

    /**
     * Idempotent. The result lists the keys that the change covers.
     *
     * <p>Refused: OBJECT_HANDLE_INVALID; KEY_HANDLE_INVALID if the object is not a key; ACTION_PROHIBITED if the change
     * is not a transition; USER_NOT_LOGGED_IN if the change depends on a private object that cannot be read.
     *
     * @param liftsMillis the time of the suspension that an activation ends, so that a late retry cannot end another
     */
    public Decision<TokenEvent> change(ObjectHandle key, StateChange change, long liftsMillis) {
        Optional<StoredObject> object = state.object(key);
        if (object.isEmpty()) {
            return Decision.refused(Fault.OBJECT_HANDLE_INVALID);
        }
        Optional<Attributes> attributes = object.flatMap(reader);
        if (attributes.isPresent() && !isKey(attributes.get())) {
            return Decision.refused(Fault.KEY_HANDLE_INVALID);
        }
        boolean needsDates =
                change.to() == KeyState.ACTIVE && states().of(key).last().isEmpty();
        if ((attributes.isEmpty() && needsDates) || (object.get().material().isEmpty() && hasHiddenObjects())) {
            return Decision.refused(Fault.USER_NOT_LOGGED_IN);
        }
        return change(key, attributes, change, liftsMillis);
    }

    private Decision<TokenEvent> change(
            ObjectHandle key, Optional<Attributes> attributes, StateChange change, long liftsMillis) {
        KeyState before = validity(states(), key, attributes).stateAt(change.atMillis());
        StateChange.Effect effect = before == KeyState.PRE_ACTIVE && change.to() == KeyState.ACTIVE
                ? StateChange.Effect.EARLY_START
                : StateChange.Effect.IMMEDIATE;
        List<ObjectHandle> family = attributes.map(it -> family(key, it)).orElseGet(() -> changedWith(key)).stream()
                .filter(each -> change.to() != KeyState.ACTIVE || !isSuspendedAfter(each, liftsMillis))
                .toList();
        KeyState after =
                validity(states().with(family, change, effect), key, attributes).stateAt(change.atMillis());
        if ((before != change.to() && !before.mayBecome(change.to()))
                || after != change.to()
                || liftsAnotherSuspension(key, change, liftsMillis)) {
            return Decision.refused(Fault.ACTION_PROHIBITED);
        }
        List<ObjectHandle> changed = family.stream()
                .filter(each -> !states().of(each).after(change, effect).equals(states().of(each)))
                .toList();
        return new Decision.Accepted<>(
                changed.isEmpty() ? List.of() : List.of(new TokenEvent.KeyStatesChanged(changed, change, effect)),
                new Result.Objects(family));
    }

    /**
     * Repeats a change that a restore has undone, for exactly one key and without reading it. Does nothing if the key is
     * newer than the backup, or cannot take that state.
     */
    public Decision<TokenEvent> repeat(ObjectHandle key, StateChange change) {
        // Copies follow their original even after it was destroyed.
        boolean applies = state.object(key)
                .map(object -> object.material().isPresent()
                        || reader.apply(object).filter(KeyStateDecisions::isKey).isPresent())
                .orElseGet(
                        () -> change.to() != KeyState.SUSPENDED && status(key).isPresent());
        StateChange.Effect effect = StateChange.Effect.IMMEDIATE;
        return applies
                        && change.to() != KeyState.ACTIVE
                        && !states().of(key).after(change, effect).equals(states().of(key))
                ? Decision.accepted(new TokenEvent.KeyStatesChanged(List.of(key), change, effect), Result.NOTHING)
                : Decision.unchanged();
    }

    private KeyStates states() {
        return state.lifecycles().states();
    }

    private static KeyValidity validity(KeyStates states, ObjectHandle key, Optional<Attributes> attributes) {
        return attributes
                .map(it -> KeyValidity.of(states.overlayWithOriginals(key, it)))
                .orElseGet(() -> states.of(key).validity());
    }

    private boolean hasHiddenObjects() {
        return !state.hasDataKey() && state.objects().values().stream().anyMatch(StoredObject::isPrivate);
    }

    private boolean isSuspendedAfter(ObjectHandle key, long millis) {
        return states().of(key)
                .last()
                .filter(last -> last.to() == KeyState.SUSPENDED && last.atMillis() > millis)
                .isPresent();
    }

    private boolean liftsAnotherSuspension(ObjectHandle key, StateChange change, long liftsMillis) {
        return change.to() == KeyState.ACTIVE
                && states().of(key)
                        .last()
                        .filter(last -> last.to() == KeyState.SUSPENDED && last.atMillis() != liftsMillis)
                        .isPresent();
    }

    /**
     * The key, its originals, and the keys with the same public key. Copies need no record, because they follow their
     * originals. Private keys come before public ones, which any application could create in large numbers.
     */
    private List<ObjectHandle> family(ObjectHandle key, Attributes attributes) {
        Optional<Octets> publicKey =
                attributes.bytes(AttributeType.PUBLIC_KEY_INFO).filter(info -> !info.isEmpty());
        Stream<ObjectHandle> pair = publicKey.isEmpty()
                ? Stream.empty()
                : state.objects().values().stream()
                        .filter(object -> reader.apply(object)
                                .filter(other -> isKey(other)
                                        && other.bytes(AttributeType.PUBLIC_KEY_INFO)
                                                .equals(publicKey))
                                .isPresent())
                        .sorted(Comparator.comparing(object -> object.material().isEmpty()))
                        .map(StoredObject::handle);
        return Stream.of(Stream.of(key), KeyCopies.originals(attributes).stream(), pair)
                .flatMap(Function.identity())
                .distinct()
                .limit(KeyStates.MAX_KEYS_AT_ONCE)
                .toList();
    }

    /** Without its attributes, the only known relatives of a key are those that its last change covered. */
    private List<ObjectHandle> changedWith(ObjectHandle key) {
        Optional<StateChange> last = states().of(key).last();
        Stream<ObjectHandle> others = states().records().entrySet().stream()
                .filter(other -> last.isPresent() && other.getValue().last().equals(last))
                .map(Map.Entry::getKey);
        return Stream.concat(Stream.of(key), others)
                .distinct()
                .limit(KeyStates.MAX_KEYS_AT_ONCE)
                .toList();
    }

    private static boolean isKey(Attributes object) {
        return object.objectClass().filter(ObjectClass::isKey).isPresent();
    }

    /** An original that no longer exists gets a record too, because its other copies follow it. */
    static TokenState evolve(TokenState state, TokenEvent.KeyStatesChanged it) {
        KeyStates states = state.lifecycles().states().with(it.keys(), it.change(), it.effect());
        for (ObjectHandle key : it.keys()) {
            if (state.object(key).isEmpty() && !states.destroyed().contains(key)) {
                states = states.without(key);
            }
        }
        return state.withLifecycles(state.lifecycles().with(states)).restamped();
    }

    /** Records a copy or a token backup, unless it is known. Refused: OBJECT_HANDLE_INVALID for a copy of nothing. */
    public static Decision<TokenEvent> duplicate(TokenState state, ObjectHandle object, boolean isBackup) {
        if (!isBackup && state.object(object).isEmpty()) {
            return Decision.refused(Fault.OBJECT_HANDLE_INVALID);
        }
        Duplicates known = state.lifecycles().duplicates();
        boolean isKnown = isBackup
                ? Duplicates.isInBackup(object, known.backedUpTo())
                : known.copied().contains(object);
        return isKnown
                ? Decision.unchanged()
                : Decision.accepted(new TokenEvent.Duplicated(object, isBackup), Result.NOTHING);
    }
}
