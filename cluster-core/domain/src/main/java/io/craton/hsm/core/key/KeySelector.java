package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.NameKind;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** How a caller names one key of a token, and thereby one of its versions. */
public sealed interface KeySelector {
    /**
     * The name of a key or secret selects its current version, and a label such as {@code web.v1} selects that version.
     *
     * @param ignoresCase whether the label may have other capital letters
     */
    record Named(String name, NameKind kind, boolean ignoresCase) implements KeySelector {
        public Octets label() {
            return Octets.wrap(name.getBytes(StandardCharsets.UTF_8));
        }

        /** Whether this is the name of the key that it has found, and not the label of one version. */
        public boolean isNameOf(Key found) {
            return ignoresCase
                    ? found.name().equalsIgnoreCase(name)
                    : found.name().equals(name);
        }
    }

    /** The version with this CKA_ID. */
    record WithId(Octets id) implements KeySelector {}

    /** The current version of the key with this {@link Key#uid}. */
    record WithUid(String uid) implements KeySelector {}

    /** The current version of the key with this {@link Key#permanentName}. If there is none, as {@link #name}. */
    record WithPermanentName(String name) implements KeySelector {}

    /** The version that has this object as a part. Only this selector can tell keys with the same name apart. */
    record WithHandle(ObjectHandle handle) implements KeySelector {}

    /** Selects a key, and never a secret. */
    static Named name(String name) {
        return name(NameKind.KEY, name);
    }

    static Named name(NameKind kind, String name) {
        return new Named(name, kind, false);
    }

    static Named secret(String name) {
        return name(NameKind.SECRET, name);
    }

    /**
     * Reads a decimal handle, {@code id:HEX}, {@code uid:UID}, {@code permanent-name:NAME}, {@code name:NAME}, or
     * {@code name-hex:HEX} with the name in UTF-8. {@code secret:NAME} and {@code secret-hex:HEX} select a secret. Any
     * other text is the name of a key.
     *
     * @throws Refusal if a handle or hexadecimal value is malformed
     */
    static KeySelector parse(String text) {
        try {
            if (text.matches("\\d+")) {
                return handle(new ObjectHandle(Long.parseUnsignedLong(text)));
            }
            String[] parts = text.split(":", 2);
            return switch (parts.length == 2 ? parts[0] : "") {
                case "id" -> new WithId(Octets.ofHex(parts[1]));
                case "name" -> name(parts[1]);
                case "secret" -> secret(parts[1]);
                case "uid" -> new WithUid(parts[1]);
                case "permanent-name" -> new WithPermanentName(parts[1]);
                case "name-hex" -> name(textOfHex(parts[1]));
                case "secret-hex" -> secret(textOfHex(parts[1]));
                default -> name(text);
            };
        } catch (IllegalArgumentException e) {
            throw malformed(text);
        }
    }

    private static String textOfHex(String hex) {
        return new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8);
    }

    private static KeySelector handle(ObjectHandle handle) {
        if (!handle.isWellFormed()) {
            throw new IllegalArgumentException("not a handle");
        }
        return new WithHandle(handle);
    }

    private static Refusal malformed(String text) {
        return text.matches("\\d+")
                ? new Refusal(ProblemKind.NOT_FOUND, "There is no such key.")
                : new Refusal(ProblemKind.MALFORMED_REQUEST, "The ID must be hexadecimal.");
    }

    /** The form that {@link #parse} reads. It avoids the characters that web servers refuse in a path segment. */
    default String text() {
        return switch (this) {
            case Named it ->
                (it.kind() == NameKind.KEY ? "name" : "secret")
                        + (it.name().matches("[^/\\\\%;\\p{C}]*")
                                ? ":" + it.name()
                                : "-hex:" + it.label().toHex());
            case WithId(Octets id) -> "id:" + id.toHex();
            case WithUid(String uid) -> "uid:" + uid;
            case WithPermanentName(String name) -> "permanent-name:" + name;
            case WithHandle(ObjectHandle handle) -> Long.toUnsignedString(handle.value());
        };
    }
}
