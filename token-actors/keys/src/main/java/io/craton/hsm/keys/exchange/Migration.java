package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** The progress of a migration from another token. It admits only the batches declared at its start. Thread-safe. */
public final class Migration {
    private final Set<Octets> batches;
    private int objectsLeft;

    /** The objects of the token that already stand for an object of the source. None may stand for two. */
    private final Set<ObjectHandle> matched = new HashSet<>();

    /** @param batches their SHA-256 digests */
    public Migration(Collection<Octets> batches, int objects) {
        this.batches = new HashSet<>(batches);
        this.objectsLeft = objects;
    }

    /** Each announced batch is admitted once. */
    public synchronized boolean admit(Octets digest, int objects) {
        if (objects > objectsLeft || !batches.remove(digest)) {
            return false;
        }
        objectsLeft -= objects;
        return true;
    }

    /** Returns false if the object was matched before. */
    public synchronized boolean match(ObjectHandle object) {
        return matched.add(object);
    }
}
