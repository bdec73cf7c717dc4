package io.craton.hsm.core.access;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The public objects that come with a granted key. Programs find the public key and the certificate of a private key by
 * CKA_ID, whatever their labels, and the certificates of its issuers by subject.
 */
public final class RelatedObjects {
    /** Of the objects with one ID, only this many are considered, in the order of their handles. */
    public static final int MAX_WITH_SAME_ID = 32;

    private RelatedObjects() {}

    /**
     * Whether a token object exists for an application.
     *
     * @param search returns the objects that match a template and that the session's login allows, in order
     */
    public static boolean isVisible(
            AccessPolicy policy, SlotId slot, Attributes object, Function<Attributes, Stream<Attributes>> search) {
        return policy.selects(slot, object)
                || isGrantedIssuer(policy, slot, object)
                || comesWithKey(policy, Right.USE, slot, object, search);
    }

    /** Whether this is the public key or certificate of a key on which one of the rights is granted. */
    public static boolean comesWithKey(
            AccessPolicy policy,
            Set<Right> rights,
            SlotId slot,
            Attributes object,
            Function<Attributes, Stream<Attributes>> search) {
        return search(object)
                .map(wanted -> search.apply(wanted).limit(MAX_WITH_SAME_ID).toList())
                .filter(sameId -> hasGrantedKey(policy, rights, slot, sameId))
                .isPresent();
    }

    /** The search for the objects that a public key or certificate may belong to. Empty for other objects. */
    public static Optional<Attributes> search(Attributes object) {
        return is(object, ObjectClass.PUBLIC_KEY) || is(object, ObjectClass.CERTIFICATE)
                ? id(object)
                        .map(id ->
                                Attributes.builder().put(AttributeType.ID, id).build())
                : Optional.empty();
    }

    /**
     * Whether one of the rights is granted on a private or public key among the results of {@link #search}.
     *
     * @param sameId the results that the session can see
     */
    public static boolean hasGrantedKey(AccessPolicy policy, Set<Right> rights, SlotId slot, List<Attributes> sameId) {
        return sameId.stream()
                .anyMatch(key -> (is(key, ObjectClass.PRIVATE_KEY) || is(key, ObjectClass.PUBLIC_KEY))
                        && policy.permitsOneOf(rights, slot, key));
    }

    /** Whether this is a certificate without an ID, as those of CAs are, in a slot where some key may be used. */
    public static boolean isGrantedIssuer(AccessPolicy policy, SlotId slot, Attributes object) {
        return is(object, ObjectClass.CERTIFICATE)
                && id(object).isEmpty()
                && Right.USE.stream().anyMatch(right -> policy.permitsAny(right, slot));
    }

    private static Optional<Octets> id(Attributes object) {
        return object.bytes(AttributeType.ID).filter(id -> !id.isEmpty());
    }

    private static boolean is(Attributes object, ObjectClass objectClass) {
        return object.objectClass().orElse(null) == objectClass;
    }
}
