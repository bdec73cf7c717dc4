package io.craton.hsm.formats.inventory;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * How strong a key is.
 *
 * @param sizeBits of the modulus, the curve or the secret; 0 if a parameter set determines the key
 * @param securityBits against classical computers (SP 800-57 Part 1 Rev. 5, table 2)
 * @param quantumCategory NIST's category from 1 to 5; 0 if a quantum computer breaks the key
 */
public record KeyStrength(int sizeBits, int securityBits, int quantumCategory) {
    private static final NavigableMap<Integer, Integer> RSA =
            new TreeMap<>(Map.of(0, 0, 1_024, 80, 2_048, 112, 3_072, 128, 7_680, 192, 15_360, 256));

    /** @param key RSA keys need CKA_MODULUS_BITS */
    public static KeyStrength of(KeyType type, Attributes key) {
        return switch (type.form()) {
            case RSA -> {
                int bits = key.number(AttributeType.MODULUS_BITS).orElse(0L).intValue();
                yield new KeyStrength(
                        bits, Objects.requireNonNull(RSA.floorEntry(bits)).getValue(), 0);
            }
            case EC ->
                curve(key.bytes(AttributeType.EC_PARAMS)
                        .flatMap(NamedCurve::of)
                        .map(NamedCurve::bits)
                        .orElse(0));
            case OCTETS -> key.parameterSet(type).map(KeyStrength::of).orElseGet(() -> curve(0));
            // For an HSS public key alone, the shorter of the two hash lengths is assumed.
            case STATEFUL ->
                quantumSafe(
                        0,
                        StatefulScheme.of(key)
                                .map(StatefulScheme::hash)
                                .map(hash -> 8 * hash.bytes())
                                .orElse(192));
            case SECRET -> {
                int bits = 8 * key.number(AttributeType.VALUE_LEN).orElse(0L).intValue();
                yield quantumSafe(bits, Math.min(bits, 256));
            }
        };
    }

    private static KeyStrength of(ParameterSet set) {
        return switch (set) {
            case ED25519, X25519, ED448, X448 -> curve(set.size());
            case ML_KEM_512, SLH_DSA_SHA2_128S, SLH_DSA_SHAKE_128S, SLH_DSA_SHA2_128F, SLH_DSA_SHAKE_128F ->
                quantumSafe(0, 128);
            case ML_DSA_44 -> new KeyStrength(0, 128, 2);
            case ML_KEM_768, ML_DSA_65, SLH_DSA_SHA2_192S, SLH_DSA_SHAKE_192S, SLH_DSA_SHA2_192F, SLH_DSA_SHAKE_192F ->
                quantumSafe(0, 192);
            case ML_KEM_1024, ML_DSA_87, SLH_DSA_SHA2_256S, SLH_DSA_SHAKE_256S, SLH_DSA_SHA2_256F, SLH_DSA_SHAKE_256F ->
                quantumSafe(0, 256);
            // The draft aims at 128 bits, and uses ML-KEM-768 as a margin.
            case XWING -> quantumSafe(0, 128);
        };
    }

    private static KeyStrength curve(int bits) {
        return new KeyStrength(bits, Math.min((bits + 1) / 2, 256), 0);
    }

    /** Categories 1, 3 and 5 are defined by AES-128, AES-192 and AES-256. */
    private static KeyStrength quantumSafe(int sizeBits, int securityBits) {
        return new KeyStrength(
                sizeBits,
                securityBits,
                securityBits >= 256 ? 5 : securityBits >= 192 ? 3 : securityBits >= 128 ? 1 : 0);
    }
}
