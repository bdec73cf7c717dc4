package io.craton.hsm.formats.inventory;

import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Transition;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules that the key inventory checks. The IDs of rules and policies appear in reports and scripts, so they never
 * change. Keys that are deactivated or compromised pass all rules, because they only process existing data.
 */
public enum InventoryRule {
    WEAK_KEY(
            "weak-key",
            Policy.NIST,
            "Less than 112 bits of security",
            "SP 800-131A Rev. 2",
            LocalDate.of(2013, 12, 31),
            (key, _) -> key.strength().securityBits() < 112),
    STRENGTH_112(
            "strength-112",
            Policy.NIST,
            "Less than 128 bits of security, such as RSA 2048",
            "SP 800-131A Rev. 3, draft of October 2024",
            LocalDate.of(2030, 12, 31),
            (key, _) -> key.strength().securityBits() >= 112 && key.strength().securityBits() < 128),
    SHA_1(
            "sha-1",
            Policy.NIST,
            "An HMAC key for SHA-1",
            Transition.SHA_1,
            (key, _) -> key.type() == KeyType.SHA_1_HMAC),
    SHORT_HASH(
            "short-hash",
            Policy.NIST,
            "An HMAC key for a 224-bit hash",
            Transition.SHORT_HASHES,
            (key, _) -> Set.of(KeyType.SHA224_HMAC, KeyType.SHA512_224_HMAC, KeyType.SHA3_224_HMAC)
                    .contains(key.type())),
    NOT_APPROVED(
            "not-approved",
            Policy.NIST,
            "Not approved for general use: secp256k1, X25519, X448, X-Wing",
            "SP 800-186, SP 800-56A Rev. 3",
            null,
            (key, _) -> key.type() == KeyType.EC_MONTGOMERY
                    || key.type() == KeyType.CRATON_XWING
                    || key.attributes()
                            .bytes(AttributeType.EC_PARAMS)
                            .equals(Optional.of(NamedCurve.SECP256K1.ecParams()))),
    QUANTUM_VULNERABLE(
            "quantum-vulnerable",
            Policy.POST_QUANTUM,
            "RSA or an elliptic curve, which a quantum computer breaks",
            Transition.QUANTUM_VULNERABLE,
            (key, _) -> !key.type().isSecret() && key.strength().quantumCategory() == 0),
    NOT_CNSA_2(
            "not-cnsa-2",
            Policy.CNSA_2,
            "Not in the CNSA 2.0 suite",
            "NSA, CNSA 2.0",
            LocalDate.MIN,
            (key, _) -> !isCnsa2(key)),
    SEVERAL_PURPOSES(
            "several-purposes",
            Policy.PURPOSE,
            "Has more than one purpose, such as signing and decrypting",
            "SP 800-57 Part 1 Rev. 5, section 5.2",
            null,
            (key, _) -> key.isOwn()
                    && Stream.of(KeyPurpose.values())
                                    .filter(it -> it.isAllowedBy(key.attributes()))
                                    .count()
                            > 1),
    UNAUTHENTICATED_MODES(
            "unauthenticated-modes",
            Policy.PURPOSE,
            "Decrypts in modes without authentication, such as AES-CTR or raw RSA",
            "SP 800-38A, SP 800-56B Rev. 2",
            null,
            (key, _) -> key.attributes().flag(AttributeType.DECRYPT) && decryptsUnauthenticated(key)),
    OLD_KEY(
            "old-key",
            Policy.AGE,
            "Older than the maximum age",
            "SP 800-57 Part 1 Rev. 5, section 5.3.6",
            null,
            (key, limits) -> key.isOwn() && limits.isOlder(key.created(), limits.maxAgeDays())),
    ROTATION_OVERDUE(
            "rotation-overdue",
            Policy.AGE,
            "Its scheduled rotation is overdue",
            "the key's schedule",
            null,
            (key, limits) -> limits.isOlder(key.rotationDue(), 0)),
    UNUSED_KEY(
            "unused-key",
            Policy.UNUSED,
            "No recorded use for longer than the limit",
            "the key statistics",
            null,
            (key, limits) -> key.isOwn() && limits.isOlder(key.lastUsed().or(key::created), limits.unusedDays()));

