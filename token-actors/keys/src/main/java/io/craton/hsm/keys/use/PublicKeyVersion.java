package io.craton.hsm.keys.use;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.keys.file.KeyEncodings;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The public key of one version of a key, in the formats that applications use. Immutable.
 *
 * @param info a SubjectPublicKeyInfo in DER
 */
public record PublicKeyVersion(int version, KeyState state, Octets info) {
    /** Empty unless the version is a private or public key that states its public key. */
    public static Optional<PublicKeyVersion> of(TokenAccess token, Key.Version version) {
        Key.Part main = version.main();
        if (!main.is(ObjectClass.PRIVATE_KEY) && !main.is(ObjectClass.PUBLIC_KEY)) {
            return Optional.empty();
        }
        // A key has only the short attributes of its other versions.
        Octets shown = main.bytes(AttributeType.PUBLIC_KEY_INFO);
        return Optional.of(shown.isEmpty() ? token.object(main.handle()).publicKey() : shown)
                .filter(info -> !info.isEmpty())
                .map(info -> new PublicKeyVersion(version.number(), version.state(), info));
    }

    /** Oldest first. */
    public static List<PublicKeyVersion> ofVersions(TokenAccess token, Key key) {
        return key.versions().stream().flatMap(it -> of(token, it).stream()).toList();
    }

    public String pem() {
        return PemText.of("PUBLIC KEY", info.toByteArray());
    }

    /** The key without its algorithm: an uncompressed point, the bytes of an EdDSA or ML-DSA key, or PKCS#1. */
    public Octets raw() {
        return valueOf(info);
    }

    /** RFC 5280, section 4.1. */
    public static Octets valueOf(Octets info) {
        try {
            return Octets.wrap(KeyEncodings.publicValue(info.toByteArray()));
        } catch (Der.MalformedException e) {
            throw Refusal.malformed("The public key is malformed.");
        }
    }

    /**
     * The members of a JSON Web Key (RFC 7518, 8037 and 8812, and AKP for ML-DSA). Its {@code kid} is its thumbprint (RFC 7638). Empty
     * if no standard defines one for the type of the key.
     */
    public Optional<Map<String, String>> jwk() {
        SortedMap<String, String> members = new TreeMap<>(requiredMembers(ObjectCreator.publicKey(info)));
        if (members.isEmpty()) {
            return Optional.empty();
        }
        String canonical = members.entrySet().stream()
                .map(it -> "\"" + it.getKey() + "\":\"" + it.getValue() + "\"")
                .collect(Collectors.joining(",", "{", "}"));
        members.put("kid", text(Octets.wrap(Sha256.newDigest().digest(canonical.getBytes(StandardCharsets.UTF_8)))));
        return Optional.of(Collections.unmodifiableMap(members));
    }

    private Map<String, String> requiredMembers(Attributes key) {
        KeyType type = key.keyType().orElseThrow();
        return switch (type) {
            case RSA ->
                Map.of(
                        "kty",
                        "RSA",
                        "n",
                        text(key.bytes(AttributeType.MODULUS).orElseThrow()),
                        "e",
                        text(key.bytes(AttributeType.PUBLIC_EXPONENT).orElseThrow()));
            case EC ->
                key.bytes(AttributeType.EC_PARAMS)
                        .flatMap(NamedCurve::of)
                        .filter(curve -> curve.family() != NamedCurve.Family.BRAINPOOL)
                        .map(this::point)
                        .orElse(Map.of());
            case EC_EDWARDS, EC_MONTGOMERY -> Map.of("kty", "OKP", "crv", KeySpec.describe(key), "x", text(raw()));
            case ML_DSA -> Map.of("kty", "AKP", "alg", KeySpec.describe(key), "pub", text(raw()));
            default -> Map.of();
        };
    }

    private Map<String, String> point(NamedCurve curve) {
        byte[] point = raw().toByteArray();
        int width = curve.coordinateBytes();
        return Map.of(
                "kty",
                "EC",
                "crv",
                curve.toString(),
                "x",
                text(Octets.copyOf(point, 1, width)),
                "y",
                text(Octets.copyOf(point, 1 + width, width)));
    }

    private static String text(Octets value) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(value.toByteArray());
    }
}
