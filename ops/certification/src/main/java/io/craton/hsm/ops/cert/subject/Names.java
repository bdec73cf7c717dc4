package io.craton.hsm.ops.cert.subject;

import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.ParameterSet;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts between ACVP names and the types of the mechanism catalogue. */
public final class Names {
    private Names() {}

    /** For example SHA-1, SHA2-256, SHA2-512/224, SHA3-256 or SHAKE-128. */
    public static String of(Hash hash) {
        return switch (hash) {
            case SHAKE_128 -> "SHAKE-128";
            case SHAKE_256 -> "SHAKE-256";
            case SHA_224, SHA_256, SHA_384, SHA_512, SHA_512_224, SHA_512_256 ->
                hash.standardName().replace("SHA-", "SHA2-");
            case SHA_1, SHA3_224, SHA3_256, SHA3_384, SHA3_512 -> hash.standardName();
        };
    }

    /** @throws NotOfferedException for any other name */
    public static Hash hash(String name) {
        return Arrays.stream(Hash.values())
                .filter(hash -> of(hash).equals(name))
                .findFirst()
                .orElseThrow(() -> new NotOfferedException("hash " + name));
    }

    /** For example ED-25519, ML-KEM-512 or SLH-DSA-SHA2-128s. */
    public static String of(ParameterSet set) {
        String name = set.name().replace('_', '-');
        return switch (set.keyType()) {
            case EC_EDWARDS -> name.replace("ED", "ED-");
            // The final letter (s for small, f for fast) is lower case.
            case SLH_DSA ->
                name.substring(0, name.length() - 1)
                        + name.substring(name.length() - 1).toLowerCase(Locale.ROOT);
            default -> name;
        };
    }

    /** @throws NotOfferedException for any other name */
    public static ParameterSet set(String name) {
        return Arrays.stream(ParameterSet.values())
                .filter(set -> of(set).equals(name))
                .findFirst()
                .orElseThrow(() -> new NotOfferedException("parameter set " + name));
    }

    /** Finds the mechanism with this scheme, hash and kind of parameters. */
    static Mechanism mechanism(Algorithm algorithm, @Nullable Hash hash, MechanismParameters.Kind parameters) {
        return Arrays.stream(Mechanism.values())
                .filter(mechanism -> mechanism.algorithm() == algorithm
                        && mechanism.hash().equals(Optional.ofNullable(hash))
                        && mechanism.parameters() == parameters)
                .findFirst()
                .orElseThrow(() -> new NotOfferedException(algorithm + " with " + hash));
    }
}
