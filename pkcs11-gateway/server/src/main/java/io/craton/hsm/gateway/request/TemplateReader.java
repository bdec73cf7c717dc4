package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Wire;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads templates (PKCS#11 3.2, section 4.1). A repeated type must have the same value each time. Key material goes to
 * the secret store, unless the object's class has none. Thread-safe.
 */
final class TemplateReader {
    private static final Wire.Attribute PUBLIC = new Wire.Attribute(Cka.PRIVATE, Slice.of(new byte[1]));

    /** KMIP, AWS and Azure trust what they have stored in these, such as the identifier of an imported key. */
    private static final Set<Long> OF_OTHER_INTERFACES =
            Set.of(Cka.VENDOR_METADATA, Cka.VENDOR_AWS_POLICY, Cka.VENDOR_AZURE_NOTES);

    private final SecretStore secrets;
    private final boolean withoutLogin;

    TemplateReader(SecretStore secrets) {
        this(secrets, false);
    }

    private TemplateReader(SecretStore secrets, boolean withoutLogin) {
        this.secrets = secrets;
        this.withoutLogin = withoutLogin;
    }

    /**
     * A reader for callers that are not logged in. Session objects default to public (section 4.4 leaves the default to
     * the token).
     */
    TemplateReader withoutLogin() {
        return new TemplateReader(secrets, true);
    }

    /**
     * Reads the template of a new or changed object.
     *
     * @param implied the class to assume if the template has none; null if unknown, which is treated as having key
     *     material
     */
    Outcome<Template> read(List<Wire.Attribute> template, @Nullable ObjectClass implied) {
        Optional<Fault> fault = faultOf(template);
        if (fault.isPresent()) {
            return Outcome.refused(fault.get());
        }
        if (template.stream().anyMatch(attribute -> OF_OTHER_INTERFACES.contains(attribute.type()))) {
            return Outcome.refused(Fault.ATTRIBUTE_READ_ONLY);
        }
        ObjectClass named = classIn(template);
        List<Wire.Attribute> given = withoutEmptyLists(template);
        return collect(
                withoutLogin && mayBePublic(given)
                        ? Stream.concat(given.stream(), Stream.of(PUBLIC)).toList()
                        : given,
                named == null ? implied : named);
    }

    private static boolean mayBePublic(List<Wire.Attribute> template) {
        return template.stream()
                .noneMatch(attribute -> attribute.type() == Cka.PRIVATE
                        || attribute.type() == Cka.TOKEN && !attribute.value().equals(PUBLIC.value()));
    }

    /**
     * An empty CKA_ALLOWED_MECHANISMS is the same as none: a key without the list allows everything and reads as empty.
     */
    private static List<Wire.Attribute> withoutEmptyLists(List<Wire.Attribute> template) {
        return template.stream()
                .filter(attribute -> attribute.type() != Cka.ALLOWED_MECHANISMS
                        || !attribute.value().isEmpty())
                .toList();
    }

    /**
     * Reads a search template. Returns empty if nothing can match because a type or value is unknown. Applications
     * routinely search for vendor classes and attributes and expect no matches, not an error.
     */
    Outcome<Optional<Template>> readSearch(List<Wire.Attribute> template) {
        Optional<Fault> fault = faultOf(template);
        if (fault.isPresent()) {
            return fault.get() == Fault.ATTRIBUTE_TYPE_INVALID
                    ? Outcome.done(Optional.empty())
                    : Outcome.refused(fault.get());
        }
        ObjectClass named = classIn(template);
        // Without a class, CKA_VALUE matches certificates and data. No search finds a key by its value.
        return switch (collect(withBarePoints(template), named == null ? ObjectClass.DATA : named)) {
            case Outcome.Done<Template>(Template wanted) -> Outcome.done(Optional.of(wanted));
            case Outcome.Refused<Template>(Fault refused, var _) ->
                refused == Fault.ATTRIBUTE_VALUE_INVALID && wellFormed(template)
                        ? Outcome.done(Optional.empty())
                        : Outcome.refused(refused);
        };
    }

    /** Edwards and Montgomery points are returned as DER OCTET STRINGs, but stored without the two header bytes. */
    private static List<Wire.Attribute> withBarePoints(List<Wire.Attribute> template) {
        return template.stream()
                .map(attribute -> attribute.type() == Cka.EC_POINT && isOctetStringOfAKey(attribute.value())
                        ? new Wire.Attribute(
                                attribute.type(),
                                Slice.of(
                                        attribute.value().array(),
                                        attribute.value().offset() + 2,
                                        attribute.value().length() - 2))
                        : attribute)
                .toList();
    }

    private static boolean isOctetStringOfAKey(Slice value) {
        int bytes = value.length() - 2;
        return Arrays.stream(ParameterSet.values()).anyMatch(set -> set.isCurve() && set.publicBytes() == bytes)
                && value.get(0) == 0x04
                && value.get(1) == bytes;
    }

    /** Whether the template has values that may be key material, depending on a class that it does not name. */
    static boolean needsClass(List<Wire.Attribute> template) {
        return classIn(template) == null
                && template.stream()
                        .map(a -> ObjectNumbers.attribute(a.type()))
                        .anyMatch(type -> type != null && type.isKeyMaterial());
    }

    private static Optional<Fault> faultOf(List<Wire.Attribute> template) {
        Map<Long, Slice> seen = HashMap.newHashMap(template.size());
        int bytes = 0;
        for (Wire.Attribute attribute : template) {
            Slice earlier = seen.putIfAbsent(attribute.type(), attribute.value());
            if (earlier != null && !earlier.equals(attribute.value())) {
                return Optional.of(Fault.TEMPLATE_INCONSISTENT);
            }
            bytes += attribute.value().length();
        }
        if (seen.size() > ObjectLimits.MAX_ATTRIBUTES || bytes > ObjectLimits.MAX_OBJECT_BYTES) {
            return Optional.of(Fault.DEVICE_MEMORY);
        }
        boolean unknown = seen.keySet().stream().anyMatch(type -> ObjectNumbers.attribute(type) == null);
        return unknown ? Optional.of(Fault.ATTRIBUTE_TYPE_INVALID) : Optional.empty();
    }

    private static @Nullable ObjectClass classIn(List<Wire.Attribute> template) {
        for (Wire.Attribute attribute : template) {
            if (attribute.type() == Cka.CLASS
                    && AttributeValues.read(AttributeType.CLASS, attribute.value())
                            instanceof Outcome.Done<AttributeValue>(AttributeValue.ClassName(ObjectClass named))) {
                return named;
            }
        }
        return null;
    }

    /** Whether every value has a valid length for its type, so that only its meaning is unknown. */
    private static boolean wellFormed(List<Wire.Attribute> template) {
        return template.stream().allMatch(attribute -> {
            AttributeType type = ObjectNumbers.attribute(attribute.type());
            return type != null
                    && switch (type.kind()) {
                        case CLASS, KEY_TYPE, MECHANISM -> attribute.value().length() == Long.BYTES;
                        case BYTES -> true;
                        case MECHANISMS -> attribute.value().length() % Long.BYTES == 0;
                        case FLAG, NUMBER, TEMPLATE ->
                            AttributeValues.read(type, attribute).isDone() || namesOtherValidation(attribute);
                    };
        });
    }

    private static boolean namesOtherValidation(Wire.Attribute attribute) {
        return attribute.type() == Cka.OBJECT_VALIDATION_FLAGS
                && attribute.value().length() == Long.BYTES;
    }

    private Outcome<Template> collect(List<Wire.Attribute> template, @Nullable ObjectClass objectClass) {
        boolean holdsKeyMaterial = objectClass == null || objectClass.holdsKeyMaterial();
        Attributes.Builder attributes = Attributes.builder();
        Map<AttributeType, Slice> material = new EnumMap<>(AttributeType.class);
        for (Wire.Attribute attribute : template) {
            AttributeType type = ObjectNumbers.attribute(attribute.type());
            if (type == null) {
                return Outcome.refused(Fault.ATTRIBUTE_TYPE_INVALID);
            }
            if (type.isKeyMaterial() && holdsKeyMaterial) {
                material.put(type, attribute.value());
                continue;
            }
            switch (AttributeValues.read(type, attribute)) {
                case Outcome.Done<AttributeValue>(AttributeValue value) -> attributes.put(type, value);
                case Outcome.Refused<AttributeValue> refused -> {
                    return refused.asRefusal();
                }
            }
        }
        return Outcome.done(Template.of(attributes.build(), take(material)));
    }

    /**
     * Called last, so that no refusal leaks a secret. If the store fails partway, the secrets created so far are
     * closed.
     */
    private Map<AttributeType, Secret> take(Map<AttributeType, Slice> material) {
        Map<AttributeType, Secret> taken = new EnumMap<>(AttributeType.class);
        try {
            material.forEach((type, value) -> taken.put(type, secrets.take(value.copy())));
            return taken;
        } catch (RuntimeException e) {
            taken.values().forEach(Secret::close);
            throw e;
        }
    }
}
