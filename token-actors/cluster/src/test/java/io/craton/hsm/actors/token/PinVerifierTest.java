package io.craton.hsm.actors.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.CryptoSettings;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import io.craton.hsm.crypto.seal.PinWrap;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PinVerifierTest {
    private static final CryptoModule CRYPTO = CryptoModule.open(new CryptoSettings(Optional.of(Repository.BACKENDS)));
    private static final SlotId SLOT = new SlotId(1);
    private static final Cause CAUSE =
            new Cause(new RequestId(new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES])), 1), 1);

    private final ClusterKey clusterKey = ClusterKey.of(new byte[ClusterKey.BYTES]);
    private final ObjectVault vault =
            new ObjectVault(SLOT, clusterKey, new LoginKeys(SLOT, clusterKey, LoginSecrets.inMemory(), _ -> {}));
    private final PinVerifier verifier = new PinVerifier(CRYPTO.pinWrap(), clusterKey, vault);
    private final DataKey wrappedKey = DataKey.generate(CRYPTO::random);
    /** Differs from the key that the PIN opens, so that the test can tell where the result came from. */
    private final DataKey loginKey = DataKey.generate(CRYPTO::random);

    private final TokenState loggedOut = TokenMachine.evolve(
            TokenState.blank(SLOT), new TokenEvent.TokenInitialized(CAUSE, "label", "serial", wrap("right pin")));
    private final TokenState loggedIn = TokenMachine.evolve(
            loggedOut,
            new TokenEvent.LoggedIn(
                    CAUSE, Role.SECURITY_OFFICER, vault.loginKeys().seal(loginKey, CRYPTO), false));

    private WrappedSecret wrap(String pin) {
        try (Secret secret = secret(pin)) {
            PinWrap.WrappedKey wrapped = CRYPTO.pinWrap().wrap(wrappedKey, secret, PinWrap.MIN_ITERATIONS);
            return new WrappedSecret(wrapped.salt(), wrapped.iterations(), wrapped.blob());
        }
    }

    private static Secret secret(String pin) {
        return CRYPTO.secrets().take(pin.getBytes(StandardCharsets.UTF_8));
    }

    private Optional<DataKey> open(TokenState state, String pin) {
        try (Secret secret = secret(pin)) {
            return verifier.open(
                    state, Role.SECURITY_OFFICER, CAUSE.request().application().owner(), secret);
        }
    }

    @Test
    void recognizesAPinThatWasRightWhileSomeoneIsLoggedIn() {
        assertThat(open(loggedIn, "right pin").orElseThrow().isSameAs(wrappedKey))
                .isTrue();
        assertThat(open(loggedIn, "right pin").orElseThrow().isSameAs(loginKey)).isTrue();
        assertThat(open(loggedIn, "wrong pin")).isEmpty();
    }

    @Test
    void derivesTheKeyAgainOnceEveryoneHasLoggedOut() {
        open(loggedIn, "right pin").orElseThrow().close();
        assertThat(open(loggedOut, "right pin").orElseThrow().isSameAs(wrappedKey))
                .isTrue();
    }

    @Test
    void keepsNothingOfAPinOnceItIsToldToForget() {
        open(loggedIn, "right pin").orElseThrow().close();
        verifier.forget();
        assertThat(open(loggedIn, "right pin").orElseThrow().isSameAs(wrappedKey))
                .isTrue();
    }

    @Test
    void recognizesNoPinThatWasReplaced() {
        open(loggedIn, "right pin").orElseThrow().close();
        TokenState replaced =
                TokenMachine.evolve(loggedIn, new TokenEvent.PinSet(CAUSE, Role.SECURITY_OFFICER, wrap("another pin")));

        assertThat(open(replaced, "right pin")).isEmpty();
        assertThat(open(replaced, "another pin").orElseThrow().isSameAs(wrappedKey))
                .isTrue();
    }
}
