package io.craton.hsm.core.rotation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The objects of one version of a key.
 *
 * @param companions the public keys and certificates of a private key
 */
public record KeyParts(Part key, List<Part> companions) {

    /** A token object with its attributes. */
    public record Part(ObjectHandle handle, Attributes attributes) {
        public boolean is(ObjectClass objectClass) {
            return attributes.objectClass().equals(Optional.of(objectClass));
        }

        public Octets bytes(AttributeType type) {
            return attributes.bytes(type).orElse(Octets.EMPTY);
        }

        public Octets label() {
            return bytes(AttributeType.LABEL);
        }

        /** Whether this is a public key or certificate of the private key. One that states no public key belongs by its ID. */
        public boolean belongsTo(Part key) {
            if (!key.is(ObjectClass.PRIVATE_KEY) || !(is(ObjectClass.PUBLIC_KEY) || is(ObjectClass.CERTIFICATE))) {
                return false;
            }
            Octets publicKey = bytes(AttributeType.PUBLIC_KEY_INFO);
            return publicKey.isEmpty()
                    ? bytes(AttributeType.ID).equals(key.bytes(AttributeType.ID))
                    : publicKey.equals(key.bytes(AttributeType.PUBLIC_KEY_INFO));
        }

        Part labelled(Octets label, int version) {
            Attributes.Builder changed = attributes.toBuilder().put(AttributeType.LABEL, label);
            if (!is(ObjectClass.CERTIFICATE)) {
                changed.put(AttributeType.VENDOR_KEY_VERSION, version);
            }
            return new Part(handle, changed.build());
        }
    }

    /** Finds the readable objects of a token. */
    @FunctionalInterface
    public interface Search {
        /** @param type CKA_LABEL or CKA_ID */
        Stream<Part> having(AttributeType type, Octets value);

        /** The objects that have the ID or the label of this one, which is how programs relate them. */
        default Stream<Part> near(Part object) {
            return Stream.of(AttributeType.ID, AttributeType.LABEL)
                    .filter(type -> !object.bytes(type).isEmpty())
                    .flatMap(type -> having(type, object.bytes(type)))
                    .distinct();
        }
    }

    public static KeyParts of(Part key, Search search) {
        return new KeyParts(
                key,
                key.is(ObjectClass.PRIVATE_KEY)
                        ? search.near(key).filter(it -> it.belongsTo(key)).toList()
                        : List.of());
    }

    public Stream<Part> all() {
        return Stream.concat(Stream.of(key), companions.stream());
    }

    public Optional<Part> first(ObjectClass objectClass) {
        return all().filter(part -> part.is(objectClass)).findFirst();
    }

    public boolean hasCertificate() {
        return first(ObjectClass.CERTIFICATE).isPresent();
    }

    /** Whether the security officer has marked the secret or public key as trusted. */
    public boolean isTrusted() {
        return keys().anyMatch(part -> part.attributes().flag(AttributeType.TRUSTED));
    }

    /** The parts without the certificates. */
    public Stream<Part> keys() {
        return all().filter(part -> !part.is(ObjectClass.CERTIFICATE));
    }
}
