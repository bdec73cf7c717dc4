package io.craton.hsm.core.object;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text in which a migration sends objects to the API: {@code CLASS=SECRET_KEY KEY_TYPE=AES VALUE=3q2+7w==}, with
 * semicolons between objects. It is ASCII in byte arrays, so that key material can be wiped.
 */
public final class ObjectText {
    /** The most objects in one batch. */
    public static final int MAX_OBJECTS = 64;

    /** Stands for the key material of a private key, and the attributes that follow from it. */
    private static final String PKCS8 = "PKCS8";

    private static final byte BETWEEN_OBJECTS = ';';
    private static final byte BETWEEN_ATTRIBUTES = ' ';

    /** The caller closes both. */
    public record Parsed(Template template, Optional<Secret> pkcs8) {}

    private ObjectText() {}

    /** The caller wipes the arguments and the result. */
    public static byte[] write(Attributes attributes, Map<AttributeType, byte[]> material, Optional<byte[]> pkcs8) {
        List<byte[]> fields = new ArrayList<>();
        attributes.forEach((type, value) -> fields.add((type + "=" + text(value)).getBytes(US_ASCII)));
        material.forEach((type, value) -> fields.add(secretField(type.name(), value)));
        pkcs8.ifPresent(value -> fields.add(secretField(PKCS8, value)));
        byte[] text = join(fields, BETWEEN_ATTRIBUTES);
        fields.forEach(ObjectText::wipe);
        return text;
    }

    private static byte[] secretField(String name, byte[] value) {
        byte[] encoded = Base64.getEncoder().encode(value);
        byte[] field = join(List.of(name.getBytes(US_ASCII), encoded), (byte) '=');
        wipe(encoded);
        return field;
    }

    private static String text(AttributeValue value) {
        return switch (value) {
            case AttributeValue.Flag(boolean flag) -> Boolean.toString(flag);
            case AttributeValue.Number(long number) -> Long.toUnsignedString(number);
            case AttributeValue.Bytes(Octets bytes) -> Base64.getEncoder().encodeToString(bytes.toByteArray());
            case AttributeValue.ClassName(ObjectClass name) -> name.name();
            case AttributeValue.KeyTypeName(KeyType name) -> name.name();
            case AttributeValue.MechanismName(Mechanism name) -> name.name();
            case AttributeValue.MechanismNames(List<Mechanism> names) ->
                names.stream().map(Mechanism::name).collect(Collectors.joining(","));
            case AttributeValue.Nested(Attributes nested) ->
                Base64.getEncoder().encodeToString(write(nested, Map.of(), Optional.empty()));
            case AttributeValue.Unavailable _ -> throw new IllegalArgumentException("a template needs values");
        };
    }

    /**
     * Reads one object. The caller wipes {@code text}.
     *
     * @throws IllegalArgumentException with a message that quotes no value
     */
    public static Parsed read(byte[] text, SecretStore secrets) {
        Map<AttributeType, byte[]> bytes = new EnumMap<>(AttributeType.class);
        List<byte[]> pkcs8 = new ArrayList<>();
        Map<AttributeType, Secret> material = new EnumMap<>(AttributeType.class);
        try {
            Attributes given = fields(text, bytes, pkcs8, true);
            boolean isSecret =
                    given.objectClass().map(ObjectClass::holdsKeyMaterial).orElse(true);
            Attributes.Builder attributes = given.toBuilder();
            bytes.forEach((type, value) -> {
                if (isSecret) {
                    material.put(type, secrets.take(value));
                } else {
                    attributes.put(type, Octets.copyOf(value));
                }
            });
            return new Parsed(
                    Template.of(attributes.build(), material),
                    pkcs8.stream().findFirst().map(secrets::take));
        } catch (RuntimeException e) {
            material.values().forEach(Secret::close);
            throw e;
        } finally {
            Stream.concat(bytes.values().stream(), pkcs8.stream()).forEach(ObjectText::wipe);
        }
    }

    /** Returns the public attributes, and collects those that may be key material. */
    private static Attributes fields(
            byte[] text, Map<AttributeType, byte[]> material, List<byte[]> pkcs8, boolean mayNest) {
        Attributes.Builder attributes = Attributes.builder();
        List<byte[]> fields = split(text, BETWEEN_ATTRIBUTES, Integer.MAX_VALUE);
        try {
            for (byte[] field : fields) {
                List<byte[]> parts = split(field, (byte) '=', 2);
                String name = new String(parts.getFirst(), US_ASCII);
                byte[] value = parts.size() == 2 ? parts.getLast() : new byte[0];
                try {
                    if (name.equals(PKCS8)) {
                        pkcs8.add(Base64.getDecoder().decode(value));
                    } else if (mayNest && AttributeType.valueOf(name).isKeyMaterial()) {
                        material.put(
                                AttributeType.valueOf(name), Base64.getDecoder().decode(value));
                    } else {
                        AttributeType type = AttributeType.valueOf(name);
                        attributes.put(type, value(type, new String(value, US_ASCII), mayNest));
                    }
                } finally {
                    wipe(value);
                }
            }
            return attributes.build();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("it has an unknown attribute or a malformed value");
        } finally {
            fields.forEach(ObjectText::wipe);
        }
    }

    private static AttributeValue value(AttributeType type, String text, boolean mayNest) {
        if (type.kind() == AttributeType.Kind.TEMPLATE
                ? !mayNest
                : type.kind() == AttributeType.Kind.FLAG && !text.matches("true|false")) {
            throw new IllegalArgumentException();
        }
        return switch (type.kind()) {
            case FLAG -> AttributeValue.of(Boolean.parseBoolean(text));
            case NUMBER -> AttributeValue.of(Long.parseUnsignedLong(text));
            case BYTES -> AttributeValue.of(Octets.wrap(Base64.getDecoder().decode(text)));
            case CLASS -> AttributeValue.of(ObjectClass.valueOf(text));
            case KEY_TYPE -> AttributeValue.of(KeyType.valueOf(text));
            case MECHANISM -> AttributeValue.of(Mechanism.valueOf(text));
            case MECHANISMS ->
                AttributeValue.of(
                        Stream.of(text.split(",", -1)).map(Mechanism::valueOf).toList());
            case TEMPLATE ->
                AttributeValue.of(fields(Base64.getDecoder().decode(text), Map.of(), new ArrayList<>(), false));
        };
    }

    /** The text of a batch. The caller wipes the objects and the result. */
    public static byte[] join(List<byte[]> objects) {
        return join(objects, BETWEEN_OBJECTS);
    }

    /** The objects of a batch. The caller wipes the batch and the results. */
    public static List<byte[]> split(byte[] batch) {
        return split(batch, BETWEEN_OBJECTS, MAX_OBJECTS + 1);
    }

    private static byte[] join(List<byte[]> parts, byte separator) {
        byte[] text = new byte
                [Math.max(0, parts.stream().mapToInt(part -> part.length + 1).sum() - 1)];
        Arrays.fill(text, separator);
        int position = 0;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, text, position, part.length);
            position += part.length + 1;
        }
        return text;
    }

    private static List<byte[]> split(byte[] text, byte separator, int maxParts) {
        List<byte[]> parts = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < text.length && parts.size() < maxParts - 1; i++) {
            if (text[i] == separator) {
                parts.add(Arrays.copyOfRange(text, start, i));
                start = i + 1;
            }
        }
        parts.add(Arrays.copyOfRange(text, start, text.length));
        return parts;
    }

    private static void wipe(byte[] bytes) {
        Arrays.fill(bytes, (byte) 0);
    }
}
