package io.craton.hsm.ops.operators;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.signin.SignInService.Settings;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Sign-in services for tests in other packages. */
public final class TestSignInServices {
    private TestSignInServices() {}

    /** A service that checks names and passwords with one provider. */
    public static OperatorSignInService of(
            OperatorState state, Settings terms, OperatorSignInService.PasswordProvider provider, Clock clock) {
        return new OperatorSignInService(
                state,
                ClusterKey.of(new byte[32]),
                () -> new SignInProviders(terms, List.of(provider), List.of(), Optional.empty()),
                clock,
                new MemoryTrail().operators());
    }
}
