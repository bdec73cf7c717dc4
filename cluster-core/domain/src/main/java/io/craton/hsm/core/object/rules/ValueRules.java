package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeType.Kind;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.AwsPolicy;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The checks of attribute values that do not depend on the object: kind, length, format, and values that this token
 * does not support.
 */
final class ValueRules {
    /** This and CKC_X_509 are the only supported certificate types. */
    static final long X_509_ATTR_CERT = 1;

    /** CK_CERTIFICATE_CATEGORY_OTHER_ENTITY and CK_SECURITY_DOMAIN_THIRD_PARTY, the last of their enumerations. */
    private static final long LAST_CATEGORY = 3;

    /** The end of the year 9999, which is also the last date. */
    private static final long LAST_MILLIS = 253_402_300_799_999L;

    private ValueRules() {}

    /** The fault for a template that is invalid for any object. Empty if all its values are valid. */
    static Optional<Fault> refusal(Template template) {
        Attributes attributes = template.attributes();
        Map<AttributeType, Secret> material = template.keyMaterial();
        if (attributes.size() + material.size() > ObjectLimits.MAX_ATTRIBUTES) {
            return Optional.of(Fault.TEMPLATE_INCONSISTENT);
        }
        for (Secret value : material.values()) {
            if (value.length() > ObjectLimits.MAX_VALUE_BYTES) {
                return Optional.of(Fault.ATTRIBUTE_VALUE_INVALID);
            }
        }
        return refusal(attributes);
    }

