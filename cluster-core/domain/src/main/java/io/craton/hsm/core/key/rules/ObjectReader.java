package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets the state machine read the attributes of objects, which are encoded and may be sealed. Only the token's leader
 * has the keys for that, and the events that it decides apply without them.
 */
public interface ObjectReader {
    /** Reads nothing, so no parts are recorded and no key is rotated. */
    ObjectReader NONE = new ObjectReader() {
        @Override
        public Optional<Attributes> read(StoredObject object) {
            return Optional.empty();
        }

        @Override
        public Stream<ObjectHandle> candidates(List<Long> terms, ObjectHandle after) {
            return Stream.empty();
        }

        @Override
        public StoredObject withAttributes(StoredObject object, Attributes attributes) {
            throw new IllegalStateException("no object is readable");
        }
    };

    /** Empty for a private object while the token lacks its data key. The object need not be stored yet. */
    Optional<Attributes> read(StoredObject object);

    /** Includes every readable object after a handle that has one of these search terms, oldest first. */
    Stream<ObjectHandle> candidates(List<Long> terms, ObjectHandle after);

    /** The reader whose {@link #candidates} are those of another state, such as one between the steps of a command. */
    default ObjectReader in(TokenState other) {
        return this;
    }

    /** Empty if this reader keeps nothing between lists. */
    default Optional<NameCache> names() {
        return Optional.empty();
    }

    /** The search terms as {@link StoredObject#terms} has them, for public and for private objects. */
    default List<Long> storedForms(List<Long> terms) {
        return terms;
    }

    /** Equal for secret keys with equal values. Empty for other objects, and if the value cannot be read. */
    default Optional<Octets> fingerprint(StoredObject object) {
        return Optional.empty();
    }

    /** A new object with the terms by which {@link #candidates} finds it. */
    default StoredObject indexed(StoredObject object) {
        return object;
    }

    /** A readable object with other attributes. */
    StoredObject withAttributes(StoredObject object, Attributes attributes);
}
