package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import java.util.Map;

/**
 * A setting that clients of the Key Vault API expect to read back as they gave it. It means nothing to the token, and later
 * versions inherit it. CKA_VENDOR_AZURE_NOTES holds all notes of a version in the format of {@link KeyTags}, under these names.
 */
public enum AzureNote {
    KEY_TYPE_SUFFIX,
    ROTATION_POLICY,
    CERTIFICATE_POLICY,
    /** Identifies the certificate whose renewal with the same key waits for its issuer. */
    RENEWED_CERTIFICATE;

    /** Of one note, so that all fit into the attribute. */
    public static final int MAX_BYTES = 4_096;

    /** Empty if the key has no such note. */
    public String of(Attributes key) {
        return all(key).getOrDefault(name(), "");
    }

    /** @param text empty to remove the note */
    public void put(Attributes.Builder key, String text) {
        Map<String, String> notes = all(key.build());
        notes.compute(name(), (_, _) -> text.isEmpty() ? null : text);
        key.remove(AttributeType.VENDOR_AZURE_NOTES);
        if (!notes.isEmpty()) {
            key.put(AttributeType.VENDOR_AZURE_NOTES, KeyTags.encoded(notes));
        }
    }

    private static Map<String, String> all(Attributes key) {
        return KeyTags.decoded(key.bytes(AttributeType.VENDOR_AZURE_NOTES).orElse(Octets.EMPTY));
    }
}
