package io.craton.hsm.kms.fuzz;

/** Fuzzes the routes, queries and JSON of the native API. {@link HttpFuzz} describes the input. */
public final class RestFuzz {
    private RestFuzz() {}

    public static void fuzzerInitialize() {
        FuzzedToken.prepare();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        HttpFuzz.send("/kms/v1/", input);
    }
}
