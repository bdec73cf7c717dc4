package io.craton.hsm.keys.use;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.x509.Der;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mechanism and hash for one operation, chosen from the catalogue by the type and size of the key.
 *
 * @param hash also if it is a parameter of the mechanism, or if the caller has applied it
 */
public record Scheme(Purpose purpose, Mechanism mechanism, Optional<Hash> hash) {
    /** What a scheme is for, with its algorithms in order of preference. */
    public enum Purpose {
        SIGNATURE(
                "signatures",
                Algorithm.RSA_PSS,
                Algorithm.RSA_PKCS1,
                Algorithm.ECDSA,
                Algorithm.EDDSA,
                Algorithm.ML_DSA,
                Algorithm.SLH_DSA,
                Algorithm.HSS,
                Algorithm.XMSS),
        DIGEST_SIGNATURE("signatures of digests", Algorithm.RSA_PSS, Algorithm.RSA_PKCS1, Algorithm.ECDSA),
        UNHASHED_SIGNATURE("signatures without a hash", Algorithm.RSA_PKCS1, Algorithm.ECDSA),
        WRAPPING("wrapping keys", Algorithm.AES_KWP, Algorithm.RSA_AES_KW, Algorithm.AES_KW, Algorithm.RSA_OAEP),
        DATA_WRAPPING("wrapping data keys", Algorithm.AES_KWP, Algorithm.AES_KW, Algorithm.RSA_OAEP),
        DERIVATION("deriving keys", Algorithm.ECDH, Algorithm.HKDF),
        ENCAPSULATION("encapsulation", Algorithm.ML_KEM, Algorithm.XWING),
        MAC("MACs", Algorithm.AES_CMAC, Algorithm.HMAC),
        /** An HMAC is keyed with the value of the key, and never with a subkey. */
        MAC_OF_VALUE("MACs", Algorithm.AES_CMAC, Algorithm.HMAC),
        /** A cipher or derivation whose algorithm and parameters the caller gives. */
        EXPLICIT("this operation", Algorithm.values()),
        /** The same for a data key, with an algorithm that is never the default. */
        EXPLICIT_WRAPPING("wrapping data keys", Algorithm.RSA_PKCS1),
        TRUNCATED_MAC("truncated MACs", Algorithm.AES_CMAC, Algorithm.HMAC),
        ENCRYPTION("encryption", Algorithm.AES_GCM, Algorithm.CHACHA20_POLY1305, Algorithm.RSA_OAEP);

        private final String words;

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<Algorithm> algorithms;

        Purpose(String words, Algorithm... algorithms) {
            this.words = words;
            this.algorithms = List.of(algorithms);
        }

        String words() {
            return words;
        }
    }

    /** SP 800-38D, section 8.2.2, and RFC 8439. The token ends a key's encryptions before random IVs are likely to repeat. */
    private static final int GCM_IV_BYTES = 12;

    static final int GCM_TAG_BITS = 128;

    private static final Set<Algorithm> NEED_A_HASH = Set.of(
            Algorithm.RSA_PSS,
            Algorithm.RSA_PKCS1,
            Algorithm.RSA_OAEP,
            Algorithm.RSA_AES_KW,
            Algorithm.ECDSA,
            Algorithm.HMAC,
            Algorithm.HKDF);

    private static final Set<Algorithm> HASH_AS_PARAMETER =
            Set.of(Algorithm.RSA_OAEP, Algorithm.RSA_AES_KW, Algorithm.ECDH, Algorithm.HKDF);

    /** Everything that the candidates for a scheme depend on. */
    private record Wanted(
            Purpose purpose,
            KeyType type,
            Hash usual,
            @Nullable Algorithm algorithm,
            @Nullable Hash hash) {}

    /** In order of preference. The keys are combinations of a few enums, and only those with a candidate are kept. */
    private static final Map<Wanted, List<Scheme>> CANDIDATES = new ConcurrentHashMap<>();

    /** Without the post-quantum signatures of digests. */
    private static final Map<Algorithm, List<Mechanism>> VARIANTS = Stream.of(Mechanism.values())
            .filter(it -> it.parameters() != Kind.DIGEST_CONTEXT)
            .collect(Collectors.groupingBy(Mechanism::algorithm));

    /** The preferred scheme that fits the choice, the key's type and its CKA_ALLOWED_MECHANISMS, if there is one. */
    public static Optional<Scheme> of(Purpose purpose, Attributes key, MechanismChoice choice) {
        Optional<KeyType> type = key.keyType();
        if (type.isEmpty()) {
            return Optional.empty();
        }
        List<Mechanism> allowed = key.mechanisms(AttributeType.ALLOWED_MECHANISMS);
        boolean needsPss = choice.saltBytes() != MechanismChoice.SALT_OF_HASH;
        for (Scheme scheme :
                candidates(new Wanted(purpose, type.get(), usualHash(key), choice.algorithm(), choice.hash()))) {
            if ((allowed.isEmpty() || allowed.contains(scheme.mechanism))
                    && (!needsPss || scheme.mechanism.algorithm() == Algorithm.RSA_PSS)) {
                return Optional.of(scheme);
            }
        }
        return Optional.empty();
    }

