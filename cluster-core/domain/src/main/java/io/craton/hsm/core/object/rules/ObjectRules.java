package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Outcome.Unit;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rules for objects (PKCS#11 3.2, sections 4 to 6) as pure functions of attributes. Unless a function takes the
 * login as a parameter, it does not check the caller: the token checks the login, the session state and read-only
 * sessions. Only the length of secrets in templates is read, and the caller still has to close them. Stateless.
 *
 * <p>Every function that takes a template or changes can refuse with:
 * <ul>
 * <li>ATTRIBUTE_VALUE_INVALID if a value is invalid or exceeds {@link io.craton.hsm.core.object.ObjectLimits}
 * <li>ATTRIBUTE_TYPE_INVALID if the object cannot have an attribute
 * <li>ATTRIBUTE_READ_ONLY if the caller may not set an attribute
 * <li>TEMPLATE_INCONSISTENT if values conflict
 * </ul>
 *
 * <p>Every function that takes the attributes of an existing object throws {@link IllegalArgumentException} if they do
 * not describe one.
 */
public final class ObjectRules {
    private ObjectRules() {}

    /**
     * C_GenerateKey: all attributes of the new key except CKA_UNIQUE_ID.
     *
     * <p>Refused: MECHANISM_INVALID if the mechanism does not generate secret keys, TEMPLATE_INCOMPLETE without
     * CKA_VALUE_LEN, KEY_SIZE_RANGE.
     */
    public static Outcome<Attributes> generatedSecretKey(Mechanism mechanism, Template template) {
        return KeyGeneration.secretKey(mechanism, template);
    }

    /**
     * C_GenerateKeyPair: the parameters to generate, and all attributes of both keys except CKA_UNIQUE_ID and those
     * that the backend computes.
     *
     * <p>Refused: MECHANISM_INVALID if the mechanism does not generate key pairs; TEMPLATE_INCOMPLETE without
     * CKA_MODULUS_BITS, CKA_EC_PARAMS or CKA_PARAMETER_SET; KEY_SIZE_RANGE; CURVE_NOT_SUPPORTED;
     * PARAMETER_SET_NOT_SUPPORTED; TEMPLATE_INCONSISTENT for an invalid exponent.
     */
    public static Outcome<KeyPairAttributes> generatedKeyPair(
            Mechanism mechanism, Template publicTemplate, Template privateTemplate) {
        return KeyGeneration.keyPair(mechanism, publicTemplate, privateTemplate);
    }

    /**
     * Adds the facts (attributes computed by a backend) that apply to the key's class and type. They override the
     * template.
     *
     * @throws IllegalArgumentException if {@code facts} contains an attribute that is not computed from key material
     */
    public static Attributes withFacts(Attributes key, Attributes facts) {
        return KeyFacts.withFacts(key, facts);
    }

    /** Adds the facts of the key pair to the public key, taking them from the private key. */
    public static Attributes publicKeyOf(Attributes privateKey, Attributes publicKey) {
        return KeyFacts.withFacts(publicKey, PublicKeyAttributes.factsOf(privateKey));
    }

    /**
     * As {@link #withFacts}, for an imported key.
     *
     * <p>Refused: ATTRIBUTE_VALUE_INVALID if the template has the CKA_PUBLIC_KEY_INFO of another key;
     * TEMPLATE_INCONSISTENT if it has another modulus, exponent, curve or parameter set.
     */
    public static Outcome<Attributes> withCheckedFacts(Attributes key, Attributes facts) {
        return KeyFacts.checked(key, facts);
    }

    /**
     * C_CreateObject: all attributes of the new object except CKA_UNIQUE_ID and, for keys, those that the backend
     * computes.
     *
     * <p>Refused: TEMPLATE_INCOMPLETE if a required attribute is missing, CURVE_NOT_SUPPORTED,
     * PARAMETER_SET_NOT_SUPPORTED.
     */
    public static Outcome<Attributes> created(Template template) {
        return ObjectCreation.created(template);
    }

    /** The attributes that C_CreateObject takes for objects of this class and type; empty if there are no such objects. */
    public static Set<AttributeType> creatable(Attributes kind) {
        Set<AttributeType> types = EnumSet.noneOf(AttributeType.class);
        ObjectSchema.find(kind)
                .ifPresent(schema -> schema.rules().forEach((type, rule) -> {
                    if (rule.created() != AttributeRule.Presence.FORBIDDEN) {
                        types.add(type);
                    }
                }));
        return types;
    }

    /**
     * C_CopyObject: all attributes of the copy except CKA_UNIQUE_ID. The copy has the same key material as the source.
     *
     * <p>Refused: ACTION_PROHIBITED if the source is not copyable or requires the PIN for each use,
     * TEMPLATE_INCONSISTENT for a public copy of a private object.
     */
    public static Outcome<Attributes> copied(Attributes source, Attributes changes) {
        return ObjectChange.copied(source, changes);
    }

    /** As {@link #copied(Attributes, Attributes)}; key material among the changes is refused with ATTRIBUTE_READ_ONLY. */
    public static Outcome<Attributes> copied(Attributes source, Template changes) {
        return changes.keyMaterial().isEmpty()
                ? copied(source, changes.attributes())
                : Outcome.refused(Fault.ATTRIBUTE_READ_ONLY);
    }

    /**
     * C_SetAttributeValue: all attributes of the object afterwards.
     *
     * <p>Refused: ACTION_PROHIBITED if the object is not modifiable.
     */
    public static Outcome<Attributes> changed(Attributes current, Attributes changes) {
        return ObjectChange.changed(current, changes);
    }

    /** As {@link #changed(Attributes, Attributes)}; key material among the changes is refused with ATTRIBUTE_READ_ONLY. */
    public static Outcome<Attributes> changed(Attributes current, Template changes) {
        return changes.keyMaterial().isEmpty()
                ? changed(current, changes.attributes())
                : Outcome.refused(Fault.ATTRIBUTE_READ_ONLY);
    }

    /** C_DestroyObject: refused with ACTION_PROHIBITED unless the object is destroyable. */
    public static Outcome<Unit> destroyable(Attributes object) {
        return object.flag(AttributeType.DESTROYABLE) ? Outcome.OK : Outcome.refused(Fault.ACTION_PROHIBITED);
    }

    /** C_GetAttributeValue: whether and how the attribute can be read. */
    public static ReadStatus reading(Attributes object, AttributeType type) {
        return ObjectAccess.reading(object, type);
    }

    /** C_GetAttributeValue: a stored or computed public value. Present whenever {@link #reading} returns VALUE. */
    public static Optional<AttributeValue> value(Attributes object, AttributeType type) {
        return ObjectAccess.value(object, type);
    }

    /**
     * C_*Init: whether the key can be used for this operation and mechanism.
     *
     * <p>Refused: MECHANISM_INVALID if the mechanism does not support the operation with a key; KEY_HANDLE_INVALID if
     * the object is not a key; KEY_TYPE_INCONSISTENT; KEY_FUNCTION_NOT_PERMITTED for the wrong key of a pair, a usage
     * flag that is off, or a mechanism that the key does not allow; KEY_SIZE_RANGE.
     */
    public static Outcome<Unit> usable(Attributes key, Operation operation, Mechanism mechanism) {
        return KeyUse.usable(key, operation, mechanism);
    }

    /** The same, or MECHANISM_PARAM_INVALID for wrong parameters. They may name a {@link MechanismParameters.Subkey}. */
    public static Outcome<Unit> usable(
            Attributes key, Operation operation, Mechanism mechanism, MechanismParameters parameters) {
        return KeyUse.usable(key, operation, mechanism, parameters);
    }

    /**
     * C_DigestKey: whether the digest of the key's value may be returned.
     *
     * <p>Refused: KEY_TYPE_INCONSISTENT if it is not a secret key, KEY_SIZE_RANGE if the value is unreadable and so
     * short that its digest would reveal it.
     */
    public static Outcome<Unit> digestible(Attributes key, Mechanism digest) {
        return KeyUse.digestible(key, digest);
    }

    /** Whether the attributes of a key allow a use that a temporary copy of it makes. */
    public static Outcome<Unit> usableThroughCopy(Attributes key, Operation operation, Mechanism mechanism) {
        return KeyUse.usableThroughCopy(key, operation, mechanism);
    }

    /**
     * C_WrapKey: checks the rules that apply under every {@link KeyPolicy}.
     *
     * @return the violated rule, if any
     */
    public static Optional<KeyRule> checkWrap(Attributes key, Attributes wrappingKey) {
        return KeyUse.checkWrap(key, wrappingKey);
    }

    /**
     * C_UnwrapKey: all attributes of the new key except CKA_UNIQUE_ID and those computed from its value.
     *
     * <p>Refused: TEMPLATE_INCOMPLETE without CKA_CLASS or CKA_KEY_TYPE, TEMPLATE_INCONSISTENT if the template does not
     * describe a private or secret key, or contradicts the CKA_UNWRAP_TEMPLATE of the unwrapping key.
     */
    public static Outcome<Attributes> unwrapped(Attributes unwrappingKey, Template template) {
        return ReceivedKeyRules.unwrapped(unwrappingKey, template);
    }

    /**
     * C_DeriveKey: all attributes of the new secret key except CKA_UNIQUE_ID. The type defaults to generic secret.
     *
     * <p>Refused: TEMPLATE_INCONSISTENT if the template contradicts the CKA_DERIVE_TEMPLATE of the base key,
     * MECHANISM_INVALID if the mechanism derives several keys.
     */
    public static Outcome<Attributes> derived(Mechanism mechanism, Attributes base, Template template) {
        return switch (mechanism.parameters()) {
            case TLS_MASTER, TLS_EXTENDED_MASTER -> TlsKeyRules.master(base, template);
            case TLS_KEYS -> Outcome.refused(Fault.MECHANISM_INVALID);
            default -> ReceivedKeyRules.derived(base, template);
        };
    }

    /**
     * The keys of a TLS 1.2 connection, in the order of their derivation from the master secret. MAC keys are included
     * only if the parameters request them.
     *
     * <p>Refused: TEMPLATE_INCONSISTENT if the template would make them less protected than the master secret.
     */
    public static Outcome<List<Attributes>> tlsKeys(
            Attributes master, Template template, MechanismParameters.TlsKeys parameters) {
        return TlsKeyRules.ofConnection(master, template, parameters);
    }

    /**
     * C_EncapsulateKey and C_DecapsulateKey: all attributes of the new secret key except CKA_UNIQUE_ID. The type
     * defaults to generic secret.
     *
     * <p>Refused: TEMPLATE_INCONSISTENT if the template contradicts the CKA_ENCAPSULATE_TEMPLATE or
     * CKA_DECAPSULATE_TEMPLATE of the key in use.
     */
    public static Outcome<Attributes> encapsulated(Attributes keyInUse, Template template) {
        return ReceivedKeyRules.encapsulated(
                keyInUse.template(
                        keyInUse.objectClass().equals(Optional.of(ObjectClass.PUBLIC_KEY))
                                ? AttributeType.ENCAPSULATE_TEMPLATE
                                : AttributeType.DECAPSULATE_TEMPLATE),
                template);
    }

    /** Whether a token can apply its rules to an object that they have not checked, such as one from a backup. */
    public static boolean isWellFormed(Attributes object) {
        return ObjectSchema.find(object).isPresent()
                && ValueRules.isDate(object.bytes(AttributeType.START_DATE).orElse(Octets.EMPTY))
                && ValueRules.isDate(object.bytes(AttributeType.END_DATE).orElse(Octets.EMPTY));
    }

    /** Whether the attributes are within the size limit of an object. */
    public static boolean fitsOneObject(Attributes object) {
        return ValueRules.fitsOneObject(object);
    }

    /** Whether the token must compute a check value for the object. */
    public static boolean wantsCheckValue(Attributes object) {
        return CheckValueRules.wanted(object);
    }

    /** Adds the check value. Refused with ATTRIBUTE_VALUE_INVALID if the template has a different one. */
    public static Outcome<Attributes> withCheckValue(Attributes object, Octets computed) {
        return CheckValueRules.checked(object, computed);
    }

    /**
     * Checks that only the security officer creates, changes or copies a trusted object.
     *
     * @param before empty for a new object
     * @return the violated rule, if any
     */
    public static Optional<KeyRule> checkTrust(Attributes before, Attributes after, Optional<Role> login) {
        return TrustRules.check(before, after, login);
    }

    /**
     * C_DeriveKey: checks that a key with the attributes from {@link #derived} does not reveal the keys that it is derived from.
     *
     * @return the violated rule, if any
     */
    public static Optional<KeyRule> checkDerive(Mechanism mechanism, List<Attributes> sources, Attributes derived) {
        return DerivedObjects.check(mechanism, sources, derived);
    }

    /**
     * C_DeriveKey: checks that the result does not reveal a key which the parameters name as input.
     *
     * @return the violated rule, if any
     */
    public static Optional<KeyRule> checkDeriveInput(MechanismParameters parameters, Attributes key) {
        return DerivedObjects.checkInput(parameters, key);
    }

    /** C_DeriveKey: adds to the attributes from {@link #derived} those that are inherited from the source keys. */
    public static Attributes holding(Mechanism mechanism, List<Attributes> sources, Attributes derived) {
        return DerivedObjects.holding(mechanism, sources, derived);
    }

    /** C_DeriveKey for a data object: all its attributes except CKA_UNIQUE_ID and CKA_VALUE. */
    public static Outcome<Attributes> derivedData(Attributes base, Template template) {
        return DerivedObjects.data(base, template);
    }

    /**
     * C_GenerateKey from a password: all attributes of the new key except CKA_UNIQUE_ID.
     *
     * <p>Refused: TEMPLATE_INCOMPLETE without CKA_KEY_TYPE or CKA_VALUE_LEN, KEY_SIZE_RANGE.
     */
    public static Outcome<Attributes> passwordKey(Mechanism mechanism, Template template) {
        return KeyGeneration.passwordKey(mechanism, template);
    }

    /** Whether a session of an application sees the object: a private one only while the user is logged in. */
    public static boolean visible(Attributes object, boolean userLoggedIn) {
        return ObjectAccess.visible(object, userLoggedIn);
    }

    /** Whether this is a data object whose value nobody can read, because it is sensitive or not extractable. */
    public static boolean isWithheldData(Attributes object) {
        return ObjectAccess.isWithheldData(object);
    }

    /** Whether a search finds the object. It never confirms a guess of a value that cannot be read. */
    public static boolean isFoundBy(Attributes object, Attributes wanted) {
        return !(wanted.has(AttributeType.VALUE) && isWithheldData(object)) && object.matches(wanted);
    }
}
