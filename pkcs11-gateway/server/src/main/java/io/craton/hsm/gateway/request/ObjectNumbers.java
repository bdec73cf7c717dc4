package io.craton.hsm.gateway.request;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Ckf;
import io.craton.hsm.gateway.wire.Ckk;
import io.craton.hsm.gateway.wire.Cko;
import org.jspecify.annotations.Nullable;

/** The CKA_, CKO_ and CKK_ numbers of attributes, object classes and key types. */
final class ObjectNumbers {
    private static final Numbering<AttributeType> ATTRIBUTES =
            Numbering.of(AttributeType.values(), ObjectNumbers::numberOf);
    private static final Numbering<ObjectClass> CLASSES = Numbering.of(ObjectClass.values(), ObjectNumbers::numberOf);
    private static final Numbering<KeyType> KEY_TYPES = Numbering.of(KeyType.values(), ObjectNumbers::numberOf);

    private ObjectNumbers() {}

    /**
     * The encapsulation templates were published with and without CKF_ARRAY_ATTRIBUTE, and both numbers are in use.
     * CKA_OBJECT_VALIDATION_FLAGS and CKA_VENDOR_FIPS_APPROVED are the same attribute, as flags and as one byte.
     */
    static @Nullable AttributeType attribute(long number) {
        if (number == Cka.OBJECT_VALIDATION_FLAGS) {
            return AttributeType.VENDOR_FIPS_APPROVED;
        }
        long plain = number & ~Ckf.ARRAY_ATTRIBUTE;
        boolean isEither = plain == Cka.ENCAPSULATE_TEMPLATE || plain == Cka.DECAPSULATE_TEMPLATE;
        return ATTRIBUTES.named(isEither ? plain : number);
    }

    static @Nullable ObjectClass objectClass(long number) {
        return CLASSES.named(number);
    }

    static @Nullable KeyType keyType(long number) {
        return KEY_TYPES.named(number);
    }

    static long numberOf(ObjectClass objectClass) {
        return Cko.numberOf(objectClass.name());
    }

    static long numberOf(KeyType keyType) {
        return Ckk.numberOf(keyType.name());
    }

    static long numberOf(AttributeType type) {
        return type == AttributeType.CIPHERTEXT ? Cka.CRATON_CIPHERTEXT : Cka.numberOf(type.name());
    }
}
