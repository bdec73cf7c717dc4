package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.secret.SealedMaterial;
import java.util.Optional;

/**
 * The replicated, stored form of an object.
 *
 * @param uid 16 random bytes that bind the sealed parts to this object
 * @param isPrivate whether only a logged-in user sees it; both parts are then sealed under the token's data key
 * @param attributes encoded attributes, sealed if the object is private
 * @param material key material, always sealed; empty if there is none
 * @param terms see {@link io.craton.hsm.core.object.SearchDigests#of}; empty for a session object
 */
public record StoredObject(
        ObjectHandle handle,
        Octets uid,
        boolean isPrivate,
        Octets attributes,
        Optional<SealedMaterial> material,
        Octets terms) {
    /** An object that no index finds. */
    public StoredObject(
            ObjectHandle handle, Octets uid, boolean isPrivate, Octets attributes, Optional<SealedMaterial> material) {
        this(handle, uid, isPrivate, attributes, material, Octets.EMPTY);
    }

    public StoredObject withTerms(Octets changed) {
        return new StoredObject(handle, uid, isPrivate, attributes, material, changed);
    }

    /** The size of the attributes and the key material. */
    public int bytes() {
        return attributes.length() + material.map(SealedMaterial::length).orElse(0);
    }

    /** Present for a key in a device. */
    public Optional<DeviceEntry> deviceEntry() {
        return material.flatMap(SealedMaterial::entry);
    }
}
