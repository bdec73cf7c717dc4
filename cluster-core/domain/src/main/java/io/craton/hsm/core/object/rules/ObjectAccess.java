package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.List;
import java.util.Optional;

/**
 * The visibility of objects and the readability of their attributes (PKCS#11 3.2, sections 4.4, 4.10, 4.11 and 5.7.5).
 */
final class ObjectAccess {
    private ObjectAccess() {}

    static ReadStatus reading(Attributes object, AttributeType type) {
        if (ObjectSchema.of(object).isKeyMaterial(type)) {
            return isReadable(object) ? ReadStatus.MATERIAL : ReadStatus.SENSITIVE;
        }
        if (type == AttributeType.VALUE && isWithheldData(object)) {
            return ReadStatus.SENSITIVE;
        }
        return value(object, type).isPresent() ? ReadStatus.VALUE : ReadStatus.ABSENT;
    }

    /** A public value as it is returned to the caller. Some attributes of keys are computed from others. */
    static Optional<AttributeValue> value(Attributes object, AttributeType type) {
        Optional<AttributeValue> own = object.get(type);
        if (object.objectClass().filter(ObjectClass::isKey).isEmpty()) {
            return own;
        }
        return switch (type) {
            // A key without a list allows every mechanism. Return an empty list, because OpenSSL's provider fails on an
            // error.
            case ALLOWED_MECHANISMS -> own.or(() -> Optional.of(AttributeValue.of(List.of())));
            // libp11 reads it from private keys. If that fails, it uses the first public key with the same CKA_ID,
            // which may belong to another pair.
            case EC_POINT -> PublicPoint.of(object).map(AttributeValue::of);
            case VENDOR_USAGE_LIMITS, VENDOR_USAGE_COUNTS -> own.or(() -> Optional.of(AttributeValue.of(Octets.EMPTY)));
            default -> own;
        };
    }

    /** A key that requires the PIN for each use or is confined by usage limits is never readable. */
    static boolean isReadable(Attributes key) {
        return key.flag(AttributeType.EXTRACTABLE)
                && !key.flag(AttributeType.SENSITIVE)
                && !key.flag(AttributeType.ALWAYS_AUTHENTICATE)
                && !KeyLimits.confine(key);
    }

    static boolean isWithheldData(Attributes object) {
        return object.objectClass().orElse(null) == ObjectClass.DATA
                && (object.flag(AttributeType.SENSITIVE)
                        || (object.has(AttributeType.EXTRACTABLE) && !object.flag(AttributeType.EXTRACTABLE)));
    }

    static boolean visible(Attributes object, boolean userLoggedIn) {
        return userLoggedIn || !object.flag(AttributeType.PRIVATE);
    }
}
