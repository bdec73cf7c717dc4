package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.List;
import java.util.Optional;

/** Tells the certificates of CAs from the parts of a new version that they come with. */
public final class Issuers {
    private Issuers() {}

    /**
     * Whether an object is a certificate with another public key than the first certificate, which is the version's own.
     *
     * @param all the objects of the request, in their order
     */
    public static boolean isIssuer(Attributes object, List<Attributes> all) {
        return publicKeyOf(object)
                .filter(info -> all.stream()
                        .flatMap(it -> publicKeyOf(it).stream())
                        .limit(1)
                        .anyMatch(own -> !own.equals(info)))
                .isPresent();
    }

    private static Optional<Octets> publicKeyOf(Attributes certificate) {
        return certificate
                .bytes(AttributeType.PUBLIC_KEY_INFO)
                .filter(info ->
                        !info.isEmpty() && certificate.objectClass().equals(Optional.of(ObjectClass.CERTIFICATE)));
    }
}
