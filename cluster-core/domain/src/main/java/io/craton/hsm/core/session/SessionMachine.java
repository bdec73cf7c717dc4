package io.craton.hsm.core.session;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.RecordedResult;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.pcollections.PSortedMap;

/** The state machine of a session: it decides commands and applies events. A pure function. */
public final class SessionMachine {
    private SessionMachine() {}

    public static Decision<SessionEvent> decide(SessionState state, SessionCommand command) {
        return decide(state, command, _ -> false);
    }

    /** @param isNew tells whether a request is known not to have been executed, however low its number is */
    static Decision<SessionEvent> decide(SessionState state, SessionCommand command, LongPredicate isNew) {
        if (state.ended()) {
            return Decision.refused(Fault.SESSION_HANDLE_INVALID);
        }
        if (command instanceof SessionCommand.Requested requested) {
            SessionRequest request = requested.request();
            RecordedResult earlier = state.results().get(request.sequence());
            if (earlier != null) {
                return earlier.again(request.content());
            }
            if (state.hasForgotten(request.sequence()) && !isNew.test(request.sequence())) {
                return Decision.refused(Fault.DEVICE_ERROR);
            }
        }
        return switch (command) {
            case SessionCommand.TakeOver(String node) ->
                Decision.accepted(new SessionEvent.TakenOver(node), Result.NOTHING);
            case SessionCommand.FindResult _ -> Decision.unchanged();
            case SessionCommand.CreateObjects it -> create(state, it);
            case SessionCommand.ChangeObject(SessionRequest request, StoredObject object) ->
                state.object(object.handle()).isPresent()
                        ? Decision.accepted(new SessionEvent.ObjectChanged(request, object), Result.NOTHING)
                        : Decision.refused(Fault.OBJECT_HANDLE_INVALID);
            case SessionCommand.DestroyObject(SessionRequest request, ObjectHandle object) ->
                state.object(object).isPresent()
                        ? Decision.accepted(new SessionEvent.ObjectDestroyed(request, object), Result.NOTHING)
                        : Decision.refused(Fault.OBJECT_HANDLE_INVALID);
            case SessionCommand.DestroyPrivateObjects() ->
                state.objects().values().stream().anyMatch(StoredObject::isPrivate)
                        ? Decision.accepted(new SessionEvent.PrivateObjectsDestroyed(), Result.NOTHING)
                        : Decision.unchanged();
            case SessionCommand.End() -> Decision.accepted(new SessionEvent.Ended(), Result.NOTHING);
        };
    }

    private static Decision<SessionEvent> create(SessionState state, SessionCommand.CreateObjects it) {
        if (it.objects().size() > TokenLimits.MAX_OBJECTS_AT_ONCE) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        if (state.objects().size() + it.objects().size() > SessionLimits.MAX_OBJECTS
                || state.objectCounter() + it.objects().size() > lastCounter(state)) {
            return Decision.refused(Fault.DEVICE_MEMORY);
        }
        List<StoredObject> stored = new ArrayList<>(it.objects().size());
        long counter = state.objectCounter();
        for (NewObject object : it.objects()) {
            stored.add(object.withHandle(ObjectHandle.ofSession(state.handle(), ++counter)));
        }
        return Decision.accepted(new SessionEvent.ObjectsCreated(it.request(), List.copyOf(stored)), handlesOf(stored));
    }

    /** Nodes that do not know receipts do not know wide handles either. */
    private static long lastCounter(SessionState state) {
        return state.receipts().isPresent() ? ObjectHandle.LAST_SESSION_OBJECT : SessionLimits.MAX_OBJECTS_EVER;
    }

    /** The state after {@code event}. Never fails. */
    public static SessionState evolve(SessionState state, SessionEvent event) {
        return switch (event) {
            case SessionEvent.TakenOver(String node) -> state.hostedBy(node);
            case SessionEvent.ObjectsCreated(SessionRequest request, List<StoredObject> created) ->
                created(state, created).withResult(request, handlesOf(created));
            case SessionEvent.ObjectChanged(SessionRequest request, StoredObject object) ->
                state.with(state.objects().plus(object.handle(), object), state.objectCounter())
                        .withResult(request, Result.NOTHING);
            case SessionEvent.ObjectDestroyed(SessionRequest request, ObjectHandle object) ->
                state.with(state.objects().minus(object), state.objectCounter()).withResult(request, Result.NOTHING);
            case SessionEvent.PrivateObjectsDestroyed() -> withoutPrivateObjects(state);
            case SessionEvent.Ended() -> state.over();
            case SessionEvent.Resealed(List<StoredObject> objects) ->
                state.with(withAll(state.objects(), objects), state.objectCounter());
            case SessionEvent.ChangesMerged it ->
                it.host()
                        .map(state::hostedBy)
                        .orElse(state)
                        .with(withAll(state.objects().minusAll(it.removed()), it.stored()), it.objectCounter())
                        .withResults(state.results().plusAll(it.results()))
                        .with(it.receipts());
        };
    }

