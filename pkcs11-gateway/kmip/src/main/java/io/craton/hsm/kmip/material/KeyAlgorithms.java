package io.craton.hsm.kmip.material;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.RecommendedCurve;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Translates between a {@link KeySpec} and KMIP's algorithm, length and curve. */
public final class KeyAlgorithms {
    private record Family(CryptographicAlgorithm algorithm, String name) {}

    private record Curve(RecommendedCurve curve, String spec, int bits) {}

    /** In both tables, the first row that fits applies, in either direction. */
    private static final List<Family> FAMILIES = List.of(
            new Family(CryptographicAlgorithm.AES, "aes"),
            new Family(CryptographicAlgorithm.RSA, "rsa"),
            new Family(CryptographicAlgorithm.EC, "ec"),
            new Family(CryptographicAlgorithm.ECDSA, "ec"),
            new Family(CryptographicAlgorithm.ECDH, "ec"),
            new Family(CryptographicAlgorithm.ECDH, "x25519"),
            new Family(CryptographicAlgorithm.ECDH, "x448"),
            new Family(CryptographicAlgorithm.ED25519, "ed25519"),
            new Family(CryptographicAlgorithm.ED448, "ed448"),
            new Family(CryptographicAlgorithm.CHACHA20_POLY1305, "chacha20"),
            new Family(CryptographicAlgorithm.CHACHA20, "chacha20"),
            new Family(CryptographicAlgorithm.HMAC_SHA1, "sha-1-hmac"),
            new Family(CryptographicAlgorithm.HMAC_SHA224, "sha224-hmac"),
            new Family(CryptographicAlgorithm.HMAC_SHA256, "sha256-hmac"),
            new Family(CryptographicAlgorithm.HMAC_SHA256, "generic-secret"),
            new Family(CryptographicAlgorithm.HMAC_SHA256, "hkdf"),
            new Family(CryptographicAlgorithm.HMAC_SHA384, "sha384-hmac"),
            new Family(CryptographicAlgorithm.HMAC_SHA512, "sha512-hmac"),
            new Family(CryptographicAlgorithm.HMAC_SHA3_224, "sha3-224-hmac"),
            new Family(CryptographicAlgorithm.HMAC_SHA3_256, "sha3-256-hmac"),
            new Family(CryptographicAlgorithm.HMAC_SHA3_384, "sha3-384-hmac"),
            new Family(CryptographicAlgorithm.HMAC_SHA3_512, "sha3-512-hmac"));

    private static final List<Curve> CURVES = List.of(
            new Curve(RecommendedCurve.P_256, "ec-p-256", 256),
            new Curve(RecommendedCurve.P_384, "ec-p-384", 384),
            new Curve(RecommendedCurve.P_521, "ec-p-521", 521),
            new Curve(RecommendedCurve.SECP256K1, "ec-secp256k1", 256),
            new Curve(RecommendedCurve.BRAINPOOLP256R1, "ec-brainpoolp256r1", 256),
            new Curve(RecommendedCurve.BRAINPOOLP384R1, "ec-brainpoolp384r1", 384),
            new Curve(RecommendedCurve.BRAINPOOLP512R1, "ec-brainpoolp512r1", 512),
            new Curve(RecommendedCurve.CURVE25519, "ed25519", 256),
            new Curve(RecommendedCurve.CURVE25519, "x25519", 256),
            new Curve(RecommendedCurve.CURVE448, "ed448", 456),
            new Curve(RecommendedCurve.CURVE448, "x448", 448));

    private static final KeySpec STORED_ONLY = KeySpec.named("generic-secret");
    private static final List<CryptographicAlgorithm> OTHER_PAIRS =
            List.of(CryptographicAlgorithm.DSA, CryptographicAlgorithm.DH);
    private static final int LONGEST_CIPHER_BITS = 256;
    private static final int DES_BITS = 56;

    private KeyAlgorithms() {}

    /**
     * A symmetric key of this length in bytes. If the token cannot compute with it, it is a generic secret that {@linkplain
     * #isStoredOnly is only stored}.
     */
    static KeySpec secret(Ttlv algorithm, int bytes) {
        Optional<KeySpec> usual = usual(algorithm);
        if (usual.isPresent()
                ? !usual.get().type().isSecret()
                : OTHER_PAIRS.stream().anyMatch(algorithm::is)) {
            throw ResultReason.INVALID_FIELD.because(algorithm.valueName() + " is not a symmetric algorithm.");
        }
        return usual.filter(it -> it.type().hasSecretKeysOf(bytes))
                .orElse(STORED_ONLY)
                .family()
                .spec(Long.toString((long) bytes * Byte.SIZE));
    }

    /** The symmetric key that the attributes of a request, or the items of a Key Block, ask for. */
    public static KeySpec secret(Ttlv attributes) {
        Ttlv algorithm = attributes.get(Tag.CRYPTOGRAPHIC_ALGORITHM);
        Optional<Ttlv> length = attributes.find(Tag.CRYPTOGRAPHIC_LENGTH);
        // A short AES key is a mistake, such as a length in bytes, and the token refuses it.
        if (usual(algorithm).filter(it -> it.type().isSecret()).isPresent()
                && length.map(Ttlv::integer).orElse(0) <= LONGEST_CIPHER_BITS) {
            return spec(algorithm, length, Optional.empty());
        }
        int bits = attributes.get(Tag.CRYPTOGRAPHIC_LENGTH).integer();
        boolean lacksParity = isDes(algorithm) && bits % DES_BITS == 0;
        if (bits % Byte.SIZE != 0) {
            throw ResultReason.INVALID_FIELD.because("The length of a symmetric key must be a multiple of 8 bits.");
        }
        return secret(algorithm, lacksParity ? bits / (Byte.SIZE - 1) : bits / Byte.SIZE);
    }

