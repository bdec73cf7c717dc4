package io.craton.hsm.kms.vault.transit;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.vault.Parameters;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A ciphertext, signature or MAC with the version of its key, written as {@code vault:v1:BASE64}. */
@SuppressWarnings("ArrayRecordComponent") // It is passed on without a copy.
record VersionedValue(int version, byte[] bytes) {
    private static final Pattern PREFIX = Pattern.compile("vault:v(\\d{1,9}):");

    /** @param isJws whether the bytes are in Base64url without padding */
    static VersionedValue read(Parameters item, String name, boolean isJws) {
        String text = item.requiredText(name);
        Matcher prefix = PREFIX.matcher(text);
        if (!prefix.lookingAt()) {
            throw Refusal.malformed("The parameter \"" + name + "\" must start with a version, such as \"vault:v1:\".");
        }
        String encoded = text.substring(prefix.end()).replace("\n", "").replace("\r", "");
        try {
            // The first releases of Vault numbered the first version 0.
            return new VersionedValue(
                    Math.max(1, Integer.parseInt(prefix.group(1))),
                    (isJws ? Base64.getUrlDecoder() : Base64.getDecoder()).decode(encoded));
        } catch (IllegalArgumentException _) {
            throw Refusal.malformed("The parameter \"" + name + "\" must be " + (isJws ? "Base64url" : "Base64")
                    + " after its version.");
        }
    }

    String text(boolean isJws) {
        return "vault:v" + version + ":"
                + (isJws ? Base64.getUrlEncoder().withoutPadding() : Base64.getEncoder()).encodeToString(bytes);
    }
}
