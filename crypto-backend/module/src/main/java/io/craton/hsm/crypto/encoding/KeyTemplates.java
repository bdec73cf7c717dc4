package io.craton.hsm.crypto.encoding;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.core.x509.Der;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Turns encoded keys and certificates into the attributes that C_CreateObject takes. It checks only the encoding; the
 * token validates the keys. The messages of exceptions are for operators, and quote no content.
 */
public final class KeyTemplates {
    private static final Octets RSA = Octets.ofHex("06092a864886f70d010101");
    private static final Octets EC = Octets.ofHex("06072a8648ce3d0201");
    private static final long CKC_X_509 = 0;

    private KeyTemplates() {}

    /** The attributes of the key in a SubjectPublicKeyInfo (RFC 5280, section 4.1). */
    public static Attributes publicKey(byte[] info) throws Der.MalformedException {
        Optional<StatefulPublicKey> stateful = StatefulPublicKey.ofInfo(Octets.copyOf(info));
        if (stateful.isPresent()) {
            return stateful.get().template();
        }
        Der.Reader fields = new Der.Reader(info).enter(Der.SEQUENCE);
        Attributes kind = algorithm(fields.enter(Der.SEQUENCE));
        byte[] bits = fields.enter(Der.BIT_STRING).rest();
        if (bits.length < 2 || bits[0] != 0) {
            throw new Der.MalformedException("the public key is empty");
        }
        byte[] value = Arrays.copyOfRange(bits, 1, bits.length);
        Attributes.Builder key = kind.toBuilder().put(ObjectClass.PUBLIC_KEY);
        if (kind.has(AttributeType.EC_PARAMS)) {
            return key.put(AttributeType.EC_POINT, Octets.wrap(Der.element(Der.OCTET_STRING, value)))
                    .build();
        }
        if (kind.has(AttributeType.PARAMETER_SET)) {
            return key.put(AttributeType.VALUE, Octets.wrap(value)).build();
        }
        Der.Reader numbers = new Der.Reader(value).enter(Der.SEQUENCE);
        return key.put(AttributeType.MODULUS, Octets.wrap(numbers.unsigned()))
                .put(AttributeType.PUBLIC_EXPONENT, Octets.wrap(numbers.unsigned()))
                .build();
    }

    /** The key type and parameters that an AlgorithmIdentifier names. */
    private static Attributes algorithm(Der.Reader algorithm) throws Der.MalformedException {
        Octets identifier = Octets.wrap(Der.element(
                Der.OBJECT_IDENTIFIER, algorithm.enter(Der.OBJECT_IDENTIFIER).rest()));
        if (identifier.equals(RSA)) {
            return Attributes.builder().put(KeyType.RSA).build();
        }
        if (identifier.equals(EC)) {
            return curve(algorithm);
        }
        ParameterSet set = ParameterSet.withIdentifier(identifier)
                .orElseThrow(() -> new Der.MalformedException("the algorithm of the key is not supported"));
        Attributes.Builder kind = Attributes.builder().put(set.keyType());
        return (set.isCurve()
                        ? kind.put(AttributeType.EC_PARAMS, identifier)
                        : kind.put(AttributeType.PARAMETER_SET, set.number()))
                .build();
    }

    private static Attributes curve(Der.Reader parameters) throws Der.MalformedException {
        NamedCurve curve = NamedCurve.of(Octets.wrap(parameters.rest()))
                .orElseThrow(() -> new Der.MalformedException("the curve of the key is not supported"));
        return Attributes.builder()
                .put(KeyType.EC)
                .put(AttributeType.EC_PARAMS, curve.ecParams())
                .build();
    }

