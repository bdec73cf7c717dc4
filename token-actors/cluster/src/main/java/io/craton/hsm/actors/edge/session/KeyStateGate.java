package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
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
 * state is revoked like any other change of the object. A session object that is a copy also follows the state of its source, which is leased separately.
 * Thread-safe.
 */
public final class KeyStateGate {
    /** A node that has just started needs one round trip to learn the cluster time, and repeats a failed one. */
    private static final Duration START_WAIT = Duration.ofSeconds(2);

    /** What a session object needs to know about the token key that it is a copy of. */
    record Original(KeyValidity validity, boolean isLimited) {
        static final Original NONE = new Original(KeyValidity.UNRESTRICTED, false);
    }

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
                    return Outcome.enforce(
                            validity.verdict(key.attributes(), use.constrainedAs(operation), effects, now));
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

    /** Whether the state, the constraints and the source of a key or data object allow reading its value now. */
    public Outcome<Boolean> revealsValue(Call call, SlotId slot, EdgeObject object) {
        if (object.source().isEmpty() && object.validity().alwaysRevealsValue()) {
            return Outcome.done(!object.needsApproval());
        }
        return validity(call, slot, object)
                .map(validity -> validity.revealsValueAt(time.millis()) && !object.needsApproval(validity))
                .flatMap(may -> original(call, slot, object).map(it -> may && !it.isLimited()));
    }

    /** An approval names the original and not its copy, and nothing counts the uses of a session object. */
    private Outcome<Outcome.Unit> withoutLimitedOriginal(Call call, SlotId slot, EdgeObject key, KeyRule rule) {
        return original(call, slot, key)
                .flatMap(it -> key.isCopy() && key.needsApproval(key.validity().and(it.validity()))
                        ? Outcome.refused(KeyRule.KEY_NEEDS_APPROVAL)
                        : Outcome.enforce(Optional.of(rule).filter(_ -> it.isLimited())));
    }

    /** The cluster time. */
    public long nowMillis() {
        return time.millis();
    }

    public Outcome<KeyState> state(Call call, SlotId slot, EdgeObject key) {
        return validity(call, slot, key).map(validity -> validity.stateAt(time.millis()));
    }

    /** The attributes of the object, with the state of its source. */
    public Outcome<Attributes> attributes(Call call, SlotId slot, EdgeObject object) {
        return original(call, slot, object).map(it -> it.validity().addedTo(object.attributes()));
    }

    /**
     * Lets the token record that the value of a key is about to be put into another object. Its statements need that.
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
     * The attributes to store for a copy. A copy of a session key has the source of that key, or is only marked as a copy.
     */
    public Outcome<Attributes> copied(
            Call call, SlotId slot, ObjectHandle source, EdgeObject original, Attributes copy) {
        // The copy of a data object does not follow its original, so copying one is reading it.
        Outcome<Boolean> isAllowed = copy.objectClass().equals(Optional.of(ObjectClass.DATA))
                ? revealsValue(call, slot, original).map(it -> it && !copy.has(AttributeType.VENDOR_ALIAS_OF))
                : validity(call, slot, original)
                        .map(it -> !it.isDisabled() && !it.constraints().isDeleted() && !original.needsApproval(it));
        return isAllowed.flatMap(
                it -> it ? Outcome.done(linked(source, copy)) : Outcome.refused(Fault.ACTION_PROHIBITED));
    }

    private static Attributes linked(ObjectHandle source, Attributes copy) {
        if (!source.isSessionObject()) {
            return isKey(copy) ? KeyCopies.linked(copy, source) : copy;
        }
        boolean isUnmarked =
                copy.flag(AttributeType.TOKEN) && holdsKeyMaterial(copy) && !copy.has(AttributeType.VENDOR_COPY_OF);
        return isUnmarked ? KeyCopies.unlinked(copy) : copy;
    }

    private Outcome<KeyValidity> validity(Call call, SlotId slot, EdgeObject key) {
        return original(call, slot, key)
                .map(it ->
                        key.source().isEmpty() ? key.validity() : key.validity().and(it.validity()))
                .flatMap(known -> !known.dependsOnTime() || awaitTime(call)
                        ? Outcome.done(known)
                        : Outcome.refused(Fault.NO_MAJORITY));
    }

    private boolean awaitTime(Call call) {
        return time.isAgreed()
                || time.awaitAgreed(Duration.ofNanos(Math.min(START_WAIT.toNanos(), call.remainingNanos())));
    }

    private Outcome<Original> original(Call call, SlotId slot, EdgeObject copy) {
        return copy.source().map(key -> original(call, slot, key)).orElseGet(() -> Outcome.done(Original.NONE));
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

    /** Makes a resolved session object depend on the state of its source, so that a result is discarded if that changes meanwhile. */
    Outcome<ObjectResolver.Resolved> following(Call call, SlotId slot, ObjectResolver.Resolved copy) {
        ObjectHandle key = copy.object().source().orElse(null);
        if (key == null) {
            return Outcome.done(copy);
        }
        return original(call, slot, key).map(seen -> new ResolvedCopy(copy, leases.get(slot.value()), key, seen));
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
