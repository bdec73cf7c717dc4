package io.craton.hsm.kms.vault;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsRequest;
import java.util.Optional;

/**
 * A Vault mount: the token that the first segment of a path names. The token's label mounts both secrets engines. If an
 * application has only one token, each engine is also at its usual path.
 */
public record Mount(String name, Engines engines, KeyService keys) {
    public static final String TRANSIT_ALIAS = "transit";
    public static final String KV_ALIAS = "secret";

    public enum Engines {
        TRANSIT,
        KV,
        BOTH
    }

    /**
     * Empty if there is no such token, or if it is not granted.
     *
     * @throws Refusal as {@link KmsAccess#keys} for any other reason
     */
    public static Optional<Mount> find(KmsAccess access, KmsRequest request, Authenticated application, String name) {
        boolean isAlias = name.equals(TRANSIT_ALIAS) || name.equals(KV_ALIAS);
        String label = isAlias ? access.defaultToken(request, application).orElse(name) : name;
        try {
            return Optional.of(new Mount(name, engines(name, label), access.keys(request, application, label)));
        } catch (Refusal refusal) {
            if (refusal.is(Fault.SLOT_ID_INVALID)) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /** Whether the path starts with a segment that Vault reserves. */
    public static boolean isReserved(String name) {
        return name.equals("sys") || name.equals("auth");
    }

    /** Whether a path can name the token with this label. */
    public static boolean isPossible(String label) {
        return !isReserved(label) && !label.contains("/");
    }

    /** @param label of the token that is mounted under this name */
    public static Engines engines(String name, String label) {
        return name.equals(label) ? Engines.BOTH : name.equals(KV_ALIAS) ? Engines.KV : Engines.TRANSIT;
    }

    /** The same text whether or not a token has this label. */
    public static String missing(String name) {
        return "There is no mount " + Wording.quote(Printable.shortened(name) + "/") + " for this application. A mount"
                + " is the label of a granted token; transit/ and secret/ also work if exactly one token is granted."
                + " List your mounts with \"vault secrets list\", or ask an operator for a grant.";
    }
}
