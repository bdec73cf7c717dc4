package io.craton.hsm.kms.vault;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.keys.KeyService;

/**
 * A Vault mount: the token that the first segment of a path names. The token's label mounts both secrets engines. If an
 * application has only one token, each engine is also at its usual path.
 */
public record Mount(String name, Engines engines, KeyService keys) {
    public enum Engines {
        TRANSIT,
        KV,
        BOTH
    }

    /** Whether the path starts with a segment that Vault reserves. */
    public static boolean isReserved(String name) {
        return name.equals("sys") || name.equals("auth");
    }

    /** Whether a path can name the token with this label. */
    public static boolean isPossible(String label) {
        return !isReserved(label) && !label.contains("/");
    }

    /** The same text whether or not a token has this label. */
    public static String missing(String name) {
        return "There is no mount " + Wording.quote(Printable.shortened(name) + "/") + " for this application. A mount"
                + " is the label of a granted token; transit/ and secret/ also work if exactly one token is granted."
                + " List your mounts with \"vault secrets list\", or ask an operator for a grant.";
    }
}
