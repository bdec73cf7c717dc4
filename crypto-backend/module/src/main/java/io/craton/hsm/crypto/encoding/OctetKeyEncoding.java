package io.craton.hsm.crypto.encoding;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.memory.Secrets;
import java.util.Optional;

/** The encodings of byte-string keys (RFC 8410, RFC 9881, RFC 9909 and RFC 9935; X-Wing, section 5.8). */
public final class OctetKeyEncoding {
    private OctetKeyEncoding() {}

    /**
     * A private key as supplied. ML-KEM and ML-DSA keys have a seed, a value, or both. The caller must close it to wipe
     * them.
     *
     * @param seed empty if absent
     * @param value empty if absent
     */
    public record Parts(ParameterSet set, Optional<byte[]> seed, Optional<byte[]> value) implements AutoCloseable {
        /** The bytes that determine the whole key: the seed if present, otherwise the value. */
        public byte[] source() {
            return seed.or(() -> value).orElseThrow();
        }

        @Override
        public void close() {
            seed.ifPresent(Secrets::wipe);
            value.ifPresent(Secrets::wipe);
        }
    }

    /** SubjectPublicKeyInfo. */
    public static byte[] spki(ParameterSet set, byte[] value) {
        return Der.element(Der.SEQUENCE, algorithm(set), Der.element(Der.BIT_STRING, new byte[1], value));
    }

    private static byte[] algorithm(ParameterSet set) {
        return Der.element(Der.SEQUENCE, set.identifier().toByteArray());
    }

    /** The canonical form: PKCS#8 with the seed if the key has one, otherwise with the value. Wipes {@code source}. */
    public static byte[] pkcs8(ParameterSet set, byte[] source) {
        byte[] inner;
        if (isBare(set)) {
            inner = source;
        } else {
            boolean isSeed = set.seedBytes() > 0 && source.length == set.seedBytes();
            inner = Der.secretElement(isSeed ? Der.CONTEXT_0_PRIMITIVE : Der.OCTET_STRING, source);
        }
        byte[] octets = Der.secretElement(Der.OCTET_STRING, inner);
        return Der.secretElement(Der.SEQUENCE, Der.unsigned(new byte[1]), algorithm(set), octets);
    }

    /** Whether PKCS#8 holds the raw private key, without an inner DER element. */
    private static boolean isBare(ParameterSet set) {
        return set.keyType() == KeyType.SLH_DSA || set.keyType() == KeyType.CRATON_XWING;
    }

    /** Parses any of the PKCS#8 forms. Does not validate lengths. */
    public static Parts parse(byte[] pkcs8) throws Der.MalformedException {
        Der.Reader info = new Der.Reader(pkcs8).enter(Der.SEQUENCE);
        info.unsigned();
        Octets identifier = Octets.wrap(info.enter(Der.SEQUENCE).rest());
        ParameterSet set = ParameterSet.withIdentifier(identifier)
                .orElseThrow(() -> new Der.MalformedException("unsupported parameter set"));
        Der.Reader key = info.enter(Der.OCTET_STRING);
        if (isBare(set)) {
            return new Parts(set, Optional.empty(), Optional.of(key.rest()));
        }
        if (key.nextIs(Der.CONTEXT_0_PRIMITIVE)) {
            return new Parts(set, Optional.of(key.enter(Der.CONTEXT_0_PRIMITIVE).rest()), Optional.empty());
        }
        if (key.nextIs(Der.SEQUENCE)) {
            Der.Reader both = key.enter(Der.SEQUENCE);
            return new Parts(
                    set,
                    Optional.of(both.enter(Der.OCTET_STRING).rest()),
                    Optional.of(both.enter(Der.OCTET_STRING).rest()));
        }
        return new Parts(
                set, Optional.empty(), Optional.of(key.enter(Der.OCTET_STRING).rest()));
    }

    /** Decodes a CKA_EC_POINT: either the raw public value or the DER OCTET STRING that many clients send. */
    public static byte[] point(ParameterSet set, Octets given) {
        byte[] point = given.toByteArray();
        if (point.length == set.publicBytes() + 2) {
            try {
                return new Der.Reader(point).enter(Der.OCTET_STRING).rest();
            } catch (Der.MalformedException e) {
                // Treat it as a raw value. It has the wrong length and is rejected later.
                return point;
            }
        }
        return point;
    }

    /** The public attributes of a key: CKA_EC_POINT or CKA_VALUE, and CKA_PUBLIC_KEY_INFO. */
    public static Attributes facts(ParameterSet set, byte[] value) {
        return Attributes.builder()
                .put(set.isCurve() ? AttributeType.EC_POINT : AttributeType.VALUE, Octets.wrap(value))
                .put(AttributeType.PUBLIC_KEY_INFO, Octets.wrap(spki(set, value)))
                .build();
    }

    /** The public value in the attributes of a public key, or empty if it is missing. */
    public static Optional<byte[]> publicValue(ParameterSet set, Attributes key) {
        return set.isCurve()
                ? key.bytes(AttributeType.EC_POINT).map(point -> point(set, point))
                : key.bytes(AttributeType.VALUE).map(Octets::toByteArray);
    }
}
