package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.OptionalInt;

/** The size of a key in the unit PKCS#11 counts its type in: bits for RSA and curves, bytes for the others. Stateful keys have none, which is 0. */
final class KeySize {
    private KeySize() {}

    /** Empty if the attributes do not determine the size, which never happens for a complete key. */
    static OptionalInt of(Attributes key) {
        return key.keyType()
                .map(type -> switch (type.form()) {
                    case RSA -> modulusBits(key);
                    case EC -> curveBits(key);
                    case OCTETS -> setSize(type, key);
                    case STATEFUL -> OptionalInt.of(0);
                    case SECRET -> number(key, AttributeType.VALUE_LEN);
                })
                .orElse(OptionalInt.empty());
    }

    private static OptionalInt modulusBits(Attributes key) {
        return key.bytes(AttributeType.MODULUS)
                .map(modulus -> OptionalInt.of(UnsignedIntegers.bitLength(modulus)))
                .orElseGet(() -> number(key, AttributeType.MODULUS_BITS));
    }

    private static OptionalInt curveBits(Attributes key) {
        return key.bytes(AttributeType.EC_PARAMS)
                .flatMap(NamedCurve::of)
                .map(curve -> OptionalInt.of(curve.bits()))
                .orElse(OptionalInt.empty());
    }

    private static OptionalInt setSize(KeyType type, Attributes key) {
        return key.parameterSet(type).map(set -> OptionalInt.of(set.size())).orElse(OptionalInt.empty());
    }

    private static OptionalInt number(Attributes key, AttributeType type) {
        return key.number(type)
                .filter(value -> value >= 0 && value <= Integer.MAX_VALUE)
                .map(value -> OptionalInt.of(value.intValue()))
                .orElse(OptionalInt.empty());
    }
}
