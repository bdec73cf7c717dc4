package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lifecycle.KeyCopies;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.separation.UseEffects;
import io.craton.hsm.core.separation.UseTable;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.token.TokenCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the state and the constraints of a key allow a use. The recorded state arrives with the leased object, so a change of
 * state is revoked like any other change of the object. The states of the originals of a copy are leased separately.
 * Thread-safe.
 */
public final class KeyStateGate {
    /** A node that has just started needs one round trip to learn the cluster time, and repeats a failed one. */
    private static final Duration START_WAIT = Duration.ofSeconds(2);

    /** What a copy needs to know about a key that it descends from. */
    record Original(KeyValidity validity, boolean isLimited) {}

    private final TokenClient tokens;
    private final List<EdgeToken> leases;
    private final ClusterTime time;
    private final String self;

    /** @param leases by slot */
    public KeyStateGate(TokenClient tokens, List<EdgeToken> leases, ClusterTime time, String self) {
        this.tokens = tokens;
        this.leases = leases;
        this.time = time;
        this.self = self;
    }

    /** Refused: KEY_FUNCTION_NOT_PERMITTED; NO_MAJORITY if this node cannot know the state. */
    public Outcome<Outcome.Unit> permits(
            Call call, SlotId slot, EdgeObject key, Operation operation, OperationSpec use) {
        return permits(call, slot, key, operation, use, 0);
    }

    /** The same for an operation that has its whole input. */
    public Outcome<Outcome.Unit> permits(
            Call call, SlotId slot, EdgeObject key, Operation operation, OperationSpec use, int inputBytes) {
        if (key.isAlwaysActive()) {
            return Outcome.OK;
        }
        return withoutLimitedOriginal(call, slot, key, KeyRule.ORIGINAL_HAS_USAGE_LIMITS)
                .flatMap(_ -> validity(call, slot, key))
                .map(it -> use.intent() == OperationSpec.Intent.PROVES_POSSESSION ? it.forProofOfPossession() : it)
                .flatMap(validity -> {
                    long now = time.millis();
                    call.names().noteState(validity.stateAt(now));
                    UseEffects effects = UseTable.effects(
                            key.attributes(), operation, use.mechanism(), use.parameters(), inputBytes);
                    var constraints = validity.constraints();
                    return Outcome.enforce(validity.checkUse(key.attributes(), operation, effects, now)
                            .or(() -> constraints.checkUse(use.constrainedAs(operation), now))
                            .or(() -> constraints.checkEffects(effects.needPermission(key.attributes()), now)));
                });
    }

    /** Checks a copy of a key, or a change of a session key. Refused: ATTRIBUTE_READ_ONLY. */
    public Outcome<Attributes> checkChange(Call call, SlotId slot, EdgeObject key, Attributes after) {
        if (!LimitedOperation.anyGained(key.attributes(), after)) {
            return Outcome.done(after);
        }
        return validity(call, slot, key)
                .flatMap(validity -> Outcome.enforce(validity.checkChange(key.attributes(), after, time.millis())))
                .map(_ -> after);
    }

    /** A wrapped key could be unwrapped without its state and constraints, so it must be active and permit everything. */
    public Outcome<Outcome.Unit> mayLeave(Call call, SlotId slot, EdgeObject key) {
        return withoutLimitedOriginal(call, slot, key, KeyRule.KEY_HAS_USAGE_LIMITS)
                .flatMap(_ -> validity(call, slot, key))
                .flatMap(validity -> {
                    KeyState state = validity.stateAt(time.millis());
                    call.names().noteState(state);
                    if (state != KeyState.ACTIVE) {
                        return Outcome.refused(KeyRule.WRAPPED_KEY_NOT_ACTIVE);
                    }
                    return validity.constraints().narrowsOperations()
                            ? Outcome.refused(KeyRule.OPERATION_NOT_PERMITTED)
                            : Outcome.OK;
                });
    }

    /** Whether the state, the constraints and the originals of a key or data object allow reading its value now. */
    public Outcome<Boolean> revealsValue(Call call, SlotId slot, EdgeObject object) {
        if (object.originals().isEmpty() && object.validity().alwaysRevealsValue()) {
            return Outcome.done(!object.needsApproval());
        }
        Outcome<Boolean> reveals = validity(call, slot, object)
                .map(validity -> validity.revealsValueAt(time.millis()) && !object.needsApproval(validity));
        for (ObjectHandle original : object.originals()) {
            reveals = reveals.flatMap(may -> original(call, slot, original).map(it -> may && !it.isLimited()));
        }
        return reveals;
    }

    /** The uses of a copy would escape the limits and the approvals that its original has demanded since. */
    private Outcome<Outcome.Unit> withoutLimitedOriginal(Call call, SlotId slot, EdgeObject key, KeyRule rule) {
        Outcome<Outcome.Unit> all = Outcome.OK;
        for (ObjectHandle original : key.originals()) {
            all = all.flatMap(_ -> original(call, slot, original))
                    .flatMap(it -> key.needsApproval(it.validity())
                            ? Outcome.refused(KeyRule.KEY_NEEDS_APPROVAL)
                            : Outcome.enforce(it.isLimited() ? Optional.of(rule) : Optional.empty()));
        }
        return all;
    }

