package io.craton.hsm.crypto.encoding;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.memory.Secrets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Turns encoded keys and certificates into the attributes that C_CreateObject takes. It checks only the encoding; the
 * token validates the keys. The messages of exceptions are for operators, and quote no content.
 */
public final class KeyTemplates {
    private static final long CKC_X_509 = 0;
    private static final int CONTEXT_1_PRIMITIVE = 0x81;

    /** The longest key material is that of ML-DSA-87. */
    private static final int MAX_PART_BYTES = ParameterSet.ML_DSA_87.privateBytes();

    /** The secret numbers of an RSAPrivateKey, in encoding order. */
    private static final List<AttributeType> RSA_SECRETS = List.of(
            AttributeType.PRIVATE_EXPONENT,
            AttributeType.PRIME_1,
            AttributeType.PRIME_2,
            AttributeType.EXPONENT_1,
            AttributeType.EXPONENT_2,
            AttributeType.COEFFICIENT);

    private KeyTemplates() {}

    /** The attributes of the key in a SubjectPublicKeyInfo (RFC 5280, section 4.1). */
    public static Attributes publicKey(byte[] info) throws Der.MalformedException {
        Optional<StatefulPublicKey> stateful = StatefulPublicKey.ofInfo(Octets.copyOf(info));
        if (stateful.isPresent()) {
            return stateful.get().template();
        }
        Der.Reader fields = new Der.Reader(info).enter(Der.SEQUENCE);
        Attributes kind = KeyAlgorithm.read(fields.enter(Der.SEQUENCE));
        byte[] value = publicValue(kind, fields.enter(Der.BIT_STRING));
        Attributes.Builder key = kind.toBuilder().put(ObjectClass.PUBLIC_KEY);
        if (kind.has(AttributeType.EC_PARAMS)) {
            return key.put(AttributeType.EC_POINT, EcCurve.ecPoint(value)).build();
        }
        if (kind.has(AttributeType.PARAMETER_SET)) {
            return key.put(AttributeType.VALUE, Octets.wrap(value)).build();
        }
        Der.Reader numbers = new Der.Reader(value).enter(Der.SEQUENCE);
        return key.put(AttributeType.MODULUS, Octets.wrap(numbers.unsigned()))
                .put(AttributeType.PUBLIC_EXPONENT, Octets.wrap(numbers.unsigned()))
                .build();
    }

    /** The key type and the parameters in the fields of an AlgorithmIdentifier. */
    public static Attributes algorithm(Der.Reader fields) throws Der.MalformedException {
        return KeyAlgorithm.read(fields);
    }

    private static byte[] publicValue(Attributes kind, Der.Reader bitString) throws Der.MalformedException {
        byte[] bits = bitString.rest();
        if (bits.length < 2 || bits[0] != 0) {
            throw new Der.MalformedException("the public key is empty");
        }
        // The hybrid form of a point is the uncompressed one, with the parity of y in its first byte (ANSI X9.62).
        if (kind.keyType().orElseThrow() == KeyType.EC && bits[1] == (6 | (bits[bits.length - 1] & 1))) {
            bits[1] = 4;
        }
        return Arrays.copyOfRange(bits, 1, bits.length);
    }

    /**
     * A SubjectPublicKeyInfo as the token encodes it, so that equal keys have equal encodings: with a named curve, an
     * uncompressed point, and rsaEncryption for every RSA key. One that is invalid or not supported stays as it is.
     */
    public static Octets canonical(Octets info) {
        try {
            Der.Reader fields = new Der.Reader(info.toByteArray()).enter(Der.SEQUENCE);
            Attributes kind = KeyAlgorithm.read(fields.enter(Der.SEQUENCE));
            return info(kind, publicValue(kind, fields.enter(Der.BIT_STRING)));
        } catch (Der.MalformedException e) {
            return info;
        }
    }

    private static Octets info(Attributes kind, byte[] value) throws Der.MalformedException {
        KeyType type = kind.keyType().orElseThrow();
        if (type == KeyType.RSA) {
            Der.Reader numbers = new Der.Reader(value).enter(Der.SEQUENCE);
            return Octets.wrap(RsaEncoding.spki(numbers.unsigned(), numbers.unsigned()));
        }
        if (type == KeyType.EC) {
            EcCurve curve = kind.bytes(AttributeType.EC_PARAMS)
                    .flatMap(EcCurve::ofParams)
                    .orElseThrow();
            return Octets.wrap(curve.spki(curve.point(EcCurve.ecPoint(value))
                    .orElseThrow(() -> new Der.MalformedException("the public key is not a point of its curve"))));
        }
        return Octets.wrap(OctetKeyEncoding.spki(kind.parameterSet(type).orElseThrow(), value));
    }

