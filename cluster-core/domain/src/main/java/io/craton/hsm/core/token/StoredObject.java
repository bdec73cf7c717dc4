package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.secret.SealedMaterial;
import java.util.Optional;
import java.util.function.Function;

/**
 * The replicated, stored form of an object.
 *
 * @param uid 16 random bytes that bind the sealed parts to this object
 * @param isPrivate whether only a logged-in user sees it; both parts are then sealed under the token's data key
 * @param attributes encoded attributes, sealed if the object is private
 * @param material key material, always sealed; empty if there is none
 * @param terms see {@link io.craton.hsm.core.object.SearchDigests#of}; empty for a session object
 * @param outline the attributes of a long secret without its value, encoded and sealed like them; otherwise empty
 * @param omittedBytes 0, except in the result of {@link #outlined}
 */
public record StoredObject(
        ObjectHandle handle,
        Octets uid,
        boolean isPrivate,
        Octets attributes,
        Optional<SealedMaterial> material,
        Octets terms,
        Octets outline,
        int omittedBytes) {
    /** A longer value is left out of the outline. Shorter ones are not worth a second record. */
    private static final int SHORT_SECRET_BYTES = 16 * 1024;

    /** An object without an outline. */
    public StoredObject(
            ObjectHandle handle,
            Octets uid,
            boolean isPrivate,
            Octets attributes,
            Optional<SealedMaterial> material,
            Octets terms) {
        this(handle, uid, isPrivate, attributes, material, terms, Octets.EMPTY, 0);
    }

    /** An object that no index finds. */
    public StoredObject(
            ObjectHandle handle, Octets uid, boolean isPrivate, Octets attributes, Optional<SealedMaterial> material) {
        this(handle, uid, isPrivate, attributes, material, Octets.EMPTY);
    }

    public StoredObject withTerms(Octets changed) {
        return new StoredObject(handle, uid, isPrivate, attributes, material, changed, outline, omittedBytes);
    }

    public StoredObject withHandle(ObjectHandle changed) {
        return new StoredObject(changed, uid, isPrivate, attributes, material, terms, outline, omittedBytes);
    }

    /**
     * Adds the outline if this is a long secret.
     *
     * @param plain its attributes
     * @param stored encodes and seals attributes for this object
     */
    public StoredObject withOutline(Attributes plain, Function<Attributes, Octets> stored) {
        if (NameKind.of(plain) != NameKind.SECRET
                || plain.bytes(AttributeType.VALUE).orElse(Octets.EMPTY).length() <= SHORT_SECRET_BYTES) {
            return this;
        }
        Octets rest = stored.apply(plain.toBuilder().remove(AttributeType.VALUE).build());
        return new StoredObject(handle, uid, isPrivate, attributes, material, terms, rest, 0);
    }

    /** A stand-in that has the outline as its attributes, and the same {@link #bytes}. */
    StoredObject outlined() {
        return new StoredObject(handle, uid, isPrivate, outline, material, terms, Octets.EMPTY, attributes.length());
    }

    /** The size of the attributes and the key material. */
    public int bytes() {
        return attributes.length()
                + outline.length()
                + omittedBytes
                + material.map(SealedMaterial::length).orElse(0);
    }

    /** Present for a key in a device. */
    public Optional<DeviceEntry> deviceEntry() {
        return material.flatMap(SealedMaterial::entry);
    }
}
