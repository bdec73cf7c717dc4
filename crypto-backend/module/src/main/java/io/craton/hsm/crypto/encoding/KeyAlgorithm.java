package io.craton.hsm.crypto.encoding;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.x509.Der;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.spec.ECFieldFp;
import java.security.spec.ECParameterSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns the AlgorithmIdentifier of a key into its key type and parameters. */
final class KeyAlgorithm {
    private static final Octets RSA = identifier("1.2.840.113549.1.1.1");
    private static final Octets RSA_PSS = identifier("1.2.840.113549.1.1.10");
    private static final Octets EC = identifier("1.2.840.10045.2.1");
    private static final Octets PRIME_FIELD = identifier("1.2.840.10045.1.1");

    private static final Map<Octets, String> UNSUPPORTED = Map.of(
            identifier("1.2.840.10040.4.1"), "DSA",
            identifier("1.2.840.113549.1.3.1"), "Diffie-Hellman",
            identifier("1.2.840.10046.2.1"), "Diffie-Hellman");

    private static final Map<Octets, Hash> PSS_HASHES = Map.of(
            identifier("1.3.14.3.2.26"), Hash.SHA_1,
            identifier("2.16.840.1.101.3.4.2.4"), Hash.SHA_224,
            identifier("2.16.840.1.101.3.4.2.1"), Hash.SHA_256,
            identifier("2.16.840.1.101.3.4.2.2"), Hash.SHA_384,
            identifier("2.16.840.1.101.3.4.2.3"), Hash.SHA_512);

    private KeyAlgorithm() {}

    private static Octets identifier(String dotted) {
        return Octets.wrap(Der.identifier(dotted));
    }

    /** @param algorithm the fields of an AlgorithmIdentifier */
    static Attributes read(Der.Reader algorithm) throws Der.MalformedException {
        Octets identifier = algorithm.whole(Der.OBJECT_IDENTIFIER);
        if (identifier.equals(RSA)) {
            return Attributes.builder().put(KeyType.RSA).build();
        }
        if (identifier.equals(RSA_PSS)) {
            return Attributes.builder()
                    .put(KeyType.RSA)
                    .put(AttributeType.ALLOWED_MECHANISMS, AttributeValue.of(pssMechanisms(algorithm)))
                    .build();
        }
        if (identifier.equals(EC)) {
            return curve(algorithm);
        }
        ParameterSet set = ParameterSet.withIdentifier(identifier)
                .orElseThrow(() -> new Der.MalformedException(
                        UNSUPPORTED.containsKey(identifier)
                                ? UNSUPPORTED.get(identifier) + " keys are not supported"
                                : "the algorithm of the key is not supported"));
        Attributes.Builder kind = Attributes.builder().put(set.keyType());
        return (set.isCurve()
                        ? kind.put(AttributeType.EC_PARAMS, identifier)
                        : kind.put(AttributeType.PARAMETER_SET, set.number()))
                .build();
    }

    /**
     * PKCS#11 has no key type for RSA-PSS, and restricts the mechanisms of an RSA key instead. Parameters name the only
     * hash that the key may use (RFC 4055, section 3.1).
     */
    private static List<Mechanism> pssMechanisms(Der.Reader parameters) throws Der.MalformedException {
        Optional<Hash> only = parameters.nextIs(Der.SEQUENCE)
                ? Optional.of(pssHash(parameters.enter(Der.SEQUENCE)))
                : Optional.empty();
        return Arrays.stream(Mechanism.values())
                .filter(it -> it.algorithm() == Algorithm.RSA_PSS)
                .filter(it -> only.isEmpty() || it.hash().isEmpty() || it.hash().equals(only))
                .toList();
    }

    private static Hash pssHash(Der.Reader fields) throws Der.MalformedException {
        Hash hash = fields.nextIs(Der.CONTEXT_0)
                ? PSS_HASHES.get(fields.enter(Der.CONTEXT_0).enter(Der.SEQUENCE).whole(Der.OBJECT_IDENTIFIER))
                : Hash.SHA_1;
        if (hash == null) {
            throw new Der.MalformedException("the hash of the RSA-PSS key is not supported");
        }
        return hash;
    }

    /** @param parameters ECParameters (RFC 3279, section 2.3.5): the name of a curve, or its numbers */
    static Attributes curve(Der.Reader parameters) throws Der.MalformedException {
        NamedCurve curve = (parameters.nextIs(Der.SEQUENCE)
                        ? explicit(parameters.enter(Der.SEQUENCE))
                        : NamedCurve.of(Octets.wrap(parameters.rest())))
                .orElseThrow(() -> new Der.MalformedException(
                        "the curve of the key is not one of " + Arrays.toString(NamedCurve.values())));
        return Attributes.builder()
                .put(KeyType.EC)
                .put(AttributeType.EC_PARAMS, curve.ecParams())
                .build();
    }

    /** Every number must be that of the named curve: with another generator, anyone knows the key of any point. */
    private static Optional<NamedCurve> explicit(Der.Reader fields) throws Der.MalformedException {
        fields.unsigned();
        Der.Reader field = fields.enter(Der.SEQUENCE);
        if (!field.whole(Der.OBJECT_IDENTIFIER).equals(PRIME_FIELD)) {
            return Optional.empty();
        }
        Der.Reader equation = fields.enter(Der.SEQUENCE);
        byte[] generator = fields.enter(Der.OCTET_STRING).rest();
        List<BigInteger> numbers = List.of(
                new BigInteger(1, field.unsigned()),
                new BigInteger(1, equation.enter(Der.OCTET_STRING).rest()),
                new BigInteger(1, equation.enter(Der.OCTET_STRING).rest()),
                new BigInteger(1, fields.unsigned()),
                fields.hasMore() ? new BigInteger(1, fields.unsigned()) : BigInteger.ONE);
        return Arrays.stream(NamedCurve.values())
                .filter(curve -> numbers.equals(numbers(curve.parameters())))
                .filter(curve -> EcCurve.of(curve)
                        .point(EcCurve.ecPoint(generator))
                        .filter(point ->
                                MessageDigest.isEqual(point, EcCurve.of(curve).generator()))
                        .isPresent())
                .findFirst();
    }

    private static List<BigInteger> numbers(ECParameterSpec curve) {
        return List.of(
                ((ECFieldFp) curve.getCurve().getField()).getP(),
                curve.getCurve().getA(),
                curve.getCurve().getB(),
                curve.getOrder(),
                BigInteger.valueOf(curve.getCofactor()));
    }
}
