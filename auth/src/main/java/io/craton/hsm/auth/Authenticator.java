package io.craton.hsm.auth;

/**
 * Verifies credentials with an identity provider. There is one implementation for each kind of provider. Calls block
 * and have a timeout. Roles, lockouts and second factors are handled elsewhere. Thread-safe.
 *
 * @param <C> the type of credentials
 */
public interface Authenticator<C extends Credentials> {
    /** The configured name of the provider, which is the first part of every {@link OperatorId} that it returns. */
    String provider();

    /** Invalid credentials and an unavailable provider both result in a refusal, never in an exception. */
    Identification identify(C credentials);

    /** The result of verifying credentials. */
    sealed interface Identification {
        record Identified(Identity identity) implements Identification {}

        record Refused(SignInRefusal refusal) implements Identification {}

        static Identification refused(SignInRefusal.Reason reason, String detail) {
            return new Refused(new SignInRefusal(reason, detail));
        }
    }
}
