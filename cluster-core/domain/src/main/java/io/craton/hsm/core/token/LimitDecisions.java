package io.craton.hsm.core.token;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitEvent;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.ObjectRules;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The decisions that change the usage limits and counters of a token. If the token's group was restored since the last
 * of them, each first blocks the keys. Pure.
 *
 * @param epoch the number of restores and recoveries of the token's Raft group
 */
public record LimitDecisions(long epoch) {
    /** The limits and counters of a key that apply now, even if a restore has not been recorded yet. */
    public LimitedKey key(TokenState state, ObjectHandle key) {
        LimitLedger stored = state.lifecycles().limits();
        return stored.keys()
                .find(key)
                .map(it -> stored.epoch() == epoch ? it : it.restored())
                .orElse(LimitedKey.UNLIMITED);
    }

    /** Records that the keys are blocked, if the group was restored. A token without limits writes nothing. */
    public Decision<TokenEvent> fence(TokenState state) {
        return state.lifecycles().limits().keys().isEmpty() ? Decision.unchanged() : accepted(state, List.of());
    }

    /** Accepted even if nothing is left; the resulting state shows what was reserved. */
    public Decision<TokenEvent> reserve(TokenState state, BlockRequest request, int day) {
        return state.lifecycles().limits().keys().containsKey(request.key())
                ? updated(
                        state,
                        request.key(),
                        Outcome.done(key(state, request.key()).after(request, day)),
                        false)
                : Decision.refused(Fault.KEY_HANDLE_INVALID);
    }

    /** Hands out the next one-time key of a stateful key. A repeated request gets another one. */
    public Decision<TokenEvent> takeIndex(TokenState state, ObjectHandle key) {
        return state.lifecycles().limits().signsStatefully()
                ? updated(state, key, key(state, key).afterIndex(), false)
                : Decision.refused(Fault.STATEFUL_SIGNING_OFF);
    }

    /** Lets the stateful keys of the token sign, or stops them. Initialising the token turns it off. */
    public Decision<TokenEvent> setStatefulSigning(TokenState state, boolean isOn) {
        if (state.identity().isEmpty()) {
            return Decision.refused(Fault.TOKEN_NOT_INITIALIZED);
        }
        return state.lifecycles().limits().signsStatefully() == isOn
                ? Decision.unchanged()
                : Decision.accepted(
                        new TokenEvent.LimitsChanged(new LimitEvent.StatefulSigningSet(isOn)), Result.NOTHING);
    }

    /** The index that {@link #takeIndex} has handed out. */
    public static long indexOf(Decision.Accepted<TokenEvent> taken) {
        if (taken.events().getLast() instanceof TokenEvent.LimitsChanged(LimitEvent.KeyUpdated it)) {
            return it.key().nextIndex() - 1;
        }
        throw new IllegalArgumentException("no index was taken");
    }

    Decision<TokenEvent> change(TokenKeys keys, ObjectHandle key, LimitChange change, int day) {
        LimitedKey before = key(keys.state(), key);
        Attributes attributes = keys.part(key).map(Part::attributes).orElse(Attributes.NONE);
        return KeyCopies.limitsACopy(attributes, before.limits(), change.applyTo(before.limits()))
                ? Decision.refused(KeyRefusal.LIMIT_ON_COPY)
                : updated(keys.state(), key, before.after(change, day), true);
    }

    /** Counts uses in advance. Nodes keep their blocks. */
    Decision<TokenEvent> allocate(KeyAccess access, ObjectHandle key, KeyClock clock, KeyChange.AllocateUses it) {
        TokenKeys keys = access.keys();
        Stream<Right> counted = Stream.of(Operation.values())
                .filter(use ->
                        LimitedOperation.of(use).filter(it.operation()::counts).isPresent())
                .filter(use -> keys.part(key)
                        .filter(part -> LimitedOperation.of(use).orElseThrow().isPermittedBy(part.attributes()))
                        .isPresent())
                .map(Right::of);
        Right sufficient = counted.filter(right -> access.permits(right, keys.mainOf(key)))
                .findFirst()
                .orElse(Right.LIFECYCLE);
        KeyValidity validity = keys.validityOf(keys.part(key).orElseGet(() -> new Part(key, Attributes.NONE)));
        return access.refusal(List.of(keys.mainOf(key)), sufficient)
                .or(() -> validity.checkActive(clock.millis()).map(Decision::refused))
                .orElseGet(() -> updated(
                        keys.state(),
                        key,
                        key(keys.state(), key).afterAllocation(it.operation(), it.units(), clock.today()),
                        false));
    }

