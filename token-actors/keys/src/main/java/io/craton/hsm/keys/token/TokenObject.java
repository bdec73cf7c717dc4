package io.craton.hsm.keys.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.tls.PemText;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A PKCS#11 object with its public attributes, and their text forms. It never holds key material. */
public record TokenObject(ObjectHandle handle, Attributes attributes) {
    public static TokenObject of(Key.Part part) {
        return new TokenObject(part.handle(), part.attributes());
    }

    /**
     * The attributes that select objects. Null matches any value.
     *
     * @param id hexadecimal
     * @throws Refusal if a value is malformed or unknown
     */
    public static Attributes filter(
            @Nullable String label, @Nullable String id, @Nullable String objectClass, @Nullable String keyType) {
        Attributes.Builder wanted = Attributes.builder();
        try {
            Optional.ofNullable(label).ifPresent(it -> wanted.put(AttributeType.LABEL, Octets.utf8(it)));
            Optional.ofNullable(id).ifPresent(it -> wanted.put(AttributeType.ID, Octets.ofHex(it)));
            Optional.ofNullable(objectClass).ifPresent(it -> wanted.put(ObjectClass.valueOf(constant(it))));
            Optional.ofNullable(keyType).ifPresent(it -> wanted.put(KeyType.valueOf(constant(it))));
            return wanted.build();
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed("The ID is not hexadecimal, or the class or key type is unknown.");
        }
    }

    private static String constant(String word) {
        return word.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    public boolean is(ObjectClass objectClass) {
        return attributes.objectClass().equals(Optional.of(objectClass));
    }

    public boolean isKey() {
        return attributes.objectClass().filter(ObjectClass::isKey).isPresent();
    }

    /** Whether it is a private or secret key. */
    public boolean holdsKeyMaterial() {
        return attributes.objectClass().filter(ObjectClass::holdsKeyMaterial).isPresent();
    }

    /** Empty if the object lacks the attribute. */
    public Octets bytes(AttributeType type) {
        return attributes.bytes(type).orElse(Octets.EMPTY);
    }

    public String label() {
        return new String(bytes(AttributeType.LABEL).toByteArray(), StandardCharsets.UTF_8);
    }

    /** Absent if its class has no IDs. */
    public Optional<Octets> id() {
        return attributes.bytes(AttributeType.ID);
    }

    /** A SubjectPublicKeyInfo; empty if it states none. */
    public Octets publicKey() {
        return bytes(AttributeType.PUBLIC_KEY_INFO);
    }

    public Optional<String> publicKeyPem() {
        return Optional.of(publicKey())
                .filter(info -> !info.isEmpty())
                .map(info -> PemText.of("PUBLIC KEY", info.toByteArray()));
    }

    /** The size of an RSA modulus or of a secret key. */
    public Optional<Long> bits() {
        return attributes
                .number(AttributeType.MODULUS_BITS)
                .or(() -> attributes.number(AttributeType.VALUE_LEN).map(bytes -> bytes * Byte.SIZE));
    }

    public boolean isPrivate() {
        return attributes.flag(AttributeType.PRIVATE);
    }

    public boolean isSensitive() {
        return attributes.flag(AttributeType.SENSITIVE);
    }

    public boolean isExtractable() {
        return attributes.flag(AttributeType.EXTRACTABLE);
    }

    /** Whether the security officer has marked it as trusted. */
    public boolean isTrusted() {
        return attributes.flag(AttributeType.TRUSTED);
    }

    /** What it may be used for, such as {@code sign}. */
    public List<String> usages() {
        return KeyPurpose.USAGES.stream()
                .filter(attributes::flag)
                .map(KeyWording::word)
                .toList();
    }

    /** All attributes by name: flags and numbers as text, bytes in hexadecimal, classes and types by name. The value
     * of a data object is left out, because it is read like a key: by an export. */
    public Map<String, String> attributesAsText() {
        Map<String, String> all = new LinkedHashMap<>();
        attributes.forEach((type, value) -> all.put(
                KeyWording.word(type),
                type == AttributeType.VENDOR_USAGE_LIMITS
                        ? KeyLimits.of(attributes).text()
                        : text(value)));
        if (is(ObjectClass.DATA)) {
            all.remove(KeyWording.word(AttributeType.VALUE));
        }
        return all;
    }

    private static String text(AttributeValue value) {
        return switch (value) {
            case AttributeValue.Flag(boolean flag) -> Boolean.toString(flag);
            case AttributeValue.Number(long number) -> Long.toUnsignedString(number);
            case AttributeValue.Bytes(Octets bytes) -> bytes.toHex();
            case AttributeValue.ClassName(var name) -> KeyWording.word(name);
            case AttributeValue.KeyTypeName(var name) -> KeyWording.word(name);
            case AttributeValue.MechanismName(var name) -> KeyWording.word(name);
            case AttributeValue.Unavailable _ -> "unavailable";
            case AttributeValue.MechanismNames(var names) ->
                names.stream().map(KeyWording::word).collect(Collectors.joining(" "));
            case AttributeValue.Nested(var template) ->
                template.asMap().entrySet().stream()
                        .map(entry -> KeyWording.word(entry.getKey()) + "=" + text(entry.getValue()))
                        .collect(Collectors.joining(" "));
        };
    }

    /** For example {@code the private key "signing" (ID 01)}. */
    public String inWords() {
        String kind = NameKind.of(attributes) == NameKind.SECRET
                ? "secret"
                : attributes.objectClass().map(KeyWording::word).orElse("object");
        Octets id = bytes(AttributeType.ID);
        return "the " + kind.replace('-', ' ') + " "
                + (label().isEmpty() ? KeyWording.handle(handle) : Wording.quote(label()))
                + (id.isEmpty() ? "" : " (ID " + id.toHex() + ")");
    }
}
