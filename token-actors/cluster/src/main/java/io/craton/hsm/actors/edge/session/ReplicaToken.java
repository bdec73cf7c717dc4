package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.key.rules.TokenKeys;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The objects of one token that {@link ReplicaObjects} may show, read on demand. Thread-safe. */
public final class ReplicaToken implements AutoCloseable {
    /** Objects in use stay loaded up to this size, which is about 200 public keys. */
    private static final long LOADED_BYTES = 1 << 20;

    private final TokenJournal.Pinned pinned;
    private final TokenState state;
    private final TokenKeys keys;
    private final Sealer sealer;

    /** The least recently used first. Guarded by this, like the fields below. */
    private final SequencedMap<ObjectHandle, EdgeObject> loaded = new LinkedHashMap<>();

    private long loadedBytes;
    private boolean isClosed;

    ReplicaToken(TokenJournal.Pinned pinned, Sealer sealer) {
        this.pinned = pinned;
        this.state = pinned.state();
        this.keys = new TokenKeys(state, new PublicIndex(state));
        this.sealer = sealer;
    }

    /** The terms of public objects need no key. */
    private record PublicIndex(TokenState state) implements ObjectReader {
        @Override
        public Optional<Attributes> read(StoredObject object) {
            return Optional.of(object)
                    .filter(it -> !it.isPrivate())
                    .map(it -> AttributesCodec.decode(it.attributes().toByteArray()));
        }

        @Override
        public Stream<ObjectHandle> candidates(List<Long> terms, ObjectHandle after) {
            return state.catalog().having(terms, after);
        }

        @Override
        public StoredObject withAttributes(StoredObject object, Attributes attributes) {
            return NONE.withAttributes(object, attributes);
        }
    }

    /** An object whose key may be used. It is closed when others displace it. */
    synchronized Optional<EdgeObject> load(ObjectHandle handle) {
        if (isClosed) {
            return Optional.empty();
        }
        Optional<EdgeObject> found = Optional.ofNullable(loaded.get(handle)).or(() -> read(handle));
        if (found.isPresent() && loaded.putLast(handle, found.get()) == null) {
            loadedBytes += found.get().footprint().heapBytes();
        }
        while (loadedBytes > LOADED_BYTES) {
            EdgeObject oldest = loaded.pollFirstEntry().getValue();
            loadedBytes -= oldest.footprint().heapBytes();
            oldest.close();
        }
        return found;
    }

    /** The attributes of those holders of an object that may be shown. */
    public List<Attributes> holders(EdgeObject object) {
        return object.holders().stream()
                .flatMap(key -> read(key).stream())
                .map(EdgeObject::attributes)
                .toList();
    }

    /**
     * The first {@linkplain FoundObjects positions} after {@code after} of objects that match. Returns {@code
     * NO_MAJORITY} if they are not found in time.
     */
    public Outcome<List<ObjectHandle>> find(
            Call call, Attributes wanted, ObjectHandle after, int limit, Predicate<EdgeObject> matches) {
        List<ObjectHandle> found = new ArrayList<>();
        ObjectHandle last = FoundObjects.handleAt(after);
        boolean isAmongOthers = !last.equals(after);
        for (boolean others : isAmongOthers ? List.of(true) : List.of(false, true)) {
            Iterator<ObjectHandle> rest = keys.candidates(
                            wanted, others == isAmongOthers ? last : FoundObjects.START, others)
                    .iterator();
            while (found.size() < limit && rest.hasNext()) {
                if (System.nanoTime() - call.deadlineNanos() > 0) {
                    return Outcome.refused(Fault.NO_MAJORITY);
                }
                ObjectHandle handle = rest.next();
                if (keys.isOfOtherVersion(handle) == others
                        && read(handle).filter(matches).isPresent()) {
                    found.add(others ? FoundObjects.ofOtherVersion(handle) : handle);
                }
            }
        }
        return Outcome.done(found);
    }

    private Optional<EdgeObject> read(ObjectHandle handle) {
        return state.object(handle)
                .filter(stored -> !stored.isPrivate() && state.identity().isPresent())
                .map(this::opened)
                .filter(object -> !object.needsMajority());
    }

    private EdgeObject opened(StoredObject stored) {
        Attributes own = AttributesCodec.decode(stored.attributes().toByteArray());
        return new EdgeObject(
                state.slot(),
                stored.uid(),
                keys.effective(new Key.Part(stored.handle(), own)),
                keys.constraintsOf(stored.handle()),
                state.lifecycles().states().of(stored.handle()).constraints().protectFromDeletion(),
                Optional.of(state.lifecycles().limitHolderOf(stored.handle())),
                keys.holdersOf(stored.handle()),
                stored.material(),
                sealer);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        loaded.values().forEach(EdgeObject::close);
        pinned.close();
    }
}
