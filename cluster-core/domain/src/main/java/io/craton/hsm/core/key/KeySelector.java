package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** How a caller names one key of a token, and thereby one of its versions. */
public sealed interface KeySelector {
    /** The name of a key selects its current version, and a label such as {@code web.v1} selects that version. */
    record Named(String name) implements KeySelector {}

    /** The version with this CKA_ID. */
    record WithId(Octets id) implements KeySelector {}

    /** The current version of the key with this {@link Key#uid}. */
    record WithUid(String uid) implements KeySelector {}

    /** The current version of the key with this {@link Key#permanentName}. If there is none, as {@link Named}. */
    record WithPermanentName(String name) implements KeySelector {}

    /** The version that has this object as a part. Only this selector can tell keys with the same name apart. */
    record WithHandle(ObjectHandle handle) implements KeySelector {}

    static KeySelector name(String name) {
        return new Named(name);
    }

    /**
     * Reads a decimal handle, {@code id:HEX}, {@code uid:UID}, {@code permanent-name:NAME}, {@code name:NAME}, or
     * {@code name-hex:HEX} with the name in UTF-8. Any other text is a name.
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
                case "name" -> new Named(parts[1]);
                case "uid" -> new WithUid(parts[1]);
                case "permanent-name" -> new WithPermanentName(parts[1]);
                case "name-hex" -> new Named(new String(HexFormat.of().parseHex(parts[1]), StandardCharsets.UTF_8));
                default -> new Named(text);
            };
        } catch (IllegalArgumentException e) {
            throw malformed(text);
        }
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
            case Named(String name) ->
                name.matches("[^/\\\\%;\\p{C}]*")
                        ? "name:" + name
                        : "name-hex:" + HexFormat.of().formatHex(name.getBytes(StandardCharsets.UTF_8));
            case WithId(Octets id) -> "id:" + id.toHex();
            case WithUid(String uid) -> "uid:" + uid;
            case WithPermanentName(String name) -> "permanent-name:" + name;
            case WithHandle(ObjectHandle handle) -> Long.toUnsignedString(handle.value());
        };
    }
}
