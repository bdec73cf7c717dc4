package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.session.SessionEvent;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks all invariants at every step that could violate one. Unlike a node, it sees the whole cluster at once. */
final class Invariants {
    private final Map<Long, Integer> leaders = new HashMap<>();
    private final List<LogEntry> committed = new ArrayList<>();
    private final Map<Journalled, List<Long>> writers = new HashMap<>();
    private final Map<SessionHandle, Long> sessionEvents = new HashMap<>();
    private final Set<RequestInSession> sessionRequests = new HashSet<>();
    private final Map<SlotId, Long> events = new HashMap<>();
    private final Map<RequestId, Map<Object, Long>> effects = new HashMap<>();
    private final Set<RequestId> concluded = new HashSet<>();
    private final Map<RequestId, Integer> counted = new HashMap<>();
    private final Map<Integer, Set<RequestId>> wrongPins = new HashMap<>();
    private int pinWindow;
    private final Set<SessionHandle> sessions = new HashSet<>();
    private final Set<ObjectHandle> objects = new HashSet<>();
    private final Map<Object, Long> acknowledged = new HashMap<>();
    private final Map<Object, Long> shown = new HashMap<>();
    private final Map<Octets, Set<Long>> encryptions = new HashMap<>();
    private final Map<Octets, Long> highestEncryptions = new HashMap<>();
    private final Map<Octets, Long> sharedEncryptions = new HashMap<>();
    private final Set<ApplicationId> ended = new HashSet<>();
    private final Set<ObjectInSlot> removed = new HashSet<>();
    private final Map<ObjectInSlot, RequestId> creators = new HashMap<>();
    private final Tally tally = new Tally();
    private final LifecycleInvariants lifecycle = new LifecycleInvariants(tally);

    /** @param session empty for the token itself */
    private record Journalled(SlotId slot, Optional<SessionHandle> session) {}

    private record ObjectInSlot(SlotId slot, ObjectHandle object) {}

    private record RequestInSession(SessionHandle session, long sequence) {}

    Tally tally() {
        return tally;
    }

    LifecycleInvariants lifecycle() {
        return lifecycle;
    }

    void leads(int node, long term) {
        Integer earlier = leaders.putIfAbsent(term, node);
        require(earlier == null || earlier == node, "two leaders in term " + term);
        tally.elections++;
    }

    /** A node applied the entry at {@code index}. */
    void applied(int index, LogEntry entry, boolean accepted) {
        if (index < committed.size()) {
            require(committed.get(index) == entry, "committed entry " + index + " was replaced by another");
            return;
        }
        committed.add(entry);
        if (accepted) {
            LogEntry.Write write = entry.write().orElseThrow();
            List<Long> earlier =
                    writers.computeIfAbsent(new Journalled(write.slot(), write.session()), _ -> new ArrayList<>());
            if (earlier.isEmpty() || earlier.getLast() != write.writer()) {
                require(!earlier.contains(write.writer()), "a copy wrote again after its successor had written");
                earlier.add(write.writer());
            }
        } else if (entry.write().isPresent()) {
            tally.fenced++;
        }
    }

    /** A node applied event {@code number}; {@code before} is its previous state. */
    void event(long number, TokenEvent event, TokenHistory before) {
        SlotId slot = before.state().slot();
        if (number <= events.getOrDefault(slot, 0L)) {
            return;
        }
        events.put(slot, number);
        TokenHistory after = before.after(event);
        TokenHistory.requestOf(event).ifPresent(request -> {
            Map<Object, Long> taken = effects.computeIfAbsent(request, _ -> new HashMap<>());
            before.taken(event, after.state()).forEach(it -> taken.put(it, after.epoch(it)));
            takesEffectOnce(request, event);
        });
        if (event instanceof TokenEvent.KeyEvent it) {
            lifecycle.committed(it, after);
        }
        neverAgain(event);
        pins(event, before.state(), after.state());
    }

    /** A node applied event {@code number} of a session. */
    void event(SessionHandle session, long number, SessionEvent event) {
        if (number <= sessionEvents.getOrDefault(session, 0L)) {
            return;
        }
        sessionEvents.put(session, number);
        switch (event) {
            case SessionEvent.ObjectsCreated it ->
                takesEffectOnce(session, it.request().sequence());
            case SessionEvent.ObjectChanged it ->
                takesEffectOnce(session, it.request().sequence());
            case SessionEvent.ObjectDestroyed it ->
                takesEffectOnce(session, it.request().sequence());
            case SessionEvent.ChangesMerged it -> merged(session, it);
            case SessionEvent.TakenOver _,
                    SessionEvent.PrivateObjectsDestroyed _,
                    SessionEvent.Ended _,
                    SessionEvent.Resealed _ -> {}
        }
    }

    private void merged(SessionHandle session, SessionEvent.ChangesMerged it) {
        it.results().keySet().forEach(sequence -> takesEffectOnce(session, sequence));
        it.removed().forEach(object -> removed.add(new ObjectInSlot(session.slot(), object)));
        it.stored()
                .forEach(object -> require(
                        !removed.contains(new ObjectInSlot(session.slot(), object.handle())),
                        "a session object came back after its removal was committed"));
    }

