package io.craton.hsm.ops.api;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A consequence of a request that its caller may not expect.
 *
 * @param words for people; programs use the code
 */
public record Warning(Code code, String words) {
    public enum Code implements ApiEnum {
        /** Only one version was destroyed, and the key has others. */
        OTHER_VERSIONS_REMAIN,
        /** Only one version was changed, and others are active. */
        OTHER_VERSIONS_ACTIVE,
        /** The key was activated or enabled, but something else still stops it, or may. */
        STILL_RESTRICTED,
        /** Applications that find the key by its name alone cannot decrypt their data with the new version. */
        OLD_VERSION_IN_USE,
        /** Some applications have no grant for the new version. */
        ACCESS_LOST,
        /** All versions of the key will be destroyed. */
        DELETION_SCHEDULED
    }

    public static boolean has(List<Warning> warnings, Code code) {
        return warnings.stream().anyMatch(it -> it.code == code);
    }

    /** The sentences of these warnings, each after a space. */
    public static String text(List<Warning> warnings) {
        return warnings.stream().map(it -> " " + it.words).collect(Collectors.joining());
    }
}
