package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.residency.Presence;
import io.craton.hsm.core.residency.Residency;
import io.craton.hsm.core.residency.ResidencyMachine;
import io.craton.hsm.core.residency.ResidencyMachine.Effect;
import io.craton.hsm.core.residency.ResidencyMachine.Event;
import io.craton.hsm.core.session.SessionBuffer;
import io.craton.hsm.core.session.SessionCommand;
import io.craton.hsm.core.session.SessionRequest;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Simulates how a node's edge serves its connected applications, using the real residency state machine. */
final class ApplicationHost {
    private static final long LOOK = 300 * World.MILLI;
    private static final Octets UID = Octets.wrap(new byte[16]);
    private static final Octets ATTRIBUTES = Octets.ofHex("00");

    private final World world;
    private final Node node;
    private final LeaderRequests asks;
    private final SessionCalls calls;
    private final String incarnation;
    private final ResidencyMachine machine;
    private final ParkingHost parking;
    private final Map<ApplicationId, Presence> presences = new HashMap<>();
    private final Map<SessionHandle, SessionCopy> copies = new HashMap<>();
    private final Map<SessionHandle, SessionCopy> writers = new HashMap<>();
    private final Map<SessionHandle, List<Runnable>> arriving = new HashMap<>();
    private final Map<ApplicationId, Long> connectedUntil = new HashMap<>();
    private final Map<ApplicationId, Integer> announcing = new HashMap<>();

    ApplicationHost(World world, Node node) {
        this.world = world;
        this.node = node;
        this.asks = new LeaderRequests(world, node);
        this.calls = new SessionCalls(world, node, this);
        this.machine = new ResidencyMachine(world.slots());
        this.parking = new ParkingHost(
                world, node, asks, closed -> happened(closed.by().application(), new Event.Ended(closed.session())));
        this.incarnation = "n" + node.index() + "/" + world.nextIncarnation();
    }

    String incarnation() {
        return incarnation;
    }

    void receive(Message.ForHost message) {
        switch (message) {
            case Message.Call(RoamingCall call) ->
                serve(world.deviates(Deviation.MOVES_IGNORED) ? call.withMoves(0) : call);
            case Message.Told told -> asks.told(told);
        }
    }

    /** The application has just received its id from this node. */
    void began(ApplicationId application) {
        happened(application, new Event.Began(nextName()));
    }

    void start() {
        if (!world.roamers().isEmpty()) {
            node.after(LOOK, _ -> lookForGone());
        }
    }

    /** Finds applications without connections. A connection lasts at least as long as any call on it. */
    private void lookForGone() {
        for (RoamingClient roamer : world.roamers()) {
            if (of(roamer.id()).isPresent()
                    && roamer.isGoneFrom(node.index())
                    && connectedUntil.getOrDefault(roamer.id(), 0L) < world.now()) {
                world.invariants().tally().departures++;
                happened(roamer.id(), new Event.Left(false));
            }
        }
        node.after(LOOK, _ -> lookForGone());
    }

    /** The application has said goodbye, even if calls are in flight. */
    void saidGoodbye(ApplicationId application) {
        happened(application, new Event.Left(true));
    }

