package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Decides a change of the state of a key, and of the keys that share its value. Pure. */
final class KeyStateDecisions {

    private final TokenKeys keys;
    private final TokenState state;

    KeyStateDecisions(TokenKeys keys) {
        this.keys = keys;
        this.state = keys.state();
    }

    /** Includes the dates only of a public object. Empty if the token never had an object with this handle. */
    Optional<KeyStatus> status(ObjectHandle key) {
        if (!key.isWellFormed()
                || key.isSessionObject()
                || key.isBuiltIn()
                || key.value() >>> 1 > state.objectCounter()) {
            return Optional.empty();
        }
        TokenKeys shown = state.outline(key).filter(StoredObject::isPrivate).isPresent()
                ? new TokenKeys(state, ObjectReader.NONE)
                : keys;
        return Optional.of(new KeyStatus(
                state.outline(key).isPresent(),
                states().of(key),
                shown.validityWithoutHolds(key).with(keys.constraintsOf(key))));
    }

    /**
     * Idempotent. The result lists the keys that the change covers.
     *
     * <p>Refused: ACTION_PROHIBITED if the change is not a transition;
     * USER_NOT_LOGGED_IN if the change depends on a private object that cannot be read.
     *
     * @param key an existing object
     * @param liftsMillis the time of the suspension that an activation ends, so that a late retry cannot end another
     * @param mayCover which keys the change may cover
     */
    Decision<TokenEvent> change(
            ObjectHandle key, StateChange change, long liftsMillis, Predicate<ObjectHandle> mayCover) {

        ObjectHandle main = keys.mainOf(key);
        Optional<Key.Part> readable = keys.part(main);
        boolean needsDates =
                change.to() == KeyState.ACTIVE && states().of(key).last().isEmpty();
        if ((readable.isEmpty() && needsDates) || !isKnownKey(key)) {
            return Decision.refused(Fault.USER_NOT_LOGGED_IN);
        }
        List<ObjectHandle> covered = Stream.of(
                        Stream.of(key),
                        readable.map(keys::sharingValueWith)
                                .orElseGet(
                                        () -> Stream.of(keys.keysOf(main), keys.familyOf(main), changedWithOnly(main))
                                                .flatMap(Function.identity())),
                        leakedWith(main, change))
                .flatMap(Function.identity())
                .distinct()
                .filter(mayCover)
                .limit(
                        change.to() == KeyState.COMPROMISED
                                ? KeyChange.SetState.MAX_COVERED
                                : KeyStates.MAX_KEYS_AT_ONCE)
                .filter(each -> change.to() != KeyState.ACTIVE || !isSuspendedAfter(each, liftsMillis))
                .toList();
        return change(key, covered, change, liftsMillis);
    }

    private Decision<TokenEvent> change(
            ObjectHandle key, List<ObjectHandle> covered, StateChange change, long liftsMillis) {
        KeyState before = keys.validityWithoutHolds(key).stateAt(change.atMillis());
        StateChange.Effect effect = before == KeyState.PRE_ACTIVE && change.to() == KeyState.ACTIVE
                ? StateChange.Effect.EARLY_START
                : StateChange.Effect.IMMEDIATE;

        KeyState after = keys.after(new TokenEvent.KeyStatesChanged(covered, change, effect))
                .validityWithoutHolds(key)
                .stateAt(change.atMillis());
        if ((before != change.to() && !before.mayBecome(change.to()))
                || after != change.to()
                || liftsAnotherSuspension(key, change, liftsMillis)) {
            return Decision.refused(Fault.ACTION_PROHIBITED);
        }
        return recording(covered, change, effect);
    }

