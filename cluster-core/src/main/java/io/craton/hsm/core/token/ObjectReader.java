package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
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
        public Stream<ObjectHandle> candidates(AttributeType type, Octets value) {
            return Stream.empty();
        }

        @Override
        public Stream<ObjectHandle> candidates(ObjectClass objectClass, Octets publicKeyInfo) {
            return Stream.empty();
        }

        @Override
        public StoredObject withAttributes(StoredObject object, Attributes attributes) {
            throw new IllegalStateException("no object is readable");
        }
    };

    /** Empty for a private object while the token lacks its data key. The object need not be stored yet. */
    Optional<Attributes> read(StoredObject object);

    /**
     * Includes every readable object with this CKA_LABEL or CKA_ID, oldest first. It may include others. For
     * CKA_VENDOR_METADATA, the value is one of its terms, or the CKA_UNIQUE_ID.
     */
    Stream<ObjectHandle> candidates(AttributeType type, Octets value);

    /** Includes every readable object of a class with this public key, oldest first. It may include others. */
    Stream<ObjectHandle> candidates(ObjectClass objectClass, Octets publicKeyInfo);

    /** A readable object with other attributes. */
    StoredObject withAttributes(StoredObject object, Attributes attributes);
}
