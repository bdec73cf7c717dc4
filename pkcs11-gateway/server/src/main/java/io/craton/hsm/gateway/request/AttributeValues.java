package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.ServiceIndicator;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.gateway.wire.Ck;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Wire;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts attribute values to and from the wire: CK_BBOOL is one byte, CK_ULONG eight bytes little-endian, and the
 * rest is unchanged.
 */
final class AttributeValues {
    /** CK_DATE is year, month and day in digits, or empty (PKCS#11 3.2, section 3.1). */
    private static final int DATE_BYTES = 8;

    /** What CKA_KEY_GEN_MECHANISM holds for a key that was not generated here (PKCS#11 3.2, section 4.7.2). */
    private static final long UNAVAILABLE = Ck.UNAVAILABLE_INFORMATION;

    private static final Outcome<AttributeValue> INVALID = Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID);

    private AttributeValues() {}

    /** Reads a value that is not key material. Returns ATTRIBUTE_VALUE_INVALID if it is malformed for {@code type}. */
    static Outcome<AttributeValue> read(AttributeType type, Slice value) {
        return switch (type.kind()) {
            case FLAG -> flag(value);
            case BYTES -> bytes(type, value);
            case NUMBER -> value.length() == Long.BYTES ? Outcome.done(AttributeValue.of(number(value))) : INVALID;
            case CLASS -> value.length() == Long.BYTES ? objectClass(number(value)) : INVALID;
            case KEY_TYPE -> value.length() == Long.BYTES ? keyType(number(value)) : INVALID;
            case MECHANISM -> value.length() == Long.BYTES ? mechanism(number(value)) : INVALID;
            case MECHANISMS -> mechanisms(value);
            case TEMPLATE -> NestedTemplates.read(value);
        };
    }

    /** Reads a value whose format depends on the attribute number that the caller used. */
    static Outcome<AttributeValue> read(AttributeType type, Wire.Attribute attribute) {
        return attribute.type() == Cka.OBJECT_VALIDATION_FLAGS
                ? approval(attribute.value())
                : read(type, attribute.value());
    }

    private static Outcome<AttributeValue> approval(Slice flags) {
        if (flags.length() != Long.BYTES || (number(flags) & ~ServiceIndicator.VALIDATION_FLAG) != 0) {
            return INVALID;
        }
        return Outcome.done(AttributeValue.of(number(flags) != 0));
    }

    private static Outcome<AttributeValue> flag(Slice value) {
        if (value.length() != 1 || value.get(0) < 0 || value.get(0) > 1) {
            return INVALID;
        }
        return Outcome.done(AttributeValue.of(value.get(0) == 1));
    }

    private static Outcome<AttributeValue> bytes(AttributeType type, Slice value) {
        if (value.length() > ObjectLimits.MAX_VALUE_BYTES
                || isDate(type) && !value.isEmpty() && value.length() != DATE_BYTES) {
            return INVALID;
        }
        return Outcome.done(AttributeValue.of(Octets.copyOf(value.array(), value.offset(), value.length())));
    }

    private static boolean isDate(AttributeType type) {
        return type == AttributeType.START_DATE || type == AttributeType.END_DATE;
    }

    private static Outcome<AttributeValue> objectClass(long number) {
        @Nullable ObjectClass objectClass = ObjectNumbers.objectClass(number);
        return objectClass == null ? INVALID : Outcome.done(AttributeValue.of(objectClass));
    }

    private static Outcome<AttributeValue> keyType(long number) {
        @Nullable KeyType keyType = ObjectNumbers.keyType(number);
        return keyType == null ? INVALID : Outcome.done(AttributeValue.of(keyType));
    }

    private static Outcome<AttributeValue> mechanism(long number) {
        if (number == UNAVAILABLE) {
            return Outcome.done(AttributeValue.NO_MECHANISM);
        }
        @Nullable Mechanism mechanism = MechanismNumbers.mechanism(number);
        return mechanism == null ? INVALID : Outcome.done(AttributeValue.of(mechanism));
    }

    /** An unknown mechanism is an error. Skipping it could leave the list empty, which allows everything. */
    private static Outcome<AttributeValue> mechanisms(Slice value) {
        Set<Mechanism> named = EnumSet.noneOf(Mechanism.class);
        List<Mechanism> inOrder = new ArrayList<>();
        for (int at = 0; at < value.length(); at += Long.BYTES) {
            @Nullable
            Mechanism next = value.length() - at < Long.BYTES ? null : MechanismNumbers.mechanism(number(value, at));
            if (next == null) {
                return INVALID;
            }
            // Two numbers may mean one mechanism.
            if (named.add(next)) {
                inOrder.add(next);
            }
        }
        return Outcome.done(AttributeValue.of(inOrder));
    }

    private static long number(Slice value) {
        return number(value, 0);
    }

    private static long number(Slice value, int at) {
        return ByteBuffer.wrap(value.array(), value.offset() + at, Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .getLong();
    }

    /** Encodes the value in the format that belongs to this attribute number. */
    static byte[] write(long number, AttributeValue value) {
        return number == Cka.OBJECT_VALIDATION_FLAGS && value instanceof AttributeValue.Flag(boolean approved)
                ? number(approved ? ServiceIndicator.VALIDATION_FLAG : 0)
                : write(value);
    }

    static byte[] write(AttributeValue value) {
        return switch (value) {
            case AttributeValue.Flag(boolean flag) -> new byte[] {(byte) (flag ? 1 : 0)};
            case AttributeValue.Number(long number) -> number(number);
            case AttributeValue.Bytes(Octets bytes) -> bytes.toByteArray();
            case AttributeValue.ClassName(ObjectClass name) -> number(ObjectNumbers.numberOf(name));
            case AttributeValue.KeyTypeName(KeyType name) -> number(ObjectNumbers.numberOf(name));
            case AttributeValue.MechanismName(Mechanism name) -> number(MechanismNumbers.numberOf(name));
            case AttributeValue.Unavailable() -> number(UNAVAILABLE);
            case AttributeValue.MechanismNames(List<Mechanism> names) -> {
                ByteBuffer numbers =
                        ByteBuffer.allocate(names.size() * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
                names.forEach(name -> numbers.putLong(MechanismNumbers.numberOf(name)));
                yield numbers.array();
            }
            case AttributeValue.Nested(Attributes template) -> NestedTemplates.write(template);
        };
    }

    private static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(number)
                .array();
    }
}
