package io.craton.hsm.keys.file;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.EcCurve;
import io.craton.hsm.crypto.encoding.OctetKeyEncoding;
import io.craton.hsm.crypto.encoding.RsaEncoding;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/** Encodes the attributes of a key as a PrivateKeyInfo (RFC 5958). Secret keys are encoded as Java does. */
public final class Pkcs8 {
    private Pkcs8() {}

    /** The caller wipes the result. */
    public static byte[] encode(Template key) {
        Attributes attributes = key.attributes();
        KeyType type = attributes.keyType().orElseThrow();
        if (type.isSecret()) {
            return Der.secretElement(
                    Der.SEQUENCE,
                    Der.unsigned(new byte[1]),
                    Der.element(Der.SEQUENCE, (type == KeyType.AES ? Oid.AES : Oid.HMAC_SHA256).encoded()),
                    material(key, AttributeType.VALUE).withBytes(value -> Der.element(Der.OCTET_STRING, value)));
        }
        if (type == KeyType.RSA) {
            return rsa(key);
        }
        if (type == KeyType.EC) {
            return ec(key);
        }
        ParameterSet set = attributes.parameterSet(type).orElseThrow();
        AttributeType source =
                key.keyMaterial().containsKey(AttributeType.SEED) ? AttributeType.SEED : AttributeType.VALUE;
        return material(key, source).withBytes(value -> OctetKeyEncoding.pkcs8(set, value));
    }

    /**
     * The RSAPrivateKey (RFC 8017) or ECPrivateKey (RFC 5915) in the result of {@link #encode}. The caller wipes both.
     */
    public static byte[] traditional(byte[] info) {
        try {
            Der.Reader fields = new Der.Reader(info).enter(Der.SEQUENCE);
            fields.unsigned();
            Der.Reader algorithm = fields.enter(Der.SEQUENCE);
            algorithm.enter(Der.OBJECT_IDENTIFIER);
            Der.Reader content = fields.enter(Der.OCTET_STRING);
            if (!algorithm.nextIs(Der.OBJECT_IDENTIFIER)) {
                return content.rest();
            }
            // Outside PKCS#8, the key must name its curve itself.
            Der.Reader ec = content.enter(Der.SEQUENCE);
            byte[] version = Der.unsigned(ec.unsigned());
            byte[] scalar = Der.secretElement(
                    Der.OCTET_STRING, ec.enter(Der.OCTET_STRING).rest());
            if (ec.nextIs(Der.CONTEXT_0)) {
                ec.enter(Der.CONTEXT_0);
            }
            return Der.secretElement(
                    Der.SEQUENCE, version, scalar, Der.element(Der.CONTEXT_0, algorithm.rest()), ec.rest());
        } catch (Der.MalformedException e) {
            throw new IllegalArgumentException("not the encoding of an RSA or EC key", e);
        }
    }

    /** An RSA key from its exponents and its primes, which must be coprime. The caller wipes the result. */
    public static byte[] ofRsa(BigInteger e, BigInteger d, BigInteger p, BigInteger q) {
        return RsaEncoding.pkcs8(
                p.multiply(q),
                e,
                d,
                p,
                q,
                d.mod(p.subtract(BigInteger.ONE)),
                d.mod(q.subtract(BigInteger.ONE)),
                q.modInverse(p));
    }

    private static byte[] rsa(Template key) {
        Stream<BigInteger> open = Stream.of(AttributeType.MODULUS, AttributeType.PUBLIC_EXPONENT)
                .map(type -> new BigInteger(
                        1, key.attributes().bytes(type).orElseThrow().toByteArray()));
        Stream<BigInteger> secret = Stream.of(
                        AttributeType.PRIVATE_EXPONENT,
                        AttributeType.PRIME_1,
                        AttributeType.PRIME_2,
                        AttributeType.EXPONENT_1,
                        AttributeType.EXPONENT_2,
                        AttributeType.COEFFICIENT)
                .map(type -> material(key, type).withBytes(value -> new BigInteger(1, value)));
        return RsaEncoding.pkcs8(Stream.concat(open, secret).toArray(BigInteger[]::new));
    }

    /** RFC 5915 needs the scalar in its full length. The point is at the end of the public key info. */
    private static byte[] ec(Template key) {
        EcCurve curve = EcCurve.ofParams(
                        key.attributes().bytes(AttributeType.EC_PARAMS).orElseThrow())
                .orElseThrow();
        byte[] info = key.attributes()
                .bytes(AttributeType.PUBLIC_KEY_INFO)
                .orElseThrow()
                .toByteArray();
        int length = curve.name().coordinateBytes();
        byte[] scalar = new byte[length];
        try {
            return material(key, AttributeType.VALUE).withBytes(value -> {
                System.arraycopy(value, 0, scalar, length - value.length, value.length);
                return curve.pkcs8(scalar, Arrays.copyOfRange(info, info.length - 1 - 2 * length, info.length));
            });
        } finally {
            Arrays.fill(scalar, (byte) 0);
        }
    }

    private static Secret material(Template key, AttributeType type) {
        return Objects.requireNonNull(key.keyMaterial().get(type));
    }
}
