package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** Derives the attributes of a public key from its private key. */
public final class PublicKeyAttributes {
    private static final List<AttributeType> SHARED = List.of(
            AttributeType.MODULUS,
            AttributeType.PUBLIC_EXPONENT,
            AttributeType.EC_PARAMS,
            AttributeType.PARAMETER_SET,
            AttributeType.PUBLIC_KEY_INFO);

    private PublicKeyAttributes() {}

    /** All attributes that a backend computes for the pair. */
    public static Attributes factsOf(Attributes privateKey) {
        if (privateKey.keyType().filter(KeyType::isStateful).isPresent()) {
            return StatefulPublicKey.of(privateKey).orElseThrow().facts();
        }
        Attributes.Builder facts = Attributes.builder();
        SHARED.forEach(type -> privateKey.get(type).ifPresent(value -> facts.put(type, value)));
        privateKey
                .bytes(AttributeType.MODULUS)
                .ifPresent(modulus ->
                        facts.put(AttributeType.MODULUS_BITS, new BigInteger(1, modulus.toByteArray()).bitLength()));
        Optional<ParameterSet> octets = privateKey.keyType().flatMap(type -> privateKey.parameterSet(type));
        if (octets.isPresent()) {
            PublicPoint.inInfo(privateKey, octets.get().publicBytes())
                    .ifPresent(value ->
                            facts.put(octets.get().isCurve() ? AttributeType.EC_POINT : AttributeType.VALUE, value));
        } else {
            PublicPoint.of(privateKey).ifPresent(point -> facts.put(AttributeType.EC_POINT, point));
        }
        return facts.build();
    }
}
