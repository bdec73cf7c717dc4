package io.craton.hsm.auth;

import java.util.TreeSet;

/**
 * The reason for a refused sign-in, for the log. The user sees only {@link #message}, which says nothing about an account
 * until its first factor is proved.
 *
 * @param detail must contain no secrets; control characters are replaced, and it is truncated to {@value
 *     #MAX_DETAIL_CHARS} characters
 */
public record SignInRefusal(Reason reason, String detail) {
    /** The same for a wrong name and a wrong password, and for whatever else would reveal that a name exists. */
    public static final String MESSAGE =
            "Sign-in failed. Check what you entered; if it is right, ask your security officer.";

    public static final int MAX_DETAIL_CHARS = 300;

    public enum Reason {
        /** Wrong password or proof. */
        WRONG_CREDENTIALS,
        /** The one-time code is wrong, or was used before. */
        WRONG_CODE,
        /** The first factor was accepted too long ago, or never. */
        NOT_PENDING,
        /** The password is right, but the directory demands a new one. */
        PASSWORD_EXPIRED,
        /** The person exists, but their groups cannot be determined completely. */
        GROUPS_UNREADABLE,
        /** The cluster has no provider with that name. */
        UNKNOWN_PROVIDER,
        /** The cluster cannot store or audit another session. */
        NOT_RECORDED,
        /** The provider has no user with that name, or more than one. */
        UNKNOWN_NAME,
        /** The credentials are malformed, empty or too long. */
        MALFORMED,
        /** The directory has disabled, locked or expired the account. */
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
        /** A one-time code is required, but was not shown. */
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

    /** Names the groups, because an OpenID provider cannot be asked for them later. */
    public static SignInRefusal noRole(Identity identity) {
        return new SignInRefusal(
                Reason.NO_ROLE, identity.id() + " has no role; groups: " + new TreeSet<>(identity.groups()));
    }

    /** What the user sees. */
    public String message() {
        return switch (reason) {
            case WRONG_CREDENTIALS, UNKNOWN_NAME, MALFORMED, ACCOUNT_UNUSABLE, REFERRAL, PENDING, ASKED_TOO_OFTEN ->
                MESSAGE;
            // These are the same for every name, whether it exists or not.
            case UNKNOWN_PROVIDER -> "Sign-in failed: the cluster has no such provider for this sign-in method.";
            case LOCKED_OUT ->
                "Sign-in failed: too many attempts. Wait a few seconds. If that does not help, wait 15 minutes or ask"
                        + " your security officer to unlock you.";
            case PROVIDER_UNAVAILABLE ->
                "Sign-in failed: the node cannot use the directory or OpenID provider. Try again later, or ask your"
                        + " security officer to test the provider and read the node's log.";
            case TOKEN_REFUSED ->
                "Sign-in failed: the answer of the OpenID provider was not accepted. The node's log has the reason.";
            case CERTIFICATE_REFUSED ->
                "Sign-in failed: your certificate is not accepted. It may have expired or been withdrawn."
                        + " Ask your security officer for a new one.";
            case NOT_PENDING -> "Sign-in failed: it has expired or was interrupted. Start again.";
            // These follow a proved first factor.
            case PASSWORD_EXPIRED -> "Sign-in failed: your directory requires a new password. Change it there first.";
            case GROUPS_UNREADABLE ->
                "Sign-in failed: your groups cannot be read. Ask your security officer to test the provider with your"
                        + " name.";
            case NO_ROLE -> "Sign-in failed: you have no role in this cluster. Ask your security officer for one.";
            case NO_SECOND_FACTOR -> "Sign-in failed: you need a one-time code. Start again.";
            case WRONG_CODE ->
                "Sign-in failed: the one-time code is wrong or was already used. Check your device's clock, and enter"
                        + " the next code. If you never set up codes, tell your security officer at once.";
            case NOT_RECORDED -> "Sign-in failed: the cluster cannot record it. The node's log has the reason.";
        };
    }

    /** Makes untrusted text safe to show in a log or on a page. */
    public static String printable(String text) {
        String printable = text.replaceAll("\\p{C}", "?");
        return printable.length() <= MAX_DETAIL_CHARS ? printable : printable.substring(0, MAX_DETAIL_CHARS);
    }
}
