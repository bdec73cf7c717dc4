package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.AttributeRule.Occasion;
import io.craton.hsm.core.object.rules.AttributeRule.Presence;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks a template against the table for its kind of object, and adds the defaults (PKCS#11 3.2, section 4.1.1). */
final class TemplateRules {
    /**
     * The fault for a standard attribute that this kind of object does not have. The standard's example uses
     * TEMPLATE_INCONSISTENT, but real modules return this fault, which is more specific.
     */
    static final Fault FOREIGN_ATTRIBUTE = Fault.ATTRIBUTE_TYPE_INVALID;

    /**
     * The usage flags whose default depends on the template (footnote 9). If a template enables a default usage,
     * wrapping or unwrapping, the other usages stay off. Any other template gets the default usages. Wrapping and
     * recovery are never enabled by default.
     */
    private static final Set<AttributeType> USAGES = EnumSet.of(
            AttributeType.ENCRYPT,
            AttributeType.DECRYPT,
            AttributeType.SIGN,
            AttributeType.SIGN_RECOVER,
            AttributeType.VERIFY,
            AttributeType.VERIFY_RECOVER,
            AttributeType.WRAP,
            AttributeType.UNWRAP);

    private TemplateRules() {}

    /**
     * The template's public values with all defaults added.
     *
     * <p>Refused: ATTRIBUTE_TYPE_INVALID for an attribute that this kind of object does not have; ATTRIBUTE_READ_ONLY
     * for one that the caller may not set in this operation; TEMPLATE_INCOMPLETE if a required one is missing;
     * TEMPLATE_INCONSISTENT for key material given as a public value or the reverse, and for a non-private key that
     * requires the user's PIN (section 4.10).
     */
    static Outcome<Attributes> complete(ObjectSchema schema, Template template, Occasion occasion) {
        Optional<Fault> refusal = refusal(schema, template, occasion);
        if (refusal.isPresent()) {
            return Outcome.refused(refusal.get());
        }
        Attributes complete = withInitialValues(schema, template.attributes());
        if (!LimitRules.canBeCounted(complete) || KeyLimits.of(complete).oneTimeKeys() > 0) {
            return Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
        }
        return complete.flag(AttributeType.ALWAYS_AUTHENTICATE) && !complete.flag(AttributeType.PRIVATE)
                ? Outcome.refused(Fault.TEMPLATE_INCONSISTENT)
                : Outcome.done(complete);
    }

    private static Optional<Fault> refusal(ObjectSchema schema, Template template, Occasion occasion) {
        for (AttributeType type : template.attributes().asMap().keySet()) {
            Optional<Fault> refusal = givenRefusal(schema, type, occasion, false);
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        for (AttributeType type : template.keyMaterial().keySet()) {
            Optional<Fault> refusal = givenRefusal(schema, type, occasion, true);
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        for (Map.Entry<AttributeType, AttributeRule> entry : schema.rules().entrySet()) {
            AttributeType type = entry.getKey();
            boolean given =
                    template.attributes().has(type) || template.keyMaterial().containsKey(type);
            if (!given && entry.getValue().presence(occasion) == Presence.REQUIRED) {
                return Optional.of(Fault.TEMPLATE_INCOMPLETE);
            }
        }
        return Optional.empty();
    }

    private static Optional<Fault> givenRefusal(
            ObjectSchema schema, AttributeType type, Occasion occasion, boolean asKeyMaterial) {
        Optional<AttributeRule> rule = schema.rule(type);
        if (rule.isEmpty()) {
            return Optional.of(FOREIGN_ATTRIBUTE);
        }
        if (rule.get().presence(occasion) == Presence.FORBIDDEN) {
            return Optional.of(Fault.ATTRIBUTE_READ_ONLY);
        }
        return schema.isKeyMaterial(type) == asKeyMaterial
                ? Optional.empty()
                : Optional.of(Fault.TEMPLATE_INCONSISTENT);
    }

    private static Attributes withInitialValues(ObjectSchema schema, Attributes given) {
        Attributes.Builder complete = given.toBuilder();
        boolean namesUsage = schema.defaultUsages().stream().anyMatch(given::flag)
                || given.flag(AttributeType.WRAP)
                || given.flag(AttributeType.UNWRAP);
        schema.rules().forEach((type, rule) -> {
            rule.initialValue().ifPresent(value -> complete.putIfAbsent(type, value));
            if (USAGES.contains(type)) {
                boolean usual = !namesUsage && schema.defaultUsages().contains(type);
                complete.putIfAbsent(type, AttributeValue.of(usual || undoes(schema, given, type)));
            }
        });
        return complete.build();
    }

    /** By default, a secret key that can encrypt can also decrypt, and one that can sign can also verify. */
    private static boolean undoes(ObjectSchema schema, Attributes given, AttributeType usage) {
        return schema.objectClass() == ObjectClass.SECRET_KEY
                && switch (usage) {
                    case DECRYPT -> given.flag(AttributeType.ENCRYPT);
                    case VERIFY -> given.flag(AttributeType.SIGN);
                    default -> false;
                };
    }

    /** Refuses a template whose class or key type differs from what the mechanism generates. */
    static Optional<Fault> kindRefusal(Attributes given, ObjectClass objectClass, KeyType keyType) {
        boolean sameClass =
                given.objectClass().map(named -> named == objectClass).orElse(true);
        boolean sameType = given.keyType().map(named -> named == keyType).orElse(true);
        return sameClass && sameType ? Optional.empty() : Optional.of(Fault.TEMPLATE_INCONSISTENT);
    }
}
