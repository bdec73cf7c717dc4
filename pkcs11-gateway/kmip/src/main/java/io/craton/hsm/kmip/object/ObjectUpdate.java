package io.craton.hsm.kmip.object;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.managed.ObjectChange;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * What one operation changes about an existing object. It is prepared from a snapshot, and the token commits it as a
 * whole, and only if the snapshot is still true. Not thread-safe.
 */
public final class ObjectUpdate {
    private final KmipCall call;
    private final KmipObject object;
    private final ObjectChange change;
    private final NameClaims claims;
    private final List<KeyChange.RequireUnused> names = new ArrayList<>();
    private Runnable whenMade = () -> {};
    private Optional<Key> left = Optional.empty();

    private ObjectUpdate(KmipCall call, KmipObject object, boolean isRepeated) {
        this.call = call;
        this.object = object;
        this.change = new ObjectChange(object.stored());
        this.claims = new NameClaims(call, isRepeated || call.undoLog().isPresent());
    }

    /**
     * Changes the object of a payload. In a batch with Undo, the change only waits for the end of the batch.
     *
     * @param plan checks the object, and says what to change. After a concurrent change, it gets the object again.
     */
    public static ObjectUpdate make(KmipCall call, Ttlv payload, BiConsumer<KmipObject, ObjectUpdate> plan) {
        KmipObject first = KmipObject.of(call, payload);
        return Attempts.untilCurrent(isRepeated -> {
            ObjectUpdate update = new ObjectUpdate(call, isRepeated ? first.readAgain() : first, isRepeated);
            plan.accept(update.object, update);
            update.commit();
            return update;
        });
    }

    private void commit() {
        if (change.isEmpty()) {
            return;
        }
        names.forEach(change::require);
        if (call.undoLog().isPresent()) {
            call.undoLog().get().defer(change, names, whenMade);
        } else {
            left = new ManagedObjects(call.keys()).commit(List.of(change));
            whenMade.run();
        }
    }

    /** The object immediately before the change. */
    public KmipObject before() {
        return object;
    }

    /** The Usage Limits as the change has left them. Empty while it waits. */
    public Optional<UsageLimit> usageLimit() {
        return left.flatMap(object::usageLimitIn);
    }

    /**
     * Checks an attribute that the client gives to the object, and keeps a name unique.
     *
     * @param replaces whether the object may have the name already
     */
    public void check(Ttlv attribute, boolean replaces) {
        AttributeTable.check(attribute);
        names.addAll(claims.ofNames(List.of(attribute), replaces ? object.id() : ""));
    }

    public void attributes(Consumer<RecordedAttributes> edit) {
        change.set(object.edited(edit));
    }

    /** See {@link KmipObject#note}. */
    public void note(KmipObject about, List<Ttlv> attributes) {
        about.note(attributes).ifPresent(change::note);
    }

    public void setState(KeyState to, String reason) {
        change.setState(to, reason);
    }

    public void setArchived(boolean isArchived) {
        change.setArchived(isArchived);
    }

    public void destroy(Runnable afterwards) {
        change.destroy();
        whenMade = afterwards;
    }
}
