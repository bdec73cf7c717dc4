package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.memory.FootprintCharge;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.memory.Footprint;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The cached objects of one token. Each is charged to the application that needed it first. An application that has no
 * room displaces its own oldest objects, never those of others. Any thread may read; one at a time may change it.
 */
final class CachedObjects {
    /** An application keeps this much even without room, so that its threads do not displace each other's keys. */
    static final long KEPT_BYTES = 128 * 1024;

    /** The objects of one application. */
    private static final class Share {
        /** The oldest first. */
        final SequencedSet<ObjectHandle> handles = new LinkedHashSet<>();

        final FootprintCharge charge;
        Footprint footprint = Footprint.NONE;

        Share(FootprintCharge charge) {
            this.charge = charge;
        }
    }

    private record Entry(EdgeObject object, Share share) {}

    private final Function<OwnerId, FootprintCharge> charges;
    private final Consumer<ObjectHandle> removed;
    private final Map<ObjectHandle, Entry> entries = new ConcurrentHashMap<>();
    private final Map<OwnerId, Share> shares = new HashMap<>();

    /**
     * @param charges opens a new charge for an application
     * @param removed is told of each object that is no longer cached
     */
    CachedObjects(Function<OwnerId, FootprintCharge> charges, Consumer<ObjectHandle> removed) {
        this.charges = charges;
        this.removed = removed;
    }

    @Nullable
    EdgeObject get(ObjectHandle handle) {
        Entry entry = entries.get(handle);
        return entry == null ? null : entry.object();
    }

    Collection<EdgeObject> all() {
        return entries.values().stream().map(Entry::object).toList();
    }

    /** Closes the objects that the new one replaces or displaces. */
    void put(OwnerId owner, ObjectHandle handle, EdgeObject object) {
        remove(handle);
        Share share = shares.computeIfAbsent(owner, _ -> new Share(charges.apply(owner)));
        Footprint added = object.footprint();
        boolean mayDisplace = true;
        while (mayDisplace && !share.charge.tryResize(share.footprint.plus(added))) {
            mayDisplace = displaceOldest(owner);
        }
        share.handles.add(handle);
        share.footprint = share.footprint.plus(added);
        share.charge.resize(share.footprint);
        entries.put(handle, new Entry(object, share));
    }

    /** Closes the application's oldest object. Returns false if it has no more than it may always keep. */
    boolean displaceOldest(OwnerId owner) {
        Share share = shares.get(owner);
        if (share == null || share.footprint.heapBytes() <= KEPT_BYTES) {
            return false;
        }
        remove(share.handles.getFirst());
        return true;
    }

    /** Closes the object, if it is cached. */
    void remove(ObjectHandle handle) {
        Entry entry = entries.remove(handle);
        if (entry != null) {
            Share share = entry.share();
            share.handles.remove(handle);
            share.footprint = share.footprint.minus(entry.object().footprint());
            share.charge.resize(share.footprint);
            entry.object().close();
            removed.accept(handle);
        }
    }

    /** Closes all objects. */
    void clear() {
        List.copyOf(entries.keySet()).forEach(this::remove);
        shares.clear();
    }
}
