package io.craton.hsm.auth;

/** The result of a sign-in attempt. */
public sealed interface SignIn {
    /** Signed in; the token is shown once, and only its hash is kept. */
    record Accepted(Operator operator, SessionToken token) implements SignIn {}

    /** The first factor is correct. Submit the code with the {@code pending} token. */
    record SecondFactorNeeded(SessionToken pending) implements SignIn {}

    /** The first factor is correct, and the operator needs a second factor but has none yet. */
    record EnrolmentNeeded(SessionToken pending) implements SignIn {}

    record Refused(SignInRefusal refusal) implements SignIn {
        /** The only message that the user sees. */
        public String message() {
            return refusal.message();
        }
    }

    static SignIn refused(SignInRefusal.Reason reason, String detail) {
        return new Refused(new SignInRefusal(reason, detail));
    }
}
