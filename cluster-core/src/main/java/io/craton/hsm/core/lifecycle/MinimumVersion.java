package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyTags;

/**
 * The minimum decryption version of a key. A state cannot express it, because a stopped key still decrypts. The check of a
 * use sees only one object, so each version below the minimum has the tag itself, and is not active.
 */
public final class MinimumVersion {
    public static final String TAG = "kms:min-decryption-version";

    private MinimumVersion() {}

    /** Whether a private or secret key is below the minimum in its own tags. */
    public static boolean excludes(Attributes key) {
        String tags = KeyTags.of(key);
        try {
            return tags.contains(TAG)
                    && key.number(AttributeType.VENDOR_KEY_VERSION).orElse(1L)
                            < Long.parseLong(KeyTags.parse(tags).getOrDefault(TAG, "1"));
        } catch (Refusal | NumberFormatException _) {
            return true;
        }
    }
}
