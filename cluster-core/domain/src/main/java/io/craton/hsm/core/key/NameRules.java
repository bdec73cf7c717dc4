package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.object.VersionLabels;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;

/** The names that the key service gives to new keys and secrets. PKCS#11 applications can choose any label. */
public final class NameRules {
    /** The secret without a value whose settings apply to all secrets of its token. */
    public static final String SECRET_DEFAULTS = "kms-secret-defaults";

    /** The data object whose presence forbids creating keys in an encryption. */
    public static final String NO_UPSERT = "kms-disable-upsert";

    /** The transport key for which applications wrap the keys that they import. */
    public static final String WRAPPING_KEY = "kms-wrapping-key";

    private static final Set<String> SETTINGS = Set.of(SECRET_DEFAULTS, NO_UPSERT);

    private NameRules() {}

    /** Whether the object with this name holds a setting for all applications of its token. */
    public static boolean isSetting(String name) {
        return SETTINGS.contains(name);
    }

    public static boolean isReserved(String name) {
        return isSetting(name) || name.equals(WRAPPING_KEY);
    }

    public static boolean isValid(String name) {
        try {
            check(name);
            return true;
        } catch (Refusal _) {
            return false;
        }
    }

    /** @throws Refusal unless a key with this name can be rotated, and is not taken for a version or a folder */
    public static void check(String name) {
        Octets label = Octets.wrap(name.getBytes(StandardCharsets.UTF_8));
        if (label.isEmpty()
                || label.length() > Rotation.MAX_LABEL_BYTES
                || name.chars().anyMatch(it -> Printable.isHidden((char) it))
                || name.codePoints().anyMatch(it -> Character.getType(it) == Character.SURROGATE)) {
            throw Refusal.malformed("A name must have 1 to " + Rotation.MAX_LABEL_BYTES
                    + " bytes, and no control characters or invisible characters.");
        }
        if (name.endsWith("/") || !VersionLabels.stemOf(label).equals(label)) {
            throw Refusal.malformed(
                    "A name must not end with a slash, or like the label of a version (.v1). Use an ending such as -v1.");
        }
        if (PastedSecrets.hasOwn(name)) {
            throw Refusal.malformed("A name must not contain a credential, because others can read names.");
        }
        if (isReserved(name.toLowerCase(Locale.ROOT))) {
            throw Refusal.malformed("The name " + name + " is reserved. Choose another name.");
        }
    }
}
