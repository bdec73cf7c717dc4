package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.secret.Secret;
import java.util.Map;
import java.util.Optional;

/** The template rules for keys that are byte strings (PKCS#11 3.2, sections 6.3.5 to 6.3.8 and 6.67 to 6.69). */
final class OctetKeyRules {
    /** The header of a DER OCTET STRING with a short length. */
    private static final int HEADER_BYTES = 2;

    private OctetKeyRules() {}

    /** The fault for unsupported parameters of this key type. */
    static Fault withoutParameters(KeyType keyType) {
        return keyType == KeyType.EC_EDWARDS || keyType == KeyType.EC_MONTGOMERY
                ? Fault.CURVE_NOT_SUPPORTED
                : Fault.PARAMETER_SET_NOT_SUPPORTED;
    }

    static Optional<Fault> refusal(KeyType keyType, Attributes given, Map<AttributeType, Secret> material) {
        Optional<ParameterSet> named = given.parameterSet(keyType);
        if (named.isEmpty()) {
            return Optional.of(withoutParameters(keyType));
        }
        ParameterSet set = named.get();
        if (!material.isEmpty()) {
            boolean fits = hasLength(material, AttributeType.VALUE, set.privateBytes())
                    && hasLength(material, AttributeType.SEED, set.seedBytes());
            return fits ? Optional.empty() : Optional.of(Fault.ATTRIBUTE_VALUE_INVALID);
        }
        Optional<Octets> value = given.bytes(set.isCurve() ? AttributeType.EC_POINT : AttributeType.VALUE);
        if (value.isEmpty()) {
            return Optional.of(Fault.TEMPLATE_INCOMPLETE);
        }
        int length = value.get().length();
        boolean fits = length == set.publicBytes() || set.isCurve() && length == set.publicBytes() + HEADER_BYTES;
        return fits ? Optional.empty() : Optional.of(Fault.ATTRIBUTE_VALUE_INVALID);
    }

    private static boolean hasLength(Map<AttributeType, Secret> material, AttributeType type, int bytes) {
        Secret value = material.get(type);
        return value == null || value.length() == bytes;
    }
}
