package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Optional;

/** CKA_CHECK_VALUE of secret keys and certificates (PKCS#11 3.2, sections 4.6.3 and 4.11). */
final class CheckValueRules {
    private CheckValueRules() {}

    /** Whether the token computes a check value for the object. An empty value in the template disables it. */
    static boolean wanted(Attributes object) {
        boolean declined =
                object.bytes(AttributeType.CHECK_VALUE).filter(Octets::isEmpty).isPresent();
        boolean hasValue = isSecretKey(object)
                || object.bytes(AttributeType.VALUE)
                        .filter(value -> !value.isEmpty())
                        .isPresent();
        return ObjectSchema.of(object).has(AttributeType.CHECK_VALUE) && hasValue && !declined;
    }

    private static boolean isSecretKey(Attributes object) {
        return object.objectClass().equals(Optional.of(ObjectClass.SECRET_KEY));
    }

    /**
     * A very short or long key that cannot be read gets no check value regardless of its template, because three bytes
     * of its SHA-1 digest would reveal too much.
     */
    static Outcome<Attributes> checked(Attributes object, Octets computed) {
        if (isSecretKey(object) && (KeyLimits.areOn(object) || KeyUse.isRevealedBy(Hash.SHA_1, object))) {
            return Outcome.done(
                    object.toBuilder().remove(AttributeType.CHECK_VALUE).build());
        }
        boolean agrees =
                object.bytes(AttributeType.CHECK_VALUE).map(computed::equals).orElse(true);
        return agrees
                ? Outcome.done(object.toBuilder()
                        .put(AttributeType.CHECK_VALUE, computed)
                        .build())
                : Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);
    }
}
