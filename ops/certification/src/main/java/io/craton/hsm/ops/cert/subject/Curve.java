package io.craton.hsm.ops.cert.subject;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.Arrays;
import java.util.Optional;

/** The SP 800-186 curves that the module supports, with their ACVP names. */
public enum Curve {
    P256(NamedCurve.P_256),
    P384(NamedCurve.P_384),
    P521(NamedCurve.P_521);

    private static final byte UNCOMPRESSED = 4;

    private final NamedCurve curve;

    Curve(NamedCurve curve) {
        this.curve = curve;
    }

    /** @throws NotOfferedException for any other curve */
    public static Curve named(String text) {
        return Arrays.stream(values())
                .filter(curve -> curve.toString().equals(text))
                .findFirst()
                .orElseThrow(() -> new NotOfferedException("curve " + text));
    }

    @Override
    public String toString() {
        return curve.toString();
    }

    /** The size of the field. */
    public int bits() {
        return curve.bits();
    }

    Octets params() {
        return curve.ecParams();
    }

    /** The length of a coordinate or a private key. */
    int bytes() {
        return curve.coordinateBytes();
    }

    Attributes alone() {
        return Attributes.builder().put(AttributeType.EC_PARAMS, params()).build();
    }

    /** The attributes of a public key with these coordinates; empty if a coordinate is too large for the field. */
    Optional<Attributes> with(byte[] x, byte[] y) {
        return widened(x)
                .flatMap(wideX -> widened(y)
                        .map(wideY -> alone().toBuilder()
                                .put(
                                        AttributeType.EC_POINT,
                                        Octets.wrap(Hashes.joined(new byte[] {UNCOMPRESSED}, wideX, wideY)))
                                .build()));
    }

    /** Pads or trims a number to the field length; empty if it does not fit. */
    Optional<byte[]> widened(byte[] number) {
        int zeros = 0;
        while (zeros < number.length && number[zeros] == 0) {
            zeros++;
        }
        int length = number.length - zeros;
        if (length > bytes()) {
            return Optional.empty();
        }
        byte[] wide = new byte[bytes()];
        System.arraycopy(number, zeros, wide, bytes() - length, length);
        return Optional.of(wide);
    }
}