    private void serve(RoamingCall call) {
        if (world.now() >= call.until()
                || !call.connectedTo().orElse(incarnation).equals(incarnation)) {
            return;
        }
        connectedUntil.merge(call.application(), call.until(), Math::max);
        switch (call.operation()) {
            case RoamingCall.Open _ -> open(call);
            case RoamingCall.Parking it -> parkOrResume(call, it);
            case RoamingCall.Close(SessionHandle session) ->
                relay(call, new ClientOperation.Close(session), reply -> {
                    if (reply instanceof Reply.Done) {
                        happened(call.application(), new Event.Ended(session));
                    }
                    calls.answer(call, reply);
                });
            case RoamingCall.LogIn(SessionHandle session) ->
                relay(call, new ClientOperation.LogIn(session, true), reply -> calls.answer(call, reply));
            case RoamingCall.LogOut(SessionHandle session) ->
                relay(call, new ClientOperation.LogOut(session), reply -> {
                    if (reply instanceof Reply.Done) {
                        hearOfAll(call, all -> calls.loggedOut(call, all));
                    } else {
                        calls.answer(call, reply);
                    }
                });
            case RoamingCall.Present it -> calls.restore(call, it);
            case RoamingCall.CreateKey(SessionHandle session) ->
                relay(call, new ClientOperation.Create(session, true), reply -> calls.answer(call, reply));
            case RoamingCall.Create(SessionHandle session, boolean isPrivate) -> {
                NewObject object = new NewObject(UID, isPrivate, ATTRIBUTES, Optional.empty());
                calls.execute(
                        call,
                        session,
                        new SessionCommand.CreateObjects(new SessionRequest(call.sequence()), List.of(object)));
            }
            case RoamingCall.Destroy(SlotId slot, ObjectHandle object) ->
                calls.execute(
                        call,
                        object.owner(SessionHandle.of(slot, 1)),
                        new SessionCommand.DestroyObject(new SessionRequest(call.sequence()), object));
            case RoamingCall.Find(SessionHandle session) ->
                session(
                        call,
                        session,
                        _ -> hearOfAll(call, all -> search(call, all)),
                        fault -> calls.refuse(call, fault));
        }
    }

    private void open(RoamingCall call) {
        ApplicationId application = call.application();
        String residency = asking(application, call.slot());
        relay(call, new ClientOperation.OpenAt(true, residency), reply -> {
            if (reply instanceof Reply.Done(Result.Session(SessionHandle session))) {
                if (world.deviates(Deviation.OPENED_AGAIN_AFRESH)) {
                    happened(application, new Event.Ended(session));
                }
                happened(
                        application,
                        new Event.Opened(residency, session, call.cause().request(), true, call.moves()));
            } else {
                happened(application, new Event.Unanswered(residency, call.slot()));
            }
            calls.answer(call, reply);
        });
    }

    private void parkOrResume(RoamingCall call, RoamingCall.Parking operation) {
        if (parking.isDuplicate(call)) {
            return;
        }
        SessionCopy here = copies.get(operation.session());
        boolean done = here != null
                && here.isOpen()
                && !here.copy().isBehind(call.moves())
                && switch (operation) {
                    case RoamingCall.Park _ ->
                        parking.park(
                                call,
                                here,
                                of(call.application()).orElseThrow().sessions().keySet());
                    case RoamingCall.Resume _ -> parking.resume(call, here);
                };
        calls.answer(call, done ? new Reply.Done(Result.NOTHING) : new Reply.Refused(Fault.ACTION_PROHIBITED));
    }

    /** Sends the operation to the token's leader. If it does not answer, the application retries. */
    private void relay(RoamingCall call, ClientOperation operation, Consumer<Reply> then) {
        Message.Request request = new Message.Request(call.cause(), operation, 0);
        asks.ask(
                ask -> new Message.Relayed(call.slot(), node.index(), ask, request),
                told -> told.ifPresent(it -> then.accept(((Message.Replied) it).reply())));
    }

    void session(RoamingCall call, SessionHandle handle, Consumer<SessionCopy> then, Consumer<Fault> otherwise) {
        SessionCopy here = copies.get(handle);
        if (here != null && !here.application().equals(call.application())) {
            otherwise.accept(Fault.SESSION_HANDLE_INVALID);
        } else if (here != null && here.isOpen() && !here.copy().isBehind(call.moves())) {
            then.accept(here);
        } else if (world.now() < call.until()) {
            arrive(call, handle, then, otherwise);
        }
    }

    private void arrive(RoamingCall call, SessionHandle handle, Consumer<SessionCopy> then, Consumer<Fault> otherwise) {
        List<Runnable> waiting = arriving.get(handle);
        if (waiting != null) {
            waiting.add(() -> session(call, handle, then, otherwise));
            return;
        }
        arriving.put(handle, new ArrayList<>());
        asking(call.application(), call.slot());
        happened(call.application(), new Event.Sought(handle));
        attach(
                call,
                Optional.of(handle),
                (residency, told) -> {
                    List<Runnable> others = arriving.remove(handle);
                    switch (told) {
                        case Message.Attached(long _, boolean readWrite, List<SessionHandle> all) -> {
                            if (world.deviates(Deviation.ENDED_SESSION_BROUGHT_BACK)) {
                                happened(call.application(), new Event.Sought(handle));
                            }
                            happened(
                                            call.application(),
                                            new Event.Confirmed(residency, handle, readWrite, call.moves(), all))
                                    .ifPresentOrElse(then, () -> otherwise.accept(Fault.SESSION_HANDLE_INVALID));
                        }
                        case Message.Told _ -> otherwise.accept(Fault.SESSION_HANDLE_INVALID);
                    }
                    others.forEach(Runnable::run);
                },
                () -> arriving.remove(handle).forEach(Runnable::run));
    }

