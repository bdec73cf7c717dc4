package io.craton.hsm.core.key;

import io.craton.hsm.core.object.Attributes;

/** What the token's leader makes of the objects of a creation, if they are no key of their own. */
public sealed interface CreationBasis {
    /** The one object, which has only a name, becomes an alias of this key. */
    record AliasOf(KeyTarget key) implements CreationBasis {}

    /** The one object, which has only a name and texts, becomes a key with these attributes that waits for its value. */
    record Announced(Attributes key) implements CreationBasis {}

    /** The new key becomes the value of this version. If that has the same value, it only gets the new expiry. */
    record ValueOf(KeyTarget version) implements CreationBasis {}
}
