package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rules in addition to the standard. Under the standard alone, any user of a key can extract its value indirectly: by
 * wrapping it and decrypting the result, or by unwrapping it with other attributes. Keys may be created with any
 * combination of uses; the policy refuses only the step that would leak a value. docs/concepts/key-policy.md names the
 * attack that each rule prevents. Stateless.
 */
public enum KeyPolicy {
    /**
     * A sensitive key can be wrapped only with a key that does nothing but wrap and unwrap, and cannot be unwrapped as
     * a readable key.
     */
    STRICT,
    /** Only the rules of the standard, and an AES key also computes HMACs. */
    COMPATIBLE;

    private static final Set<AttributeType> TRANSPORT = EnumSet.of(AttributeType.WRAP, AttributeType.UNWRAP);

    private static final Set<AttributeType> OTHER_USES = EnumSet.of(
            AttributeType.ENCRYPT,
            AttributeType.DECRYPT,
            AttributeType.SIGN,
            AttributeType.VERIFY,
            AttributeType.DERIVE);

    /**
     * Mechanisms that may wrap a sensitive key. AES-GCM and AES-CCM are excluded: the application chooses the
     * initialisation vector, and two keys wrapped with the same vector reveal each other.
     */
    private static final Set<Algorithm> WRAPPING =
            EnumSet.of(Algorithm.AES_KW, Algorithm.AES_KWP, Algorithm.RSA_OAEP, Algorithm.RSA_AES_KW);

    /** The name in commands, files and stored data. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<KeyPolicy> named(String word) {
        return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst();
    }

    /**
     * Checks the type of a key. The HMACs of an AES key would be the keys that SP 800-108 derives from it. A subkey has
     * rules of its own, and PKCS#11 cannot ask for one.
     *
     * @return the violated rule, if any
     */
    public Optional<KeyRule> checkType(Attributes key, Mechanism mechanism, MechanismParameters parameters) {
        return this == STRICT
                        && !(parameters instanceof MechanismParameters.Subkey)
                        && key.keyType().filter(mechanism::tolerates).isPresent()
                ? Optional.of(KeyRule.HMAC_WITH_AES_KEY)
                : Optional.empty();
    }

    /**
     * Checks a change or a copy of an object. A secret key never gains a use, or it could first wrap and then decrypt. A key that wraps keeps one
     * of its other uses, so that its attributes show whether it ever had any. For the same reason, a trusted wrapping key stays extractable: an
     * imported key has no other attribute that shows that it was.
     *
     * @return the violated rule, if any
     */
    public Optional<KeyRule> checkChange(Attributes before, Attributes after) {
        if (this == COMPATIBLE || !isSecretKey(before)) {
            return Optional.empty();
        }
        if (gains(before, after, TRANSPORT) || gains(before, after, OTHER_USES)) {
            return Optional.of(KeyRule.KEY_GAINS_USE);
        }
        if (hasAny(before, OTHER_USES) && !hasAny(after, OTHER_USES) && hasAny(after, TRANSPORT)) {
            return Optional.of(KeyRule.WRAPPING_KEY_HIDES_USE);
        }
        boolean hidesExtractable = before.flag(AttributeType.EXTRACTABLE)
                && !after.flag(AttributeType.EXTRACTABLE)
                && after.flag(AttributeType.TRUSTED)
                && after.flag(AttributeType.WRAP);
        return hidesExtractable ? Optional.of(KeyRule.TRUSTED_KEY_HIDES_EXTRACTABLE) : Optional.empty();
    }

