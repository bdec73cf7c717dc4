package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Key.Part;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitEvent;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The decisions that change the usage limits and counters of a token. If the token's group was restored since the last
 * of them, each first blocks the keys. Pure.
 *
 * @param epoch the number of restores and recoveries of the token's Raft group
 */
public record LimitDecisions(long epoch) {
    /** The limits and counters that apply to an object now, even if a restore has not been recorded yet. */
    public LimitedKey applyingTo(TokenState state, ObjectHandle object) {
        return inEpoch(state, state.lifecycles().limitsOf(object));
    }

    /** The same for those that are recorded with the object itself. */
    public LimitedKey key(TokenState state, ObjectHandle holder) {
        return inEpoch(state, state.lifecycles().limits().key(holder));
    }

    private LimitedKey inEpoch(TokenState state, LimitedKey stored) {
        return state.lifecycles().limits().epoch() == epoch ? stored : stored.restored();
    }

    /** Records that the keys are blocked, if the group was restored. A token without limits writes nothing. */
    public Decision<TokenEvent> fence(TokenState state) {
        return state.lifecycles().limits().keys().isEmpty() ? Decision.unchanged() : accepted(state, List.of());
    }

    /** Accepted even if nothing is left; the resulting state shows what was reserved. */
    public Decision<TokenEvent> reserve(TokenState state, BlockRequest request, int day) {
        if (!state.lifecycles().limitHolderOf(request.key()).equals(request.key())) {
            // The node is about to learn of a rotation.
            return Decision.unchanged();
        }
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

    /** A limit that an operator sets is that of the whole key, and replaces those that single versions have. */
    Decision<TokenEvent> change(TokenState state, ObjectHandle object, LimitChange change, int day) {
        KeyLifecycles keys = state.lifecycles();
        ObjectHandle counted = keys.limitHolderOf(object);
        ObjectHandle holder = keys.limits().key(counted).isLimited() || !(change instanceof LimitChange.SetLimits)
                ? counted
                : keys.currentOf(keys.duplicates().originalOf(object).orElse(object));
        Decision<TokenEvent> changed = updated(state, holder, key(state, holder).after(change, day), true);
        boolean isCurrent = keys.versions()
                .of(holder)
                .filter(it -> it.stage() == Key.Stage.CURRENT)
                .isPresent();
        if (!isCurrent || !(change instanceof LimitChange.SetLimits)) {
            return changed;
        }
        return changed.followedBy(keys.wholeKeyOf(holder)
                .filter(it -> !it.equals(holder)
                        && keys.parts().of(it).isEmpty()
                        && key(state, it).isLimited())
                .map(it -> new TokenEvent.LimitsChanged(
                        new LimitEvent.KeyUpdated(it, key(state, it).countedAs(LimitedKey.UNLIMITED), false))));
    }

    /** The event that lets the limits of a key pass to the version that becomes current. */
    static Stream<TokenEvent> passing(TokenState state, ObjectHandle current, ObjectHandle next) {
        return state.lifecycles().limits().key(current).coverKey()
                ? Stream.of(new TokenEvent.LimitsChanged(new LimitEvent.Moved(current, next)))
                : Stream.empty();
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
        ObjectHandle holder = keys.state().lifecycles().limitHolderOf(key);
        KeyValidity validity = keys.validityOf(keys.part(key).orElseGet(() -> new Part(key, Attributes.NONE)));
        return access.refusal(List.of(keys.mainOf(key)), sufficient)
                .or(() -> validity.checkActive(clock.millis()).map(Decision::refused))
                .orElseGet(() -> updated(
                        keys.state(),
                        holder,
                        key(keys.state(), holder).afterAllocation(it.operation(), it.units(), clock.today()),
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
                : count(keys.state(), keys.state().lifecycles().limitHolderOf(key), it, clock.today());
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
     * Moves the limits from the attributes of the objects that a decision creates or changes to the ledger, so that both are
     * committed in one write, and the limits are stored in one place.
     */
    public Decision<TokenEvent> completed(TokenKeys keys, Decision<TokenEvent> decision) {
        if (!(decision instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result result))) {
            return decision;
        }
        List<Part> limited = new ArrayList<>();
        UnaryOperator<StoredObject> moved = object -> keys.reader()
                .read(object)
                .filter(attributes -> attributes.has(AttributeType.VENDOR_USAGE_LIMITS))
                .map(attributes -> {
                    limited.add(new Part(object.handle(), attributes));
                    return keys.reader().withAttributes(object, KeyLimits.NONE.applyTo(attributes));
                })
                .orElse(object);
        List<TokenEvent> stored =
                events.stream().map(event -> rewritten(event, moved)).toList();
        if (limited.isEmpty()) {
            return decision;
        }
        TokenState after = keys.state();
        for (TokenEvent event : stored) {
            after = TokenMachine.evolve(after, event);
        }
        Decision<TokenEvent> added = recorded(after, limited);
        return added instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> more, Result _)
                ? new Decision.Accepted<>(
                        Stream.concat(stored.stream(), more.stream()).toList(), result)
                : added;
    }

    private static TokenEvent rewritten(TokenEvent event, UnaryOperator<StoredObject> change) {
        return switch (event) {
            case TokenEvent.ObjectsCreated it ->
                new TokenEvent.ObjectsCreated(
                        it.cause(), it.objects().stream().map(change).toList(), it.by());
            case TokenEvent.ObjectChanged it -> new TokenEvent.ObjectChanged(it.cause(), change.apply(it.object()));
            case TokenEvent.AttributesChanged it ->
                new TokenEvent.AttributesChanged(
                        it.objects().stream().map(change).toList());
            case TokenEvent.KeyRotated it ->
                new TokenEvent.KeyRotated(it.objects().stream().map(change).toList(), it.versions(), it.creator());
            case TokenEvent other -> other;
        };
    }

    /** The rights on a copy or on one version are not enough to tighten the limits of a whole key. */
    private Decision<TokenEvent> recorded(TokenState state, List<Part> objects) {
        Map<ObjectHandle, LimitEvent.KeyUpdated> updates = new LinkedHashMap<>();
        KeyLifecycles keys = state.lifecycles();
        for (Part object : objects) {
            ObjectHandle handle = object.handle();
            KeyLimits stated = KeyLimits.of(object.attributes());
            boolean isHolder = keys.limitHolderOf(handle).equals(handle)
                    && keys.duplicates().originalOf(handle).isEmpty();
            if (!isHolder
                    && !keys.limitsOf(handle).limits().withoutOneTimeKeys().tighten(stated.withoutOneTimeKeys())) {
                return Decision.refused(KeyRefusal.LIMIT_ON_COPY);
            }
            LimitedKey before =
                    updates.containsKey(handle) ? updates.get(handle).key() : key(state, handle);
            KeyLimits limits = before.limits().and(isHolder ? stated : stated.without(_ -> true));
            if (!limits.equals(before.limits())) {
                // Nodes drop a changed object anyway, but not the other versions and copies that count with it.
                boolean isShared = keys.versions().of(handle).isPresent()
                        && before.with(limits).coverKey();
                updates.put(handle, new LimitEvent.KeyUpdated(handle, before.with(limits), isShared));
            }
        }
        return updates.isEmpty() ? Decision.unchanged() : accepted(state, List.copyOf(updates.values()));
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
}
