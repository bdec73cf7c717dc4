package io.craton.hsm.kmip;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.managed.ObjectChange;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.kmip.ttlv.ResultReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The changes of a batch with the option Undo. New objects are destroyed again after a failure. Changes of existing
 * objects cannot be taken back, so they wait here, and are made together at the end. Not thread-safe.
 */
public final class UndoLog {
    private record Waiting(ObjectChange change, List<KeyChange.RequireUnused> names, Runnable whenMade) {}

    private final List<TokenObject> created = new ArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>();

    public void created(List<Key.Part> objects) {
        objects.forEach(it -> created.add(TokenObject.of(it)));
    }

    /**
     * Each change is prepared from the state before the batch, so it must not depend on another one.
     *
     * @param names that the change gives to its object
     */
    public void defer(ObjectChange change, List<KeyChange.RequireUnused> names, Runnable whenMade) {
        for (Waiting earlier : waiting) {
            if (earlier.change.object().handle().equals(change.object().handle())) {
                throw ResultReason.FEATURE_NOT_SUPPORTED.because("A batch with Undo can change an object only once.");
            }
            if (!Collections.disjoint(
                    earlier.names.stream().map(KeyChange.RequireUnused::name).toList(),
                    names.stream().map(KeyChange.RequireUnused::name).toList())) {
                throw ResultReason.NON_UNIQUE_NAME_ATTRIBUTE.because("The batch gives this name to two objects.");
            }
        }
        waiting.add(new Waiting(change, names, whenMade));
    }

    public void dropWaiting() {
        waiting.clear();
    }

    /** Makes all waiting changes or none. */
    public void commit(KeyService keys) {
        if (!waiting.isEmpty()) {
            new ManagedObjects(keys)
                    .commit(waiting.stream().map(Waiting::change).toList());
            waiting.forEach(it -> it.whenMade.run());
        }
    }

    public boolean hasCreated() {
        return !created.isEmpty();
    }

    /** Destroys all new objects or none. */
    public void destroyCreated(KeyService keys) {
        keys.destroyObjects(created);
    }
}
