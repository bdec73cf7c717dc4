package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.RequiredRights;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.rules.ModeRefusal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Resolves a session's object handles, under a lease for token objects, and checks afterwards whether a result computed
 * with the object may be returned. Thread-safe.
 */
public final class ObjectResolver {
    /** An object that a session may use, and a check of whether it still may. */
    public interface Resolved {
        EdgeObject object();

        /** Whether a result computed with the object may be returned now. */
        boolean isValid();

        /** The rights that approvers must have given before a result is returned; empty if the use needs no approval. */
        default Set<Right> toApprove() {
            return Set.of();
        }
    }

    /** What a key is opened for. There is no way to open a key without one. */
    public interface Purpose {
        /** The rights that the caller needs if this is a token key. */
        Set<Right> rights(Attributes key);

        /** Whether the caller looks at {@link Resolved#toApprove}. No other caller gets a key that needs an approval. */
        default boolean obtainsApproval() {
            return false;
        }

        static Purpose of(Operation operation, OperationSpec use) {
            return key -> RequiredRights.toUse(key, operation, use.mechanism(), use.parameters(), 0);
        }
    }

    /** The purpose of a caller that obtains the approval, if the operation can have one. */
    public record ApprovableUse(Operation operation, OperationSpec use, int inputBytes) implements Purpose {
        @Override
        public Set<Right> rights(Attributes key) {
            return RequiredRights.toUse(key, operation, use.mechanism(), use.parameters(), inputBytes);
        }

        @Override
        public boolean obtainsApproval() {
            return AccessTerms.OPERATIONS.contains(Right.of(operation));
        }
    }

    private record ResolvedOnApproval(Resolved key, Set<Right> toApprove) implements Resolved {
        @Override
        public EdgeObject object() {
            return key.object();
        }

        @Override
        public boolean isValid() {
            return key.isValid();
        }
    }

    private record ResolvedTokenObject(EdgeObject object, EdgeToken token, EdgeSession session) implements Resolved {
        @Override
        public boolean isValid() {
            return token.mayUse(object, session.application());
        }
    }

    /** Without a majority, this node would not learn that an operator has closed the session. */
    private record ResolvedSessionObject(EdgeObject object, EdgeSession owner, TokenClient tokens) implements Resolved {
        @Override
        public boolean isValid() {
            return object.isLive() && owner.isOpen() && !isDenied();
        }

        boolean isDenied() {
            return object.needsMajority()
                    && tokens.isWithoutMajority(owner.handle().slot());
        }
    }

    /** An object from the local replica, used while there is no majority. */
    private record ResolvedReplicaObject(EdgeObject object, ReplicaObjects replica, SlotId slot) implements Resolved {
        @Override
        public boolean isValid() {
            return object.isLive() && replica.mayAnswer(slot);
        }
    }

    /** Built-in objects are always valid. */
    private record ResolvedBuiltInObject(EdgeObject object) implements Resolved {
        @Override
        public boolean isValid() {
            return true;
        }
    }

    private final TokenClient tokens;
    private final SessionRegistry registry;
    private final SessionService sessions;
    private final ReplicaObjects replica;
    private final BuiltInObjects builtIn;
    private final boolean isInApprovedMode;
    private final GrantChecks grants;
    private final KeyStateGate states;
    private final String self;

    public ObjectResolver(
            TokenClient tokens,
            SessionRegistry registry,
            SessionService sessions,
            ReplicaObjects replica,
            BuiltInObjects builtIn,
            boolean isInApprovedMode,
            TokenSearch search,
            KeyStateGate states,
            Supplier<Map<String, AccessPolicy>> applications,
            String self) {
        this.states = states;
        this.tokens = tokens;
        this.registry = registry;
        this.sessions = sessions;
        this.replica = replica;
        this.builtIn = builtIn;
        this.isInApprovedMode = isInApprovedMode;
        this.grants = new GrantChecks(this::leased, search, sessions, replica, applications);
        this.self = self;
    }

    public KeyStateGate states() {
        return states;
    }

    public PolicyGate policies() {
        return sessions.policies();
    }

    public GrantChecks grants() {
        return grants;
    }

    private Outcome<EdgeObject> leased(Call call, EdgeSession session, ObjectHandle handle) {
        return tokenObject(call, session, handle).map(Resolved::object);
    }

    /** The object {@code handle}, as {@code session} may see it. Refused: SESSION_HANDLE_INVALID, OBJECT_HANDLE_INVALID. */
    public Outcome<Resolved> open(Call call, SessionHandle session, ObjectHandle handle) {
        return switch (registry.session(call, session)) {
            case Outcome.Refused<EdgeSession> refused -> refused.asRefusal();
            case Outcome.Done<EdgeSession>(EdgeSession here) -> open(call, here, handle);
        };
    }

