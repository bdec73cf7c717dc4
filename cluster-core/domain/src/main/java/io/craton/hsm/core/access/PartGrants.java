package io.craton.hsm.core.access;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The public objects that come with a granted key: its recorded public keys and certificates, whatever their labels,
 * and the certificates of issuers.
 */
public final class PartGrants {
    private PartGrants() {}

    /**
     * Whether a token object exists for an application.
     *
     * @param holders for a public key or certificate, the private and public keys of its version that the session's
     *     login shows
     */
    public static boolean isVisible(
            AccessPolicy policy, SlotId slot, Attributes object, Supplier<List<Attributes>> holders) {
        return policy.selects(slot, object)
                || isGrantedIssuer(policy, slot, object)
                || hasGrantedKey(policy, Right.USE_OR_ASK, slot, holders.get());
    }

    /** Whether a search may compare with an object. A search by value would let the application guess data. */
    public static boolean maySearch(AccessPolicy policy, SlotId slot, Attributes object, Attributes wanted) {
        return !wanted.has(AttributeType.VALUE)
                || object.objectClass().orElse(null) != ObjectClass.DATA
                || policy.permits(Right.EXPORT, slot, object);
    }

    /** Whether one of the rights is granted on one of the keys. */
    public static boolean hasGrantedKey(AccessPolicy policy, Set<Right> rights, SlotId slot, List<Attributes> keys) {
        return keys.stream().anyMatch(key -> policy.permitsOneOf(rights, slot, key));
    }

    /** Whether this is a shared certificate without an ID, as those of CAs are, in a slot where some key may be used. */
    public static boolean isGrantedIssuer(AccessPolicy policy, SlotId slot, Attributes object) {
        return object.objectClass().orElse(null) == ObjectClass.CERTIFICATE
                && Owner.isShared(object)
                && object.bytes(AttributeType.ID).orElse(Octets.EMPTY).isEmpty()
                && Right.USE_OR_ASK.stream().anyMatch(right -> policy.permitsAny(right, slot));
    }
}
