package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.file.Pkcs8;
import io.craton.hsm.keys.token.TokenObject;
import java.math.BigInteger;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The value of a private or secret key that may leave its token in plain text. It is read as C_GetAttributeValue does, so
 * it needs the right to export, and the audit log records it. Closing it wipes the value. Not thread-safe.
 */
public final class ReadableKey implements AutoCloseable {
    static final List<AttributeType> VALUE = Arrays.stream(AttributeType.values())
            .filter(type -> type.isKeyMaterial() && type != AttributeType.VENDOR_HMAC_KEY)
            .toList();

    private static final String LIMITED = "it has usage limits, which a copy would not enforce";

    private final Template key;

    private ReadableKey(Template key) {
        this.key = key;
    }

    /**
     * Reads a version that is active, or would be without its constraints, if the token reveals it. Blocks.
     *
     * @throws Refusal if the key or the caller's grants do not allow it
     */
    public static ReadableKey read(KeyService keys, Key.Version version) {
        return read(keys, version, VALUE);
    }

    /** @throws Refusal if the version has dates or forbidden operations, for which a backup in Vault's format has no place */
    public static void requireBackable(KeyService keys, Key.Version version) {
        VersionConstraints constraints = version.status().validity().constraints();
        // The end of the overlap after a rotation is no restriction of Transit.
        Attributes own = keys.object(version.handle()).attributes().toBuilder()
                .remove(AttributeType.VENDOR_DEACTIVATION_TIME)
                .build();
        if (constraints.dependsOnTime()
                || constraints.narrowsOperations()
                || KeyValidity.of(own).endMillis() != KeyDates.NEVER) {
            throw refused("version " + version.number()
                    + " has dates or restricted operations, which a restored key would not have");
        }
    }

    /** As {@link #read}, in every state in which the token reveals the value. */
    public static ReadableKey readInAnyState(KeyService keys, TokenObject key) {
        obstacle(key.attributes()).ifPresent(reason -> {
            throw refused(reason);
        });
        return new ReadableKey(template(keys, key, VALUE));
    }

    /** As {@link #read}, for the key of the version's HMACs. The caller wipes it. */
    public static byte[] hmacKey(KeyService keys, Key.Version version) {
        boolean isOwn = version.main()
                .attributes()
                .keyType()
                .filter(type -> type.isSecret() && type != KeyType.AES && type != KeyType.CHACHA20)
                .isPresent();
        if (!isOwn && keys.device().isPresent()) {
            throw refused("this format needs its HMAC key, which a key in a device does not have");
        }
        AttributeType source = isOwn ? AttributeType.VALUE : AttributeType.VENDOR_HMAC_KEY;
        try (ReadableKey key = read(keys, version, List.of(source))) {
            return key.part(source);
        }
    }

    private static ReadableKey read(KeyService keys, Key.Version version, List<AttributeType> wanted) {
        TokenObject main = keys.object(version.handle());
        if (!main.holdsKeyMaterial()) {
            throw refused("the token has only its public key");
        }
        check(
                keys,
                main,
                version.status().validity().unconstrainedStateAt(keys.time().millis()) == KeyState.ACTIVE
                                && version.holds().isEmpty()
                        ? version.state()
                        : KeyState.ACTIVE);
        return new ReadableKey(template(keys, main, wanted));
    }

    /** A secret key, or the seed of an EdDSA key. The caller wipes it. */
    public byte[] value() {
        return part(AttributeType.VALUE);
    }

    /** A secret key as it is, or a private key as PKCS#8. The caller wipes it. */
    public byte[] encoded() {
        return key.attributes().keyType().orElseThrow().isSecret() ? value() : Pkcs8.encode(key);
    }

    /** The numbers of an RSA key, which cannot be wiped. */
    public RSAPrivateCrtKeySpec rsa() {
        return new RSAPrivateCrtKeySpec(
                number(AttributeType.MODULUS),
                number(AttributeType.PUBLIC_EXPONENT),
                number(AttributeType.PRIVATE_EXPONENT),
                number(AttributeType.PRIME_1),
                number(AttributeType.PRIME_2),
                number(AttributeType.EXPONENT_1),
                number(AttributeType.EXPONENT_2),
                number(AttributeType.COEFFICIENT));
    }

    /** The private value of an EC key, which cannot be wiped. */
    public BigInteger scalar() {
        return number(AttributeType.VALUE);
    }

    private BigInteger number(AttributeType type) {
        return Optional.ofNullable(key.keyMaterial().get(type))
                .map(secret -> secret.<BigInteger>withBytes(bytes -> new BigInteger(1, bytes)))
                .or(() -> key.attributes().bytes(type).map(it -> new BigInteger(1, it.toByteArray())))
                .orElseThrow(() -> refused("the token does not have all its components"));
    }

