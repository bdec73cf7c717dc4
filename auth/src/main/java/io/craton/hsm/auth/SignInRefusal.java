package io.craton.hsm.auth;

/**
 * The reason for a refused sign-in, for the log. The user sees only {@link #message}, so that failed attempts reveal
 * nothing.
 *
 * @param detail must contain no secrets; control characters are replaced, and it is truncated to {@value
 *     #MAX_DETAIL_CHARS} characters
 */
public record SignInRefusal(Reason reason, String detail) {
    /** What the user sees, unless their certificate was refused. */
    public static final String MESSAGE =
            "Sign-in failed. Check what you entered; if it is right, ask your security officer.";

    public static final int MAX_DETAIL_CHARS = 300;

    public enum Reason {
        /** Wrong password, code or proof. */
        WRONG_CREDENTIALS,
        /** The provider has no user with that name, or more than one. */
        UNKNOWN_NAME,
        /** The credentials are malformed, empty or too long. */
        MALFORMED,
        /** The directory has locked or expired the account. */
        ACCOUNT_UNUSABLE,
        /** The certificate, its chain or its revocation data is invalid. */
        CERTIFICATE_REFUSED,
        /** A token of an OpenID provider is invalid. */
        TOKEN_REFUSED,
        /** The directory returned a referral. Referrals are not followed. */
        REFERRAL,
        /** The user is authenticated, but none of their groups is mapped to a role. */
        NO_ROLE,
        /** Too many failed attempts for this name or source, or the back-off time has not passed. */
        LOCKED_OUT,
        /** A second factor is required, none is enrolled, and no officer has allowed enrolment. */
        NO_SECOND_FACTOR,
        /** The user has not confirmed on the other device yet. The command line polls again. */
        PENDING,
        /** Like {@link #PENDING}, but the command line polls too often. */
        ASKED_TOO_OFTEN,
        /** The provider timed out or returned an invalid response. */
        PROVIDER_UNAVAILABLE
    }

    public SignInRefusal {
        detail = printable(detail);
    }

    /** What the user sees. The holder of a certificate has entered nothing that they could check. */
    public String message() {
        return reason == Reason.CERTIFICATE_REFUSED
                ? "Sign-in failed: your certificate is not accepted. It may have expired or been withdrawn."
                        + " Ask your security officer for a new one."
                : MESSAGE;
    }

    /** Makes untrusted text safe to show in a log or on a page. */
    static String printable(String text) {
        String printable = text.replaceAll("\\p{C}", "?");
        return printable.length() <= MAX_DETAIL_CHARS ? printable : printable.substring(0, MAX_DETAIL_CHARS);
    }
}