    /** As {@link #refusal(Template)}, for public values alone. */
    static Optional<Fault> refusal(Attributes attributes) {
        for (Map.Entry<AttributeType, AttributeValue> entry :
                withoutSecret(attributes).asMap().entrySet()) {
            Optional<Fault> refusal = refusal(entry.getKey(), entry.getValue());
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return fitsOneObject(attributes) ? Optional.empty() : Optional.of(Fault.TEMPLATE_INCONSISTENT);
    }

    /** Whether the total size of the variable-length values is within {@link ObjectLimits#MAX_OBJECT_BYTES}. */
    static boolean fitsOneObject(Attributes attributes) {
        return bytes(withoutSecret(attributes)) <= ObjectLimits.MAX_OBJECT_BYTES;
    }

    /** Leaves out a value that has the limit of secrets. A session object has not, because it travels between nodes. */
    private static Attributes withoutSecret(Attributes object) {
        return NameKind.of(object) == NameKind.SECRET
                        && object.flag(AttributeType.TOKEN)
                        && object.bytes(AttributeType.VALUE)
                                .filter(it -> it.length() <= ObjectLimits.MAX_SECRET_BYTES)
                                .isPresent()
                ? object.toBuilder().remove(AttributeType.VALUE).build()
                : object;
    }

    private static long bytes(Attributes attributes) {
        long count = 0;
        for (AttributeValue value : attributes.asMap().values()) {
            count += switch (value) {
                case AttributeValue.Bytes(Octets octets) -> octets.length();
                case AttributeValue.MechanismNames(List<Mechanism> names) -> (long) names.size() * Integer.BYTES;
                case AttributeValue.Nested(Attributes template) ->
                    (long) template.size() * ObjectLimits.NESTED_ATTRIBUTE_BYTES + bytes(template);
                case AttributeValue.Flag _,
                        AttributeValue.Number _,
                        AttributeValue.ClassName _,
                        AttributeValue.KeyTypeName _,
                        AttributeValue.MechanismName _,
                        AttributeValue.Unavailable _ -> 0;
            };
        }
        return count;
    }

    private static Optional<Fault> refusal(AttributeType type, AttributeValue value) {
        return switch (value) {
            case AttributeValue.Flag _ -> require(type.kind() == Kind.FLAG);
            case AttributeValue.Number(long number) -> require(type.kind() == Kind.NUMBER && isNumber(type, number));
            case AttributeValue.Bytes(Octets octets) -> require(type.kind() == Kind.BYTES && isString(type, octets));
            case AttributeValue.ClassName(ObjectClass _) -> require(type.kind() == Kind.CLASS);
            case AttributeValue.KeyTypeName(KeyType _) -> require(type.kind() == Kind.KEY_TYPE);
            case AttributeValue.MechanismName(Mechanism _) -> require(type.kind() == Kind.MECHANISM);
            case AttributeValue.Unavailable() -> require(type.kind() == Kind.MECHANISM);
            // An empty list is ambiguous: it could allow all mechanisms or none.
            case AttributeValue.MechanismNames(List<Mechanism> names) ->
                require(type.kind() == Kind.MECHANISMS && !names.isEmpty());
            case AttributeValue.Nested(Attributes template) ->
                require(type.kind() == Kind.TEMPLATE && isTemplate(template));
        };
    }

    /** A nested template must not contain key material, which can be neither compared nor assigned. */
    private static boolean isTemplate(Attributes template) {
        return template.asMap().keySet().stream().noneMatch(AttributeType::isKeyMaterial)
                && refusal(template).isEmpty();
    }

    private static boolean isNumber(AttributeType type, long value) {
        if (type == AttributeType.CERTIFICATE_TYPE) {
            return value >= 0 && value <= X_509_ATTR_CERT;
        }
        if (type == AttributeType.VENDOR_DERIVATION) {
            return value == KeyDerivation.CONTEXT.number() || value == KeyDerivation.CONVERGENT.number();
        }
        if (CertificateTrust.USES.contains(type)) {
            return CertificateTrust.isTrust(value);
        }
        if (type == AttributeType.CERTIFICATE_CATEGORY || type == AttributeType.JAVA_MIDP_SECURITY_DOMAIN) {
            return value >= 0 && value <= LAST_CATEGORY;
        }
        if (type == AttributeType.VENDOR_START_TIME || type == AttributeType.VENDOR_END_TIME) {
            return value >= 0 && (value <= LAST_MILLIS || value == Long.MAX_VALUE);
        }
        return true;
    }

    private static boolean isString(AttributeType type, Octets value) {
        if (type == AttributeType.START_DATE || type == AttributeType.END_DATE) {
            return isDate(value);
        }
        if (type == AttributeType.VENDOR_USAGE_LIMITS) {
            return KeyLimits.parse(value).isPresent();
        }
        if (type == AttributeType.VENDOR_HMAC_KEY_OFFSET) {
            return value.length() == MechanismParameters.HmacKey.BYTES;
        }
        if (type == AttributeType.VENDOR_METADATA) {
            return ObjectMetadata.parse(value).isPresent();
        }
        if (type == AttributeType.VENDOR_DESCRIPTION) {
            return value.length() <= ObjectLimits.MAX_DESCRIPTION_BYTES;
        }
        if (type == AttributeType.VENDOR_CONTENT_TYPE) {
            return value.length() <= ObjectLimits.MAX_CONTENT_TYPE_BYTES;
        }
        if (type == AttributeType.VENDOR_AWS_POLICY) {
            return AwsPolicy.isValid(value);
        }
        if (type == AttributeType.VENDOR_TAGS || type == AttributeType.VENDOR_AZURE_NOTES) {
            return KeyTags.isValid(value);
        }
        return value.length() <= ObjectLimits.MAX_VALUE_BYTES;
    }

    /** CK_DATE (section 3.2): empty, or eight digits YYYYMMDD with a month from 1 to 12 and a day from 1 to 31. */
    static boolean isDate(Octets value) {
        if (value.isEmpty()) {
            return true;
        }
        if (value.length() != 8) {
            return false;
        }
        for (int i = 0; i < 8; i++) {
            if (value.at(i) < '0' || value.at(i) > '9') {
                return false;
            }
        }
        int month = twoDigits(value, 4);
        int day = twoDigits(value, 6);
        return month >= 1 && month <= 12 && day >= 1 && day <= 31;
    }

    private static int twoDigits(Octets value, int offset) {
        return (value.at(offset) - '0') * 10 + (value.at(offset + 1) - '0');
    }

    private static Optional<Fault> require(boolean valid) {
        return valid ? Optional.empty() : invalid();
    }

    private static Optional<Fault> invalid() {
        return Optional.of(Fault.ATTRIBUTE_VALUE_INVALID);
    }
}
