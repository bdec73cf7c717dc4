package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.AttributeRule.Occasion;
import io.craton.hsm.core.secret.Secret;
import java.util.Map;
import java.util.Optional;

/**
 * Templates of C_CreateObject (PKCS#11 3.2, section 5.7.1). Checks only formats and lengths. The backend checks that
 * the numbers form a valid key and that a point is on its curve.
 */
final class ObjectCreation {
    private ObjectCreation() {}

    static Outcome<Attributes> created(Template template) {
        Optional<Fault> refusal = ValueRules.refusal(template);
        if (refusal.isPresent()) {
            return Outcome.refused(refusal.get());
        }
        Optional<ObjectClass> objectClass = template.attributes().objectClass();
        Optional<KeyType> keyType = template.attributes().keyType();
        if (objectClass.isEmpty() || (objectClass.get().hasKeyType() && keyType.isEmpty())) {
            return Outcome.refused(Fault.TEMPLATE_INCOMPLETE);
        }
        return ObjectSchema.find(template.attributes())
                .map(schema -> TemplateRules.complete(schema, template, Occasion.CREATE)
                        .flatMap(given -> shaped(schema, given, template.keyMaterial())))
                .orElseGet(() -> Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
    }

    private static Outcome<Attributes> shaped(
            ObjectSchema schema, Attributes given, Map<AttributeType, Secret> material) {
        Optional<Fault> refusal = switch (schema.objectClass()) {
            case DATA -> Optional.empty();
            case CERTIFICATE -> certificateRefusal(given);
            case DOMAIN_PARAMETERS -> curveRefusal(given);
            case TRUST ->
                CertificateTrust.namesItsCertificate(given) ? Optional.empty() : Optional.of(Fault.TEMPLATE_INCOMPLETE);
            // Their templates cannot even name the class.
            case PROFILE, MECHANISM, VALIDATION -> Optional.of(Fault.TEMPLATE_INCONSISTENT);
            case PUBLIC_KEY, PRIVATE_KEY, SECRET_KEY -> keyRefusal(given, material);
        };
        if (refusal.isPresent()) {
            return Outcome.refused(refusal.get());
        }
        return Outcome.done(schema.objectClass().hasKeyType() ? imported(schema, given, material) : given);
    }

    /** The curve must be one on which keys can be generated. */
    private static Optional<Fault> curveRefusal(Attributes given) {
        KeyType keyType = given.keyType().orElseThrow();
        boolean isKnown = keyType == KeyType.EC
                ? given.bytes(AttributeType.EC_PARAMS).flatMap(NamedCurve::of).isPresent()
                : given.parameterSet(keyType).isPresent();
        return isKnown ? Optional.empty() : Optional.of(Fault.CURVE_NOT_SUPPORTED);
    }

    /** Section 4.6.3: a certificate needs either a value, or a URL and the hashes that identify it. */
    private static Optional<Fault> certificateRefusal(Attributes given) {
        if (isFilled(given, AttributeType.VALUE)) {
            return Optional.empty();
        }
        boolean fetchable = isFilled(given, AttributeType.URL)
                && isFilled(given, AttributeType.HASH_OF_SUBJECT_PUBLIC_KEY)
                && isFilled(given, AttributeType.HASH_OF_ISSUER_PUBLIC_KEY);
        return fetchable ? Optional.empty() : Optional.of(Fault.TEMPLATE_INCOMPLETE);
    }

    private static Optional<Fault> keyRefusal(Attributes given, Map<AttributeType, Secret> material) {
        for (Secret value : material.values()) {
            if (value.length() == 0) {
                return Optional.of(Fault.ATTRIBUTE_VALUE_INVALID);
            }
        }
        KeyType keyType = given.keyType().orElseThrow();
        return switch (keyType.form()) {
            case RSA -> require(isRsa(given));
            case EC -> ecRefusal(given, material);
            case OCTETS -> OctetKeyRules.refusal(keyType, given, material);
            case STATEFUL -> StatefulKeyRules.refusal(keyType, given);
            case SECRET -> require(keyType.hasSecretKeysOf(length(material)));
        };
    }

    private static boolean isRsa(Attributes given) {
        // Small exponents of old keys, such as 3 and 17, are accepted. Exponents above the limit for generation are
        // refused, because they could be used to slow down verification. Public keys of legacy sizes are accepted for
        // verification; private keys of those sizes are refused.
        Operation use =
                given.objectClass().filter(ObjectClass.PUBLIC_KEY::equals).isPresent()
                        ? Operation.VERIFY
                        : Operation.SIGN;
        Octets modulus = given.bytes(AttributeType.MODULUS).orElse(Octets.EMPTY);
        Octets exponent = given.bytes(AttributeType.PUBLIC_EXPONENT).orElse(Octets.EMPTY);
        int exponentBits = UnsignedIntegers.bitLength(exponent);
        return UnsignedIntegers.isOdd(modulus)
                && Mechanism.RSA_PKCS.allows(use, UnsignedIntegers.bitLength(modulus))
                && UnsignedIntegers.isOdd(exponent)
                && exponentBits > 1
                && exponentBits <= KeyGeneration.MAX_EXPONENT_BITS;
    }

    private static Optional<Fault> ecRefusal(Attributes given, Map<AttributeType, Secret> material) {
        Optional<NamedCurve> curve = given.bytes(AttributeType.EC_PARAMS).flatMap(NamedCurve::of);
        if (curve.isEmpty()) {
            return Optional.of(Fault.CURVE_NOT_SUPPORTED);
        }
        int coordinate = curve.get().coordinateBytes();
        Optional<Octets> point = given.bytes(AttributeType.EC_POINT);
        // A private value may carry one leading zero, as signed encoders write it.
        return require(point.map(value ->
                        isPoint(value, 1 + 2 * coordinate, 0x04, 0x04) || isPoint(value, 1 + coordinate, 0x02, 0x03))
                .orElseGet(() -> length(material) <= coordinate + 1));
    }

    /**
     * A DER OCTET STRING of 04 ‖ x ‖ y, or of 02 or 03 ‖ x (section 6.3.3; SEC 1, section 2.3.3). Lengths from 128 use
     * the long form with the prefix 0x81.
     */
    private static boolean isPoint(Octets value, int pointBytes, int firstForm, int lastForm) {
        int header = pointBytes < 128 ? 2 : 3;
        return value.length() == header + pointBytes
                && value.at(0) == 0x04
                && (header == 2 || value.at(1) == (byte) 0x81)
                && value.at(header - 1) == (byte) pointBytes
                && value.at(header) >= firstForm
                && value.at(header) <= lastForm;
    }

    private static Attributes imported(ObjectSchema schema, Attributes given, Map<AttributeType, Secret> material) {
        Attributes.Builder key = given.toBuilder().put(AttributeType.LOCAL, false);
        if (schema.has(AttributeType.KEY_GEN_MECHANISM)) {
            key.put(AttributeType.KEY_GEN_MECHANISM, AttributeValue.NO_MECHANISM);
        }
        if (schema.objectClass().holdsKeyMaterial()) {
            key.put(AttributeType.ALWAYS_SENSITIVE, false).put(AttributeType.NEVER_EXTRACTABLE, false);
        }
        if (schema.has(AttributeType.VALUE_LEN)) {
            key.put(AttributeType.VALUE_LEN, length(material));
        }
        if (schema.has(AttributeType.MODULUS_BITS)) {
            KeySize.of(given).ifPresent(bits -> key.put(AttributeType.MODULUS_BITS, bits));
        }
        return key.build();
    }

    private static int length(Map<AttributeType, Secret> material) {
        Secret value = material.get(AttributeType.VALUE);
        return value == null ? 0 : value.length();
    }

    private static boolean isFilled(Attributes given, AttributeType type) {
        return given.bytes(type).map(value -> !value.isEmpty()).orElse(false);
    }

    private static Optional<Fault> require(boolean valid) {
        return valid ? Optional.empty() : Optional.of(Fault.ATTRIBUTE_VALUE_INVALID);
    }
}
