package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.core.object.StableIdentity;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.AttributeRule;
import io.craton.hsm.core.object.rules.KeyGeneration;
import io.craton.hsm.core.object.rules.KeyPace;
import io.craton.hsm.core.object.rules.ObjectSchema;
import io.craton.hsm.core.object.rules.PublicKeyAttributes;
import io.craton.hsm.core.object.rules.UnsignedIntegers;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * How to generate the next version of a key: the same kind of key with the same attributes, except those that describe
 * its value or origin.
 *
 * @param key the template of the private or secret key
 * @param publicKey empty for a secret key
 */
public record Successor(Mechanism mechanism, Attributes key, Attributes publicKey) {

    /** They select the size of a generated key, and follow from the value of an imported one. */
    private static final List<AttributeType> SIZE = List.of(
            AttributeType.VALUE_LEN,
            AttributeType.MODULUS_BITS,
            AttributeType.PUBLIC_EXPONENT,
            AttributeType.EC_PARAMS,
            AttributeType.PARAMETER_SET);

    /** The usages of a private key, and those that they imply for a public key that the token does not have. */
    private static final Map<AttributeType, AttributeType> COUNTERPARTS = Map.of(
            AttributeType.SIGN, AttributeType.VERIFY,
            AttributeType.SIGN_RECOVER, AttributeType.VERIFY_RECOVER,
            AttributeType.DECRYPT, AttributeType.ENCRYPT,
            AttributeType.UNWRAP, AttributeType.WRAP,
            AttributeType.DECAPSULATE, AttributeType.ENCAPSULATE);

    /**
     * Empty if the object is not a private or secret key that a mechanism generates.
     *
     * @param publicKey the public key of a private key, if the token has it
     * @param id the CKA_ID of the successor
     */
    public static Optional<Successor> of(Attributes key, Optional<Attributes> publicKey, Octets id) {
        if (key.objectClass().filter(ObjectClass::holdsKeyMaterial).isEmpty()) {
            return Optional.empty();
        }
        KeyType type = key.keyType().orElseThrow();
        // The wait for a certificate concerns one version.
        boolean isHeld = VersionDetails.isHeldForCertificate(key, KeyValidity.of(key));
        UnaryOperator<Attributes> next = part -> template(
                isHeld
                        ? part.toBuilder()
                                .remove(AttributeType.VENDOR_START_TIME)
                                .build()
                        : part,
                id);
        return generatorOf(type)
                .map(mechanism -> new Successor(
                        mechanism,
                        next.apply(key),
                        type.isSecret() ? Attributes.NONE : next.apply(publicKey.orElseGet(() -> publicHalf(key)))));
    }

    public static Attributes withoutSize(Attributes template) {
        Attributes.Builder rest = template.toBuilder();
        SIZE.forEach(rest::remove);
        return rest.build();
    }

    /** @param size empty to keep the size */
    public Successor resized(Attributes size) {
        if (size.equals(Attributes.NONE)) {
            return this;
        }
        Attributes.Builder sized =
                withoutSize(isPair() ? publicKey : key).toBuilder().putAll(size);
        return isPair()
                ? new Successor(mechanism, withoutSize(key), sized.build())
                : new Successor(mechanism, sized.build(), publicKey);
    }

    /** False for an imported key of a size that cannot be generated, or not within the deadline of a rotation. */
    public boolean isValid() {
        return isPair()
                ? !KeyPace.isLargeRsa(publicKey)
                        && KeyGeneration.keyPair(mechanism, Template.of(publicKey), Template.of(key))
                                .isDone()
                : KeyGeneration.secretKey(mechanism, Template.of(key)).isDone();
    }