    /**
     * As {@link #change}, for every version of a key that has several. A stop leaves out the versions that are stopped for
     * good, and includes those that have not started. An activation ends all suspensions, also of versions that have
     * expired since. If there are none, it applies to the named version.
     */
    Decision<TokenEvent> changeAllVersions(
            ObjectHandle key, StateChange change, long liftsMillis, Predicate<ObjectHandle> mayCover) {
        List<ObjectHandle> versions =
                keys.seriesOf(key).reversed().stream().map(VersionRecord::key).toList();
        boolean activates = change.to() == KeyState.ACTIVE;
        if (!versions.stream().allMatch(this::isKnownKey)) {
            return Decision.refused(Fault.USER_NOT_LOGGED_IN);
        }
        if (activates && versions.stream().anyMatch(it -> isSuspendedAfter(it, liftsMillis))) {
            return Decision.refused(Fault.ACTION_PROHIBITED);
        }
        List<ObjectHandle> mains = versions.stream()
                .filter(it -> activates ? wasSuspendedAt(it, liftsMillis) : takesStop(it, change))
                .toList();
        if (mains.isEmpty()) {
            return change(key, change, liftsMillis, mayCover);
        }
        // The parts of the versions come first, so that no number of other keys with their values can displace them.
        List<ObjectHandle> covered = Stream.of(
                        mains.stream(),
                        mains.stream().flatMap(keys::keysOf),
                        mains.stream().flatMap(this::relativesOf),
                        mains.stream().flatMap(it -> leakedWith(it, change)))
                .flatMap(Function.identity())
                .distinct()
                .filter(mayCover)
                .filter(each -> !activates || !isSuspendedAfter(each, liftsMillis))
                .limit(KeyChange.SetState.MAX_COVERED)
                .toList();
        return recording(covered, change, StateChange.Effect.IMMEDIATE);
    }

    /** Only an operator reaches the secret keys of others this way: an application must not learn who has the same value. */
    private Stream<ObjectHandle> leakedWith(ObjectHandle main, StateChange change) {
        return change.to() == KeyState.COMPROMISED && change.by().user().isOperator()
                ? keys.withValueOf(main)
                        .sorted(Comparator.comparing(it -> states().of(it).state() == KeyState.COMPROMISED))
                : Stream.empty();
    }

    private boolean takesStop(ObjectHandle main, StateChange change) {
        KeyState before = keys.validityWithoutHolds(main).stateAt(change.atMillis());
        return before == change.to() || before.mayBecome(change.to()) || before == KeyState.PRE_ACTIVE;
    }

    /** Also true after the activation, so that a retry does nothing else. */
    private boolean wasSuspendedAt(ObjectHandle main, long millis) {
        return keys.validityWithoutHolds(main).recorded() == KeyState.SUSPENDED
                || states().of(main)
                        .last()
                        .filter(last -> last.to() == KeyState.ACTIVE && last.atMillis() > millis)
                        .isPresent();
    }

    private Stream<ObjectHandle> relativesOf(ObjectHandle main) {
        return keys.part(main)
                .map(keys::sharingValueWith)
                .orElseGet(() -> Stream.concat(keys.familyOf(main), changedWith(main)))
                .limit(KeyStates.MAX_KEYS_AT_ONCE);
    }

    private boolean isKnownKey(ObjectHandle key) {
        return keys.part(key).isPresent()
                || state.outline(key).flatMap(StoredObject::material).isPresent();
    }

    private Decision<TokenEvent> recording(List<ObjectHandle> covered, StateChange change, StateChange.Effect effect) {
        List<TokenEvent> events = covered.stream()
                .filter(each -> !states().of(each).after(change, effect).equals(states().of(each)))
                .gather(Gatherers.windowFixed(KeyStates.MAX_KEYS_AT_ONCE))
                .<TokenEvent>map(some -> new TokenEvent.KeyStatesChanged(List.copyOf(some), change, effect))
                .toList();
        return new Decision.Accepted<>(events, new Result.Objects(covered));
    }