    /** A group of rules that is selected together. */
    public enum Policy {
        NIST,
        POST_QUANTUM,
        CNSA_2,
        PURPOSE,
        AGE,
        UNUSED;

        public static final Set<Policy> DEFAULT = Set.of(NIST, POST_QUANTUM, PURPOSE, AGE, UNUSED);

        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** What the rules know about a key. A time is empty if it was not recorded. */
    public record Key(
            Attributes attributes,
            Optional<Instant> created,
            Optional<Instant> lastUsed,
            Optional<Instant> rotationDue) {
        KeyType type() {
            return attributes.keyType().orElseThrow();
        }

        KeyStrength strength() {
            return KeyStrength.of(type(), attributes);
        }

        /** A public key alone belongs to somebody else, who rotates it. */
        boolean isOwn() {
            return attributes
                    .objectClass()
                    .filter(ObjectClass::holdsKeyMaterial)
                    .isPresent();
        }
    }

    /** The time of a check, and the limits that the operator chose. */
    public record Limits(Instant now, int maxAgeDays, int unusedDays) {
        boolean isOlder(Optional<Instant> time, int days) {
            return time.filter(it -> it.plus(Duration.ofDays(days)).isBefore(now))
                    .isPresent();
        }
    }

    private final String id;
    private final Policy policy;
    private final String description;
    private final String source;
    private final @Nullable LocalDate lastDay;

    @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
    private final BiPredicate<Key, Limits> matches;

    InventoryRule(
            String id, Policy policy, String description, Transition transition, BiPredicate<Key, Limits> matches) {
        this(id, policy, description, transition.source(), transition.lastDay(), matches);
    }

    InventoryRule(
            String id,
            Policy policy,
            String description,
            String source,
            @Nullable LocalDate lastDay,
            BiPredicate<Key, Limits> matches) {
        this.id = id;
        this.policy = policy;
        this.description = description;
        this.source = source;
        this.lastDay = lastDay;
        this.matches = matches;
    }

    private static boolean isCnsa2(Key key) {
        if (key.type().isStateful()) {
            // CNSA 2.0 has LMS and XMSS, but not their forms with several levels.
            return key.type() != KeyType.XMSSMT
                    && key.attributes().number(AttributeType.HSS_LEVELS).orElse(1L) == 1;
        }
        Set<KeyType> types = Set.of(
                KeyType.AES,
                KeyType.ML_KEM,
                KeyType.ML_DSA,
                KeyType.SHA384_HMAC,
                KeyType.SHA512_HMAC,
                KeyType.GENERIC_SECRET,
                KeyType.HKDF);
        return types.contains(key.type()) && key.strength().quantumCategory() == 5;
    }

    public boolean matches(Key key, Limits limits) {
        return matches.test(key, limits);
    }

    /** Whether a match is a violation at this time. Otherwise it is a warning. */
    public boolean isViolation(Instant now) {
        return lastDay != null && LocalDate.ofInstant(now, ZoneOffset.UTC).isAfter(lastDay);
    }

    /** The last day (UTC) on which a match is only a warning; empty if time does not matter. */
    public Optional<LocalDate> lastDay() {
        return Optional.ofNullable(lastDay).filter(day -> !day.equals(LocalDate.MIN));
    }

    public String id() {
        return id;
    }

    public Policy policy() {
        return policy;
    }

    public String description() {
        return description;
    }

    public String source() {
        return source;
    }

    private static boolean decryptsUnauthenticated(Key key) {
        List<Mechanism> allowed = key.attributes().mechanisms(AttributeType.ALLOWED_MECHANISMS);
        return (allowed.isEmpty() ? List.of(Mechanism.values()) : allowed)
                .stream()
                        .anyMatch(it -> it.accepts(key.type())
                                && it.does(Operation.DECRYPT)
                                && !it.algorithm().isAuthenticated());
    }
}
