package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.Optional;

/**
 * CKA_EC_POINT as it is returned to callers: always a DER OCTET STRING, even for Edwards and Montgomery keys, because
 * common tools expect that. Those keys store the bare value, and private keys store only CKA_PUBLIC_KEY_INFO.
 */
final class PublicPoint {
    private static final byte OCTET_STRING = 0x04;

    private PublicPoint() {}

    static Optional<Octets> of(Attributes key) {
        Optional<Octets> own = key.bytes(AttributeType.EC_POINT);
        Optional<NamedCurve> curve = key.bytes(AttributeType.EC_PARAMS).flatMap(NamedCurve::of);
        if (curve.isPresent()) {
            return own.or(
                    () -> inInfo(key, 1 + 2 * curve.get().coordinateBytes()).map(PublicPoint::octetString));
        }
        return key.keyType()
                .flatMap(type -> key.parameterSet(type))
                .filter(ParameterSet::isCurve)
                .flatMap(set -> own.or(() -> inInfo(key, set.publicBytes())))
                .map(PublicPoint::octetString);
    }

    /**
     * The point, like any public key that is a byte string, is at the end of the public key info (RFC 5480, section
     * 2.2; RFC 8410, section 4).
     */
    static Optional<Octets> inInfo(Attributes key, int bytes) {
        return key.bytes(AttributeType.PUBLIC_KEY_INFO).flatMap(info -> end(info, bytes));
    }

    private static Optional<Octets> end(Octets info, int bytes) {
        return info.length() < bytes
                ? Optional.empty()
                : Optional.of(Octets.copyOf(info.toByteArray(), info.length() - bytes, bytes));
    }

    /** DER. Lengths from 128 use the long form with the prefix 0x81. */
    private static Octets octetString(Octets point) {
        int header = point.length() < 128 ? 2 : 3;
        byte[] encoded = new byte[header + point.length()];
        encoded[0] = OCTET_STRING;
        encoded[1] = (byte) 0x81;
        encoded[header - 1] = (byte) point.length();
        point.copyTo(encoded, header);
        return Octets.wrap(encoded);
    }
}