    /**
     * Repeats a change that a restore has undone, for one key and its original, without reading it. Does nothing if the key is
     * newer than the backup, or cannot take that state.
     */
    Decision<TokenEvent> repeat(ObjectHandle key, StateChange change) {

        boolean applies = state.outline(key)
                .map(object -> object.material().isPresent()
                        || keys.reader()
                                .read(object)
                                .filter(it -> isKey(it) || it.has(AttributeType.VENDOR_METADATA))
                                .isPresent())
                .orElse(false);
        StateChange.Effect effect = StateChange.Effect.IMMEDIATE;
        return applies
                        && change.to() != KeyState.ACTIVE
                        && !states().of(key).after(change, effect).equals(states().of(key))
                ? Decision.accepted(
                        new TokenEvent.KeyStatesChanged(
                                Stream.concat(Stream.of(key), keys.originalOf(key).stream())
                                        .toList(),
                                change,
                                effect),
                        Result.NOTHING)
                : Decision.unchanged();
    }

    /**
     * The event that places or lifts a hold on the keys of these versions, if it matters. Disabling a copy disables its original,
     * which all copies follow.
     *
     * @param mayCover which originals and copies it may cover
     */
    Stream<TokenEvent> hold(
            List<ObjectHandle> mains, KeyHold hold, boolean isPlaced, Predicate<ObjectHandle> mayCover) {
        // A certificate can be archived.
        Stream<ObjectHandle> own =
                mains.stream().flatMap(main -> isPlaced ? keys.keysOf(main) : keys.partsOf(main).stream());
        Stream<ObjectHandle> related = mains.stream()
                .filter(_ -> hold == KeyHold.OPERATOR || hold == KeyHold.APPLICATION)
                .flatMap(main -> isPlaced ? keys.originalOf(main).stream() : keys.familyOf(main))
                .filter(it -> !mains.contains(it) && mayCover.test(it))
                .flatMap(keys::keysOf);
        return Stream.concat(own, related)
                .distinct()
                .filter(part ->
                        states().of(part).holds().contains(hold) != isPlaced || (isPlaced && hold == KeyHold.OPERATOR))
                .gather(Gatherers.windowFixed(KeyChange.SetState.MAX_COVERED))
                .map(changed -> new TokenEvent.HoldChanged(List.copyOf(changed), hold, isPlaced));
    }

    /** The same for only the keys of these versions. */
    Stream<TokenEvent> hold(List<ObjectHandle> mains, KeyHold hold, boolean isPlaced) {
        return hold(mains, hold, isPlaced, _ -> false);
    }

    private KeyStates states() {
        return state.lifecycles().states();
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

    /** Without its attributes, the only other known relatives of a key are those that its last change covered. */
    private Stream<ObjectHandle> changedWith(ObjectHandle key) {
        return states().of(key).last().stream().flatMap(states()::changedBy);
    }

    /** As {@link #changedWith}. A change of several versions does not tell which keys have the value of this one. */
    private Stream<ObjectHandle> changedWithOnly(ObjectHandle main) {
        List<ObjectHandle> others = changedWith(main).toList();
        boolean coveredOtherVersion = keys.seriesOf(main).stream()
                .map(VersionRecord::key)
                .anyMatch(it -> !it.equals(main) && others.contains(it));
        return coveredOtherVersion ? Stream.empty() : others.stream();
    }

    private static boolean isKey(Attributes object) {
        return object.objectClass().filter(ObjectClass::isKey).isPresent();
    }

    /**
     * Records a copy or a token backup, unless it is known. Refused: OBJECT_HANDLE_INVALID for a copy of nothing.
     */
    static Decision<TokenEvent> duplicate(TokenState state, ObjectHandle object, boolean isBackup) {
        if (!isBackup && state.outline(object).isEmpty()) {
            return Decision.refused(Fault.OBJECT_HANDLE_INVALID);
        }
        DuplicatedKeys known = state.lifecycles().duplicates();
        boolean isKnown = isBackup
                ? DuplicatedKeys.isInBackup(object, known.backedUpTo())
                : known.copied().containsKey(object);
        return isKnown
                ? Decision.unchanged()
                : Decision.accepted(new TokenEvent.Duplicated(object, isBackup), Result.NOTHING);
    }
}
