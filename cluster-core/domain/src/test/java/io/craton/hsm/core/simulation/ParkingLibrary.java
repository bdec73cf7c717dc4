package io.craton.hsm.core.simulation;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Simulates a client library that parks closed sessions and moves between nodes, like {@code state/parking.c}. */
final class ParkingLibrary {
    /** @param disruptions their number before the session was opened */
    record Session(SessionHandle handle, long disruptions) {}

    private record Pending(long attempt, Consumer<Optional<Reply>> then) {}

    private static final long CALL = 2 * World.SECOND;
    private static final long STALE = -1;

    private final World world;
    private final ApplicationId id;
    private final TreeMap<Long, Pending> pending = new TreeMap<>();

    /** The newest last. */
    private final List<Session> parked = new ArrayList<>();

    private int at;
    private long moves;
    private long sequence;
    private long disruptions;
    private int open;

    ParkingLibrary(World world, ApplicationId id) {
        this.world = world;
        this.id = id;
        this.at = world.anyNode().index();
        world.nodes().get(at).host().began(id);
        moveRegularly();
    }

    void open(Consumer<Session> then) {
        long before = disruptions;
        Optional<Session> reusable =
                parked.reversed().stream().filter(this::isCurrent).findFirst();
        if (open == 0 && !world.deviates(Deviation.PARKED_OUTLIVES_THE_LAST_SESSION)) {
            closeParked(List.copyOf(parked), () -> openNew(before, then));
        } else if (reusable.isEmpty()) {
            openNew(before, then);
        } else {
            parked.remove(reusable.get());
            resume(reusable.get(), then);
        }
    }

    private void resume(Session session, Consumer<Session> then) {
        once(new RoamingCall.Resume(session.handle()), reply -> {
            if (reply.map(Reply.Done.class::isInstance).orElse(world.deviates(Deviation.UNANSWERED_RESUME_TRUSTED))) {
                world.invariants().tally().resumed++;
                open++;
                then.accept(session);
            } else {
                parked.add(new Session(session.handle(), STALE));
                openNew(disruptions, then);
            }
        });
    }

    private void openNew(long before, Consumer<Session> then) {
        call(new RoamingCall.Open(World.TOKEN), reply -> {
            Result.Session opened = (Result.Session) ((Reply.Done) reply).result();
            open++;
            closeParked(
                    parked.stream().filter(session -> !isCurrent(session)).toList(),
                    () -> then.accept(new Session(opened.handle(), before)));
        });
    }

    private boolean isCurrent(Session session) {
        return session.disruptions() == disruptions
                || session.disruptions() != STALE && world.deviates(Deviation.PARKED_AFTER_A_DISRUPTION);
    }

    void close(Session session, Runnable then) {
        Runnable closeNow = () -> closeInCluster(session.handle(), () -> closed(then));
        if (open == 1 || !isCurrent(session)) {
            closeNow.run();
            return;
        }
        once(new RoamingCall.Park(session.handle()), reply -> {
            if (reply.filter(Reply.Done.class::isInstance).isPresent()) {
                parked.add(session);
                closed(then);
            } else {
                closeNow.run();
            }
        });
    }

    private void closed(Runnable then) {
        boolean wasLast = --open == 0 && !world.deviates(Deviation.PARKED_OUTLIVES_THE_LAST_SESSION);
        closeParked(wasLast ? List.copyOf(parked) : List.of(), then);
    }

    /** A session stays in the list until it is closed, so that another thread that needs it closed waits too. */
    private void closeParked(List<Session> sessions, Runnable then) {
        List<SessionHandle> handles = sessions.stream().map(Session::handle).toList();
        parked.replaceAll(it -> handles.contains(it.handle()) ? new Session(it.handle(), STALE) : it);
        if (sessions.isEmpty()) {
            then.run();
            return;
        }
        closeInCluster(handles.getFirst(), () -> {
            parked.removeIf(it -> it.handle().equals(handles.getFirst()));
            closeParked(sessions.subList(1, sessions.size()), then);
        });
    }

    private void closeInCluster(SessionHandle session, Runnable then) {
        call(new RoamingCall.Close(session), reply -> {
            Invariants.require(
                    reply instanceof Reply.Done || reply.equals(new Reply.Refused(Fault.SESSION_HANDLE_INVALID)),
                    "a session could not be closed: " + reply);
            then.run();
        });
    }

    /** Sends a request until it is answered. */
    void call(RoamingCall.Operation operation, Consumer<Reply> then) {
        repeat(++sequence, operation, then);
    }

    private void repeat(long number, RoamingCall.Operation operation, Consumer<Reply> then) {
        send(number, operation, reply -> reply.ifPresentOrElse(then, () -> repeat(number, operation, then)));
    }

    /** Sends a request once. {@code then} receives empty if the outcome is unknown. */
    void once(RoamingCall.Operation operation, Consumer<Optional<Reply>> then) {
        send(++sequence, operation, then);
    }

    private void send(long number, RoamingCall.Operation operation, Consumer<Optional<Reply>> then) {
        Pending sent = new Pending(world.nextUnique(), then);
        int node = at;
        pending.put(number, sent);
        Cause cause = new Cause(new RequestId(id, number), pending.firstKey());
        RoamingCall call =
                new RoamingCall(cause, sent.attempt(), moves, world.now() + CALL, Optional.empty(), operation);
        world.network().fromClient(node, new Message.Call(call));
        world.after(world.between(100 * World.MILLI, 1_500 * World.MILLI), () -> {
            if (pending.remove(number, sent)) {
                disruptions++;
                if (at == node && world.chance(500)) {
                    move();
                }
                then.accept(Optional.empty());
            }
        });
    }

    /** Ignores an answer from before a move, so that its attempt times out. */
    void answered(Message.CallAnswer answer) {
        RoamingCall call = answer.call();
        Pending sent = pending.get(call.sequence());
        if (sent != null && sent.attempt() == call.attempt() && call.moves() == moves) {
            pending.remove(call.sequence());
            sent.then().accept(Optional.of(answer.reply()));
        }
    }

    private void move() {
        at = (at + 1 + world.pick(world.nodes().size() - 1)) % world.nodes().size();
        moves++;
        disruptions++;
    }

    private void moveRegularly() {
        world.after(world.between(2 * World.SECOND, 15 * World.SECOND), () -> {
            move();
            moveRegularly();
        });
    }
}
