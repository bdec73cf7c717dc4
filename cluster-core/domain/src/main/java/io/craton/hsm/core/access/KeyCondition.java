package io.craton.hsm.core.access;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.VersionLabels;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A condition on one attribute of an object, such as {@code label=web-*}, {@code id=0a1b} or {@code key-type=ec}. An
 * object without the attribute does not meet it.
 *
 * @param isPrefix whether {@code value} is only the start of a byte string
 */
public record KeyCondition(AttributeType type, AttributeValue value, boolean isPrefix) {
    public static final int MAX_VALUE_BYTES = 256;

    /** {@code owner=*}, the only prefix that may be empty. */
    public static final KeyCondition ANY_OWNER =
            new KeyCondition(AttributeType.VENDOR_OWNER, AttributeValue.of(Octets.EMPTY), true);

    public KeyCondition {
        if (isPrefix && !(value instanceof AttributeValue.Bytes)) {
            throw new IllegalArgumentException("only a byte string can have a prefix");
        }
    }

    /**
     * Reads a condition. A label or owner is text, other byte strings are hexadecimal, and both may end in {@code *}.
     *
     * @param name the attribute without {@code CKA_}, in lower case and with hyphens
     * @throws IllegalArgumentException with a message for the operator
     */
    public static KeyCondition parse(String name, String text) {
        AttributeType type = named(AttributeType.values(), name)
                .filter(it -> !it.isKeyMaterial())
                // Operators change tags without the approvals that a grant needs.
                .filter(it -> !it.isDescriptive())
                .orElseThrow(() -> notSelectable(name));
        return switch (type.kind()) {
            case BYTES -> bytes(type, text);
            case FLAG -> new KeyCondition(type, AttributeValue.of(flag(name, text)), false);
            case NUMBER -> new KeyCondition(type, AttributeValue.of(number(name, text)), false);
            case CLASS -> new KeyCondition(type, AttributeValue.of(oneOf(ObjectClass.values(), name, text)), false);
            case KEY_TYPE -> new KeyCondition(type, AttributeValue.of(oneOf(KeyType.values(), name, text)), false);
            case MECHANISM, MECHANISMS, TEMPLATE -> throw notSelectable(name);
        };
    }

    /** The conditions for the values that are not null, as {@link #parse} reads them. */
    public static List<KeyCondition> allOf(
            @Nullable String owner, @Nullable String label, @Nullable String id, Map<String, String> attributes) {
        List<KeyCondition> keys = new ArrayList<>();
        if (owner != null) {
            keys.add(parse("owner", owner));
        }
        if (label != null) {
            keys.add(parse("label", label));
        }
        if (id != null) {
            keys.add(parse("id", id));
        }
        attributes.forEach((name, value) -> keys.add(parse(name, value)));
        return keys;
    }

    public boolean matches(Attributes object) {
        // A rotation must neither take an older version from an application nor give it to another one.
        AttributeValue actual = type == AttributeType.LABEL && object.has(AttributeType.VENDOR_KEY_VERSION)
                ? AttributeValue.of(VersionLabels.nameOf(object))
                : object.get(type).orElse(null);
        if (isPrefix && value instanceof AttributeValue.Bytes(Octets prefix)) {
            // A certificate has the suffix of its version, but no attribute that says so.
            boolean maybeSuffixed =
                    type == AttributeType.LABEL && object.objectClass().orElse(null) == ObjectClass.CERTIFICATE;
            return actual instanceof AttributeValue.Bytes(Octets bytes)
                    && startsWith(maybeSuffixed ? VersionLabels.stemOf(bytes) : bytes, prefix);
        }
        return value.equals(actual);
    }

    /** Whether every object that meets this condition meets the other one. */
    boolean implies(KeyCondition other) {
        return equals(other)
                || (type == other.type
                        && other.isPrefix
                        && value instanceof AttributeValue.Bytes(Octets own)
                        && other.value instanceof AttributeValue.Bytes(Octets prefix)
                        && startsWith(own, prefix));
    }

    /** A label with the capital letters of this condition. Empty unless the condition is on that label in some case. */
    public Optional<Octets> spelling(Octets label) {
        if (type != AttributeType.LABEL
                || !(value instanceof AttributeValue.Bytes(Octets own))
                || !(isPrefix || own.length() == label.length())
                || !startsWith(label.toLowerCase(), own.toLowerCase())) {
            return Optional.empty();
        }
        byte[] spelled = label.toByteArray();
        own.copyTo(spelled, 0);
        return Optional.of(Octets.wrap(spelled));
    }

