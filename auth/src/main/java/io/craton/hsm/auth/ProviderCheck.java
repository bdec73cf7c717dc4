package io.craton.hsm.auth;

/** A provider that can be tested without a sign-in. */
public interface ProviderCheck {
    /**
     * Sends the provider the first requests of a sign-in. Blocks, with a timeout. An unavailable provider is a result,
     * not an exception.
     */
    Result check();

    /** @param words one or two sentences that describe the result, without secrets */
    record Result(boolean works, String words) {
        public Result {
            words = SignInRefusal.printable(words);
        }
    }
}
