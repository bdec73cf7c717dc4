package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.mechanism.KeyType;
import java.util.Optional;

/** The attributes of a key's main parts that stay the same when the key is rotated, renamed or restored. */
public final class StableIdentity {
    /** The length of a UID, which consists of hexadecimal digits. */
    public static final int UID_CHARS = 32;

    private StableIdentity() {}

    /**
     * The CKA_UNIQUE_ID of the key's first version, which may have been destroyed. A rotation writes it into both
     * versions, so a key that was never rotated needs no further attribute.
     */
    public static Octets uidOf(Attributes main) {
        return main.bytes(AttributeType.VENDOR_KEY_UID)
                .or(() -> main.bytes(AttributeType.UNIQUE_ID))
                .orElse(Octets.EMPTY);
    }

    /**
     * The name with which the key was created, if its creator has asked that this name always means this key, as the ID
     * of an AWS key does. No other key gets the name after a rename.
     */
    public static Optional<Octets> permanentNameOf(Attributes main) {
        return main.bytes(AttributeType.VENDOR_PERMANENT_NAME);
    }

    /**
     * Whether the permanent name also stands for the key's value. Signatures, MACs and RSA ciphertexts name no version,
     * so their users could not follow a rotation.
     */
    public static boolean hasFixedValue(Attributes main) {
        return permanentNameOf(main).isPresent() && !main.keyType().equals(Optional.of(KeyType.AES));
    }

    /** The SHA-256 of a key's public key or check value, by which the calling node recognises a second import. */
    public static Optional<Octets> importCheckOf(Attributes key) {
        boolean isSecret = key.keyType().filter(KeyType::isSecret).isPresent();
        return key.bytes(isSecret ? AttributeType.CHECK_VALUE : AttributeType.PUBLIC_KEY_INFO)
                .map(it -> Octets.wrap(Sha256.newDigest().digest(it.toByteArray())));
    }

    /** What a version has as CKA_VENDOR_IMPORT_CHECK when its value is gone. A check value alone could be forged. */
    public static Octets importCheckOf(Attributes key, Optional<Octets> fingerprint) {
        return Octets.ofHex(importCheckOf(key).orElse(Octets.EMPTY).toHex()
                + fingerprint.orElse(Octets.EMPTY).toHex());
    }

    /** Whether a version without a value has had none, or one with this {@link #importCheckOf(Attributes) check}. */
    public static boolean mayAwait(Attributes main, Octets check) {
        return main.bytes(AttributeType.VENDOR_IMPORT_CHECK)
                .orElse(check)
                .toHex()
                .startsWith(check.toHex());
    }

    /** The attributes that make the name of a new key its permanent name. */
    public static Attributes permanentlyNamed(String name) {
        return Attributes.builder()
                .putText(AttributeType.VENDOR_PERMANENT_NAME, name)
                .build();
    }

    /** The attributes of an object with the identity of another one, whatever it claimed before. */
    public static Attributes inherited(Attributes object, Attributes from) {
        Attributes.Builder result = without(object).toBuilder();
        Optional.of(uidOf(from))
                .filter(uid -> !uid.isEmpty())
                .ifPresent(uid -> result.put(AttributeType.VENDOR_KEY_UID, uid));
        permanentNameOf(from).ifPresent(name -> result.put(AttributeType.VENDOR_PERMANENT_NAME, name));
        return result.build();
    }

    public static Attributes without(Attributes object) {
        return object.toBuilder()
                .remove(AttributeType.VENDOR_KEY_UID)
                .remove(AttributeType.VENDOR_PERMANENT_NAME)
                .build();
    }
}
