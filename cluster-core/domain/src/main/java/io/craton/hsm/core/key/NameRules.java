package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.object.VersionLabels;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.Stream;

/** The names that the key service gives to new keys and secrets. PKCS#11 applications can choose any label. */
public final class NameRules {
    /** The transport key for which applications wrap the keys that they import. */
    public static final String WRAPPING_KEY = "kms-wrapping-key";

    private NameRules() {}

    /** A grant on the name of a setting must not be given for a key by mistake. */
    public static boolean isReserved(String name) {
        return name.equals(WRAPPING_KEY)
                || Stream.of(KeySettings.Name.values()).anyMatch(it -> it.text().equals(name));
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