    /** The token does not see what the copy does, so it applies the rules of the key now. */
    Decision<TokenEvent> useCopy(KeyAccess access, ObjectHandle key, KeyClock clock, KeyChange.UseCopy it) {
        return access.refusal(List.of(key), Right.of(it.operation()))
                .orElseGet(() -> grantedUse(access.keys(), key, clock, it));
    }

    private Decision<TokenEvent> grantedUse(TokenKeys keys, ObjectHandle key, KeyClock clock, KeyChange.UseCopy it) {
        Part part = keys.part(key).orElse(null);
        if (part == null) {
            return Decision.refused(KeyRefusal.NO_LOGIN);
        }
        KeyValidity validity = keys.validityOf(part);
        if (validity.isDisabled()) {
            return Decision.refused(
                    KeyRefusal.of(keys.state().lifecycles().states().of(key).holds()));
        }
        Outcome<?> usable = Outcome.enforce(validity.checkOutsideUse(it.operation(), clock.millis()))
                .flatMap(_ -> ObjectRules.usableThroughCopy(part.attributes(), it.operation(), it.mechanism()));
        return usable instanceof Outcome.Refused<?> refused
                ? Decision.refused(refused)
                : count(keys.state(), key, it, clock.today());
    }

    /** Counts one use against every limit that applies to it, or against none. */
    private Decision<TokenEvent> count(TokenState state, ObjectHandle key, KeyChange.UseCopy use, int day) {
        LimitedOperation type = LimitedOperation.of(use.operation()).orElseThrow();
        KeyLimits limits = key(state, key).limits();
        Outcome<LimitedKey> counted = Outcome.done(key(state, key));
        for (LimitedOperation each : LimitedOperation.values()) {
            if (each.counts(type) && limits.restrict(each)) {
                counted = counted.flatMap(it -> it.afterAllocation(each, each.units(use.bytes()), day));
            }
        }
        return updated(state, key, counted, false);
    }

    /**
     * Adds to a decision the limits of the objects that it creates or changes. Nodes drop a changed object anyway.
     *
     * @param objects with the limits that the object rules have accepted in their attributes
     */
    public Decision<TokenEvent> withLimits(
            TokenState state, Decision.Accepted<TokenEvent> decision, List<Part> objects) {
        List<LimitEvent.KeyUpdated> updates = new ArrayList<>();
        for (Part object : objects) {
            LimitedKey before = key(state, object.handle());
            KeyLimits limits = KeyLimits.of(object.attributes());
            if (KeyCopies.limitsACopy(object.attributes(), before.limits(), limits)) {
                return Decision.refused(KeyRefusal.LIMIT_ON_COPY);
            }
            if (!limits.equals(before.limits())) {
                updates.add(new LimitEvent.KeyUpdated(object.handle(), before.with(limits), false));
            }
        }
        if (updates.isEmpty()) {
            return decision;
        }
        Decision<TokenEvent> added = accepted(state, updates);
        return added instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _)
                ? new Decision.Accepted<>(
                        Stream.concat(decision.events().stream(), events.stream())
                                .toList(),
                        decision.result())
                : added;
    }

    private Decision<TokenEvent> updated(
            TokenState state, ObjectHandle handle, Outcome<LimitedKey> next, boolean revokes) {
        if (state.object(handle).isEmpty()) {
            return Decision.refused(Fault.KEY_HANDLE_INVALID);
        }
        return switch (next) {
            case Outcome.Refused<LimitedKey> refused -> Decision.refused(refused);
            case Outcome.Done<LimitedKey>(LimitedKey key) ->
                key.equals(key(state, handle))
                        ? fence(state)
                        : accepted(state, List.of(new LimitEvent.KeyUpdated(handle, key, revokes)));
        };
    }

    private Decision<TokenEvent> accepted(TokenState state, List<LimitEvent.KeyUpdated> updates) {
        LimitLedger stored = state.lifecycles().limits();
        long added = updates.stream()
                .filter(it -> !stored.keys().containsKey(it.handle()))
                .count();
        if (added > 0 && stored.keys().size() + added > LimitLedger.MAX_KEYS) {
            return Decision.refused(Fault.DEVICE_MEMORY);
        }
        Stream<LimitEvent> fence =
                stored.epoch() == epoch ? Stream.empty() : Stream.of(new LimitEvent.EpochBegan(epoch));
        return new Decision.Accepted<>(
                Stream.concat(fence, updates.stream())
                        .<TokenEvent>map(TokenEvent.LimitsChanged::new)
                        .toList(),
                Result.NOTHING);
    }

    static TokenState evolve(TokenState state, LimitEvent event) {
        TokenState next = state.withLifecycles(
                state.lifecycles().with(state.lifecycles().limits().after(event)));
        return event instanceof LimitEvent.KeyUpdated it
                        && state.object(it.handle()).isEmpty()
                ? state
                : next;
    }
}
