package io.craton.hsm.core.memory;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.StoredObject;
import java.util.Optional;

/**
 * An estimate of the memory that something takes on the node that serves an application. It assumes that every key gets
 * loaded.
 *
 * @param lockedBytes key material in locked memory, which has a limit of its own
 */
public record Footprint(long heapBytes, long lockedBytes) {
    public static final Footprint NONE = new Footprint(0, 0);

    /** A session without objects, with its actor. */
    public static final Footprint SESSION = ofHeap(6 * 1024);

    /** The decoded attributes of an object, its entries in maps and indexes, and the provider's key. */
    private static final int OBJECT_BYTES = 4 * 1024;

    /** The same for a cached secret key without its attributes. A provider keeps little more than its value. */
    private static final int SECRET_KEY_BYTES = 1024;

    /** An attribute that is no flag, the wrapping of its bytes, and the table of a template. All sets share the flags. */
    private static final int ATTRIBUTE_BYTES = 24;

    private static final int OCTETS_BYTES = 32;
    private static final int TEMPLATE_BYTES = 576;

    public static Footprint ofHeap(long bytes) {
        return new Footprint(bytes, 0);
    }

    /** A session object, whose attributes are kept both encoded and decoded. */
    public static Footprint of(StoredObject object) {
        return ofObject(OBJECT_BYTES + 2L * object.attributes().length(), object.material());
    }

    /** An object that is kept only decoded. */
    public static Footprint of(Attributes attributes, Optional<SealedMaterial> sealedMaterial) {
        boolean isSecretKey = attributes.objectClass().equals(Optional.of(ObjectClass.SECRET_KEY));
        return ofObject((isSecretKey ? SECRET_KEY_BYTES : OBJECT_BYTES) + bytesOf(attributes), sealedMaterial);
    }

    /** The material is kept sealed, and a provider keeps up to two copies of a loaded key. */
    private static Footprint ofObject(long otherBytes, Optional<SealedMaterial> sealedMaterial) {
        long material = sealedMaterial.map(SealedMaterial::length).orElse(0);
        return new Footprint(otherBytes + 3 * material, material);
    }

    /** The heap that decoded attributes take. */
    public static long bytesOf(Attributes attributes) {
        long bytes = TEMPLATE_BYTES;
        for (AttributeValue value : attributes.asMap().values()) {
            bytes += value instanceof AttributeValue.Flag ? 0 : ATTRIBUTE_BYTES;
            if (value instanceof AttributeValue.Bytes(Octets content)) {
                bytes += content.isEmpty() ? 0 : OCTETS_BYTES + content.length();
            } else if (value instanceof AttributeValue.Nested(Attributes template)) {
                bytes += bytesOf(template);
            }
        }
        return bytes;
    }

    public Footprint plus(Footprint other) {
        return new Footprint(heapBytes + other.heapBytes, lockedBytes + other.lockedBytes);
    }

    public Footprint minus(Footprint other) {
        return new Footprint(heapBytes - other.heapBytes, lockedBytes - other.lockedBytes);
    }
}