    /** Refuses the length of a secret key, or a curve, that the policy does not generate. */
    public Outcome<Outcome.Unit> check(MechanismPolicy policy) {
        if (!isPair()) {
            int bytes = key.number(AttributeType.VALUE_LEN).orElse(0L).intValue();
            return policy.allows(mechanism, Operation.GENERATE, bytes)
                    ? Outcome.OK
                    : Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        return publicKey
                        .bytes(AttributeType.EC_PARAMS)
                        .flatMap(NamedCurve::of)
                        .map(policy::allows)
                        .orElse(true)
                ? Outcome.OK
                : Outcome.refused(Fault.CURVE_NOT_SUPPORTED);
    }

    public Operation operation() {
        return isPair() ? Operation.GENERATE_KEY_PAIR : Operation.GENERATE;
    }

    public boolean isPair() {
        return mechanism.does(Operation.GENERATE_KEY_PAIR);
    }

    /**
     * With other dates or metadata, or with further restrictions. Empty if an attribute is none of these, or if the key cannot be modified.
     */
    public Optional<Successor> with(Attributes ofKey, Attributes ofPublicKey) {
        return mayGet(key, ofKey) && mayGet(publicKey, ofPublicKey)
                ? Optional.of(new Successor(
                        mechanism,
                        key.toBuilder().putAll(ofKey).build(),
                        publicKey.toBuilder().putAll(ofPublicKey).build()))
                : Optional.empty();
    }

    private static boolean mayGet(Attributes part, Attributes changes) {
        boolean isFixed = part.has(AttributeType.MODIFIABLE) && !part.flag(AttributeType.MODIFIABLE);
        return changes.asMap().keySet().stream()
                .allMatch(type -> !isFixed
                        && switch (type) {
                            case VENDOR_START_TIME, VENDOR_END_TIME, VENDOR_METADATA -> true;
                            case SENSITIVE -> changes.flag(type) || !part.flag(type);
                            case EXTRACTABLE -> !changes.flag(type) || part.flag(type);
                            case VENDOR_USAGE_LIMITS ->
                                changes.bytes(type)
                                        .flatMap(KeyLimits::parse)
                                        .filter(it -> it.tighten(KeyLimits.of(part)))
                                        .isPresent();
                            default -> false;
                        });
    }

    /** The mechanism that generates keys of a type without parameters. */
    public static Optional<Mechanism> generatorOf(KeyType type) {
        return Stream.of(Mechanism.values())
                .filter(it -> it.does(type.isSecret() ? Operation.GENERATE : Operation.GENERATE_KEY_PAIR))
                .filter(it -> it.parameters() == MechanismParameters.Kind.NONE
                        && it.keyType().equals(Optional.of(type)))
                .findFirst();
    }

    private static Attributes publicHalf(Attributes privateKey) {
        return PublicKeyAttributes.factsOf(privateKey).toBuilder()
                .putAll(counterpart(privateKey))
                .build();
    }

    /** The attributes, besides its value, of a public key for this private key. */
    public static Attributes counterpart(Attributes privateKey) {
        Attributes.Builder key = Attributes.builder()
                .put(ObjectClass.PUBLIC_KEY)
                .put(privateKey.keyType().orElseThrow())
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, privateKey.flag(AttributeType.PRIVATE))
                .put(AttributeType.LABEL, privateKey.bytes(AttributeType.LABEL).orElse(Octets.EMPTY));
        privateKey.bytes(AttributeType.VENDOR_OWNER).ifPresent(it -> key.put(AttributeType.VENDOR_OWNER, it));
        privateKey.bytes(AttributeType.ID).ifPresent(it -> key.put(AttributeType.ID, it));
        COUNTERPARTS.forEach((own, other) -> key.put(other, privateKey.flag(own)));
        return key.build();
    }

    /** Only the security officer gives trust. The leader adds the identity, the tags and the description. */
    private static Attributes template(Attributes key, Octets id) {
        ObjectSchema schema = ObjectSchema.of(key);
        Attributes.Builder template = Attributes.builder();
        StableIdentity.without(ObjectMetadata.withoutOwn(key)).forEach((type, value) -> {
            if (schema.rule(type)
                    .filter(rule -> rule.generated() != AttributeRule.Presence.FORBIDDEN)
                    .isPresent()) {
                template.put(type, value);
            }
        });
        if (key.bytes(AttributeType.CHECK_VALUE)
                .filter(value -> !value.isEmpty())
                .isPresent()) {
            template.remove(AttributeType.CHECK_VALUE);
        }
        if (key.has(AttributeType.PUBLIC_EXPONENT) && !isUsualExponent(key)) {
            template.remove(AttributeType.PUBLIC_EXPONENT);
        }
        // Generating a stateful key adds its one-time keys again.
        return KeyLimits.of(key)
                .withoutOneTimeKeys()
                .applyTo(template.remove(AttributeType.TRUSTED)
                        .remove(AttributeType.VENDOR_END_TIME)
                        .remove(AttributeType.VENDOR_TAGS)
                        .remove(AttributeType.VENDOR_DESCRIPTION)
                        .remove(AttributeType.VENDOR_AWS_POLICY)
                        .remove(AttributeType.VENDOR_AZURE_NOTES)
                        .remove(AttributeType.VENDOR_CONTENT_TYPE)
                        .put(AttributeType.ID, id)
                        .build());
    }

    /** An imported key can have an exponent, such as 3, that FIPS 186-5 does not allow for new keys. */
    private static boolean isUsualExponent(Attributes key) {
        Octets exponent = key.bytes(AttributeType.PUBLIC_EXPONENT).orElseThrow();
        return UnsignedIntegers.bitLength(UnsignedIntegers.stripped(exponent)) >= KeyGeneration.MIN_EXPONENT_BITS;
    }

    /**
     * Moves the validity period of the predecessor so that it begins today. If its length is unknown, the end date
     * stays unless it has passed.
     *
     * @param created the day on which the predecessor was created, if it is known
     */
    public Successor validFrom(LocalDate today, Optional<LocalDate> created) {
        return new Successor(mechanism, moved(key, today, created), moved(publicKey, today, created));
    }

    private static Attributes moved(Attributes key, LocalDate today, Optional<LocalDate> created) {
        Optional<LocalDate> start = KeyDates.date(key, AttributeType.START_DATE);
        Attributes.Builder moved = key.toBuilder();
        start.ifPresent(_ -> moved.put(AttributeType.START_DATE, KeyDates.encode(today)));
        KeyDates.date(key, AttributeType.END_DATE)
                .ifPresent(end -> moved.put(
                        AttributeType.END_DATE,
                        start.or(() -> created)
                                .filter(first -> !first.isAfter(end))
                                .map(first -> KeyDates.encode(today.plusDays(ChronoUnit.DAYS.between(first, end))))
                                .orElseGet(() -> end.isBefore(today) ? Octets.EMPTY : KeyDates.encode(end))));
        return moved.build();
    }
}