    /**
     * The template of a private key in PKCS#8 (RFC 5958), PKCS#1 (RFC 8017, appendix A.1.2) or SEC 1 (RFC 5915). The
     * caller closes it. It has every redundant part of the encoding, for the token to check; a public key becomes
     * CKA_PUBLIC_KEY_INFO.
     *
     * @param label the name of the format in PEM
     */
    public static Template privateKey(String label, byte[] encoded, SecretStore secrets) throws Der.MalformedException {
        Map<AttributeType, byte[]> material = new EnumMap<>(AttributeType.class);
        try {
            Der.Reader key = new Der.Reader(encoded).enter(Der.SEQUENCE);
            Attributes kind = switch (label) {
                case "PRIVATE KEY" -> pkcs8(key, encoded, material);
                case "RSA PRIVATE KEY" -> rsa(key, material);
                case "EC PRIVATE KEY" -> ec(Attributes.NONE, key, material);
                default -> throw new Der.MalformedException("the format " + label + " is not supported");
            };
            return withMaterial(kind.toBuilder().put(ObjectClass.PRIVATE_KEY).build(), material, secrets);
        } finally {
            material.values().forEach(Secrets::wipe);
        }
    }

    /** Moves key material from a file into a template, which the caller closes. Wipes the arrays, also on failure. */
    public static Template withMaterial(Attributes key, Map<AttributeType, byte[]> material, SecretStore secrets)
            throws Der.MalformedException {
        Map<AttributeType, Secret> held = new EnumMap<>(AttributeType.class);
        try {
            if (material.values().stream().anyMatch(value -> value.length > MAX_PART_BYTES)) {
                throw new Der.MalformedException("the key is too large");
            }
            material.forEach((type, value) -> held.put(type, secrets.take(value)));
            return Template.of(key, held);
        } catch (RuntimeException e) {
            held.values().forEach(Secret::close);
            throw e;
        } finally {
            material.values().forEach(Secrets::wipe);
        }
    }

    private static Attributes pkcs8(Der.Reader info, byte[] whole, Map<AttributeType, byte[]> material)
            throws Der.MalformedException {
        info.unsigned();
        Attributes key = KeyAlgorithm.read(info.enter(Der.SEQUENCE));
        Der.Reader content = info.enter(Der.OCTET_STRING);
        KeyType type = key.keyType().orElseThrow();
        if (type == KeyType.RSA) {
            key = joined(key, rsa(content.enter(Der.SEQUENCE), material));
        } else if (type == KeyType.EC) {
            key = ec(key, content.enter(Der.SEQUENCE), material);
        } else {
            try (OctetKeyEncoding.Parts parts = OctetKeyEncoding.parse(whole)) {
                parts.seed().ifPresent(seed -> material.put(AttributeType.SEED, seed.clone()));
                parts.value().ifPresent(value -> material.put(AttributeType.VALUE, value.clone()));
            }
        }
        if (info.nextIs(Der.CONTEXT_0)) {
            info.enter(Der.CONTEXT_0);
        }
        if (info.nextIs(CONTEXT_1_PRIMITIVE)) {
            return withPublicKey(key, info.enter(CONTEXT_1_PRIMITIVE));
        }
        // Some encoders follow a draft of RFC 5958, which tags the public key explicitly.
        return info.nextIs(Der.CONTEXT_1)
                ? withPublicKey(key, info.enter(Der.CONTEXT_1).enter(Der.BIT_STRING))
                : key;
    }

    private static Attributes rsa(Der.Reader key, Map<AttributeType, byte[]> material) throws Der.MalformedException {
        key.unsigned();
        Attributes open = Attributes.builder()
                .put(KeyType.RSA)
                .put(AttributeType.MODULUS, Octets.wrap(key.unsigned()))
                .put(AttributeType.PUBLIC_EXPONENT, Octets.wrap(key.unsigned()))
                .build();
        for (AttributeType number : RSA_SECRETS) {
            material.put(number, key.unsigned());
        }
        if (key.nextIs(Der.SEQUENCE)) {
            throw new Der.MalformedException("RSA keys with more than two primes are not supported");
        }
        return open;
    }

    /** @param outer the curve that the enclosing PKCS#8 names, if any */
    private static Attributes ec(Attributes outer, Der.Reader key, Map<AttributeType, byte[]> material)
            throws Der.MalformedException {
        key.unsigned();
        material.put(AttributeType.VALUE, key.enter(Der.OCTET_STRING).rest());
        Attributes kind =
                key.nextIs(Der.CONTEXT_0) ? joined(outer, KeyAlgorithm.curve(key.enter(Der.CONTEXT_0))) : outer;
        if (!kind.has(AttributeType.EC_PARAMS)) {
            throw new Der.MalformedException("the EC key does not name its curve");
        }
        return key.hasMore() ? withPublicKey(kind, key.enter(Der.CONTEXT_1).enter(Der.BIT_STRING)) : kind;
    }

    private static Attributes withPublicKey(Attributes key, Der.Reader bitString) throws Der.MalformedException {
        return joined(
                key,
                Attributes.builder()
                        .put(AttributeType.PUBLIC_KEY_INFO, info(key, publicValue(key, bitString)))
                        .build());
    }

    private static Attributes joined(Attributes first, Attributes second) throws Der.MalformedException {
        Attributes both = first.toBuilder().putAll(second).build();
        if (!both.matches(first)) {
            throw new Der.MalformedException("the parts of the key contradict each other");
        }
        return both;
    }

    /**
     * The attributes of an X.509 certificate (RFC 5280, section 4.1), whose signature is not checked. Its
     * CKA_PUBLIC_KEY_INFO is {@linkplain #canonical canonical}, and so equals that of its key.
     */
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
                .put(AttributeType.PUBLIC_KEY_INFO, canonical(fields.whole(Der.SEQUENCE)))
                .build();
    }
}
