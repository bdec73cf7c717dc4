package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.ParameterSet;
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
            AttributeType.VALUE_LEN,
            AttributeType.VENDOR_HMAC_KEY_OFFSET);

    /** What the template of an unwrapped key can say about the key besides its public key. */
    private static final Set<AttributeType> CLAIMS = EnumSet.of(
            AttributeType.MODULUS, AttributeType.PUBLIC_EXPONENT, AttributeType.EC_PARAMS, AttributeType.PARAMETER_SET);

    private KeyFacts() {}

    /**
     * If the template contains the public key (sections 4.9 and 4.10) or its parameters, they must match the key. An
     * empty value is ignored.
     */
    static Outcome<Attributes> checked(Attributes key, Attributes facts) {
        Optional<Octets> claimed = key.bytes(AttributeType.PUBLIC_KEY_INFO).filter(info -> !info.isEmpty());
        if (claimed.isPresent() && !claimed.equals(facts.bytes(AttributeType.PUBLIC_KEY_INFO))) {
            return Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);
        }
        for (AttributeType type : CLAIMS) {
            boolean isClaimed = key.has(type) && !key.bytes(type).equals(Optional.of(Octets.EMPTY));
            if (isClaimed && facts.has(type) && !agree(key.keyType().orElseThrow(), type, key, facts)) {
                return Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
            }
        }
        return Outcome.done(
                withFacts(key.toBuilder().remove(AttributeType.PUBLIC_KEY_INFO).build(), facts));
    }

    /** Whether an attribute means the same in both keys. Numbers may have leading zeros, and some curves two names. */
    static boolean agree(KeyType keyType, AttributeType type, Attributes first, Attributes second) {
        if (first.get(type).equals(second.get(type))) {
            return true;
        }
        if (type == AttributeType.MODULUS || type == AttributeType.PUBLIC_EXPONENT) {
            return first.bytes(type)
                    .map(UnsignedIntegers::stripped)
                    .equals(second.bytes(type).map(UnsignedIntegers::stripped));
        }
        Optional<ParameterSet> set = first.parameterSet(keyType);
        return type == AttributeType.EC_PARAMS && set.isPresent() && set.equals(second.parameterSet(keyType));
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
