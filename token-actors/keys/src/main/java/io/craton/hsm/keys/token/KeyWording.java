package io.craton.hsm.keys.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import java.util.List;
import java.util.Locale;

/** Formats the names of keys, handles and constants for messages. */
public final class KeyWording {
    private KeyWording() {}

    /** For example {@code the key "web"}. Only a version without a label is named by its ID or handle. */
    public static String of(Key.Version version) {
        TokenObject main = TokenObject.of(version.main());
        String noun = main.is(ObjectClass.CERTIFICATE)
                ? "the certificate "
                : main.is(ObjectClass.DATA)
                        ? version.main().aliasOf().isPresent() ? "the alias " : "the secret "
                        : main.isKey() || version.isLocked() ? "the key " : "the object ";
        return noun + Wording.key(version.label(), version.id().toHex(), handle(version.handle()), version.isLocked());
    }

    /** For example "a, b and c". */
    public static String list(List<String> parts) {
        return parts.size() == 1
                ? parts.getFirst()
                : String.join(", ", parts.subList(0, parts.size() - 1)) + " and " + parts.getLast();
    }

    /** Lets a phrase begin a sentence. */
    public static String capitalized(String phrase) {
        return phrase.substring(0, 1).toUpperCase(Locale.ROOT) + phrase.substring(1);
    }

    /** The name of a constant in lower case with hyphens, such as {@code private-key}. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static String handle(ObjectHandle handle) {
        return Long.toUnsignedString(handle.value());
    }

    /** What a selector asks for: "key" or "secret". */
    static String noun(KeySelector selector) {
        return word(selector instanceof KeySelector.Named it ? it.kind() : NameKind.KEY);
    }

    static String selection(KeySelector selector) {
        return switch (selector) {
            case KeySelector.Named it -> "named " + Wording.quote(Printable.shortened(it.name()));
            case KeySelector.WithUid(String uid) -> "with the UID " + Printable.shortened(uid);
            case KeySelector.WithPermanentName(String name) ->
                "with the permanent name " + Wording.quote(Printable.shortened(name));
            case KeySelector.WithId(Octets id) -> "with the ID " + Printable.shortened(id.toHex());
            case KeySelector.WithHandle(ObjectHandle handle) -> "with the handle " + handle(handle);
        };
    }
}