    public Outcome<KeyState> state(Call call, SlotId slot, EdgeObject key) {
        return validity(call, slot, key).map(validity -> validity.stateAt(time.millis()));
    }

    /** The attributes of the object, with the recorded states of its originals. */
    public Outcome<Attributes> attributes(Call call, SlotId slot, EdgeObject object) {
        Outcome<Attributes> all = Outcome.done(object.attributes());
        for (ObjectHandle original : object.originals()) {
            all = all.flatMap(known ->
                    original(call, slot, original).map(it -> it.validity().addedTo(known)));
        }
        return all;
    }

    /**
     * Lets the token record that the value of a key is about to be put into another object. Its statements need that,
     * and it never forgets the state of a destroyed key that was copied.
     */
    public Outcome<Outcome.Unit> announceCopy(Call call, SlotId slot, ObjectHandle handle, Attributes key) {
        if (handle.isSessionObject() || !isKey(key)) {
            return Outcome.OK;
        }
        return tokens.ask(
                        call,
                        slot,
                        replyTo -> new TokenMessage.Change(new TokenCommand.Duplicate(handle, false), replyTo))
                .map(_ -> Outcome.Unit.UNIT);
    }

    private static boolean isKey(Attributes object) {
        return object.objectClass().filter(ObjectClass::isKey).isPresent();
    }

    private static boolean holdsKeyMaterial(Attributes object) {
        return object.objectClass().filter(ObjectClass::holdsKeyMaterial).isPresent();
    }

    /**
     * The attributes to store for a copy. A copy of a session key inherits the originals of that key. If there are none,
     * a token copy gets an empty list of them, which still shows that it is a copy.
     */
    public Outcome<Attributes> copied(
            Call call, SlotId slot, ObjectHandle source, EdgeObject original, Attributes copy) {
        // The copy of a data object does not follow its original, so copying one is reading it.
        Outcome<Boolean> isAllowed = copy.objectClass().equals(Optional.of(ObjectClass.DATA))
                ? revealsValue(call, slot, original)
                : validity(call, slot, original)
                        .map(it -> !original.validity().isDisabled() && !original.needsApproval(it));
        return isAllowed.flatMap(it -> it ? linked(source, copy) : Outcome.refused(Fault.ACTION_PROHIBITED));
    }

    private static Outcome<Attributes> linked(ObjectHandle source, Attributes copy) {
        if (source.isSessionObject()
                && copy.flag(AttributeType.TOKEN)
                && holdsKeyMaterial(copy)
                && !copy.has(AttributeType.VENDOR_COPY_OF)) {
            return Outcome.done(copy.toBuilder()
                    .put(AttributeType.VENDOR_COPY_OF, Octets.EMPTY)
                    .build());
        }
        return !source.isSessionObject() && isKey(copy) ? KeyCopies.linked(copy, source) : Outcome.done(copy);
    }

    private Outcome<KeyValidity> validity(Call call, SlotId slot, EdgeObject key) {
        Outcome<KeyValidity> all = Outcome.done(key.validity());
        for (ObjectHandle original : key.originals()) {
            all = all.flatMap(known -> original(call, slot, original).map(it -> known.and(it.validity())));
        }
        return all.flatMap(known ->
                !known.dependsOnTime() || awaitTime(call) ? Outcome.done(known) : Outcome.refused(Fault.NO_MAJORITY));
    }

    private boolean awaitTime(Call call) {
        return time.isAgreed()
                || time.awaitAgreed(Duration.ofNanos(Math.min(START_WAIT.toNanos(), call.remainingNanos())));
    }

    private Outcome<Original> original(Call call, SlotId slot, ObjectHandle key) {
        EdgeToken token = leases.get(slot.value());
        while (true) {
            Original known = token.original(key);
            if (known != null) {
                return Outcome.done(known);
            }
            if (call.remainingNanos() == 0) {
                return Outcome.refused(Fault.DEVICE_ERROR);
            }
            long asked = System.nanoTime();
            Outcome<TokenReply.LeasedKeyState> reply = tokens.ask(
                    call, slot, replyTo -> new TokenMessage.LeaseKeyState(key, self, token.stamp(), replyTo));
            if (!(reply instanceof Outcome.Done<TokenReply.LeasedKeyState>(var leased))) {
                return reply.asRefusal();
            }
            token.store(leased, asked);
        }
    }

    /**
     * Makes the validity of a resolved copy depend on the states of its originals, so that a result is discarded if one
     * of them changes meanwhile.
     */
    Outcome<ObjectResolver.Resolved> following(Call call, SlotId slot, ObjectResolver.Resolved copy) {
        Outcome<ObjectResolver.Resolved> all = Outcome.done(copy);
        for (ObjectHandle key : copy.object().originals()) {
            all = all.flatMap(inner -> original(call, slot, key)
                    .map(seen -> new ResolvedCopy(inner, leases.get(slot.value()), key, seen)));
        }
        return all;
    }

    private record ResolvedCopy(ObjectResolver.Resolved copy, EdgeToken token, ObjectHandle original, Original seen)
            implements ObjectResolver.Resolved {
        @Override
        public EdgeObject object() {
            return copy.object();
        }

        @Override
        public boolean isValid() {
            return copy.isValid() && seen.equals(token.original(original));
        }
    }
}
