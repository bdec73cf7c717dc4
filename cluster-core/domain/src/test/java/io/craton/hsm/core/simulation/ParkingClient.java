package io.craton.hsm.core.simulation;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.simulation.ParkingLibrary.Session;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Simulates an application whose threads open a session for each request. It checks that it cannot tell a reused
 * session from a new one.
 */
final class ParkingClient {
    private static final int THREADS = 3;
    private static final Reply ALREADY_LOGGED_IN = new Reply.Refused(Fault.USER_ALREADY_LOGGED_IN);

    private final World world;
    private final ParkingLibrary library;
    private final Set<ObjectHandle> ofClosedSessions = new HashSet<>();

    /** Threads from the call that opens their session until the return of the call that closes it. */
    private int busy;

    /** Whether a login was requested since the application last had no session. */
    private boolean mayBeLoggedIn;

    private int loggingIn;

    ParkingClient(World world, ParkingLibrary library) {
        this.world = world;
        this.library = library;
    }

    void start() {
        for (int i = 0; i < THREADS; i++) {
            pause();
        }
    }

    private void pause() {
        world.after(world.between(0, world.chance(100) ? 2 * World.SECOND : 100 * World.MILLI), () -> {
            busy++;
            library.open(this::search);
        });
    }

    private void search(Session session) {
        Set<ObjectHandle> gone = Set.copyOf(ofClosedSessions);
        library.call(new RoamingCall.Find(session.handle()), reply -> {
            requireSession(reply);
            for (ObjectHandle object : ((Reply.Found) reply).objects()) {
                Invariants.require(!gone.contains(object), "an object of a closed session was found");
                Invariants.require(
                        !object.owner(session.handle()).equals(session.handle()), "a new session has an object");
            }
            switch (world.pick(4)) {
                case 0 -> logIn(session);
                case 1, 2 -> create(session);
                default -> close(session, List.of());
            }
        });
    }

    /** Logs in twice. The open session keeps the first login alive. */
    private void logIn(Session session) {
        boolean mustSucceed = !mayBeLoggedIn;
        int turn = ++loggingIn;
        mayBeLoggedIn = true;
        library.call(new RoamingCall.LogIn(session.handle()), first -> {
            requireSession(first);
            Invariants.require(
                    !(mustSucceed && turn == loggingIn && first.equals(ALREADY_LOGGED_IN)),
                    "a login has outlived the last session");
            boolean isLoggedIn = first instanceof Reply.Done || first.equals(ALREADY_LOGGED_IN);
            library.call(new RoamingCall.LogIn(session.handle()), second -> {
                Invariants.require(!isLoggedIn || second.equals(ALREADY_LOGGED_IN), "a login was lost: " + second);
                close(session, List.of());
            });
        });
    }

    /** A call that times out may still create its object later. */
    private void create(Session session) {
        library.once(new RoamingCall.Create(session.handle(), false), reply -> {
            reply.ifPresent(ParkingClient::requireSession);
            List<ObjectHandle> made = reply.isPresent() && reply.get() instanceof Reply.Done(var result)
                    ? ApplicationModel.objectsOf(result)
                    : List.of();
            if (made.isEmpty() || world.chance(200)) {
                close(session, made);
            } else {
                library.call(new RoamingCall.Destroy(World.TOKEN, made.getFirst()), destroyed -> {
                    Invariants.require(destroyed instanceof Reply.Done, "a session object was lost: " + destroyed);
                    close(session, made);
                });
            }
        });
    }

    private void close(Session session, List<ObjectHandle> made) {
        world.after(world.between(0, world.chance(100) ? 3 * World.SECOND : 100 * World.MILLI), () -> {
            library.close(session, () -> {
                ofClosedSessions.addAll(made);
                mayBeLoggedIn &= --busy > 0;
                pause();
            });
        });
    }

    private static void requireSession(Reply reply) {
        Invariants.require(!reply.equals(new Reply.Refused(Fault.SESSION_HANDLE_INVALID)), "a session was lost");
    }
}
