package io.craton.hsm.core.token;

import static io.craton.hsm.core.token.TokenBuilder.APP;
import static io.craton.hsm.core.token.TokenBuilder.LOGIN_KEY;
import static io.craton.hsm.core.token.TokenBuilder.NEW_PIN;
import static io.craton.hsm.core.token.TokenBuilder.OTHER;
import static io.craton.hsm.core.token.TokenBuilder.PIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.TokenStateCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.memory.TokenFootprint;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.TokenCommand.PinUse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class UnattendedDecisionsTest {
    private final TokenBuilder token = TokenBuilder.ready().unattended();

    @Test
    void keepsPinsRevocationsAndLoginsWithoutAPinInASnapshot() {
        token.changed(ownPin(APP.owner())).changed(new UnattendedChange.PinRevoked(OTHER.owner(), "other"));
        token.done(new TokenCommand.LogInWithoutPin(token.next(APP), token.open(APP, true), LOGIN_KEY));
        token.lockedFor(APP);

        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(token.state())))
                .isEqualTo(token.state());
    }

    @Test
    void aLoginWithoutAPinDoesNotResetFailedAttempts() {
        token.lockedFor(APP);

        token.done(new TokenCommand.LogInWithoutPin(token.next(APP), token.open(APP, true), LOGIN_KEY));

        assertThat(token.state().pin(Role.USER, APP.owner()).orElseThrow().isLockedFor(APP.owner()))
                .isTrue();
    }

    @Test
    void locksAndUnlocksThePinOfAnApplicationApartFromTheUserPin() {
        token.changed(ownPin(APP.owner())).lockedFor(APP);
        PinUse login = new PinUse.ForLogin(token.open(APP, true), Role.USER);

        assertThat(decide(new TokenCommand.CountPinTry(token.next(APP), login, TokenLimits.MAX_PIN_TRIES_OF_OWNER)))
                .isEqualTo(Decision.refused(Fault.PIN_LOCKED));
        assertThat(token.state().pin(Role.USER, OTHER.owner())).contains(PinRecord.fresh(PIN));

        token.done(new TokenCommand.UnlockPin(Role.USER, token.next(OTHER).request()));
        token.locked(Role.USER);
        assertThat(token.done(new TokenCommand.CountPinTry(token.next(APP), login, TokenLimits.MAX_PIN_TRIES_OF_OWNER)))
                .isEqualTo(new Result.TryCounted());
    }

    @Test
    void theSecurityOfficerSetsTheUserPinAndNoOther() {
        token.changed(ownPin(APP.owner()));
        Optional<UnattendedState> before = token.state().unattended();
        SessionHandle session = token.open(APP, true);
        WrappedSecret reset = new WrappedSecret(Octets.ofHex("01"), 600_000, Octets.ofHex("02"));

        token.loggedIn(Role.SECURITY_OFFICER).done(new TokenCommand.SetUserPin(token.next(APP), session, reset));

        assertThat(token.state().unattended()).isEqualTo(before);
        assertThat(token.state().pin(Role.USER, OTHER.owner())).contains(PinRecord.fresh(reset));
    }

    @Test
    void aTokenThatIsInitialisedAgainIsAttendedAndRefusesChangesForItsPredecessor() {
        token.changed(ownPin(APP.owner()));

        token.done(new TokenCommand.InitializeToken(token.next(APP), false, "new", "ff", PIN));

        assertThat(token.state().hasDataKey()).isFalse();
        assertThat(token.state().applicationPin(APP.owner())).isEmpty();
        assertThat(change(new UnattendedChange.Enabled(LOGIN_KEY)))
                .isEqualTo(Decision.refused(Fault.ACTION_PROHIBITED));
    }

    @Test
    void limitsAndChargesThePinsOfApplications() {
        long before = TokenFootprint.of(token.state()).heapBytes();
        for (int i = 0; i < TokenLimits.MAX_APPLICATION_PINS; i++) {
            token.changed(ownPin(owner(i)));
        }

        assertThat(change(ownPin(APP.owner()))).isEqualTo(Decision.refused(Fault.DEVICE_MEMORY));
        assertThat(TokenFootprint.of(token.state()).heapBytes() - before)
                .isGreaterThan(512L * TokenLimits.MAX_APPLICATION_PINS);
        token.changed(ownPin(owner(0))).changed(new UnattendedChange.PinRevoked(owner(1), "app"));
        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(token.state())))
                .isEqualTo(token.state());
    }

    @Test
    void keepsOnePinForEachName() {
        token.changed(new UnattendedChange.PinSet(APP.owner(), "web", NEW_PIN));

        token.changed(new UnattendedChange.PinSet(OTHER.owner(), "web", NEW_PIN));

        assertThat(token.state().unattended().orElseThrow().pins()).containsOnlyKeys(OTHER.owner());
    }

    private static OwnerId owner(int number) {
        return OwnerId.of(Integer.toString(number).getBytes(StandardCharsets.UTF_8));
    }

    private static UnattendedChange ownPin(OwnerId owner) {
        return new UnattendedChange.PinSet(owner, owner.toString(), NEW_PIN);
    }

    private Decision<TokenEvent> change(UnattendedChange change) {
        return decide(new TokenCommand.ChangeUnattended(token.next(OTHER), "0123456789abcdef", change));
    }

    private Decision<TokenEvent> decide(TokenCommand command) {
        return KeyMachine.decide(token.state(), command, ObjectReader.NONE);
    }
}