    private void attach(
            RoamingCall call,
            Optional<SessionHandle> session,
            BiConsumer<String, Message.Told> then,
            Runnable otherwise) {
        ApplicationId application = call.application();
        String residency = asking(application, call.slot());
        asks.ask(ask -> new Message.Attach(call.slot(), node.index(), ask, application, session, residency), told -> {
            if (told.filter(Message.Attached.class::isInstance).isEmpty()) {
                happened(
                        application,
                        session.<Event>map(sought -> new Event.Unconfirmed(residency, sought, told.isPresent()))
                                .orElse(new Event.Unanswered(residency, call.slot())));
            }
            told.ifPresentOrElse(it -> then.accept(residency, it), otherwise);
        });
    }

    private void hearOfAll(RoamingCall call, Consumer<List<SessionCopy>> then) {
        ApplicationId application = call.application();
        if (of(application)
                .filter(here -> here.knowsAll(call.slot(), call.moves()))
                .isPresent()) {
            moveAllHere(call, then);
            return;
        }
        attach(
                call,
                Optional.empty(),
                (residency, told) -> {
                    if (told instanceof Message.Attached attached) {
                        happened(application, new Event.Listed(residency, call.slot(), call.moves(), attached.all()));
                        moveAllHere(call, then);
                    }
                },
                () -> {});
    }

    private void moveAllHere(RoamingCall call, Consumer<List<SessionCopy>> then) {
        List<SessionHandle> missing = of(call.application())
                .map(here -> here.missing(call.slot(), call.moves()))
                .orElse(List.of());
        if (missing.isEmpty()) {
            collect(call, new ArrayList<>(copiesOf(call.application(), call.slot())), new ArrayList<>(), then);
        } else {
            session(call, missing.getFirst(), _ -> moveAllHere(call, then), _ -> moveAllHere(call, then));
        }
    }

    private Collection<SessionCopy> copiesOf(ApplicationId application, SlotId slot) {
        return copies.values().stream()
                .filter(copy -> copy.application().equals(application)
                        && copy.handle().slot().equals(slot))
                .toList();
    }

    /** Waits for each copy. A copy that stops in the meantime is looked up again. */
    private void collect(
            RoamingCall call, List<SessionCopy> left, List<SessionCopy> ready, Consumer<List<SessionCopy>> then) {
        if (left.isEmpty()) {
            then.accept(ready);
            return;
        }
        SessionCopy next = left.removeLast();
        next.whenReady(lives -> {
            if (next.isAheadOf(call)) {
                return;
            }
            if (lives) {
                ready.add(next);
                collect(call, left, ready, then);
            } else {
                session(
                        call,
                        next.handle(),
                        again -> {
                            left.add(again);
                            collect(call, left, ready, then);
                        },
                        _ -> collect(call, left, ready, then));
            }
        });
    }

    private void search(RoamingCall call, List<SessionCopy> all) {
        asks.ask(
                ask -> new Message.ReadLogin(call.slot(), node.index(), ask, call.application()),
                told -> told.ifPresent(it -> calls.found(call, all, ((Message.Login) it).isUser())));
    }

    /**
     * A leader has ended the application's login, so its private session objects are destroyed (PKCS#11 3.2, section
     * 5.6.9).
     */
    void loggedOut(ApplicationId application) {
        if (world.deviates(Deviation.RECEIPTS_OUTLIVE_LOGOUT)) {
            return;
        }
        copiesOf(application, World.TOKEN)
                .forEach(copy ->
                        copy.execute(new SessionCommand.DestroyPrivateObjects(), SessionBuffer.Caller.NODE, _ -> {}));
    }

