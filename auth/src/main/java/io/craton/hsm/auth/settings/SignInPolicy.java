package io.craton.hsm.auth.settings;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.state.SessionTimeouts;

/**
 * The session limits and the rules for one-time codes.
 *
 * @param certificatesNeedCode whether {@code secondFactor} also applies to operators with a client certificate
 */
public record SignInPolicy(SessionTimeouts sessions, SecondFactorPolicy secondFactor, boolean certificatesNeedCode) {
    public static final SignInPolicy DEFAULT =
            new SignInPolicy(SessionTimeouts.DEFAULT, SecondFactorPolicy.DEFAULT, false);

    public SecondFactorPolicy secondFactorOf(String provider) {
        return provider.equals(OperatorId.CERTIFICATE) && !certificatesNeedCode
                ? SecondFactorPolicy.NONE
                : secondFactor;
    }
}