    /**
     * Checks the wrapping of an extractable key. Only sensitive keys are restricted, because the others can be read anyway.
     *
     * @return the violated rule, if any
     */
    public Optional<KeyRule> checkWrap(Attributes key, Attributes wrappingKey, Mechanism mechanism) {
        if (this == COMPATIBLE || !key.flag(AttributeType.SENSITIVE)) {
            return Optional.empty();
        }
        if (!isTrustedOrConfined(wrappingKey)) {
            return Optional.of(KeyRule.WRAPPING_KEY_NOT_TRUSTED);
        }
        if (hasOtherUses(wrappingKey)) {
            return Optional.of(KeyRule.WRAPPING_KEY_HAS_OTHER_USES);
        }
        if (mayHaveBeenExtracted(wrappingKey)) {
            return Optional.of(KeyRule.WRAPPING_KEY_EXTRACTABLE);
        }
        return WRAPPING.contains(mechanism.algorithm()) ? Optional.empty() : Optional.of(KeyRule.WEAK_WRAP_MECHANISM);
    }

    /**
     * Checks the unwrapping of a key. The new key must not be readable, and a key that may have wrapped sensitive keys must not be used with a
     * mechanism whose errors reveal them.
     *
     * @return the violated rule, if any
     */
    public Optional<KeyRule> checkUnwrap(Attributes key, Attributes unwrappingKey, Mechanism mechanism) {
        if (this == COMPATIBLE) {
            return Optional.empty();
        }
        boolean protectsSensitiveKeys = isTrustedOrConfined(unwrappingKey) && !hasOtherUses(unwrappingKey);
        if (protectsSensitiveKeys && !mechanism.algorithm().unwrapsSafely()) {
            return Optional.of(KeyRule.WEAK_UNWRAP_MECHANISM);
        }
        return KeyUse.isReadable(key) ? Optional.of(KeyRule.UNWRAPPED_KEY_READABLE) : Optional.empty();
    }

    /**
     * Checks a derived key that contains its sources, concatenated or XORed with chosen data. If it could be wrapped, an attacker could shape it
     * as a private key that differs in one unknown byte, unwrap it as one, and find that byte from the public key.
     *
     * @return the violated rule, if any
     */
    public Optional<KeyRule> checkDerive(Mechanism mechanism, List<Attributes> sources, Attributes derived) {
        boolean containsSensitiveKey = mechanism.inheritsSensitivity()
                && sources.stream().anyMatch(source -> source.flag(AttributeType.SENSITIVE));
        return this == STRICT && containsSensitiveKey && derived.flag(AttributeType.EXTRACTABLE)
                ? Optional.of(KeyRule.COMBINED_KEY_EXTRACTABLE)
                : Optional.empty();
    }

    /**
     * Whether the security officer has marked the key as trusted, or it is a secret key whose value has never left the
     * token.
     */
    private static boolean isTrustedOrConfined(Attributes key) {
        return key.flag(AttributeType.TRUSTED)
                || (isSecretKey(key) && key.flag(AttributeType.LOCAL) && key.flag(AttributeType.NEVER_EXTRACTABLE));
    }

    /**
     * An extractable key can be wrapped and then unwrapped with any use, whether it is trusted or not. CKA_NEVER_EXTRACTABLE is false for every
     * imported key, so it shows the history of generated keys only.
     */
    private static boolean mayHaveBeenExtracted(Attributes key) {
        return isSecretKey(key)
                && (key.flag(AttributeType.EXTRACTABLE)
                        || (key.flag(AttributeType.LOCAL) && !key.flag(AttributeType.NEVER_EXTRACTABLE)));
    }

    /** The uses of a public key do not matter: anyone can compute them. */
    private static boolean hasOtherUses(Attributes key) {
        return isSecretKey(key) && hasAny(key, OTHER_USES);
    }

    private static boolean isSecretKey(Attributes object) {
        return object.objectClass().equals(Optional.of(ObjectClass.SECRET_KEY));
    }

    private static boolean hasAny(Attributes object, Set<AttributeType> uses) {
        return uses.stream().anyMatch(object::flag);
    }

    private static boolean gains(Attributes before, Attributes after, Set<AttributeType> uses) {
        return uses.stream().anyMatch(use -> after.flag(use) && !before.flag(use));
    }
}
