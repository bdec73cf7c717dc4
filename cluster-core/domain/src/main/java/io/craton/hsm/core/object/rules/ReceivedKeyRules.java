package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.AttributeRule.Occasion;
import java.util.Optional;

/** Templates of keys whose value comes from another key: C_UnwrapKey and C_DeriveKey (PKCS#11 3.2, section 5.18). */
final class ReceivedKeyRules {
    private ReceivedKeyRules() {}

    static Outcome<Attributes> unwrapped(Attributes unwrappingKey, Template given) {
        return completed(given, unwrappingKey.template(AttributeType.UNWRAP_TEMPLATE))
                .flatMap(ReceivedKeyRules::unwrapped);
    }

    private static Outcome<Attributes> unwrapped(Template template) {
        Optional<ObjectClass> objectClass = template.attributes().objectClass();
        Optional<KeyType> keyType = template.attributes().keyType();
        if (objectClass.isEmpty() || keyType.isEmpty()) {
            return Outcome.refused(Fault.TEMPLATE_INCOMPLETE);
        }
        return received(template, objectClass.get(), keyType.get())
                .map(key -> key.toBuilder()
                        .put(AttributeType.ALWAYS_SENSITIVE, false)
                        .put(AttributeType.NEVER_EXTRACTABLE, false)
                        .build());
    }

    /** The shared key of an encapsulation. The other party knows its value. */
    static Outcome<Attributes> encapsulated(Attributes added, Template given) {
        return completed(given, added)
                .flatMap(ReceivedKeyRules::secret)
                .map(key -> key.toBuilder()
                        .put(AttributeType.ALWAYS_SENSITIVE, false)
                        .put(AttributeType.NEVER_EXTRACTABLE, false)
                        .build());
    }

    /** A secret key. Its type defaults to generic secret. */
    private static Outcome<Attributes> secret(Template template) {
        ObjectClass objectClass = template.attributes().objectClass().orElse(ObjectClass.SECRET_KEY);
        KeyType keyType = template.attributes().keyType().orElse(KeyType.GENERIC_SECRET);
        return objectClass == ObjectClass.SECRET_KEY
                ? received(template, objectClass, keyType)
                : Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
    }

    /**
     * A derived key is always sensitive only if it is sensitive and its base key is always sensitive. The same applies
     * to never extractable.
     */
    static Outcome<Attributes> derived(Attributes base, Template given) {
        return completed(given, base.template(AttributeType.DERIVE_TEMPLATE))
                .flatMap(ReceivedKeyRules::secret)
                .map(key -> key.toBuilder()
                        .put(
                                AttributeType.ALWAYS_SENSITIVE,
                                base.flag(AttributeType.ALWAYS_SENSITIVE) && key.flag(AttributeType.SENSITIVE))
                        .put(
                                AttributeType.NEVER_EXTRACTABLE,
                                base.flag(AttributeType.NEVER_EXTRACTABLE) && !key.flag(AttributeType.EXTRACTABLE))
                        .build());
    }

    /**
     * Merges the caller's template with the template of the source key (section 5.18). The caller may repeat its values
     * but not contradict them.
     */
    static Outcome<Template> completed(Template given, Attributes added) {
        Attributes own = given.attributes();
        boolean agrees = added.asMap().entrySet().stream()
                .allMatch(entry ->
                        own.get(entry.getKey()).map(entry.getValue()::equals).orElse(true));
        return agrees
                ? Outcome.done(Template.of(own.toBuilder().putAll(added).build(), given.keyMaterial()))
                : Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
    }

    private static Outcome<Attributes> received(Template template, ObjectClass objectClass, KeyType keyType) {
        Optional<Fault> refusal = ValueRules.refusal(template);
        if (refusal.isPresent()) {
            return Outcome.refused(refusal.get());
        }
        Optional<ObjectSchema> schema = ObjectSchema.of(objectClass, keyType);
        if (schema.isEmpty() || !objectClass.holdsKeyMaterial() || keyType.isStateful()) {
            return Outcome.refused(Fault.TEMPLATE_INCONSISTENT);
        }
        if (!template.keyMaterial().isEmpty()) {
            return Outcome.refused(Fault.ATTRIBUTE_READ_ONLY);
        }
        return TemplateRules.complete(schema.get(), template, Occasion.RECEIVE)
                .map(given -> given.toBuilder()
                        .put(objectClass)
                        .put(keyType)
                        .put(AttributeType.LOCAL, false)
                        .put(AttributeType.KEY_GEN_MECHANISM, AttributeValue.NO_MECHANISM)
                        .build());
    }
}
