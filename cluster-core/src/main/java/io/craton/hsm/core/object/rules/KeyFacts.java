package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** The public attributes that a backend computes from the material of a key. */
final class KeyFacts {
    private static final Set<AttributeType> FACTS = EnumSet.of(
            AttributeType.MODULUS,
            AttributeType.MODULUS_BITS,
            AttributeType.PUBLIC_EXPONENT,
            AttributeType.EC_PARAMS,
            AttributeType.EC_POINT,
            AttributeType.PUBLIC_KEY_INFO,
            AttributeType.PARAMETER_SET,
            AttributeType.HSS_LEVELS,
            AttributeType.HSS_LMS_TYPE,
            AttributeType.HSS_LMOTS_TYPE,
            AttributeType.VALUE,
            AttributeType.VALUE_LEN);

    private KeyFacts() {}

    /**
     * If the template contains the public key (sections 4.9 and 4.10), it must match the key. An empty value is
     * ignored.
     */
    static Outcome<Attributes> checked(Attributes key, Attributes facts) {
        Optional<Octets> claimed = key.bytes(AttributeType.PUBLIC_KEY_INFO).filter(info -> !info.isEmpty());
        if (claimed.isPresent() && !claimed.equals(facts.bytes(AttributeType.PUBLIC_KEY_INFO))) {
            return Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);
        }
        return Outcome.done(
                withFacts(key.toBuilder().remove(AttributeType.PUBLIC_KEY_INFO).build(), facts));
    }

    static Attributes withFacts(Attributes key, Attributes facts) {
        ObjectSchema schema = ObjectSchema.of(key);
        Attributes.Builder complete = key.toBuilder();
        facts.forEach((type, value) -> {
            if (!FACTS.contains(type)) {
                throw new IllegalArgumentException(type + " is not computed from key material");
            }
            // CKA_VALUE applies only to the public key. The value of the private key is never stored in attributes.
            if (schema.has(type) && !schema.isKeyMaterial(type)) {
                complete.put(type, value);
            }
        });
        return complete.build();
    }
}
