package io.craton.hsm.keys.file;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.core.x509.Der.MalformedException;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Converts RSA and EC keys between their older forms and the standard one, here called <em>info</em>: PKCS#8 for a
 * private key, and a SubjectPublicKeyInfo for a public key. It checks only the encoding; the token validates the keys.
 * The caller wipes the arrays of private keys.
 */
public final class KeyEncodings {
    private static final String RSA = "1.2.840.113549.1.1.1";
    private static final String EC = "1.2.840.10045.2.1";

    private KeyEncodings() {}

    /** The type and size of the key in an info. */
    public static KeySpec spec(boolean isPrivate, byte[] info) throws MalformedException {
        if (!isPrivate) {
            return KeySpec.named(KeySpec.nameOf(KeyTemplates.publicKey(info)));
        }
        Der.Reader fields = new Der.Reader(info).enter(Der.SEQUENCE);
        fields.unsigned();
        Attributes kind = KeyTemplates.algorithm(fields.enter(Der.SEQUENCE));
        return KeySpec.named(
                kind.keyType().orElseThrow() == KeyType.RSA
                        ? "rsa-" + new BigInteger(1, RsaEncoding.field(info, RsaEncoding.Field.MODULUS)).bitLength()
                        : KeySpec.nameOf(kind));
    }

    /** The info of an RSAPrivateKey or RSAPublicKey (RFC 8017, appendix A.1). */
    public static byte[] ofPkcs1(boolean isPrivate, byte[] key) {
        return info(isPrivate, RSA, Der.element(Der.NULL), key);
    }

    /** The info of an ECPrivateKey that names its curve (RFC 5915). */
    public static byte[] ofSec1(byte[] key) throws MalformedException {
        Der.Reader fields = new Der.Reader(key).enter(Der.SEQUENCE);
        fields.unsigned();
        fields.enter(Der.OCTET_STRING);
        return info(
                true,
                EC,
                fields.enter(Der.CONTEXT_0).whole(Der.OBJECT_IDENTIFIER).toByteArray(),
                key);
    }

    /** @param numbers in the order of PKCS#1: two of a public key, or eight of a private key */
    public static byte[] ofRsa(List<BigInteger> numbers) {
        return numbers.size() == 2
                ? RsaEncoding.spki(
                        numbers.getFirst().toByteArray(), numbers.getLast().toByteArray())
                : RsaEncoding.pkcs8(numbers.toArray(BigInteger[]::new));
    }

    public static byte[] ofPoint(NamedCurve curve, byte[] point) {
        return KeyTemplates.canonical(
                        Octets.wrap(info(false, EC, curve.ecParams().toByteArray(), point)))
                .toByteArray();
    }

    public static byte[] ofScalar(NamedCurve name, BigInteger number) throws MalformedException {
        EcCurve curve = EcCurve.of(name);
        byte[] scalar = curve.scalarOf(number.toByteArray())
                .orElseThrow(() -> new MalformedException("the scalar is out of range"));
        try {
            return curve.pkcs8WithoutPoint(scalar);
        } finally {
            Arrays.fill(scalar, (byte) 0);
        }
    }

    private static byte[] info(boolean isPrivate, String identifier, byte[] parameters, byte[] key) {
        byte[] algorithm = Der.element(Der.SEQUENCE, Der.identifier(identifier), parameters);
        return isPrivate
                ? Der.secretElement(
                        Der.SEQUENCE, Der.unsigned(new byte[1]), algorithm, Der.element(Der.OCTET_STRING, key))
                : Der.element(Der.SEQUENCE, algorithm, Der.element(Der.BIT_STRING, new byte[1], key));
    }

    /** The key in a SubjectPublicKeyInfo (RFC 5280, section 4.1): PKCS#1, a point, or the bytes of another type. */
    public static byte[] publicValue(byte[] info) throws MalformedException {
        Der.Reader fields = new Der.Reader(info).enter(Der.SEQUENCE);
        fields.enter(Der.SEQUENCE);
        byte[] bits = fields.enter(Der.BIT_STRING).rest();
        return Arrays.copyOfRange(bits, Math.min(1, bits.length), bits.length);
    }

    /** The info of an EC public key with its point in the compressed or the hybrid form (ANSI X9.62, section 4.3.6). */
    public static byte[] compressed(byte[] info, boolean isHybrid) throws MalformedException {
        byte[] whole = publicValue(info);
        byte[] point = Arrays.copyOf(whole, isHybrid ? whole.length : 1 + whole.length / 2);
        point[0] = (byte) ((isHybrid ? 6 : 2) | (whole[whole.length - 1] & 1));
        byte[] algorithm =
                new Der.Reader(info).enter(Der.SEQUENCE).whole(Der.SEQUENCE).toByteArray();
        return Der.element(Der.SEQUENCE, algorithm, Der.element(Der.BIT_STRING, new byte[1], point));
    }

    /** The reverse of {@link #ofRsa}. The numbers cannot be wiped. */
    public static List<BigInteger> rsaNumbers(boolean isPrivate, byte[] info) throws MalformedException {
        if (!isPrivate) {
            Der.Reader key = new Der.Reader(publicValue(info)).enter(Der.SEQUENCE);
            return List.of(number(key.unsigned()), number(key.unsigned()));
        }
        List<BigInteger> numbers = new ArrayList<>();
        for (RsaEncoding.Field field : RsaEncoding.Field.values()) {
            numbers.add(number(RsaEncoding.field(info, field)));
        }
        return numbers;
    }

    public static BigInteger scalar(byte[] info) throws MalformedException {
        return number(EcCurve.ofPkcs8(info).scalar(info));
    }

    private static BigInteger number(byte[] magnitude) {
        BigInteger number = new BigInteger(1, magnitude);
        Arrays.fill(magnitude, (byte) 0);
        return number;
    }
}
