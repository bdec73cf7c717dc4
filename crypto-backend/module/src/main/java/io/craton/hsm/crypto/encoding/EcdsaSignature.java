package io.craton.hsm.crypto.encoding;

import io.craton.hsm.core.x509.Der;
import java.security.SignatureException;
import java.util.Arrays;

/** Converts ECDSA signatures between fixed-width {@code r || s} (PKCS#11) and X9.62 DER (JCA). */
public final class EcdsaSignature {
    private EcdsaSignature() {}

    public static byte[] toFixed(byte[] der, int width) throws SignatureException {
        try {
            Der.Reader outer = new Der.Reader(der);
            Der.Reader sequence = outer.enter(Der.SEQUENCE);
            outer.requireEnd();
            byte[] fixed = new byte[2 * width];
            place(sequence.unsigned(), fixed, width);
            place(sequence.unsigned(), fixed, 2 * width);
            sequence.requireEnd();
            return fixed;
        } catch (Der.MalformedException e) {
            throw new SignatureException("the backend returned a malformed ECDSA signature", e);
        }
    }

    private static void place(byte[] magnitude, byte[] target, int end) throws Der.MalformedException {
        if (magnitude.length > target.length / 2) {
            throw new Der.MalformedException("number wider than the curve");
        }
        System.arraycopy(magnitude, 0, target, end - magnitude.length, magnitude.length);
    }

    public static byte[] toDer(byte[] fixed) {
        int width = fixed.length / 2;
        return Der.element(
                Der.SEQUENCE,
                Der.unsigned(Arrays.copyOfRange(fixed, 0, width)),
                Der.unsigned(Arrays.copyOfRange(fixed, width, 2 * width)));
    }
}
