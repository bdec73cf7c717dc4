package io.craton.hsm.ops.route.key;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.ops.route.ChangeSummary;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An object of a token. Never shows key material.
 *
 * @param objectClass for instance {@code private-key}
 * @param id hexadecimal
 * @param uses what the key may be used for
 * @param attributes all public ones; absent in lists
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ObjectView(
        String object,
        @Nullable String objectClass,
        @Nullable String label,
        @Nullable String id,
        @Nullable String keyType,
        @Nullable Long keyBits,
        boolean isPrivate,
        boolean sensitive,
        boolean extractable,
        List<String> uses,
        @Nullable List<Attribute> attributes) {
    /** @param value flags and numbers as text, bytes in hexadecimal, classes and types by name */
    public record Attribute(String type, String value) {}

    private static final List<AttributeType> USES = List.of(
            AttributeType.ENCRYPT,
            AttributeType.DECRYPT,
            AttributeType.WRAP,
            AttributeType.UNWRAP,
            AttributeType.SIGN,
            AttributeType.VERIFY,
            AttributeType.DERIVE);

    public static ObjectView of(ObjectSummary summary) {
        return of(summary.object(), summary.attributes(), null);
    }

    static ObjectView whole(ObjectHandle object, Attributes attributes) {
        List<Attribute> all = new ArrayList<>();
        attributes.forEach((type, value) -> all.add(new Attribute(
                word(type),
                type == AttributeType.VENDOR_USAGE_LIMITS
                        ? KeyLimits.of(attributes).text()
                        : text(value))));
        return of(object, attributes, all);
    }

    private static ObjectView of(ObjectHandle object, Attributes attributes, @Nullable List<Attribute> all) {
        return new ObjectView(
                Long.toUnsignedString(object.value()),
                attributes.objectClass().map(ObjectView::word).orElse(null),
                attributes
                        .bytes(AttributeType.LABEL)
                        .map(label -> new String(label.toByteArray(), StandardCharsets.UTF_8))
                        .orElse(null),
                attributes.bytes(AttributeType.ID).map(Octets::toHex).orElse(null),
                attributes.keyType().map(ObjectView::word).orElse(null),
                attributes
                        .number(AttributeType.MODULUS_BITS)
                        .or(() -> attributes.number(AttributeType.VALUE_LEN).map(bytes -> bytes * 8))
                        .orElse(null),
                attributes.flag(AttributeType.PRIVATE),
                attributes.flag(AttributeType.SENSITIVE),
                attributes.flag(AttributeType.EXTRACTABLE),
                USES.stream().filter(attributes::flag).map(ObjectView::word).toList(),
                all);
    }

    /** For example {@code the private key "signing" (ID 01)}. */
    public String inWords() {
        return "the " + (objectClass == null ? "object" : objectClass.replace('-', ' ')) + " "
                + (label == null || label.isEmpty() ? object : ChangeSummary.quote(label))
                + (id == null || id.isEmpty() ? "" : " (ID " + id + ")");
    }

    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String text(AttributeValue value) {
        return switch (value) {
            case AttributeValue.Flag(boolean flag) -> Boolean.toString(flag);
            case AttributeValue.Number(long number) -> Long.toUnsignedString(number);
            case AttributeValue.Bytes(Octets bytes) -> bytes.toHex();
            case AttributeValue.ClassName(var name) -> word(name);
            case AttributeValue.KeyTypeName(var name) -> word(name);
            case AttributeValue.MechanismName(var name) -> word(name);
            case AttributeValue.Unavailable _ -> "unavailable";
            case AttributeValue.MechanismNames(var names) ->
                names.stream().map(ObjectView::word).collect(Collectors.joining(" "));
            case AttributeValue.Nested(var template) ->
                template.asMap().entrySet().stream()
                        .map(entry -> word(entry.getKey()) + "=" + text(entry.getValue()))
                        .collect(Collectors.joining(" "));
        };
    }
}