    public Outcome<Resolved> open(Call call, EdgeSession session, ObjectHandle handle) {
        if (!handle.isWellFormed()) {
            return Outcome.refused(Fault.OBJECT_HANDLE_INVALID);
        }
        if (handle.isBuiltIn()) {
            return builtIn.object(handle)
                    .<Outcome<Resolved>>map(object -> Outcome.done(new ResolvedBuiltInObject(object)))
                    .orElseGet(() -> Outcome.refused(Fault.OBJECT_HANDLE_INVALID));
        }
        Outcome<Resolved> opened =
                handle.isSessionObject() ? sessionObject(call, session, handle) : tokenObject(call, session, handle);
        if (opened instanceof Outcome.Done<Resolved>(Resolved resolved)) {
            call.names()
                    .note(handle, resolved.object().name(), resolved.object().source());
            if (!handle.isSessionObject()
                    && !call.policy().seesAllObjects(session.handle().slot())) {
                return grants.isVisible(call, session, resolved.object())
                        .flatMap(isVisible -> isVisible ? opened : hidden(session));
            }
        }
        return opened;
    }

    /** An object that is not granted gets the same answer as one that does not exist. */
    private Outcome<Resolved> hidden(EdgeSession session) {
        return tokens.isWithoutMajority(session.handle().slot())
                ? Outcome.refused(Fault.NO_MAJORITY)
                : Outcome.refused(Fault.OBJECT_HANDLE_INVALID, Denial.OBJECT_NOT_GRANTED);
    }

    /** Whether the grants allow reading the secret values of an object that the caller has opened. */
    public static boolean mayExport(Call call, SlotId slot, ObjectHandle handle, Attributes object) {
        return !needsGrant(handle) || call.policy().permits(Right.EXPORT, slot, object);
    }

    /** Whether grants apply to the object. Session objects belong to the caller. */
    public static boolean needsGrant(ObjectHandle handle) {
        return !handle.isSessionObject() && !handle.isBuiltIn();
    }

    /**
     * Like {@link #open}, for a key that is about to be used. An unknown handle gives KEY_HANDLE_INVALID (PKCS#11 3.2,
     * section 5.1.6), and a key that the mode or the grants do not allow gives KEY_FUNCTION_NOT_PERMITTED.
     */
    public Outcome<Resolved> openKey(Call call, SessionHandle session, ObjectHandle handle, Purpose purpose) {
        return switch (registry.session(call, session)) {
            case Outcome.Refused<EdgeSession> refused -> refused.asRefusal();
            case Outcome.Done<EdgeSession>(EdgeSession here) -> openKey(call, here, handle, purpose);
        };
    }

    public Outcome<Resolved> openKey(Call call, EdgeSession session, ObjectHandle handle, Purpose purpose) {
        Outcome<Resolved> opened = withOriginals(call, session, asKey(open(call, session, handle)));
        if (!needsGrant(handle) || !(opened instanceof Outcome.Done<Resolved>(Resolved resolved))) {
            return opened;
        }
        EdgeObject key = resolved.object();
        Set<Right> rights = purpose.rights(key.attributes());
        Outcome<Outcome.Unit> granted = grants.requireAll(call, session, rights, key, Fault.KEY_FUNCTION_NOT_PERMITTED);
        if (granted.isDone() && !key.needsApproval()) {
            return opened;
        }
        if (purpose.obtainsApproval()
                && GrantChecks.mayAsk(call.policy(), session.handle().slot(), rights, key)) {
            return Outcome.done(new ResolvedOnApproval(resolved, rights));
        }
        return granted.flatMap(_ -> Outcome.refused(KeyRule.KEY_NEEDS_APPROVAL));
    }

    /**
     * Applies {@code work} to a key. If the node loses the key meanwhile, for example because its lease expires, the
     * result is discarded and the key is requested again.
     */
    public <T> Outcome<T> withKey(
            Call call,
            SessionHandle session,
            ObjectHandle handle,
            Purpose purpose,
            Function<Resolved, Outcome<T>> work) {
        while (true) {
            switch (openKey(call, session, handle, purpose)) {
                case Outcome.Refused<Resolved> refused -> {
                    return refused.asRefusal();
                }
                case Outcome.Done<Resolved>(Resolved resolved) -> {
                    Outcome<T> result = work.apply(resolved);
                    if (resolved.isValid()) {
                        return result;
                    }
                }
            }
            if (call.remainingNanos() == 0) {
                return Outcome.refused(Fault.DEVICE_ERROR);
            }
        }
    }

    private Outcome<Resolved> withOriginals(Call call, EdgeSession session, Outcome<Resolved> opened) {
        return opened instanceof Outcome.Done<Resolved>(Resolved key)
                        && !key.object().isAlwaysActive()
                ? states.following(call, session.handle().slot(), key)
                : opened;
    }

