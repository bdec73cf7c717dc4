package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.memory.FootprintCharge;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.seal.NewPinSealer;
import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.SessionView;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.id.TokenSlots;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.memory.Footprint;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.residency.ResidencyMachine.Event;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.session.SessionRequest;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** Sends this node's token, PIN, session and login requests to the tokens' leaders. Thread-safe. */
public final class SessionService {

    private final TokenClient tokens;
    private final SessionRegistry registry;
    private final Residencies residencies;
    private final Sealer transit;
    private final int slots;
    private final PolicyGate policies;
    private final NewPinSealer newPins;

    public SessionService(
            TokenClient tokens,
            SessionRegistry registry,
            Sealer transit,
            int slots,
            PolicyGate policies,
            int minPinBytes) {
        this.tokens = tokens;
        this.registry = registry;
        this.residencies = registry.residencies();
        this.transit = transit;
        this.slots = slots;
        this.policies = policies;
        this.newPins = new NewPinSealer(transit, minPinBytes);
    }

    /**
     * The tokens that the application sees, and the first empty slot, for {@code C_InitToken}. Fails if any token does
     * not answer, because a missing slot would look unplugged.
     */
    public Outcome<List<TokenView>> views(Call call) {
        SlotSet seen = call.policy().slots();
        TokenSlots used = tokens.slots(call.deadlineNanos());
        Stream<SlotId> asked = Stream.concat(
                used.found().stream().filter(seen::has),
                used.others(slots).filter(seen::has).limit(1));
        return views(used, asked.sorted(), call.deadlineNanos(), question(call)).map(views -> {
            Optional<TokenView> empty = views.stream()
                    .filter(view -> !view.initialized() && !view.isDeleted())
                    .findFirst();
            return views.stream()
                    .filter(view -> view.initialized() || empty.equals(Optional.of(view)))
                    .toList();
        });
    }

    /** The views of all tokens that are not specific to an application. */
    public Outcome<List<TokenView>> views(long deadlineNanos) {
        TokenSlots used = tokens.slots(deadlineNanos);
        return views(
                used,
                used.found().stream(),
                deadlineNanos,
                replyTo -> new TokenMessage.View(Optional.empty(), replyTo));
    }

    private Outcome<List<TokenView>> views(
            TokenSlots used,
            Stream<SlotId> wanted,
            long deadlineNanos,
            TokenMessage.Factory<TokenReply.Viewed> question) {
        if (!used.isComplete()) {
            return Outcome.refused(tokens.noAnswerFault(used.silent().getFirst()));
        }
        List<CompletionStage<Outcome<TokenReply.Viewed>>> asked = wanted.map(
                        slot -> tokens.askLater(slot, deadlineNanos, question))
                .toList();
        List<TokenView> views = new ArrayList<>();
        for (CompletionStage<Outcome<TokenReply.Viewed>> reply : asked) {
            Outcome<TokenReply.Viewed> answer = tokens.answer(reply, deadlineNanos);
            if (!(answer instanceof Outcome.Done<TokenReply.Viewed>(var viewed))) {
                return answer.asRefusal();
            }
            views.add(newPins.withMinimum(viewed.view()));
        }
        return Outcome.done(List.copyOf(views));
    }

    public Outcome<TokenView> view(Call call, SlotId slot) {
        return registry.isKnownSlot(slot)
                ? tokens.ask(call, slot, question(call)).map(it -> newPins.withMinimum(it.view()))
                : Outcome.refused(Fault.SLOT_ID_INVALID);
    }

    private static TokenMessage.Factory<TokenReply.Viewed> question(Call call) {
        return replyTo -> new TokenMessage.View(Optional.of(call.application()), replyTo);
    }

    public Outcome<Outcome.Unit> initToken(Call call, SlotId slot, Secret soPin, String label) {
        if (!registry.isKnownSlot(slot)) {
            return Outcome.refused(Fault.SLOT_ID_INVALID);
        }
        return checkLabelChange(call, slot, label)
                .flatMap(_ -> newPins.seal(slot, soPin))
                .flatMap(pin -> change(
                        call, slot, replyTo -> new TokenMessage.InitializeToken(cause(call), pin, label, replyTo)));
    }

    /** Labels are names in the whole cluster, so an application that has only some tokens cannot rename one. */
    private Outcome<Outcome.Unit> checkLabelChange(Call call, SlotId slot, String label) {
        if (call.policy().slots().isAll()) {
            return Outcome.OK;
        }
        Outcome<Boolean> renames = view(call, slot)
                .map(token -> token.initialized() && !token.label().equals(label));
        return renames.flatMap(it -> it ? Outcome.refused(Fault.ACTION_PROHIBITED, Denial.SO_NOT_GRANTED) : Outcome.OK);
    }

    public Outcome<Outcome.Unit> initPin(Call call, SessionHandle session, Secret pin) {
        return inSlotOf(session, slot -> newPins.seal(slot, pin))
                .flatMap(blob -> change(
                        call,
                        session.slot(),
                        replyTo -> new TokenMessage.SetUserPin(cause(call), session, blob, replyTo)));
    }

