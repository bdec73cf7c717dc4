package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Outcome.Unit;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.separation.UseTable;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** The checks of every C_*Init call: whether a key, a mechanism and its parameters are compatible. */
final class KeyUse {
    /** A shorter key could be recovered by brute force from anything that is computed with it. */
    static final int MIN_UNGUESSABLE_BYTES = 16;

    /** The flag that permits the operation, and the classes of keys that can do it. */
    private record Permission(AttributeType flag, Set<ObjectClass> classes) {}

    private static final Optional<Permission> ENCRYPTION = permission(AttributeType.ENCRYPT, ObjectClass.PUBLIC_KEY);
    private static final Optional<Permission> DECRYPTION = permission(AttributeType.DECRYPT, ObjectClass.PRIVATE_KEY);
    private static final Optional<Permission> SIGNING = permission(AttributeType.SIGN, ObjectClass.PRIVATE_KEY);
    private static final Optional<Permission> VERIFICATION = permission(AttributeType.VERIFY, ObjectClass.PUBLIC_KEY);

    private static final Optional<Permission> RECOVERABLE_SIGNING =
            permission(AttributeType.SIGN_RECOVER, ObjectClass.PRIVATE_KEY);
    private static final Optional<Permission> RECOVERY =
            permission(AttributeType.VERIFY_RECOVER, ObjectClass.PUBLIC_KEY);
    private static final Optional<Permission> WRAPPING = permission(AttributeType.WRAP, ObjectClass.PUBLIC_KEY);
    private static final Optional<Permission> UNWRAPPING = permission(AttributeType.UNWRAP, ObjectClass.PRIVATE_KEY);
    private static final Optional<Permission> DERIVATION = permission(AttributeType.DERIVE, ObjectClass.PRIVATE_KEY);

    private static final Optional<Permission> ENCAPSULATION =
            Optional.of(new Permission(AttributeType.ENCAPSULATE, EnumSet.of(ObjectClass.PUBLIC_KEY)));
    private static final Optional<Permission> DECAPSULATION =
            Optional.of(new Permission(AttributeType.DECAPSULATE, EnumSet.of(ObjectClass.PRIVATE_KEY)));

    private KeyUse() {}

