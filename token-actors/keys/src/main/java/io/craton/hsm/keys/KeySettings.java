package io.craton.hsm.keys;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyProperty;
import io.craton.hsm.core.object.KeyTags;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What applications configure for a whole key through a key management protocol. The settings are tags whose names begin
 * with {@code kms:}, so every version inherits them, and operators see them. A key without these tags has the defaults.
 *
 * @param minDecryptionVersion older versions are not used at all; at least 1
 * @param minEncryptionVersion older versions only decrypt and verify; 0 for no minimum
 * @param isDeletionAllowed whether {@link KeyConfiguration#delete} destroys the key
 * @param isRotationAllowed false if all versions must be imported
 * @param isBackupAllowed whether a readable key may leave with all its versions in one plaintext backup
 */
public record KeySettings(
        int minDecryptionVersion,
        int minEncryptionVersion,
        boolean isDeletionAllowed,
        boolean isRotationAllowed,
        boolean isBackupAllowed) {
    public static final KeySettings DEFAULT = new KeySettings(1, 0, false, true);

    private static final String MIN_DECRYPTION = "kms:min-decryption-version";
    private static final String MIN_ENCRYPTION = "kms:min-encryption-version";
    private static final String DELETION = "kms:deletion-allowed";
    private static final String ROTATION = "kms:rotation-allowed";
    private static final String BACKUP = "kms:backup-allowed";

    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    public KeySettings(
            int minDecryptionVersion, int minEncryptionVersion, boolean isDeletionAllowed, boolean isRotationAllowed) {
        this(minDecryptionVersion, minEncryptionVersion, isDeletionAllowed, isRotationAllowed, false);
    }

    public KeySettings withBackup(boolean isAllowed) {
        return new KeySettings(
                minDecryptionVersion, minEncryptionVersion, isDeletionAllowed, isRotationAllowed, isAllowed);
    }

    /** @throws Refusal if someone has given one of the tags a malformed value */
    public static KeySettings of(Key key) {
        String text = KeyProperty.TAGS.of(key);
        if (!text.contains(KeyTags.RESERVED)) {
            return DEFAULT;
        }
        Map<String, String> tags = KeyTags.parse(text);
        return new KeySettings(
                Math.max(1, number(tags, MIN_DECRYPTION)),
                number(tags, MIN_ENCRYPTION),
                flag(tags, DELETION, false),
                flag(tags, ROTATION, true),
                flag(tags, BACKUP, false));
    }

    private static int number(Map<String, String> tags, String name) {
        String value = tags.getOrDefault(name, "0");
        if (!NUMBER.matcher(value).matches()) {
            throw malformed(name, "a version number");
        }
        return Integer.parseInt(value);
    }

    private static boolean flag(Map<String, String> tags, String name, boolean usual) {
        return switch (tags.getOrDefault(name, Boolean.toString(usual))) {
            case "true" -> true;
            case "false" -> false;
            default -> throw malformed(name, "true or false");
        };
    }

    private static Refusal malformed(String tag, String expected) {
        return Refusal.conflict("The tag " + tag + " of the key must be " + expected
                + ". An operator can correct it with 'craton-admin key tags'.");
    }

    /** The properties of a new key that has these settings. */
    public KeyProperties addedTo(KeyProperties properties) {
        return equals(DEFAULT) ? properties : properties.with(KeyProperty.TAGS, addedTo(properties.tags()));
    }

    /** The text of the tags with these settings. Defaults get no tag. */
    String addedTo(String tags) {
        Map<String, String> usual = DEFAULT.asTags();
        String chosen = asTags().entrySet().stream()
                .filter(it -> !it.getValue().equals(usual.get(it.getKey())))
                .map(it -> it.getKey() + "=" + it.getValue())
                .collect(Collectors.joining(","));
        return KeyTags.changed(KeyTags.changed(tags, "", String.join(",", usual.keySet())), chosen, "");
    }

    private Map<String, String> asTags() {
        return Map.of(
                MIN_DECRYPTION, Integer.toString(minDecryptionVersion),
                MIN_ENCRYPTION, Integer.toString(minEncryptionVersion),
                DELETION, Boolean.toString(isDeletionAllowed),
                ROTATION, Boolean.toString(isRotationAllowed),
                BACKUP, Boolean.toString(isBackupAllowed));
    }

    /** The oldest version that may protect new data. */
    int oldestActive() {
        return Math.max(minDecryptionVersion, minEncryptionVersion);
    }

    /** @throws Refusal unless a key whose current version has this number can have the settings */
    void check(int current) {
        if (minDecryptionVersion < 1 || minEncryptionVersion < 0 || oldestActive() > current) {
            throw Refusal.malformed("A minimum version must be between 1 and the latest version, " + current + ".");
        }
        if (minEncryptionVersion != 0 && minEncryptionVersion < minDecryptionVersion) {
            throw Refusal.malformed("The minimum encryption version must not be below the minimum decryption version.");
        }
    }

    /** @throws Refusal if the version is below the minimum for decrypting and verifying */
    void checkReads(int version) {
        checkAtLeast(version, minDecryptionVersion, "decryption");
    }

    /** @throws Refusal if the version is below the minimum for encrypting and signing */
    void checkProtects(int version) {
        checkAtLeast(version, minEncryptionVersion, "encryption");
        checkReads(version);
    }

    private static void checkAtLeast(int version, int minimum, String use) {
        if (version < minimum) {
            throw Refusal.conflict("Version " + version + " of the key is disallowed by policy (too old): the minimum "
                    + use + " version is " + minimum + ".");
        }
    }
}