    public Outcome<Outcome.Unit> setPin(Call call, SessionHandle session, Secret oldPin, Secret newPin) {
        Outcome<Octets> sealed = inSlotOf(session, slot -> newPins.seal(slot, newPin));
        if (!(sealed instanceof Outcome.Done<Octets>(Octets sealedNew))) {
            return sealed.asRefusal();
        }
        if (oldPin.length() > TokenLimits.MAX_PIN_BYTES) {
            return Outcome.refused(Fault.PIN_LEN_RANGE);
        }
        SlotId slot = session.slot();
        Octets sealedOld = transit.seal(oldPin, SealContext.ofPin(slot));
        // Changing a PIN that applications share would lock out the others.
        boolean mayChangeShared = call.policy().permitsAny(Right.SO, slot);
        Outcome<Outcome.Unit> changed = change(
                call,
                slot,
                replyTo -> new TokenMessage.ChangePin(
                        cause(call), session, sealedOld, sealedNew, mayChangeShared, replyTo));
        return changed.isRefused(Fault.ACTION_PROHIBITED)
                ? Outcome.refused(Fault.ACTION_PROHIBITED, Denial.SO_NOT_GRANTED)
                : changed;
    }

    public Outcome<SessionHandle> open(Call call, SlotId slot, boolean readWrite) {
        if (!registry.isKnownSlot(slot)) {
            return Outcome.refused(Fault.SLOT_ID_INVALID);
        }
        try (FootprintCharge room = registry.token(slot).newCharge(call.application())) {
            return room.tryResize(Footprint.SESSION)
                    ? openAtToken(call, slot, readWrite)
                    : Outcome.refused(Fault.DEVICE_MEMORY);
        }
    }

    private Outcome<SessionHandle> openAtToken(Call call, SlotId slot, boolean readWrite) {
        ApplicationId application = call.application();
        String residency = residencies.asking(application, slot);
        TokenCommand open = new TokenCommand.OpenSession(cause(call), readWrite, residency);
        long askedNanos = System.nanoTime();
        TokenClient.Reply<TokenReply.Answer> reply =
                tokens.exchange(call, slot, replyTo -> new TokenMessage.Change(open, replyTo));
        return switch (reply.outcome().map(TokenReply.Answer::result)) {
            case Outcome.Done<Result>(Result.Session(SessionHandle handle)) -> {
                registry.token(slot).noteDevice(handle, reply.device(), askedNanos);
                residencies.happened(
                        application, new Event.Opened(residency, handle, call.request(), readWrite, call.moves()));
                yield Outcome.done(handle);
            }
            case Outcome.Done<Result>(Result other) ->
                throw new IllegalStateException("not an answer to OpenSession: " + other);
            case Outcome.Refused<Result> refused -> {
                residencies.happened(application, new Event.Unanswered(residency, slot));
                yield refused.asRefusal();
            }
        };
    }

    public Outcome<Outcome.Unit> close(Call call, SessionHandle session) {
        return inSlotOf(session, slot -> {
            Outcome<Result> closed = ask(call, slot, new TokenCommand.CloseSession(cause(call), session));
            if (closed.isDone()) {
                residencies.happened(call.application(), new Event.Ended(session));
            }
            return closed.map(_ -> Outcome.Unit.UNIT);
        });
    }

    public Outcome<Outcome.Unit> closeAll(Call call, SlotId slot) {
        if (!registry.isKnownSlot(slot)) {
            return Outcome.refused(Fault.SLOT_ID_INVALID);
        }
        Set<SessionHandle> known = residencies.sessionsKnownOf(call.application());
        Outcome<Result> closed = ask(call, slot, new TokenCommand.CloseAllSessions(cause(call)));
        if (closed.isDone()) {
            known.stream()
                    .filter(session -> session.slot().equals(slot))
                    .forEach(ended -> residencies.happened(call.application(), new Event.Ended(ended)));
        }
        return closed.map(_ -> Outcome.Unit.UNIT);
    }

    public Outcome<SessionView> info(Call call, SessionHandle handle) {
        return registry.session(call, handle)
                .flatMap(session -> login(call, session)
                        .map(login -> new SessionView(handle.slot(), session.isReadWrite(), login)));
    }

    /** The application's login, from this node's lease if possible and otherwise from the leader. */
    public Outcome<Optional<Role>> login(Call call, EdgeSession session) {
        Optional<Role> known = session.token().login(call.application());
        if (known.isPresent()) {
            return Outcome.done(known);
        }
        SessionHandle handle = session.handle();
        Outcome<TokenReply.SessionFacts> read = tokens.ask(
                call, handle.slot(), replyTo -> new TokenMessage.ReadSession(call.application(), handle, replyTo));
        if (read.isRefused(Fault.SESSION_HANDLE_INVALID)) {
            residencies.happened(call.application(), new Event.Ended(handle));
        }
        return read.map(facts -> {
            session.token().store(call.application(), facts);
            return facts.login();
        });
    }