    /**
     * The template of a private key in PKCS#8 (RFC 5958), PKCS#1 (RFC 8017, appendix A.1.2) or SEC 1 (RFC 5915). The
     * caller closes it.
     *
     * @param label the name of the format in PEM
     */
    public static Template privateKey(String label, byte[] encoded, SecretStore secrets) throws Der.MalformedException {
        Map<AttributeType, Secret> material = new EnumMap<>(AttributeType.class);
        BiConsumer<AttributeType, byte[]> keep = (type, value) -> material.put(type, secrets.take(value));
        try {
            Der.Reader key = new Der.Reader(encoded).enter(Der.SEQUENCE);
            Attributes kind = switch (label) {
                case "PRIVATE KEY" -> pkcs8(key, encoded, keep);
                case "RSA PRIVATE KEY" -> rsa(key, keep);
                case "EC PRIVATE KEY" -> curve(scalar(key, keep).enter(Der.CONTEXT_0));
                default -> throw new Der.MalformedException("the format " + label + " is not supported");
            };
            return Template.of(kind.toBuilder().put(ObjectClass.PRIVATE_KEY).build(), material);
        } catch (Der.MalformedException | RuntimeException e) {
            material.values().forEach(Secret::close);
            throw e;
        }
    }

    private static Attributes pkcs8(Der.Reader info, byte[] whole, BiConsumer<AttributeType, byte[]> keep)
            throws Der.MalformedException {
        info.unsigned();
        Attributes kind = algorithm(info.enter(Der.SEQUENCE));
        KeyType type = kind.keyType().orElseThrow();
        if (type == KeyType.RSA) {
            return rsa(info.enter(Der.OCTET_STRING).enter(Der.SEQUENCE), keep);
        }
        if (type == KeyType.EC) {
            scalar(info.enter(Der.OCTET_STRING).enter(Der.SEQUENCE), keep);
            return kind;
        }
        try (OctetKeyEncoding.Parts parts = OctetKeyEncoding.parse(whole)) {
            parts.seed().ifPresent(seed -> keep.accept(AttributeType.SEED, seed));
            parts.value().ifPresent(value -> keep.accept(AttributeType.VALUE, value));
        }
        return kind;
    }

    /** The token computes the remaining numbers from the primes. */
    private static Attributes rsa(Der.Reader key, BiConsumer<AttributeType, byte[]> keep)
            throws Der.MalformedException {
        key.unsigned();
        Attributes open = Attributes.builder()
                .put(KeyType.RSA)
                .put(AttributeType.MODULUS, Octets.wrap(key.unsigned()))
                .put(AttributeType.PUBLIC_EXPONENT, Octets.wrap(key.unsigned()))
                .build();
        keep.accept(AttributeType.PRIVATE_EXPONENT, key.unsigned());
        keep.accept(AttributeType.PRIME_1, key.unsigned());
        keep.accept(AttributeType.PRIME_2, key.unsigned());
        return open;
    }

    /** Returns the fields after the scalar. */
    private static Der.Reader scalar(Der.Reader key, BiConsumer<AttributeType, byte[]> keep)
            throws Der.MalformedException {
        key.unsigned();
        keep.accept(AttributeType.VALUE, key.enter(Der.OCTET_STRING).rest());
        return key;
    }

    /** The attributes of an X.509 certificate (RFC 5280, section 4.1), whose signature is not checked. */
    public static Attributes certificate(byte[] encoded) throws Der.MalformedException {
        Der.Reader all = new Der.Reader(encoded);
        Der.Reader fields = all.enter(Der.SEQUENCE).enter(Der.SEQUENCE);
        all.requireEnd();
        if (fields.nextIs(Der.CONTEXT_0)) {
            fields.enter(Der.CONTEXT_0);
        }
        Attributes.Builder certificate = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.CERTIFICATE_TYPE, CKC_X_509)
                .put(AttributeType.VALUE, Octets.copyOf(encoded))
                .put(AttributeType.SERIAL_NUMBER, fields.whole(Der.INTEGER));
        fields.enter(Der.SEQUENCE);
        certificate.put(AttributeType.ISSUER, fields.whole(Der.SEQUENCE));
        fields.enter(Der.SEQUENCE);
        return certificate
                .put(AttributeType.SUBJECT, fields.whole(Der.SEQUENCE))
                .put(AttributeType.PUBLIC_KEY_INFO, fields.whole(Der.SEQUENCE))
                .build();
    }
}
