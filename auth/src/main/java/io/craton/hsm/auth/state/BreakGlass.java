package io.craton.hsm.auth.state;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.util.Optional;
import java.util.Set;

/**
 * The emergency account for when no provider is available. Each use is recorded as an event that raises an alert.
 *
 * @param verifier empty while the account is disabled
 * @param changedMillis when the password was created, or the account was disabled
 * @param uses since that time
 * @param lastUseMillis 0 if it was not used since then
 */
public record BreakGlass(Optional<PasswordVerifier> verifier, long changedMillis, int uses, long lastUseMillis) {
    /** The provider name is reserved: no configured provider may use it. */
    public static final OperatorId ID = new OperatorId("local", "break-glass");

    /** Enough to repair sign-in and the cluster, without access to keys. */
    public static final Set<Role> ROLES = Set.of(Role.SECURITY_OFFICER, Role.CLUSTER_ADMIN);

    BreakGlass usedAt(long atMillis) {
        return new BreakGlass(verifier, changedMillis, uses + 1, atMillis);
    }
}