    private byte[] part(AttributeType type) {
        return Objects.requireNonNull(key.keyMaterial().get(type)).withBytes(byte[]::clone);
    }

    /** It shares the value with this object. */
    Template template() {
        return key;
    }

    /** A private key in PEM: as PKCS#1 for RSA, as SEC 1 for EC, and otherwise as PKCS#8. */
    public String pem() {
        byte[] info = Pkcs8.encode(key);
        byte[] inner = new byte[0];
        try {
            KeyType type = key.attributes().keyType().orElseThrow();
            if (type != KeyType.RSA && type != KeyType.EC) {
                return PemText.of("PRIVATE KEY", info);
            }
            inner = Pkcs8.traditional(info);
            return PemText.of(type == KeyType.RSA ? "RSA PRIVATE KEY" : "EC PRIVATE KEY", inner);
        } finally {
            Arrays.fill(info, (byte) 0);
            Arrays.fill(inner, (byte) 0);
        }
    }

    @Override
    public void close() {
        key.close();
    }

    static Template template(KeyService keys, TokenObject main, List<AttributeType> wanted) {
        List<AttributeAnswer> answers =
                keys.token().inSession(session -> new HsmRequest.GetAttributes(session, main.handle(), wanted));
        Map<AttributeType, Secret> material = new EnumMap<>(AttributeType.class);
        for (int i = 0; i < answers.size(); i++) {
            if (answers.get(i) instanceof AttributeAnswer.Material(Secret value)) {
                material.put(wanted.get(i), value);
            }
        }
        if (material.isEmpty() && !keys.token().permits(Right.EXPORT, main.attributes())) {
            throw new Refusal(ProblemKind.NOT_ALLOWED, "The application needs the right export on the key.");
        }
        if (material.isEmpty()) {
            throw refused(whyWithheld(keys.find(main.handle()).selectedVersion()));
        }
        return Template.of(main.attributes(), material);
    }

    private static String whyWithheld(Key.Version version) {
        if (version.state() == KeyState.DISABLED) {
            return "it is disabled";
        }
        if (version.constraints().needsApproval()) {
            return "it needs approval for each use, which a copy would not enforce";
        }
        return "the token does not reveal its value. Approved mode and standard mode do not reveal each other's keys";
    }

    /** A copy has no state, so a key may leave only if it is active, or in the state {@code tolerated}. */
    static void check(KeyService keys, TokenObject key, KeyState tolerated) {
        Optional<String> obstacle = obstacle(key.attributes())
                .or(() -> Optional.of(LIMITED).filter(_ -> KeyLimits.areOn(key.attributes())));
        if (obstacle.isPresent()) {
            throw refused(obstacle.get());
        }
        AttributeAnswer answer = keys.token()
                .inSession(session ->
                        new HsmRequest.GetAttributes(session, key.handle(), List.of(AttributeType.VENDOR_KEY_STATE)))
                .getFirst();
        Optional<KeyState> state = answer instanceof AttributeAnswer.Value(AttributeValue.Number(long id))
                ? KeyState.withId(id)
                : Optional.empty();
        if (state.filter(it -> it == KeyState.ACTIVE || it == tolerated).isEmpty()) {
            throw refused(
                    "its state is " + state.map(KeyState::word).orElse("unknown") + ", which a copy would not enforce");
        }
    }

    /** Whether the attributes of a key and the caller's grants allow reading it, whatever its state. */
    public static boolean isPermitted(KeyService keys, Attributes key) {
        return obstacle(key).isEmpty() && keys.token().permits(Right.EXPORT, key);
    }

    /** The reason in the attributes of the key, as a clause. */
    private static Optional<String> obstacle(Attributes key) {
        if (!key.flag(AttributeType.EXTRACTABLE)) {
            return Optional.of("it is not extractable (CKA_EXTRACTABLE), so it never leaves the token");
        }
        if (key.flag(AttributeType.SENSITIVE)) {
            return Optional.of("it is sensitive (CKA_SENSITIVE), so it leaves the token only wrapped by another key");
        }
        if (KeyLimits.confine(key)) {
            return Optional.of(LIMITED);
        }
        if (key.flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            return Optional.of("it needs the PIN for each use, and a copy would not");
        }
        if (key.flag(AttributeType.WRAP_WITH_TRUSTED)) {
            return Optional.of("it may leave the token only wrapped by a trusted key (CKA_WRAP_WITH_TRUSTED)");
        }
        return Optional.empty();
    }

    static Refusal refused(String reason) {
        return Refusal.conflict("The key cannot be exported: " + reason + ".");
    }
}