    public static boolean isDes(Ttlv algorithm) {
        return algorithm.is(CryptographicAlgorithm.DES) || algorithm.is(CryptographicAlgorithm.DES3);
    }

    /** For a new key. HMAC keys have types of their own, so KMIP makes no other generic secrets. */
    public static boolean isStoredOnly(@Nullable KeySpec spec) {
        return spec != null && spec.type() == STORED_ONLY.type();
    }

    /** Whether the token can hold such a private or public key. */
    static boolean isHeld(ObjectClass kind, KeySpec spec) {
        return spec.type() != KeyType.RSA
                || Mechanism.SHA256_RSA_PKCS.allows(
                        kind == ObjectClass.PRIVATE_KEY ? Operation.SIGN : Operation.VERIFY,
                        Integer.parseInt(spec.size()));
    }

    private static Optional<KeySpec> usual(Ttlv algorithm) {
        return FAMILIES.stream()
                .filter(it -> algorithm.is(it.algorithm))
                .findFirst()
                .map(it -> KeySpec.named(it.name));
    }

    /** Without a length and a curve, the key has the default size of its family. */
    public static KeySpec spec(Ttlv algorithm, Optional<Ttlv> length, Optional<Ttlv> domainParameters) {
        KeySpec usual = usual(algorithm)
                .orElseThrow(() -> ResultReason.FEATURE_NOT_SUPPORTED.because(
                        "The algorithm " + algorithm.valueName() + " is not supported."));
        if (usual.family().option() == KeySpec.Option.BITS) {
            return length.map(it -> usual.family().spec(Integer.toString(it.integer())))
                    .orElse(usual);
        }
        Optional<Ttlv> curve = domainParameters.flatMap(it -> it.find(Tag.RECOMMENDED_CURVE));
        Optional<Ttlv> bits = length.or(() -> domainParameters.flatMap(it -> it.find(Tag.QLENGTH)));
        return CURVES.stream()
                .filter(row -> curve.stream().allMatch(it -> it.is(row.curve)))
                // Clients count the bits of some curves differently: 253, 255 or 256.
                .filter(row -> bits.stream().allMatch(it -> Math.abs((long) it.integer() - row.bits) <= Byte.SIZE))
                .map(row -> KeySpec.named(row.spec))
                .filter(it -> fits(algorithm, it))
                .findFirst()
                .orElseThrow(() ->
                        ResultReason.FEATURE_NOT_SUPPORTED.because(algorithm.valueName() + " is not supported with "
                                + curve.map(it -> "the curve " + it.valueName() + " and ")
                                        .orElse("") + "this length."));
    }

    /** Empty unless the part is a key of a type and size that has a name. */
    public static Optional<KeySpec> specOf(Key.Part part) {
        try {
            return part.isKey() ? Optional.of(KeySpec.named(KeySpec.nameOf(part.attributes()))) : Optional.empty();
        } catch (Refusal _) {
            // PKCS#11 can import such keys, for example one with a modulus of 2,047 bits.
            return Optional.empty();
        }
    }

    /** Whether a CryptographicAlgorithm is one of the names of such keys. */
    public static boolean fits(Ttlv algorithm, KeySpec spec) {
        return FAMILIES.stream()
                .anyMatch(it -> algorithm.is(it.algorithm)
                        && it.name.equals(spec.family().name()));
    }

    /** The algorithm, length and domain parameters, as far as KMIP has names for them. */
    public static List<Ttlv> attributes(KeySpec spec) {
        List<Ttlv> items = new ArrayList<>();
        FAMILIES.stream()
                .filter(it -> it.name.equals(spec.family().name()))
                .findFirst()
                .ifPresent(it -> items.add(it.algorithm.item()));
        if (spec.family().option() == KeySpec.Option.BITS) {
            items.add(Tag.CRYPTOGRAPHIC_LENGTH.of(Integer.parseInt(spec.size())));
        }
        row(spec).ifPresent(it -> {
            items.add(Tag.CRYPTOGRAPHIC_LENGTH.of(it.bits));
            items.add(Tag.CRYPTOGRAPHIC_DOMAIN_PARAMETERS.of(Tag.QLENGTH.of(it.bits), it.curve.item()));
        });
        return items;
    }

    static Ttlv curve(KeySpec spec) {
        return row(spec).orElseThrow().curve.item();
    }

    /** The curve that a transparent EC key names. */
    static NamedCurve curve(Ttlv key) {
        Ttlv parameters = Tag.CRYPTOGRAPHIC_DOMAIN_PARAMETERS.of(key.get(Tag.RECOMMENDED_CURVE));
        return NamedCurve.named(spec(CryptographicAlgorithm.EC.item(), Optional.empty(), Optional.of(parameters))
                        .size())
                .orElseThrow();
    }

    private static Optional<Curve> row(KeySpec spec) {
        String name = spec.name();
        return CURVES.stream().filter(it -> it.spec.equals(name)).findFirst();
    }
}