    private Optional<Residency> of(ApplicationId application) {
        return presences.get(application) instanceof Residency here ? Optional.of(here) : Optional.empty();
    }

    private String nextName() {
        return incarnation + (world.deviates(Deviation.RESIDENCIES_SHARE_A_NAME) ? "" : "/" + world.nextUnique());
    }

    private String asking(ApplicationId application, SlotId slot) {
        if (world.deviates(Deviation.SESSIONS_ELSEWHERE_UNKNOWN)
                && of(application).isEmpty()) {
            began(application);
        }
        happened(application, new Event.Asking(nextName(), slot));
        return of(application).orElseThrow().name();
    }

    /** Returns the copy that was started, if any. */
    private Optional<SessionCopy> happened(ApplicationId application, Event event) {
        ResidencyMachine.Transition next =
                machine.next(presences.getOrDefault(application, Presence.Absent.ABSENT), event);
        presences.put(application, next.presence());
        Optional<SessionCopy> started = Optional.empty();
        for (Effect effect : next.effects()) {
            switch (effect) {
                case Effect.Start(SessionHandle session, Residency.Copy copy) -> {
                    SessionCopy fresh = host(application, session, copy);
                    fresh.start();
                    started = Optional.of(fresh);
                }
                case Effect.TakeOver(SessionHandle session, Residency.Copy copy) -> {
                    SessionCopy former = writers.get(session);
                    SessionCopy fresh = host(application, session, copy);
                    if (former == null) {
                        fresh.takeOver();
                    } else {
                        former.whenOver(fresh::takeOver);
                        former.leave();
                    }
                    started = Optional.of(fresh);
                }
                case Effect.Stop(SessionHandle session) -> {
                    SessionCopy copy = copies.remove(session);
                    if (copy != null && event.equals(new Event.Left(false))) {
                        copy.leave();
                    } else if (copy != null) {
                        copy.discard();
                    }
                }
                case Effect.Announce it -> announce(application, it);
                case Effect.AnnounceEnd it -> takeLeave(application, it, event);
            }
        }
        return started;
    }

    private void announce(ApplicationId application, Effect.Announce word) {
        if (world.deviates(Deviation.OTHER_TOKENS_NOT_TOLD)) {
            return;
        }
        announcing.merge(application, 1, Integer::sum);
        asks.insist(
                ask -> new Message.Attach(
                        word.slot(), node.index(), ask, application, Optional.empty(), word.residency()),
                told -> {
                    announcing.merge(application, -1, Integer::sum);
                    happened(
                            application,
                            told instanceof Message.Attached attached
                                    ? new Event.Listed(word.residency(), word.slot(), word.moves(), attached.all())
                                    : new Event.Unanswered(word.residency(), word.slot()));
                });
    }

    /** Whether tokens may not know yet that the application is here. */
    boolean isAnnouncing(ApplicationId application) {
        return announcing.getOrDefault(application, 0) > 0;
    }

    private void takeLeave(ApplicationId application, Effect.AnnounceEnd word, Event event) {
        if (event instanceof Event.Left || !world.deviates(Deviation.LEAVE_TAKEN_ONCE)) {
            asks.insist(
                    ask -> new Message.Detach(
                            word.slot(), node.index(), ask, application, word.residency(), word.forGood()),
                    _ -> {});
        }
    }

    private SessionCopy host(ApplicationId application, SessionHandle handle, Residency.Copy copy) {
        SessionCopy fresh = new SessionCopy(world, node, asks, application, handle, copy, this::stopped);
        copies.put(handle, fresh);
        writers.put(handle, fresh);
        return fresh;
    }

    private void stopped(SessionCopy copy) {
        happened(
                copy.application(),
                world.deviates(Deviation.STOPPED_TAKEN_FOR_ENDED) && copies.get(copy.handle()) == copy
                        ? new Event.Ended(copy.handle())
                        : new Event.Stopped(copy.handle(), copy.copy()));
        copies.remove(copy.handle(), copy);
        writers.remove(copy.handle(), copy);
    }
}
