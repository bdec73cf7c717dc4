package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A model of an application's sessions, session objects and login on a token. It checks each answer against everything
 * that was acknowledged before the request. While a removal is unacknowledged, both outcomes are accepted. An
 * application that misuses its receipts may lose its objects and undo its destructions, but nothing else.
 */
final class ApplicationModel {
    private record Owned(boolean isPrivate, long since) {}

    private final SlotId slot;
    private final Set<SessionHandle> sessions = new TreeSet<>();
    private final Map<ObjectHandle, Owned> objects = new TreeMap<>();
    private final Set<ObjectHandle> privateObjects = new HashSet<>();
    private final Map<ObjectHandle, Long> destroyed = new HashMap<>();
    private final Map<SessionHandle, Long> closed = new HashMap<>();

    /** When a search first showed each object. */
    private final Map<ObjectHandle, Long> seen = new TreeMap<>();

    private final Set<ObjectHandle> unwanted = new HashSet<>();

    /** The private objects that were acknowledged before the logout in progress. */
    private final Set<ObjectHandle> beforeLogout = new HashSet<>();

    private final Map<ObjectHandle, Long> endedByLogout = new HashMap<>();
    private final boolean isHonest;
    private boolean loggedIn;
    private boolean loginChanging;
    private long loginSince;
    private long now;

    ApplicationModel(SlotId slot, boolean isHonest) {
        this.isHonest = isHonest;
        this.slot = slot;
    }

    List<SessionHandle> sessions() {
        return new ArrayList<>(sessions);
    }

    List<ObjectHandle> objects() {
        return new ArrayList<>(objects.keySet());
    }

    boolean isLoggedIn() {
        return loggedIn && !loginChanging;
    }

    boolean isLoginChanging() {
        return loginChanging;
    }

    /** Records a request and returns its logical time. */
    long asks(RoamingCall.Operation operation) {
        now++;
        switch (operation) {
            case RoamingCall.Close(SessionHandle session) -> {
                sessions.remove(session);
                objects.keySet()
                        .removeIf(object ->
                                object.owner(SessionHandle.of(slot, 1)).equals(session));
            }
            case RoamingCall.Parking _ -> throw new IllegalArgumentException("not modelled: " + operation);
            case RoamingCall.LogIn _ -> changeLogin();
            case RoamingCall.LogOut _ -> {
                changeLogin();
                objects.values().removeIf(Owned::isPrivate);
                beforeLogout.addAll(privateObjects);
            }
            case RoamingCall.Destroy(SlotId _, ObjectHandle object) -> {
                objects.remove(object);
                unwanted.add(object);
            }
            case RoamingCall.Open _,
                    RoamingCall.CreateKey _,
                    RoamingCall.Create _,
                    RoamingCall.Find _,
                    RoamingCall.Present _ -> {}
        }
        return now;
    }

    private void changeLogin() {
        loginChanging = true;
        loginSince = now;
    }

    private void loginIs(boolean present) {
        loggedIn = present;
        loginChanging = false;
        loginSince = now;
    }

    private boolean wasLoginSteady(long since) {
        return !loginChanging && loginSince < since;
    }

