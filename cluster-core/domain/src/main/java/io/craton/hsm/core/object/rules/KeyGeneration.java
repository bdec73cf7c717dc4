package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.KeySizes;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.AttributeRule.Occasion;
import io.craton.hsm.core.object.rules.KeyPairAttributes.Wanted;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Templates of C_GenerateKey and C_GenerateKeyPair (PKCS#11 3.2, section 5.18). */
public final class KeyGeneration {
    /** The sizes of RSA keys that every backend generates. */
    public static final Set<Integer> RSA_BITS = Set.of(2048, 3072, 4096, 6144, 8192);

    /**
     * FIPS 186-5, section 5.1: the public exponent is between 2^16 and 2^256. If a backend rejects one, the next
     * backend is used.
     */
    public static final int MIN_EXPONENT_BITS = 17;

    static final int MAX_EXPONENT_BITS = 256;

    private static final List<AttributeType> PAIR_PARAMETERS = List.of(
            AttributeType.EC_PARAMS,
            AttributeType.PARAMETER_SET,
            AttributeType.MODULUS_BITS,
            AttributeType.PUBLIC_EXPONENT);

    private KeyGeneration() {}

    public static Outcome<Attributes> secretKey(Mechanism mechanism, Template template) {
        Optional<KeyType> keyType = mechanism.keyType();
        if (!mechanism.does(Operation.GENERATE) || keyType.isEmpty() || mechanism.parameters() != Kind.NONE) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        return key(mechanism, template, ObjectClass.SECRET_KEY, keyType.get())
                .flatMap(key -> sizeFits(mechanism, keyType.get(), number(key, AttributeType.VALUE_LEN))
                        ? Outcome.done(key)
                        : Outcome.refused(Fault.KEY_SIZE_RANGE));
    }

    /**
     * A key derived from a password. Anyone who knows the password has the key, so it is neither always sensitive nor
     * never extractable.
     */
    static Outcome<Attributes> passwordKey(Mechanism mechanism, Template template) {
        Optional<KeyType> keyType = template.attributes().keyType().filter(KeyType::isSecret);
        if (keyType.isEmpty()) {
            return Outcome.refused(
                    template.attributes().keyType().isEmpty()
                            ? Fault.TEMPLATE_INCOMPLETE
                            : Fault.TEMPLATE_INCONSISTENT);
        }
        return key(mechanism, template, ObjectClass.SECRET_KEY, keyType.get())
                .flatMap(key -> sizeFits(mechanism, keyType.get(), number(key, AttributeType.VALUE_LEN))
                        ? Outcome.done(key.toBuilder()
                                .put(AttributeType.ALWAYS_SENSITIVE, false)
                                .put(AttributeType.NEVER_EXTRACTABLE, false)
                                .build())
                        : Outcome.refused(Fault.KEY_SIZE_RANGE));
    }

    public static Outcome<KeyPairAttributes> keyPair(
            Mechanism mechanism, Template publicTemplate, Template privateTemplate) {
        Optional<KeyType> keyType = mechanism.keyType();
        if (!mechanism.does(Operation.GENERATE_KEY_PAIR) || keyType.isEmpty()) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        KeyType type = keyType.get();
        return key(mechanism, publicTemplate, ObjectClass.PUBLIC_KEY, type)
                .flatMap(publicKey -> withoutRepeated(type, publicKey, privateTemplate)
                        .flatMap(own -> key(mechanism, own, ObjectClass.PRIVATE_KEY, type))
                        .flatMap(privateKey -> wanted(mechanism, type, publicKey, privateKey)
                                .map(wanted -> pair(publicKey, privateKey, wanted))));
    }

    /**
     * The parameters of a pair belong in the template of the public key, but some clients repeat them in the other one.
     * Removes them there, and refuses values that differ. The result shares the key material of {@code privateKey}.
     */
    private static Outcome<Template> withoutRepeated(KeyType keyType, Attributes publicKey, Template privateKey) {
        Attributes given = privateKey.attributes();
        Attributes.Builder rest = given.toBuilder();
        for (AttributeType type : PAIR_PARAMETERS) {
            if (given.has(type) && publicKey.has(type)) {
                if (!KeyFacts.agree(keyType, type, publicKey, given)) {
                    return Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
                }
                rest.remove(type);
            }
        }
        return Outcome.done(Template.of(rest.build(), privateKey.keyMaterial()));
    }

    private static Outcome<Attributes> key(
            Mechanism mechanism, Template template, ObjectClass objectClass, KeyType keyType) {
        Optional<Fault> refusal = ValueRules.refusal(template)
                .or(() -> TemplateRules.kindRefusal(template.attributes(), objectClass, keyType));
        if (refusal.isPresent()) {
            return Outcome.refused(refusal.get());
        }
        ObjectSchema schema = ObjectSchema.of(objectClass, keyType)
                .orElseThrow(() -> new IllegalStateException(mechanism + " does not generate a " + objectClass));
        return TemplateRules.complete(schema, template, Occasion.GENERATE)
                .map(given -> generated(given, mechanism, objectClass, keyType));
    }

    private static Attributes generated(
            Attributes given, Mechanism mechanism, ObjectClass objectClass, KeyType keyType) {
        Attributes.Builder key = given.toBuilder()
                .put(objectClass)
                .put(keyType)
                .put(AttributeType.LOCAL, true)
                .put(AttributeType.KEY_GEN_MECHANISM, AttributeValue.of(mechanism));
        if (objectClass.holdsKeyMaterial()) {
            key.put(AttributeType.ALWAYS_SENSITIVE, given.flag(AttributeType.SENSITIVE))
                    .put(AttributeType.NEVER_EXTRACTABLE, !given.flag(AttributeType.EXTRACTABLE));
        }
        return key.build();
    }

    private static KeyPairAttributes pair(Attributes publicKey, Attributes privateKey, Wanted wanted) {
        return switch (wanted) {
            case Wanted.Rsa(int _, Octets exponent) ->
                new KeyPairAttributes(
                        publicKey.toBuilder()
                                .put(AttributeType.PUBLIC_EXPONENT, exponent)
                                .build(),
                        privateKey,
                        wanted);
            case Wanted.Ec _ -> new KeyPairAttributes(publicKey, privateKey, wanted);
            case Wanted.Stateful(StatefulScheme scheme) ->
                new KeyPairAttributes(
                        publicKey,
                        KeyLimits.withOneTimeKeys(
                                privateKey.toBuilder()
                                        .putAll(scheme.attributes())
                                        .build(),
                                scheme.signatures()),
                        wanted);
            case Wanted.Octet(ParameterSet set) ->
                new KeyPairAttributes(publicKey, withParametersOf(publicKey, privateKey, set), wanted);
        };
    }

    /** Keeps the caller's encoding of the curve. */
    private static Attributes withParametersOf(Attributes publicKey, Attributes privateKey, ParameterSet set) {
        AttributeType parameters = set.isCurve() ? AttributeType.EC_PARAMS : AttributeType.PARAMETER_SET;
        return privateKey.toBuilder()
                .put(parameters, publicKey.get(parameters).orElseThrow())
                .build();
    }

    private static Outcome<Wanted> wanted(
            Mechanism mechanism, KeyType keyType, Attributes publicKey, Attributes privateKey) {
        return switch (keyType.form()) {
            case RSA -> rsa(mechanism, publicKey);
            case EC -> ec(mechanism, publicKey);
            case OCTETS ->
                publicKey
                        .parameterSet(keyType)
                        .<Outcome<Wanted>>map(set -> Outcome.done(new Wanted.Octet(set)))
                        .orElseGet(() -> Outcome.refused(OctetKeyRules.withoutParameters(keyType)));
            case STATEFUL -> StatefulKeyRules.wanted(keyType, publicKey, privateKey);
            case SECRET -> throw new IllegalStateException(keyType + " has no key pair");
        };
    }

    private static Outcome<Wanted> rsa(Mechanism mechanism, Attributes publicKey) {
        long bits = number(publicKey, AttributeType.MODULUS_BITS);
        if (!sizeFits(mechanism, KeyType.RSA, bits)) {
            return Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        Octets exponent = UnsignedIntegers.stripped(
                publicKey.bytes(AttributeType.PUBLIC_EXPONENT).orElse(Octets.EMPTY));
        int exponentBits = UnsignedIntegers.bitLength(exponent);
        if (!UnsignedIntegers.isOdd(exponent) || exponentBits < MIN_EXPONENT_BITS || exponentBits > MAX_EXPONENT_BITS) {
            return Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
        }
        return Outcome.done(new Wanted.Rsa((int) bits, exponent));
    }

    private static Outcome<Wanted> ec(Mechanism mechanism, Attributes publicKey) {
        Octets ecParams = publicKey.bytes(AttributeType.EC_PARAMS).orElse(Octets.EMPTY);
        return NamedCurve.of(ecParams)
                .filter(curve -> mechanism.keySizes().allows(curve.bits()))
                .<Outcome<Wanted>>map(curve -> Outcome.done(new Wanted.Ec(ecParams)))
                .orElseGet(() -> Outcome.refused(Fault.CURVE_NOT_SUPPORTED));
    }

    /** @param size unsigned, in the unit of the mechanism */
    private static boolean sizeFits(Mechanism mechanism, KeyType keyType, long size) {
        KeySizes sizes = mechanism.keySizes();
        if (size < 0 || size > Integer.MAX_VALUE || !sizes.allows((int) size)) {
            return false;
        }
        return switch (keyType.form()) {
            case RSA -> RSA_BITS.contains((int) size);
            case SECRET -> keyType.hasSecretKeysOf((int) size);
            case EC, OCTETS, STATEFUL -> throw new IllegalStateException(keyType + " has no size of its own");
        };
    }

    private static long number(Attributes attributes, AttributeType type) {
        return attributes.number(type).orElse(-1L);
    }
}