    private Outcome<Resolved> asKey(Outcome<Resolved> opened) {
        if (!(opened instanceof Outcome.Done<Resolved>(Resolved key))) {
            return opened.replaceFault(Fault.OBJECT_HANDLE_INVALID, Fault.KEY_HANDLE_INVALID);
        }
        Optional<ModeRefusal> refusal = modeRefusal(key.object());
        return refusal.isEmpty() ? opened : Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED, refusal.get());
    }

    /** Present if this node may not use the key's value in any way, including returning it to a caller. */
    public Optional<ModeRefusal> modeRefusal(EdgeObject object) {
        return ModeRefusal.ofKey(object.attributes(), isInApprovedMode);
    }

    private Outcome<Resolved> tokenObject(Call call, EdgeSession session, ObjectHandle handle) {
        EdgeToken token = session.token();
        boolean needsLease = !token.isLeased();
        while (true) {
            EdgeObject known = token.usable(handle, call.application());
            if (known != null) {
                return Outcome.done(new ResolvedTokenObject(known, token, session));
            }
            Outcome<Outcome.Unit> fetched = fetch(call, session, handle, needsLease);
            if (!fetched.isDone()) {
                return fetched.isRefused(Fault.NO_MAJORITY)
                        ? replicaObject(call, session.handle().slot(), handle)
                        : fetched.asRefusal();
            }
            // The object did not match our lease (a new leader, or a revocation in progress), so request a new lease.
            needsLease = true;
            if (call.remainingNanos() == 0) {
                return Outcome.refused(Fault.DEVICE_ERROR);
            }
        }
    }

    /** Requests the object, and a lease if needed, from the leader.  */
    private Outcome<Outcome.Unit> fetch(Call call, EdgeSession session, ObjectHandle handle, boolean needsLease) {
        SlotId slot = session.handle().slot();
        EdgeToken token = session.token();
        long asked = System.nanoTime();
        Outcome<TokenReply.LeasedObject> reply = tokens.ask(
                call,
                slot,
                replyTo -> new TokenMessage.LeaseObject(
                        call.application(), session.handle(), handle, self, needsLease, token.stamp(), replyTo));
        return reply.map(leased -> {
            token.store(call.application(), leased, asked);
            return Outcome.Unit.UNIT;
        });
    }

    /** An object that is not in the replica may be private or new, so it is not reported as missing. */
    private Outcome<Resolved> replicaObject(Call call, SlotId slot, ObjectHandle handle) {
        return replica.read(call, slot, token -> {
            EdgeObject object = token.load(handle).orElse(null);
            return object == null
                    ? Outcome.refused(Fault.NO_MAJORITY)
                    : Outcome.done(new ResolvedReplicaObject(object, replica, slot));
        });
    }

    /** Tries one copy of the owner after another. {@link SessionRegistry#awaitCommit} ends this at the deadline. */
    private Outcome<Resolved> sessionObject(Call call, EdgeSession session, ObjectHandle handle) {
        while (true) {
            switch (readyOwner(call, session, handle)) {
                case Outcome.Refused<EdgeSession> refused -> {
                    return refused.asRefusal();
                }
                case Outcome.Done<EdgeSession>(EdgeSession owner) -> {
                    Optional<Outcome<Resolved>> answer = certainObject(call, owner, handle);
                    if (answer.isPresent()) {
                        return answer.get();
                    }
                }
            }
        }
    }

    private Outcome<EdgeSession> readyOwner(Call call, EdgeSession session, ObjectHandle handle) {
        Outcome<EdgeSession> found = registry.owner(call, session.handle(), handle);
        return switch (found) {
            case Outcome.Refused<EdgeSession> _ ->
                found.replaceFault(Fault.SESSION_HANDLE_INVALID, Fault.OBJECT_HANDLE_INVALID);
            case Outcome.Done<EdgeSession>(EdgeSession owner) ->
                owner.ready().state() == Future.State.SUCCESS && !owner.isAheadOf(call)
                        ? found
                        : registry.awaitReady(owner, call);
        };
    }

    /** An answer must not show a change that a crash can still undo. Empty if the copy stops before the commit. */
    private Optional<Outcome<Resolved>> certainObject(Call call, EdgeSession owner, ObjectHandle handle) {
        Optional<EdgeObject> object = owner.object(handle);
        if (!owner.changes().isInDoubt(handle, call)) {
            return Optional.of(ownedObject(call, owner, object));
        }
        return registry.awaitCommit(owner, call)
                .map(committed -> committed.flatMap(_ -> ownedObject(call, owner, object)));
    }

    private Outcome<Resolved> ownedObject(Call call, EdgeSession owner, Optional<EdgeObject> object) {
        if (object.isEmpty()) {
            return Outcome.refused(owner.isBehind(call) ? Fault.NO_MAJORITY : Fault.OBJECT_HANDLE_INVALID);
        }
        if (object.get().isPrivate()) {
            Outcome<Optional<Role>> login = sessions.login(call, owner);
            if (!login.isDone()) {
                return login.asRefusal();
            }
            if (!login.equals(Outcome.done(Optional.of(Role.USER)))) {
                return Outcome.refused(Fault.OBJECT_HANDLE_INVALID);
            }
        }
        ResolvedSessionObject resolved = new ResolvedSessionObject(object.get(), owner, tokens);
        return resolved.isDenied() ? Outcome.refused(Fault.NO_MAJORITY) : Outcome.done(resolved);
    }
}
