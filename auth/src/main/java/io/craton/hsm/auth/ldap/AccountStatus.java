package io.craton.hsm.auth.ldap;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ErrorType;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ResponseControl;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** How the common directories say that an account cannot be used. */
final class AccountStatus {
    /** Active Directory. */
    private static final String FLAGS = "userAccountControl";

    private static final int DISABLED_FLAG = 2;

    /** Active Directory, in units of 100 ns since 1601; 0 for never. */
    private static final String EXPIRES = "accountExpires";

    private static final Instant EXPIRES_EPOCH = Instant.parse("1601-01-01T00:00:00Z");
    private static final long EXPIRES_UNITS_PER_SECOND = 10_000_000;

    /** 389 Directory Server and FreeIPA. */
    private static final String LOCK = "nsAccountLock";

    /** OpenLDAP. Other values are locks after wrong passwords, with which a stranger could end someone's sessions. */
    private static final String LOCKED_TIME = "pwdAccountLockedTime";

    private static final String LOCKED_BY_ADMINISTRATOR = "000001010000Z";

    /** Active Directory has no control for it, and gives these Windows error codes only after the right password. */
    private static final Pattern PASSWORD_EXPIRED = Pattern.compile(", data (532|773),");

    /** The attributes that {@link #ofEntry} reads. */
    static final List<String> ATTRIBUTES = List.of(FLAGS, EXPIRES, LOCK, LOCKED_TIME);

    private AccountStatus() {}

    /** The refusal of a person whose account is disabled or has expired. */
    static Optional<SignInRefusal> ofEntry(Entry person, Instant now) {
        boolean isDisabled = (number(person, FLAGS) & DISABLED_FLAG) != 0
                || "true".equalsIgnoreCase(person.getAttributeValue(LOCK))
                || LOCKED_BY_ADMINISTRATOR.equals(person.getAttributeValue(LOCKED_TIME));
        long expires = number(person, EXPIRES);
        boolean hasExpired = expires > 0
                && expires / EXPIRES_UNITS_PER_SECOND
                        <= Duration.between(EXPIRES_EPOCH, now).toSeconds();
        return isDisabled || hasExpired
                ? refusal(Reason.ACCOUNT_UNUSABLE, person.getDN() + (isDisabled ? " is disabled" : " has expired"))
                : Optional.empty();
    }

    private static long number(Entry person, String attribute) {
        return Optional.ofNullable(person.getAttributeValueAsLong(attribute)).orElse(0L);
    }

    /**
     * The refusal that a person's bind amounts to. Even a successful one can have a password policy error
     * (draft-behera-ldap-password-policy-10, section 9.1). No answer counts as an outage, because the message for an
     * outage would then reveal that the name exists.
     */
    static Optional<SignInRefusal> ofBind(BindResult result) throws LDAPException {
        Optional<DraftBeheraLDAPPasswordPolicy10ErrorType> error = Optional.ofNullable(
                        DraftBeheraLDAPPasswordPolicy10ResponseControl.get(result))
                .map(DraftBeheraLDAPPasswordPolicy10ResponseControl::getErrorType);
        if (error.isPresent()) {
            boolean mustChange = error.get() == DraftBeheraLDAPPasswordPolicy10ErrorType.PASSWORD_EXPIRED
                    || error.get() == DraftBeheraLDAPPasswordPolicy10ErrorType.CHANGE_AFTER_RESET;
            return refusal(
                    mustChange ? Reason.PASSWORD_EXPIRED : Reason.ACCOUNT_UNUSABLE,
                    error.get().getName());
        }
        ResultCode code = result.getResultCode();
        String detail = code + ": " + result.getDiagnosticMessage();
        if (code.equals(ResultCode.SUCCESS)) {
            return Optional.empty();
        }
        if (code.equals(ResultCode.REFERRAL)) {
            return refusal(Reason.REFERRAL, "not followed: " + Arrays.toString(result.getReferralURLs()));
        }
        if (!code.equals(ResultCode.INVALID_CREDENTIALS)) {
            return refusal(Reason.ACCOUNT_UNUSABLE, detail);
        }
        return refusal(
                PASSWORD_EXPIRED.matcher(detail).find() ? Reason.PASSWORD_EXPIRED : Reason.WRONG_CREDENTIALS, detail);
    }

    private static Optional<SignInRefusal> refusal(Reason reason, String detail) {
        return Optional.of(new SignInRefusal(reason, detail));
    }
}
