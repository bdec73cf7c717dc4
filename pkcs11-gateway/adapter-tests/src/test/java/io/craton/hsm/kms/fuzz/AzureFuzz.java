package io.craton.hsm.kms.fuzz;

import java.util.List;

/** Fuzzes the paths, headers and parameters of Key Vault, its token endpoints and EKM. {@link HttpFuzz} describes the input. */
public final class AzureFuzz {
    private AzureFuzz() {}

    public static void fuzzerInitialize() {
        FuzzedToken.prepare();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        // Only a path with one of these beginnings is sure to reach an adapter.
        for (String prefix : List.of(
                "/keys/",
                "/secrets/",
                "/certificates/",
                "/deletedkeys/",
                "/ekm/",
                "/azure/token?",
                "/azure/oauth2/v2.0/token?")) {
            HttpFuzz.send(prefix, input);
        }
    }
}
