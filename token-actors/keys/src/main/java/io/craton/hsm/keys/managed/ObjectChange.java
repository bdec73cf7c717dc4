package io.craton.hsm.keys.managed;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Unchanged;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.keys.token.TokenAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the steps of one change of an object, for {@link ManagedObjects#commit}. The token makes them only if the
 * object is still as it was read. Not thread-safe.
 */
public final class ObjectChange {
    /** Attributes that only inform. The change goes on without them if they are not allowed. */
    public record Note(ManagedObject object, ObjectSettings settings) {
        public KeyChange.OfOther change() {
            return new KeyChange.OfOther(
                    KeyTarget.of(object.handle()), new KeyChange.SetAttributes(settings.attributes(), true));
        }
    }

    private final ManagedObject object;
    private final List<KeyChange> steps = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();

    public ObjectChange(ManagedObject object) {
        this.object = object;
    }

    public ManagedObject object() {
        return object;
    }

    /** Comes before the other steps. See {@link ManagedObjects#unusedName}. */
    public ObjectChange require(KeyChange.RequireUnused name) {
        steps.addFirst(name);
        return this;
    }

    /** Changes the attributes, the constraints and the schedule. */
    public ObjectChange set(ObjectSettings settings) {
        List<KeyEdit> edits = new ArrayList<>(settings.edits());
        if (!object.isCurrent()) {
            // The schedule is that of the current version.
            edits.removeIf(new KeyEdit.RotationPeriod(0)::equals);
            if (KeyEdits.periodMillis(edits).isPresent()) {
                throw TokenAccess.refusal(KeyRefusal.NOT_CURRENT);
            }
        }
        steps.add(new KeyChange.SetAttributes(settings.attributes(), false));
        if (!edits.isEmpty()) {
            steps.add(new KeyChange.Edit(edits, false));
        }
        return this;
    }

    /** Leaves the other half of a pair as it is, and ends no suspension. */
    public ObjectChange setState(KeyState to, String reason) {
        steps.add(stateOfPart(to, reason));
        return this;
    }

    /** The step of {@link #setState}, for a new object. */
    public static KeyChange stateOfPart(KeyState to, String reason) {
        return new KeyChange.SetState(to, reason, 0, true, false);
    }

    public ObjectChange setArchived(boolean isArchived) {
        steps.add(new KeyChange.SetHold(KeyHold.ARCHIVE, isArchived));
        return this;
    }

    /** Must be the last step. */
    public ObjectChange destroy() {
        steps.add(new KeyChange.DestroyObject());
        return this;
    }

    /** Adds a note about this object, or about another that is related to it. */
    public ObjectChange note(Note note) {
        notes.add(note);
        return this;
    }

    public boolean isEmpty() {
        return steps.isEmpty();
    }

    boolean hasNotes() {
        return !notes.isEmpty();
    }

    KeyTarget target() {
        return KeyTarget.of(object.handle()).provided(Unchanged.since(object.key()));
    }

    /** A note about another object comes first, because this one may be destroyed. */
    KeyChange steps(Predicate<ObjectHandle> getsNote) {
        Stream<Note> others = notes.stream().filter(it -> !isOwn(it));
        Stream<Note> own = notes.stream().filter(this::isOwn);
        return new KeyChange.All(Stream.of(changes(others, getsNote), steps.stream(), changes(own, getsNote))
                .flatMap(it -> it)
                .toList());
    }

    private boolean isOwn(Note note) {
        return note.object().handle().equals(object.handle());
    }

    private static Stream<KeyChange> changes(Stream<Note> notes, Predicate<ObjectHandle> getsNote) {
        return notes.filter(it -> getsNote.test(it.object().handle())).map(Note::change);
    }
}