    /** The value of a derived key is only for its subkeys, so that no other use can compute one. */
    static Outcome<Unit> usable(Attributes key, Operation operation, Mechanism mechanism) {
        return key.has(AttributeType.VENDOR_DERIVATION)
                ? Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED)
                : permits(key, operation, mechanism);
    }

    static Outcome<Unit> usable(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters) {
        Outcome<Unit> usable = fits(key, operation, mechanism, parameters);
        if (!usable.isDone()) {
            return usable;
        }
        if (!UseTable.lists(key, operation, mechanism, parameters)) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        return evadesDecryptUsage(key, operation, mechanism, parameters)
                ? Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED)
                : usable;
    }

    /**
     * Programs rely on usage attributes that restrict functions and not results, as the standard defines them. So only a
     * key that is bound to its mechanisms loses a use, and only one that works as well with an IV from the token.
     */
    private static boolean evadesDecryptUsage(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters) {
        return operation == Operation.ENCRYPT
                && mechanism.takesTokenIv()
                && !key.flag(AttributeType.DECRYPT)
                && !key.mechanisms(AttributeType.ALLOWED_MECHANISMS).isEmpty()
                && UseTable.effects(key, operation, mechanism, parameters, 0).alwaysInclude(Operation.DECRYPT);
    }

    private static Outcome<Unit> fits(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters) {
        if (!(parameters instanceof MechanismParameters.Subkey subkey)) {
            return usable(key, operation, mechanism).flatMap(_ -> parametersFit(mechanism, parameters));
        }
        if (!mechanism.does(operation) || key.flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            return Outcome.refused(mechanism.does(operation) ? Fault.USER_NOT_LOGGED_IN : Fault.MECHANISM_INVALID);
        }
        Outcome<Unit> usable = switch (subkey) {
            case MechanismParameters.HmacKey _ -> hasHmacKey(key, mechanism);
            case MechanismParameters.ValueAsHmacKey _ ->
                key.keyType().filter(mechanism::tolerates).isPresent()
                        ? usable(key, operation, mechanism)
                        : Outcome.refused(Fault.KEY_TYPE_INCONSISTENT);
            case MechanismParameters.Derived derived -> derives(key, operation, mechanism, derived.context());
        };
        return usable.flatMap(_ -> parametersFit(mechanism, subkey.inner()));
    }

    /**
     * A key that only wraps or derives, or whose uses were turned off, computes no HMACs either. CKA_ALLOWED_MECHANISMS
     * restricts the key's own value, of which the HMACs reveal nothing.
     */
    private static Outcome<Unit> hasHmacKey(Attributes key, Mechanism mechanism) {
        boolean isPermitted = mechanism.algorithm() == Algorithm.HMAC
                && ObjectSchema.of(key).has(AttributeType.VENDOR_HMAC_KEY)
                && (key.flag(AttributeType.SIGN) || key.flag(AttributeType.DECRYPT));
        return isPermitted ? Outcome.OK : Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED);
    }

    private static Outcome<Unit> derives(Attributes key, Operation operation, Mechanism mechanism, Octets context) {
        if (!key.has(AttributeType.VENDOR_DERIVATION) || !KeyDerivation.serves(mechanism, operation)) {
            return Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED);
        }
        if (context.isEmpty() || context.length() > MechanismParameters.Derived.MAX_CONTEXT_BYTES) {
            return Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
        }
        // Only the private key gives the public key of a context.
        return permits(key, operation == Operation.VERIFY ? Operation.SIGN : operation, mechanism);
    }

    private static boolean allows(Attributes key, Mechanism mechanism) {
        List<Mechanism> allowed = key.mechanisms(AttributeType.ALLOWED_MECHANISMS);
        return allowed.isEmpty() || allowed.contains(mechanism);
    }

    private static Outcome<Unit> permits(Attributes key, Operation operation, Mechanism mechanism) {
        Optional<KeyType> keyType = mechanism.keyType();
        Optional<Permission> permission = permission(operation);
        if (!mechanism.does(operation) || keyType.isEmpty() || permission.isEmpty()) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        Optional<ObjectClass> objectClass = key.objectClass().filter(ObjectClass::isKey);
        if (objectClass.isEmpty()) {
            return Outcome.refused(Fault.KEY_HANDLE_INVALID);
        }
        if (key.keyType()
                .filter(it -> mechanism.accepts(it) || mechanism.tolerates(it))
                .isEmpty()) {
            return Outcome.refused(Fault.KEY_TYPE_INCONSISTENT);
        }
        Permission needed = permission.get();
        if (!needed.classes().contains(objectClass.get()) || !key.flag(needed.flag())) {
            return Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED);
        }
        if (!allows(key, mechanism)) {
            return Outcome.refused(KeyRule.MECHANISM_NOT_ALLOWED);
        }
        OptionalInt size = KeySize.of(key);
        return size.isPresent() && mechanism.allows(operation, size.getAsInt())
                ? Outcome.OK
                : Outcome.refused(Fault.KEY_SIZE_RANGE);
    }

    /** The checks of a use that a temporary copy makes. The copy may have another type, and allows every mechanism. */
    static Outcome<Unit> usableThroughCopy(Attributes key, Operation operation, Mechanism mechanism) {
        if (permission(operation).filter(it -> key.flag(it.flag())).isEmpty()) {
            return Outcome.refused(KeyRule.OPERATION_NOT_PERMITTED);
        }
        if (!allows(key, mechanism)) {
            return Outcome.refused(KeyRule.MECHANISM_NOT_ALLOWED);
        }
        boolean needsKeyWrap = (operation == Operation.WRAP || operation == Operation.UNWRAP)
                && key.objectClass().equals(Optional.of(ObjectClass.SECRET_KEY))
                && key.flag(AttributeType.VENDOR_FIPS_APPROVED);
        boolean isKeyWrap = mechanism.algorithm() == Algorithm.AES_KW || mechanism.algorithm() == Algorithm.AES_KWP;
        return needsKeyWrap && !isKeyWrap
                ? Outcome.refused(Fault.MECHANISM_INVALID, ModeRefusal.KEY_WRAP_ONLY)
                : Outcome.OK;
    }

    static Outcome<Unit> digestible(Attributes key, Mechanism digest) {
        if (!key.objectClass().equals(Optional.of(ObjectClass.SECRET_KEY))) {
            return Outcome.refused(Fault.KEY_TYPE_INCONSISTENT);
        }
        // Two digests compute the first step of HKDF, and with it every subkey of a derived key.
        if (KeyLimits.areOn(key) || key.has(AttributeType.VENDOR_DERIVATION)) {
            return Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED);
        }
        if (!allows(key, digest)) {
            return Outcome.refused(KeyRule.MECHANISM_NOT_ALLOWED);
        }
        long bytes = key.number(AttributeType.VALUE_LEN).orElse(0L);
        return isReadable(key) || bytes >= MIN_UNGUESSABLE_BYTES ? Outcome.OK : Outcome.refused(Fault.KEY_SIZE_RANGE);
    }

    /**
     * Whether the digest of a secret key gives away a value that cannot be read: a short key can be guessed, and HMAC
     * uses the digest of a long key in its place.
     */
    static boolean isRevealedBy(Hash hash, Attributes key) {
        long bytes = key.number(AttributeType.VALUE_LEN).orElse(0L);
        return !ObjectAccess.isReadable(key) && (bytes < MIN_UNGUESSABLE_BYTES || bytes > hash.blockBytes());
    }

    static Optional<KeyRule> checkWrap(Attributes key, Attributes wrappingKey) {
        if (!key.objectClass().stream().allMatch(ObjectClass::holdsKeyMaterial)) {
            return Optional.of(KeyRule.WRAPPED_OBJECT_NOT_SECRET);
        }
        if (!key.flag(AttributeType.EXTRACTABLE)) {
            return Optional.of(KeyRule.KEY_NOT_EXTRACTABLE);
        }
        // The key could be unwrapped without this flag.
        if (key.flag(AttributeType.ALWAYS_AUTHENTICATE)) {
            return Optional.of(KeyRule.KEY_ALWAYS_AUTHENTICATES);
        }
        if (KeyLimits.confine(key)) {
            return Optional.of(KeyRule.KEY_HAS_USAGE_LIMITS);
        }
        if (key.flag(AttributeType.WRAP_WITH_TRUSTED) && !wrappingKey.flag(AttributeType.TRUSTED)) {
            return Optional.of(KeyRule.KEY_NEEDS_TRUSTED_WRAPPING_KEY);
        }
        return key.matches(wrappingKey.template(AttributeType.WRAP_TEMPLATE))
                ? Optional.empty()
                : Optional.of(KeyRule.WRAP_TEMPLATE_MISMATCH);
    }

    private static Optional<Permission> permission(Operation operation) {
        return switch (operation) {
            case ENCRYPT -> ENCRYPTION;
            case DECRYPT -> DECRYPTION;
            case SIGN -> SIGNING;
            case VERIFY -> VERIFICATION;
            case SIGN_RECOVER -> RECOVERABLE_SIGNING;
            case VERIFY_RECOVER -> RECOVERY;
            case WRAP -> WRAPPING;
            case UNWRAP -> UNWRAPPING;
            case DERIVE -> DERIVATION;
            case ENCAPSULATE -> ENCAPSULATION;
            case DECAPSULATE -> DECAPSULATION;
            case DIGEST, GENERATE, GENERATE_KEY_PAIR -> Optional.empty();
        };
    }

    private static Optional<Permission> permission(AttributeType flag, ObjectClass ofPair) {
        return Optional.of(new Permission(flag, EnumSet.of(ofPair, ObjectClass.SECRET_KEY)));
    }

    static Outcome<Unit> parametersFit(Mechanism mechanism, MechanismParameters parameters) {
        return mechanism.takes(parameters) ? Outcome.OK : Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
    }

    /** Whether the value of the key can be read in plaintext. */
    static boolean isReadable(Attributes key) {
        return key.flag(AttributeType.EXTRACTABLE) && !key.flag(AttributeType.SENSITIVE);
    }
}