    /** A node answers a call with the handle of a new session object. */
    void handedOut(RoamingCall call, ObjectHandle object) {
        RequestId request = call.cause().request();
        RequestId first = creators.putIfAbsent(new ObjectInSlot(call.slot(), object), request);
        require(first == null || first.equals(request), "a session object's handle was handed out twice");
    }

    private void takesEffectOnce(SessionHandle session, long sequence) {
        require(sessionRequests.add(new RequestInSession(session, sequence)), "one request took effect twice");
    }

    /**
     * The token forgets the application's results. Retries still in flight may take effect again, but no client sees
     * their results.
     */
    void ended(ApplicationId application) {
        ended.add(application);
    }

    private void takesEffectOnce(RequestId request, TokenEvent event) {
        boolean isFirst = event instanceof TokenEvent.PinTryCounted
                ? counted.putIfAbsent(request, pinWindow) == null
                : concluded.add(request);
        require(isFirst || ended.contains(request.application()), "one request took effect twice");
    }

    private void neverAgain(TokenEvent event) {
        if (event instanceof TokenEvent.SessionOpened opened) {
            require(sessions.add(opened.session()), "a session handle was handed out twice");
        }
        if (event instanceof TokenEvent.ObjectsCreated created) {
            created.objects()
                    .forEach(object -> require(objects.add(object.handle()), "an object handle was handed out twice"));
        }
    }

    private void pins(TokenEvent event, TokenState before, TokenState after) {
        boolean clears = event instanceof TokenEvent.LoggedIn
                || event instanceof TokenEvent.PinProved
                || event instanceof TokenEvent.PinSet;
        require(clears || tries(after) >= tries(before), "PIN tries were rolled back");
        require(tries(after) <= TokenLimits.MAX_PIN_TRIES, "more PIN tries than the limit");
        if (clears) {
            pinWindow++;
        }
    }

    private static int tries(TokenState state) {
        return state.identity()
                .flatMap(TokenState.Identity::userPin)
                .map(pin -> pin.tries())
                .orElse(0);
    }

    /** A leader checked a PIN. */
    void pinChecked(RequestId request, boolean right) {
        Integer window = counted.get(request);
        require(window != null, "a PIN was looked at before its try was on record");
        if (!right && window != null) {
            Set<RequestId> wrong = wrongPins.computeIfAbsent(window, _ -> new HashSet<>());
            wrong.add(request);
            require(wrong.size() <= TokenLimits.MAX_PIN_TRIES, "more wrong PINs were looked at than the limit");
            tally.wrongPins++;
        }
    }

    /** A leader tells a client that its change is done. */
    void acknowledged(RequestId request, boolean changed) {
        if (!changed) {
            return;
        }
        require(concluded.contains(request), "a change was acknowledged that is not committed");
        tally.changes++;
        effects.getOrDefault(request, Map.of()).forEach((taken, epoch) -> {
            acknowledged.merge(taken, epoch, Math::max);
            tally.revocations++;
        });
    }

    /** A leader's answer reveals a change of a key or login. From now on, the earlier version must not be used. */
    void shown(Object what, long epoch) {
        shown.merge(what, epoch, Math::max);
    }

    /** A node returns a signature. */
    void signed(KeyEntry entry) {
        tally.signatures++;
        lifecycle.signed(entry);
        ObjectHandle key = entry.key().handle();
        require(
                entry.keyEpoch() >= acknowledged.getOrDefault(key, 0L),
                "a signature left after the key's destruction or change was acknowledged");
        require(
                entry.keyEpoch() >= shown.getOrDefault(key, 0L),
                "a signature left after a leader had shown the key's destruction or change");
        if (entry.key().isPrivate()) {
            ApplicationId application = entry.application();
            require(
                    entry.loginEpoch() >= acknowledged.getOrDefault(application, 0L),
                    "a private key was used after the logout was acknowledged");
            require(
                    entry.loginEpoch() >= shown.getOrDefault(application, 0L),
                    "a private key was used after a leader had shown the logout");
        }
    }

    /** A node performs what it believes is AES-GCM encryption {@code number} (0-based). */
    void encrypted(Octets key, long number) {
        tally.encryptions++;
        highestEncryptions.merge(key, number + 1, Math::max);
        require(
                encryptions.computeIfAbsent(key, _ -> new HashSet<>()).add(number),
                "two encryptions under one key counted as one");
        requireWithinLimit(key);
    }

    void encryptedFromSharedBlock(Octets key) {
        tally.encryptions++;
        sharedEncryptions.merge(key, 1L, Long::sum);
        requireWithinLimit(key);
    }

    /** Other nodes may have used all lower numbers, so the highest one counts. */
    private void requireWithinLimit(Octets key) {
        require(
                highestEncryptions.getOrDefault(key, 0L) + sharedEncryptions.getOrDefault(key, 0L) <= World.ENCRYPTIONS,
                "a key encrypted more often than it may");
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new InvariantBroken(otherwise);
        }
    }
}
