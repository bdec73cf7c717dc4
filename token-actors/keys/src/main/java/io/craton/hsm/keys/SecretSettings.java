package io.craton.hsm.keys;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperty;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.object.KeyTags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What applications configure for a secret, or for all secrets of a token. They are the tags of the current version, and
 * apply to {@link VersionedSecrets#put}.
 *
 * @param maxVersions how many of the newest versions are kept; 0 if it is not set
 * @param needsVersion whether a write must name the version that it follows
 * @param lifetime after which a new version counts as deleted; zero for never
 * @param tags those whose names do not begin with {@code kms:}
 */
public record SecretSettings(int maxVersions, boolean needsVersion, Duration lifetime, Map<String, String> tags) {
    public static final SecretSettings DEFAULT = new SecretSettings(0, false, Duration.ZERO, Map.of());

    /** A write adds its version before it destroys the oldest. */
    public static final int MAX_KEPT = VersionLedger.MAX_VERSIONS - 1;

    public static final int MAX_TAGS = 24;

    /** Leaves room for the settings, and for the marks of a version. */
    public static final int MAX_TAG_BYTES = 1_800;

    private static final Duration MAX_LIFETIME = Duration.ofDays(36_500);

    private static final String MAX_VERSIONS = "kms:max-versions";
    private static final String NEEDS_VERSION = "kms:cas-required";
    private static final String LIFETIME = "kms:lifetime-millis";

    static SecretSettings of(Key secret) {
        Map<String, String> tags = KeyTags.parse(KeyProperty.TAGS.of(secret));
        Map<String, String> own = new TreeMap<>(tags);
        own.keySet().removeIf(name -> name.startsWith(KeyTags.RESERVED));
        return new SecretSettings(
                Math.clamp(number(tags, MAX_VERSIONS), 0, MAX_KEPT),
                tags.containsKey(NEEDS_VERSION),
                Duration.ofMillis(number(tags, LIFETIME)),
                own);
    }

    static boolean isInherited(String tag) {
        return !tag.startsWith(KeyTags.RESERVED)
                || List.of(MAX_VERSIONS, NEEDS_VERSION, LIFETIME).contains(tag);
    }

    /** Zero if the tag is missing, or if a PKCS#11 application has given it another value than a number. */
    static long number(Map<String, String> tags, String name) {
        String value = tags.getOrDefault(name, "");
        return value.matches("\\d{1,15}") ? Long.parseLong(value) : 0;
    }

    /** @throws Refusal if a setting or a tag exceeds its limits */
    void check() {
        if (maxVersions < 0 || maxVersions > MAX_KEPT) {
            throw Refusal.malformed("The number of versions to keep must be between 0 and " + MAX_KEPT + ".");
        }
        if (lifetime.isNegative() || lifetime.compareTo(MAX_LIFETIME) > 0) {
            throw Refusal.malformed("The lifetime of a version must be at most 100 years.");
        }
        String text = text(tags);
        if (tags.size() > MAX_TAGS
                || KeyWords.utf8(text).length() > MAX_TAG_BYTES
                || tags.keySet().stream().anyMatch(name -> name.startsWith(KeyTags.RESERVED))
                || tags.values().stream().anyMatch(value -> value.contains(","))
                || !KeyTags.parse(text).equals(tags)) {
            throw Refusal.malformed("The metadata of a secret are tags: at most " + MAX_TAGS + " with " + MAX_TAG_BYTES
                    + " bytes together, without commas or surrounding spaces. No name may begin with kms:.");
        }
    }

    /** The settings that apply if the token has these defaults. */
    SecretSettings under(SecretSettings defaults) {
        boolean isShorter =
                !lifetime.isZero() && (defaults.lifetime.isZero() || lifetime.compareTo(defaults.lifetime) < 0);
        return new SecretSettings(
                maxVersions == 0 ? defaults.maxVersions : maxVersions,
                needsVersion || defaults.needsVersion,
                isShorter ? lifetime : defaults.lifetime,
                tags);
    }

    int kept() {
        return maxVersions == 0 ? MAX_KEPT : maxVersions;
    }

    /** The text of all tags of a version that has these marks. */
    String withMarks(Map<String, String> marks) {
        Map<String, String> all = new TreeMap<>(tags);
        all.putAll(marks);
        if (maxVersions != 0) {
            all.put(MAX_VERSIONS, Integer.toString(maxVersions));
        }
        if (needsVersion) {
            all.put(NEEDS_VERSION, "true");
        }
        if (!lifetime.isZero()) {
            all.put(LIFETIME, Long.toString(lifetime.toMillis()));
        }
        return text(all);
    }

    static String text(Map<String, String> tags) {
        return tags.entrySet().stream()
                .map(tag -> tag.getKey() + "=" + tag.getValue())
                .collect(Collectors.joining(","));
    }
}
