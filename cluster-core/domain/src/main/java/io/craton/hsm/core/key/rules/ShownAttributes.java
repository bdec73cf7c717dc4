package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.UnsignedIntegers;
import io.craton.hsm.core.x509.CertificateDates;
import java.util.Optional;
import java.util.Set;

/** Shortens the attributes in descriptions of keys, so that an answer fits in one message between nodes. */
final class ShownAttributes {

    /** The longest value of the main part of the current or selected version, except its texts. It holds every public key. */
    static final int LONG_VALUE_BYTES = 4_096;

    /** The longest label or ID, and the longest value of the other parts of those versions. */
    static final int NAME_BYTES = 256;

    /** The longest value of the main part of any other version. */
    static final int SHORT_VALUE_BYTES = 64;

    private static final Set<AttributeType> NEVER_SHOWN =
            Set.of(AttributeType.VALUE, AttributeType.VENDOR_METADATA, AttributeType.VENDOR_AWS_POLICY);

    private ShownAttributes() {}

    static void shorten(Attributes all, int longest, Attributes.Builder shown) {
        all.forEach((type, value) -> {
            boolean isShort = value instanceof AttributeValue.Bytes(Octets bytes)
                    ? bytes.length() <= (type == AttributeType.ID ? Math.max(longest, NAME_BYTES) : longest)
                    : longest == LONG_VALUE_BYTES
                            || (type.kind() != AttributeType.Kind.TEMPLATE
                                    && type.kind() != AttributeType.Kind.MECHANISMS);
            if ((isShort || (longest == LONG_VALUE_BYTES && type.isDescriptive())) && !NEVER_SHOWN.contains(type)) {
                shown.put(type, value);
            }
        });
        // Few PKCS#11 applications set the dates of a certificate.
        all.bytes(AttributeType.VALUE)
                .filter(_ -> all.objectClass().equals(Optional.of(ObjectClass.CERTIFICATE)))
                .flatMap(CertificateDates::lastDay)
                .ifPresent(day -> shown.put(AttributeType.END_DATE, KeyDates.encode(day)));
        all.bytes(AttributeType.MODULUS)
                .ifPresent(it -> shown.put(AttributeType.MODULUS_BITS, UnsignedIntegers.bitLength(it)));
        all.bytes(AttributeType.LABEL)
                .ifPresent(it -> shown.put(
                        AttributeType.LABEL,
                        Octets.copyOf(it.toByteArray(), 0, Math.min(it.length(), Math.max(longest, NAME_BYTES)))));
    }
}
