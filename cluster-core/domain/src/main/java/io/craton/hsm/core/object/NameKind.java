package io.craton.hsm.core.object;

import java.util.Optional;

/** The two sets of names in a token. A name is unique within its kind, and is looked up in one kind (ADR 70). */
public enum NameKind {
    /** Also certificates and aliases. The ordinals are part of stored search terms. */
    KEY,
    SECRET;

    public static NameKind of(Attributes object) {
        return object.objectClass().equals(Optional.of(ObjectClass.DATA)) && !object.has(AttributeType.VENDOR_ALIAS_OF)
                ? SECRET
                : KEY;
    }
}
