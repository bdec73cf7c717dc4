package io.craton.hsm.core.session;

import io.craton.hsm.core.memory.Footprint;
import io.craton.hsm.core.token.StoredObject;
import java.util.Optional;

/**
 * The size of a session's objects.
 *
 * @param storedBytes their size in a snapshot
 */
record SessionSize(long storedBytes, Footprint footprint) {
    private static final SessionSize EMPTY = new SessionSize(0, Footprint.NONE);

    static SessionSize of(SessionState state) {
        SessionSize size = EMPTY;
        for (StoredObject object : state.objects().values()) {
            size = size.plus(object);
        }
        return size;
    }

    /** The size after one object was created, changed or destroyed. */
    SessionSize replacing(Optional<StoredObject> before, Optional<StoredObject> after) {
        SessionSize without = before.map(this::minus).orElse(this);
        return after.map(without::plus).orElse(without);
    }

    private SessionSize plus(StoredObject object) {
        return new SessionSize(storedBytes + object.bytes(), footprint.plus(Footprint.of(object)));
    }

    private SessionSize minus(StoredObject object) {
        return new SessionSize(storedBytes - object.bytes(), footprint.minus(Footprint.of(object)));
    }
}