    /** The event that turns {@code before} into {@code after}, a later state of a session that has used receipts. */
    static SessionEvent merged(SessionState before, SessionState after) {
        return new SessionEvent.ChangesMerged(
                after.host(),
                after.objectCounter(),
                after.objects().values().stream()
                        .filter(object -> before.objects().get(object.handle()) != object)
                        .toList(),
                before.objects().keySet().stream()
                        .filter(object -> !after.objects().containsKey(object))
                        .toList(),
                after.results()
                        .minusAll(after.results().entrySet().stream()
                                .filter(result -> result.getValue()
                                        .equals(before.results().get(result.getKey())))
                                .map(Map.Entry::getKey)
                                .toList()),
                after.receipts().orElseThrow());
    }

    /**
     * The state after the event in a receipt. Earlier receipts may be missing. The takeover has already skipped the
     * numbers of its objects.
     */
    static SessionState restore(SessionState state, long version, SessionEvent event) {
        ReceiptState receipts = state.receipts().orElseThrow();
        SessionState after = evolve(state, event);
        PSortedMap<ObjectHandle, StoredObject> objects = after.objects();
        for (StoredObject object : stored(event)) {
            if (object.isPrivate() && version <= receipts.loggedOutAt()) {
                objects = objects.minus(object.handle());
            }
        }
        SessionState restored =
                objects.size() > SessionLimits.MAX_OBJECTS ? state : after.with(objects, state.objectCounter());
        return restored.with(receipts.restored(version));
    }

    /** The request that caused the event, if it was a single one. */
    static Optional<SessionRequest> requestOf(SessionEvent event) {
        return switch (event) {
            case SessionEvent.ObjectsCreated it -> Optional.of(it.request());
            case SessionEvent.ObjectChanged it -> Optional.of(it.request());
            case SessionEvent.ObjectDestroyed it -> Optional.of(it.request());
            case SessionEvent.TakenOver _,
                    SessionEvent.PrivateObjectsDestroyed _,
                    SessionEvent.Ended _,
                    SessionEvent.Resealed _,
                    SessionEvent.ChangesMerged _ -> Optional.empty();
        };
    }

    /** The objects that the event contains. */
    static List<StoredObject> stored(SessionEvent event) {
        return switch (event) {
            case SessionEvent.ObjectsCreated it -> it.objects();
            case SessionEvent.ObjectChanged it -> List.of(it.object());
            case SessionEvent.Resealed it -> it.objects();
            case SessionEvent.ChangesMerged it -> it.stored();
            case SessionEvent.TakenOver _,
                    SessionEvent.ObjectDestroyed _,
                    SessionEvent.PrivateObjectsDestroyed _,
                    SessionEvent.Ended _ -> List.of();
        };
    }

    /** The objects that the event concerns, as they are before and after it. */
    static List<StoredObject> touched(SessionState before, SessionEvent event) {
        return switch (event) {
            case SessionEvent.TakenOver _, SessionEvent.ObjectsCreated _, SessionEvent.Resealed _ -> stored(event);
            case SessionEvent.ObjectChanged(SessionRequest _, StoredObject object) ->
                List.of(before.object(object.handle()).orElse(object), object);
            case SessionEvent.ObjectDestroyed it ->
                before.object(it.object()).map(List::of).orElse(List.of());
            case SessionEvent.PrivateObjectsDestroyed _ ->
                before.objects().values().stream()
                        .filter(StoredObject::isPrivate)
                        .toList();
            case SessionEvent.Ended _, SessionEvent.ChangesMerged _ ->
                List.copyOf(before.objects().values());
        };
    }

    private static SessionState created(SessionState state, List<StoredObject> created) {
        return state.with(withAll(state.objects(), created), state.objectCounter() + created.size());
    }

    private static PSortedMap<ObjectHandle, StoredObject> withAll(
            PSortedMap<ObjectHandle, StoredObject> objects, List<StoredObject> more) {
        PSortedMap<ObjectHandle, StoredObject> all = objects;
        for (StoredObject object : more) {
            all = all.plus(object.handle(), object);
        }
        return all;
    }

    private static SessionState withoutPrivateObjects(SessionState state) {
        PSortedMap<ObjectHandle, StoredObject> objects = state.objects();
        for (Map.Entry<ObjectHandle, StoredObject> entry : state.objects().entrySet()) {
            if (entry.getValue().isPrivate()) {
                objects = objects.minus(entry.getKey());
            }
        }
        return state.with(objects, state.objectCounter());
    }

    private static Result.Objects handlesOf(List<StoredObject> objects) {
        return new Result.Objects(objects.stream().map(StoredObject::handle).toList());
    }
}
