package io.craton.hsm.auth.signin;

import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.ProviderCheck;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.core.secret.BreakGlassPassword;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Authenticates the only account that needs no provider. A check of its {@link BreakGlassPassword} costs less than a TLS
 * handshake, so attempts neither queue nor lock the account. Thread-safe.
 */
public final class BreakGlassAuthenticator implements Authenticator<NameAndPassword>, ProviderCheck {
    /** Maps the account to {@link BreakGlass#ROLES}. */
    public static final RoleMapping MAPPING = RoleMapping.of(Map.of(BreakGlass.ID.name(), BreakGlass.ROLES));

    private final OperatorState state;

    public BreakGlassAuthenticator(OperatorState state) {
        this.state = state;
    }

    @Override
    public String provider() {
        return BreakGlass.ID.provider();
    }

    @Override
    public Identification identify(NameAndPassword shown) {
        Optional<PasswordVerifier> verifier = state.current().breakGlass().flatMap(BreakGlass::verifier);
        if (verifier.isEmpty() || !shown.name().equals(BreakGlass.ID.name())) {
            return Identification.refused(Reason.UNKNOWN_NAME, "not the break-glass account, or it is disabled");
        }
        if (shown.password().length == 0 || shown.password().length > NameAndPassword.MAX_PASSWORD_CHARS) {
            return Identification.refused(Reason.MALFORMED, "a password of " + shown.password().length + " characters");
        }
        return BreakGlassPassword.matches(verifier.get(), shown.password())
                ? new Identification.Identified(Identity.of(BreakGlass.ID, Set.of(BreakGlass.ID.name())))
                : Identification.refused(Reason.WRONG_CREDENTIALS, "wrong password");
    }

    /** Reports whether the account is enabled and when it was used. It cannot check that anyone still has the password. */
    @Override
    public Result check() {
        return state.current()
                .breakGlass()
                .map(BreakGlassAuthenticator::describe)
                .orElseGet(() -> new Result(false, "There is no break-glass account."));
    }

    private static Result describe(BreakGlass account) {
        Instant changed = Instant.ofEpochMilli(account.changedMillis());
        if (account.verifier().isEmpty()) {
            return new Result(false, "The account was disabled at " + changed + ".");
        }
        return new Result(
                true,
                "The password was created at " + changed
                        + (account.uses() == 0
                                ? " and was never used."
                                : "; times used: " + account.uses() + ", last at "
                                        + Instant.ofEpochMilli(account.lastUseMillis()) + "."));
    }
}