    private static List<Scheme> candidates(Wanted wanted) {
        List<Scheme> known = CANDIDATES.get(wanted);
        if (known != null) {
            return known;
        }
        List<Scheme> found = wanted.purpose.algorithms.stream()
                .filter(algorithm -> wanted.algorithm == null || wanted.algorithm == algorithm)
                .flatMap(algorithm -> hashes(algorithm, wanted)
                        .flatMap(hash -> variants(wanted.purpose, algorithm, hash, wanted.type)))
                .toList();
        if (!found.isEmpty()) {
            CANDIDATES.put(wanted, found);
        }
        return found;
    }

    private static Hash usualHash(Attributes key) {
        int curveBits = key.bytes(AttributeType.EC_PARAMS)
                .flatMap(NamedCurve::of)
                .map(NamedCurve::bits)
                .orElse(0);
        return curveBits <= 256 ? Hash.SHA_256 : curveBits <= 384 ? Hash.SHA_384 : Hash.SHA_512;
    }

    /** The other hashes follow the usual one, for keys that cannot use it. */
    private static Stream<Optional<Hash>> hashes(Algorithm algorithm, Wanted wanted) {
        if (wanted.hash != null || !NEED_A_HASH.contains(algorithm)) {
            return Stream.of(Optional.ofNullable(wanted.hash));
        }
        return Stream.concat(
                        Stream.of(wanted.usual, Hash.SHA_512, Hash.SHA_384, Hash.SHA_256), Stream.of(Hash.values()))
                .distinct()
                .map(Optional::of);
    }

    private static Stream<Scheme> variants(Purpose purpose, Algorithm algorithm, Optional<Hash> hash, KeyType type) {
        boolean hashesItself = purpose != Purpose.DIGEST_SIGNATURE
                && purpose != Purpose.UNHASHED_SIGNATURE
                && purpose != Purpose.EXPLICIT_WRAPPING
                && (purpose != Purpose.EXPLICIT || algorithm != Algorithm.RSA_PKCS1)
                && !HASH_AS_PARAMETER.contains(algorithm);
        List<Mechanism> variants = VARIANTS.getOrDefault(algorithm, List.of());
        // A digest can be signed only with a hash that a message can be signed with.
        if (purpose == Purpose.DIGEST_SIGNATURE
                && variants.stream().noneMatch(it -> it.hash().equals(hash))) {
            return Stream.empty();
        }
        return variants.stream()
                .filter(it -> it.accepts(type) && it.hash().equals(hashesItself ? hash : Optional.empty()))
                .filter(it -> (it.parameters() == Kind.MAC_LENGTH) == (purpose == Purpose.TRUNCATED_MAC))
                .map(mechanism -> new Scheme(purpose, mechanism, hash));
    }

    /** @throws Refusal if the token has no such digest */
    public static Mechanism digestWith(Hash hash) {
        return VARIANTS.getOrDefault(Algorithm.DIGEST, List.of()).stream()
                .filter(it -> it.hash().equals(Optional.of(hash)))
                .findFirst()
                .orElseThrow(() -> Refusal.of(
                        Fault.MECHANISM_INVALID, "The token has no digest with " + hash.standardName() + "."));
    }

    /** The length of the random prefix of a ciphertext. */
    int ivBytes() {
        return mechanism.algorithm() == Algorithm.RSA_OAEP ? 0 : GCM_IV_BYTES;
    }

    /** The parameters of an encryption. RSA takes the associated data as its label (RFC 8017, section 7.1). */
    MechanismParameters parameters(Octets iv, Octets associatedData) {
        return ivBytes() > 0
                ? new MechanismParameters.Gcm(iv, associatedData, GCM_TAG_BITS)
                : new MechanismParameters.Oaep(hash.orElseThrow(), hash.orElseThrow(), associatedData);
    }

    /**
     * What the mechanism signs for a message or digest.
     *
     * @throws Refusal if a digest does not have the length of the hash
     */
    Slice toBeSigned(byte[] data) {
        if (purpose != Purpose.DIGEST_SIGNATURE) {
            return Slice.of(data);
        }
        Hash applied = hash.orElseThrow();
        if (data.length != applied.bytes()) {
            throw Refusal.of(
                    Fault.DATA_LEN_RANGE,
                    "A " + applied.standardName() + " digest has " + applied.bytes() + " bytes, but this one has "
                            + data.length + ". Name the hash that made it.");
        }
        return Slice.of(mechanism.algorithm() == Algorithm.RSA_PKCS1 ? digestInfo(applied, data) : data);
    }

    /** RFC 8017, section 9.2. */
    private static byte[] digestInfo(Hash hash, byte[] digest) {
        String nist = "2.16.840.1.101.3.4.2.";
        String identifier = switch (hash) {
            case SHA_1 -> "1.3.14.3.2.26";
            case SHA_256 -> nist + 1;
            case SHA_384 -> nist + 2;
            case SHA_512 -> nist + 3;
            case SHA_224 -> nist + 4;
            case SHA3_224 -> nist + 7;
            case SHA3_256 -> nist + 8;
            case SHA3_384 -> nist + 9;
            case SHA3_512 -> nist + 10;
            case SHA_512_224, SHA_512_256, SHAKE_128, SHAKE_256 ->
                throw new IllegalArgumentException("no RSA signature uses " + hash);
        };
        return Der.element(
                Der.SEQUENCE,
                Der.element(Der.SEQUENCE, Der.identifier(identifier), Der.element(Der.NULL)),
                Der.element(Der.OCTET_STRING, digest));
    }
}
