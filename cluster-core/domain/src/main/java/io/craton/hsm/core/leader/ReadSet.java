package io.craton.hsm.core.leader;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.ObjectCatalog;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.key.rules.TokenKeys;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.SearchDigests;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenState;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What one search or lookup has read: the search terms that it asked the index for, and the keys that it came across. A
 * change can alter the answer only if it concerns one of these keys, or an object with one of these terms. An answer that
 * does not come from the index depends on every object. Not thread-safe.
 */
public final class ReadSet {
    /** An answer for which the index has named more objects is not cached; see {@link OutdatedKeys}. */
    static final int MAX_CACHED_CANDIDATES = 32;

    private final TokenKeys keys;
    private final boolean isIndexed;
    private final Set<Long> terms = new HashSet<>();
    private final Set<ObjectHandle> objects = new HashSet<>();
    private int candidates;

    private ReadSet(TokenKeys keys, boolean isIndexed) {
        this.keys = keys;
        this.isIndexed = isIndexed;
    }

    /** For a search for the objects with these attributes. */
    public static ReadSet of(TokenKeys keys, Attributes wanted) {
        return new ReadSet(keys, !SearchDigests.choices(wanted).isEmpty());
    }

    public static ReadSet of(TokenKeys keys, KeyQuestion question) {
        ReadSet readSet = new ReadSet(
                keys,
                question instanceof KeyQuestion.Find
                        || (question instanceof KeyQuestion.Search it
                                && !it.term().isEmpty()));
        if (question instanceof KeyQuestion.Find(KeySelector.WithHandle(ObjectHandle handle))) {
            readSet.objects.add(handle);
        }
        return readSet;
    }

    /** The keys that the answer must be computed from. What an indexed answer reads from them is recorded. */
    public TokenKeys keys() {
        return isIndexed ? new TokenKeys(keys.state(), new Recorder()) : keys;
    }

    /**
     * The numbers that stand for an object in this state: its terms, its handle and its key. If two of them happen to be
     * equal, {@link #overlaps} only errs on the safe side.
     */
    public static Stream<Long> marksOf(ObjectHandle object, TokenState state) {
        return Stream.concat(
                Stream.of(object.value(), keyOf(object, state).value()),
                state.outline(object).stream().flatMap(it -> ObjectCatalog.decode(it.terms()).stream()));
    }

    /**
     * Whether the answer may show a change.
     *
     * @param changed the {@linkplain #marksOf marks} of the changed objects, before and after the change
     */
    public boolean overlaps(Collection<Long> changed) {
        return !changed.isEmpty() && (!isIndexed || !Collections.disjoint(marks(), changed));
    }

    /** The marks of which every later change of the answer has one. Empty if the answer must not be cached. */
    public List<Long> marksForCache() {
        return isIndexed && candidates <= MAX_CACHED_CANDIDATES ? List.copyOf(marks()) : List.of();
    }

    /** An object leaves its key only by a change that has the mark of that key, so its own handle is not needed. */
    private Set<Long> marks() {
        Set<Long> marks = new HashSet<>(terms);
        objects.forEach(object -> marks.add(keyOf(object, keys.state()).value()));
        return marks;
    }

    /** The handle that all parts and versions of the object's key have in common. */
    private static ObjectHandle keyOf(ObjectHandle object, TokenState state) {
        ObjectHandle main =
                state.lifecycles().parts().of(object).map(PartRecord::main).orElse(object);
        return state.lifecycles().versions().of(main).map(VersionRecord::series).orElse(main);
    }

    private final class Recorder implements ObjectReader {
        /** A copy follows the state of its original. */
        @Override
        public Optional<Attributes> read(StoredObject object) {
            Optional<Attributes> attributes = keys.reader().read(object);
            objects.add(object.handle());
            keys.originalOf(object.handle()).ifPresent(objects::add);
            return attributes;
        }

        @Override
        public Stream<ObjectHandle> candidates(List<Long> wanted, ObjectHandle after) {
            terms.addAll(keys.reader().storedForms(wanted));
            return keys.reader().candidates(wanted, after).peek(object -> {
                objects.add(object);
                candidates++;
            });
        }

        @Override
        public List<Long> storedForms(List<Long> wanted) {
            return keys.reader().storedForms(wanted);
        }

        @Override
        public Optional<Octets> fingerprint(StoredObject object) {
            return keys.reader().fingerprint(object);
        }

        @Override
        public StoredObject withAttributes(StoredObject object, Attributes attributes) {
            return keys.reader().withAttributes(object, attributes);
        }
    }
}
