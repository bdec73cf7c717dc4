package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Trust objects, which list the purposes for which a certificate is trusted (CKO_TRUST; PKCS#11 3.2). The token only
 * stores them for applications.
 */
final class CertificateTrust {
    /** CKT_TRUST_UNKNOWN. */
    static final long UNKNOWN = 0;

    private static final long NOT_TRUSTED = 3;

    /** CKT_TRUST_MUST_VERIFY_TRUST. */
    private static final long LAST = 4;

    static final Set<AttributeType> USES = Collections.unmodifiableSet(
            EnumSet.range(AttributeType.TRUST_SERVER_AUTH, AttributeType.TRUST_OCSP_SIGNING));

    private CertificateTrust() {}

    static boolean isTrust(long value) {
        return value >= UNKNOWN && value <= LAST;
    }

    /**
     * An object that grants trust must contain the certificate's hash, because the issuer and serial number can be
     * forged.
     */
    static boolean namesItsCertificate(Attributes object) {
        boolean trusts = USES.stream()
                .map(use -> object.number(use).orElse(UNKNOWN))
                .anyMatch(trust -> trust != UNKNOWN && trust != NOT_TRUSTED);
        boolean isNamed = object.has(AttributeType.NAME_HASH_ALGORITHM)
                && !object.bytes(AttributeType.HASH_OF_CERTIFICATE)
                        .orElse(Octets.EMPTY)
                        .isEmpty();
        return !object.objectClass().equals(Optional.of(ObjectClass.TRUST)) || isNamed || !trusts;
    }
}
