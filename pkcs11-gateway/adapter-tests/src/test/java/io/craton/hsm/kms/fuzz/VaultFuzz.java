package io.craton.hsm.kms.fuzz;

/** Fuzzes the paths, headers and parameters of the Vault API. {@link HttpFuzz} describes the input. */
public final class VaultFuzz {
    private VaultFuzz() {}

    public static void fuzzerInitialize() {
        FuzzedToken.prepare();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        HttpFuzz.send("/v1/", input);
    }
}