    public Outcome<Outcome.Unit> login(Call call, SessionHandle session, Role role, Secret pin) {
        return withGivenPin(
                call,
                session,
                pin,
                (blob, replyTo) -> new TokenMessage.LogIn(
                        cause(call), session, role, blob, call.principal() instanceof Principal.Operator, replyTo));
    }

    /**
     * The context-specific login for a CKA_ALWAYS_AUTHENTICATE key.
     */
    public Outcome<Outcome.Unit> loginForUse(Call call, SessionHandle session, ObjectHandle key, long use, Secret pin) {
        return withGivenPin(
                call,
                session,
                pin,
                (blob, replyTo) -> new TokenMessage.LogInForUse(cause(call), session, key, use, blob, replyTo));
    }

    /** A PIN that exceeds the maximum length is reported as incorrect. */
    private Outcome<Outcome.Unit> withGivenPin(
            Call call,
            SessionHandle session,
            Secret pin,
            BiFunction<Octets, ActorRef<TokenReply>, TokenMessage.Requested> message) {
        return inSlotOf(session, slot -> {
            if (pin.length() > TokenLimits.MAX_PIN_BYTES) {
                return Outcome.refused(Fault.PIN_INCORRECT);
            }
            Octets blob = transit.seal(pin, SealContext.ofPin(slot));
            return change(call, slot, replyTo -> message.apply(blob, replyTo));
        });
    }

    public Outcome<Outcome.Unit> loginWithoutPin(Call call, SessionHandle session) {
        return inSlotOf(
                session,
                slot -> change(call, slot, replyTo -> new TokenMessage.LogInWithoutPin(cause(call), session, replyTo)));
    }

    public Outcome<Outcome.Unit> logout(Call call, SessionHandle session) {
        return inSlotOf(
                session,
                slot -> ask(call, slot, new TokenCommand.LogOut(cause(call), session))
                        .map(_ -> Outcome.Unit.UNIT));
    }

    /** The application has left this node. Its sessions stop here, and end unless it is connected to another node. */
    public void gone(ApplicationId application) {
        residencies.happened(application, new Event.Left(false));
    }

    /** The application has ended, and its sessions with it. */
    public void ended(ApplicationId application) {
        residencies.ended(application);
    }

    public Cause cause(Call call) {
        return new Cause(call.request(), call.oldestUnanswered(), call.content());
    }

    /** The request as a session records it. */
    public SessionRequest request(Call call) {
        return new SessionRequest(call.sequence(), call.content());
    }

    /** Sends a command to the token's leader, and marks {@code call} if it was a retry. */
    public Outcome<Result> ask(Call call, SlotId slot, TokenCommand command) {
        return tokens.ask(call, slot, replyTo -> new TokenMessage.Change(command, replyTo))
                .map(TokenReply.Answer::result);
    }

    /** The same for a change that has a message of its own, and no result. */
    public Outcome<Outcome.Unit> change(Call call, SlotId slot, TokenMessage.Factory<TokenReply.Answer> message) {
        return tokens.ask(call, slot, message).map(_ -> Outcome.Unit.UNIT);
    }

    /**
     * Checks a change or copy of an object: the key policy, the trust attributes (which only the security officer may
     * set), and that every node can read the result.
     */
    public Outcome<Outcome.Unit> checkChange(Call call, SessionHandle handle, Attributes before, Attributes after) {
        return checkTrustAttributes(call, handle, before, after)
                .flatMap(_ -> Outcome.enforce(KeyDates.checkChange(before, after)))
                .flatMap(_ -> policies.enforce(
                        call, handle.slot(), it -> it.keyPolicy().checkChange(before, after)));
    }

    /** Checks that the application may create this object. */
    public Outcome<Outcome.Unit> checkCreation(Call call, SessionHandle handle, Attributes object) {
        return checkTrustAttributes(call, handle, Attributes.NONE, object);
    }

    private Outcome<Outcome.Unit> checkTrustAttributes(
            Call call, SessionHandle handle, Attributes before, Attributes after) {
        if (!before.flag(AttributeType.TRUSTED) && !after.flag(AttributeType.TRUSTED)) {
            return Outcome.OK;
        }
        return registry.session(call, handle)
                .flatMap(session -> login(call, session))
                // A login can outlast the grant that allowed it.
                .map(login -> login.filter(_ -> call.policy().permitsAny(Right.SO, handle.slot())))
                .flatMap(login -> Outcome.enforce(ObjectRules.checkTrust(before, after, login)));
    }

    private <T> Outcome<T> inSlotOf(SessionHandle session, Function<SlotId, Outcome<T>> next) {
        return session.isWellFormed() && registry.isKnownSlot(session.slot())
                ? next.apply(session.slot())
                : Outcome.refused(Fault.SESSION_HANDLE_INVALID);
    }

    public PolicyGate policies() {
        return policies;
    }

    public NewPinSealer newPins() {
        return newPins;
    }
}
