package io.craton.hsm.actors.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.crypto.seal.Sealer;

/** The form in which a token stores the attributes of an object. */
public final class StoredAttributes {
    private StoredAttributes() {}

    /** @param keeper seals with the token's data key; only used if the object is private */
    public static Octets of(SlotId slot, StoredObject object, Attributes attributes, Sealer keeper) {
        byte[] encoded = AttributesCodec.encode(attributes);
        return object.isPrivate()
                ? keeper.seal(encoded, SealContext.of(slot, object.uid(), false))
                : Octets.wrap(encoded);
    }
}