    /** Whether it is on the label or the ID, by which programs look for their keys. */
    public boolean isName() {
        return type == AttributeType.LABEL || type == AttributeType.ID;
    }

    /** The attribute, as {@link #parse} reads it. */
    public String name() {
        return nameOf(type);
    }

    /** The value, as {@link #parse} reads it. */
    public String text() {
        return plainValue() + (isPrefix ? "*" : "");
    }

    /** For example {@code label starting with "web-"}. */
    String describe() {
        if (equals(ANY_OWNER)) {
            return "any owner";
        }
        String attribute = type == AttributeType.ID ? "ID" : name().replace('-', ' ');
        String shown = isText(type) ? '"' + plainValue() + '"' : plainValue();
        return attribute + (isPrefix ? " starting with " : " ") + shown;
    }

    private String plainValue() {
        return switch (value) {
            case AttributeValue.Bytes(Octets bytes) ->
                isText(type) ? new String(bytes.toByteArray(), StandardCharsets.UTF_8) : bytes.toHex();
            case AttributeValue.Flag(boolean flag) -> Boolean.toString(flag);
            case AttributeValue.Number(long number) -> Long.toUnsignedString(number);
            case AttributeValue.ClassName(ObjectClass objectClass) -> nameOf(objectClass);
            case AttributeValue.KeyTypeName(KeyType keyType) -> nameOf(keyType);
            case AttributeValue.MechanismName _,
                    AttributeValue.MechanismNames _,
                    AttributeValue.Nested _,
                    AttributeValue.Unavailable _ -> throw notSelectable(name());
        };
    }

    private static KeyCondition bytes(AttributeType type, String text) {
        boolean isPrefix = text.endsWith("*");
        String plain = isPrefix ? text.substring(0, text.length() - 1) : text;
        if (type == AttributeType.VENDOR_OWNER && text.equals("*")) {
            return ANY_OWNER;
        }
        if (plain.isEmpty()) {
            throw new IllegalArgumentException(nameOf(type) + " needs a value; to grant all keys, use keys=all");
        }
        if (plain.contains("*") || plain.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    nameOf(type) + " may contain * only at the end, and no control characters");
        }
        if (!isText(type) && (plain.length() % 2 != 0 || !plain.matches("\\p{XDigit}+"))) {
            throw new IllegalArgumentException(nameOf(type) + " must be hexadecimal bytes, such as 0a1b");
        }
        Octets bytes = isText(type) ? Octets.wrap(plain.getBytes(StandardCharsets.UTF_8)) : Octets.ofHex(plain);
        if (bytes.length() > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(nameOf(type) + " is longer than " + MAX_VALUE_BYTES + " bytes");
        }
        return new KeyCondition(type, AttributeValue.of(bytes), isPrefix);
    }

    private static boolean flag(String name, String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException(name + " must be true or false");
        }
        return text.equals("true");
    }

    private static long number(String name, String text) {
        if (!text.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException(name + " must be a number");
        }
        return Long.parseLong(text);
    }

    private static <E extends Enum<E>> E oneOf(E[] values, String name, String text) {
        return named(values, text)
                .orElseThrow(() -> new IllegalArgumentException(name + " must be one of "
                        + Arrays.stream(values).map(KeyCondition::nameOf).collect(Collectors.joining(", "))));
    }

    private static <E extends Enum<E>> Optional<E> named(E[] values, String text) {
        return Arrays.stream(values).filter(it -> nameOf(it).equals(text)).findFirst();
    }

    private static String nameOf(Enum<?> constant) {
        if (constant == AttributeType.VENDOR_OWNER || constant == AttributeType.OWNER) {
            // CKA_OWNER exists only in attribute certificates, and gives up the short name.
            return constant == AttributeType.OWNER ? "ac-owner" : "owner";
        }
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static boolean isText(AttributeType type) {
        return type == AttributeType.LABEL || type == AttributeType.VENDOR_OWNER;
    }

    private static IllegalArgumentException notSelectable(String name) {
        return new IllegalArgumentException("keys cannot be selected by \"" + name
                + "\": use label, id or another public attribute, such as class, key-type or sign");
    }

    private static boolean startsWith(Octets bytes, Octets prefix) {
        if (bytes.length() < prefix.length()) {
            return false;
        }
        for (int i = 0; i < prefix.length(); i++) {
            if (bytes.at(i) != prefix.at(i)) {
                return false;
            }
        }
        return true;
    }
}