    void hears(RoamingCall.Operation operation, long askedAt, Reply reply) {
        now++;
        switch (operation) {
            case RoamingCall.Open _ -> {
                if (reply instanceof Reply.Done(Result.Session(SessionHandle session))) {
                    sessions.add(session);
                }
            }
            case RoamingCall.Close(SessionHandle session) -> {
                require(reply instanceof Reply.Done, "a session was lost before it was closed", reply);
                closed.put(session, now);
            }
            case RoamingCall.Parking _ -> throw new IllegalArgumentException("not modelled: " + operation);
            case RoamingCall.LogIn(SessionHandle session) -> {
                require(reply instanceof Reply.Done || !sessions.contains(session), "the right PIN was refused", reply);
                loginIs(reply instanceof Reply.Done);
            }
            case RoamingCall.LogOut(SessionHandle session) -> {
                require(reply instanceof Reply.Done || !sessions.contains(session), "a login was lost", reply);
                loginIs(!(reply instanceof Reply.Done));
                if (reply instanceof Reply.Done) {
                    beforeLogout.forEach(object -> endedByLogout.putIfAbsent(object, now));
                }
                beforeLogout.clear();
            }
            case RoamingCall.Present _ -> {}
            case RoamingCall.CreateKey(SessionHandle session) ->
                require(
                        reply instanceof Reply.Done || !sessions.contains(session) || !wasLoginSteady(askedAt),
                        "a login was lost",
                        reply);
            case RoamingCall.Create(SessionHandle session, boolean isPrivate) ->
                created(session, isPrivate, askedAt, reply);
            case RoamingCall.Destroy(SlotId _, ObjectHandle object) -> destroyed(object, askedAt, reply);
            case RoamingCall.Find(SessionHandle session) -> {
                if (reply instanceof Reply.Found(List<ObjectHandle> found)) {
                    found(Set.copyOf(found), askedAt);
                } else {
                    require(!sessions.contains(session), "a session was lost", reply);
                }
            }
        }
    }

    private void created(SessionHandle session, boolean isPrivate, long askedAt, Reply reply) {
        if (!(reply instanceof Reply.Done(Result result))) {
            require(!sessions.contains(session), "a session was lost", reply);
            return;
        }
        for (ObjectHandle object : objectsOf(result)) {
            if (isPrivate) {
                privateObjects.add(object);
            }
            if (sessions.contains(session) && (!isPrivate || wasLoginSteady(askedAt))) {
                objects.put(object, new Owned(isPrivate, now));
            }
        }
    }

    private void destroyed(ObjectHandle object, long askedAt, Reply reply) {
        if (reply instanceof Reply.Done) {
            destroyed.put(object, now);
        } else {
            boolean mayBeGone = !sessions.contains(object.owner(SessionHandle.of(slot, 1)))
                    || privateObjects.contains(object) && !wasLoginSteady(askedAt);
            require(mayBeGone || !isHonest, "a session object was lost before it was destroyed", reply);
        }
    }

    private void found(Set<ObjectHandle> found, long askedAt) {
        boolean steady = wasLoginSteady(askedAt);
        if (isHonest) {
            foundAllKept(found, askedAt, steady);
        }
        foundNothingEnded(found, askedAt, steady);
    }

    private void foundAllKept(Set<ObjectHandle> found, long askedAt, boolean steady) {
        objects.forEach((object, owned) -> require(
                found.contains(object) || owned.since() > askedAt || owned.isPrivate() && !(steady && loggedIn),
                "an acknowledged session object was not found",
                object));
        seen.forEach((object, since) -> require(
                found.contains(object)
                        || since > askedAt
                        || loginSince > 0 && (!steady || !loggedIn || loginSince > since)
                        || unwanted.contains(object)
                        || !sessions.contains(object.owner(SessionHandle.of(slot, 1))),
                "a session object that a search had shown was lost",
                object));
        for (ObjectHandle object : found) {
            require(destroyed.getOrDefault(object, askedAt) >= askedAt, "a destroyed session object was found", object);
            if (steady && sessions.contains(object.owner(SessionHandle.of(slot, 1)))) {
                seen.putIfAbsent(object, now);
            }
        }
    }

    private void foundNothingEnded(Set<ObjectHandle> found, long askedAt, boolean steady) {
        for (ObjectHandle object : found) {
            require(
                    endedByLogout.getOrDefault(object, askedAt) >= askedAt,
                    "a private session object outlived its login",
                    object);
            require(
                    closed.getOrDefault(object.owner(SessionHandle.of(slot, 1)), askedAt) >= askedAt,
                    "an object of a closed session was found",
                    object);
            require(
                    loggedIn || !steady || !privateObjects.contains(object),
                    "a private session object was found after the logout",
                    object);
        }
    }

    static List<ObjectHandle> objectsOf(Result result) {
        return result instanceof Result.Objects(List<ObjectHandle> objects) ? objects : List.of();
    }

    private static void require(boolean holds, String otherwise, Object what) {
        Invariants.require(holds, otherwise + ": " + what);
    }
}
