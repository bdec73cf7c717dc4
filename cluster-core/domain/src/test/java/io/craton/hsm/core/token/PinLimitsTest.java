package io.craton.hsm.core.token;

import static io.craton.hsm.core.token.TokenBuilder.APP;
import static io.craton.hsm.core.token.TokenBuilder.LOGIN_KEY;
import static io.craton.hsm.core.token.TokenBuilder.NEW_PIN;
import static io.craton.hsm.core.token.TokenBuilder.OTHER;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.codec.TokenStateCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.token.TokenCommand.PinUse;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The limits on PIN attempts, and how operators recover a locked PIN. */
class PinLimitsTest {
    private static final ApplicationId THIRD = TokenBuilder.application(3);

    private final TokenBuilder life = TokenBuilder.ready();
    private final Map<ApplicationId, SessionHandle> sessions = new HashMap<>();

    @Test
    void refusesAnOwnerAfterFiveFailuresAndLetsOthersContinue() {
        failTimes(APP, TokenLimits.MAX_PIN_TRIES_OF_OWNER);

        assertThat(attempt(APP)).isEqualTo(Decision.refused(Fault.PIN_LOCKED));
        logIn(OTHER);
    }

    @Test
    void refusesAnotherProcessOfTheSameOwner() {
        failTimes(APP, TokenLimits.MAX_PIN_TRIES_OF_OWNER);
        byte[] id = APP.value().toByteArray();
        id[ApplicationId.BYTES - 1] = 1;

        assertThat(attempt(new ApplicationId(Octets.wrap(id)))).isEqualTo(Decision.refused(Fault.PIN_LOCKED));
    }

    @Test
    void aLoginDoesNotResetTheAttemptsOfOthers() {
        for (int i = 0; i < TokenLimits.MAX_PIN_TRIES_OF_OWNER; i++) {
            failTimes(APP, 1);
            logIn(OTHER);
        }

        assertThat(attempt(APP)).isEqualTo(Decision.refused(Fault.PIN_LOCKED));
        assertThat(userPin().tries()).isZero();
    }

    @Test
    void givesAnOwnerAllItsAttemptsAgainAfterItsOwnSuccess() {
        failTimes(APP, TokenLimits.MAX_PIN_TRIES_OF_OWNER - 1);
        logIn(APP);

        assertThat(userPin()).isEqualTo(PinRecord.fresh(userPin().wrapped()));
    }

    @Test
    void locksThePinForEveryoneAfterTenFailuresInARow() {
        failTimes(APP, TokenLimits.MAX_PIN_TRIES_OF_OWNER);
        failTimes(OTHER, TokenLimits.MAX_PIN_TRIES - TokenLimits.MAX_PIN_TRIES_OF_OWNER - 1);
        assertThat(userPin().isLocked()).isFalse();
        failTimes(OTHER, 1);

        assertThat(attempt(THIRD)).isEqualTo(Decision.refused(Fault.PIN_LOCKED));
    }

    @Test
    void locksThePinOnceManyOwnersHaveGuessedBetweenTheLoginsOfAnother() {
        int guesses = 0;
        for (int i = 0; attempt(owner(i)) instanceof Decision.Accepted<TokenEvent>; i++) {
            failTimes(owner(i), 1);
            guesses++;
            if (!userPin().isLocked()) {
                logIn(OTHER);
            }
        }

        assertThat(guesses).isEqualTo(TokenLimits.MAX_UNSETTLED_PIN_TRIES);
        assertThat(attempt(OTHER)).isEqualTo(Decision.refused(Fault.PIN_LOCKED));
    }

    @Test
    void aNewPinBeginsWithoutFailures() {
        life.locked(Role.USER).lockedFor(APP);
        SessionHandle session = session(OTHER);
        life.done(new TokenCommand.LogIn(life.next(OTHER), session, Role.SECURITY_OFFICER, LOGIN_KEY));
        life.done(new TokenCommand.SetUserPin(life.next(OTHER), session, NEW_PIN));

        assertThat(userPin()).isEqualTo(PinRecord.fresh(NEW_PIN));
    }

    @Test
    void anOperatorUnlocksEitherPinAndChangesNothingElse() {
        TokenState before = life.state();
        life.locked(Role.USER).locked(Role.SECURITY_OFFICER);
        life.done(new TokenCommand.UnlockPin(Role.SECURITY_OFFICER, operator()));
        assertThat(life.state().identity().orElseThrow().soPin())
                .isEqualTo(before.identity().orElseThrow().soPin());
        assertThat(userPin().isLocked()).isTrue();

        life.done(new TokenCommand.UnlockPin(Role.USER, operator()));
        assertThat(life.state().identity()).isEqualTo(before.identity());
        assertThat(life.state().objects()).isEqualTo(before.objects());
    }

    @Test
    void anOperatorBlanksATokenThatIsThenInitializedWithoutItsOldPin() {
        life.withObjects().locked(Role.SECURITY_OFFICER);
        long counter = life.state().sessionCounter();
        life.done(new TokenCommand.BlankToken("0123456789abcdef", operator()));

        assertThat(life.state().identity()).isEmpty();
        assertThat(life.state().objects()).isEmpty();
        assertThat(life.state().sessionCounter()).isEqualTo(counter);
        life.initialized();
        assertThat(life.state().identity()).isPresent();
    }

    @Test
    void sparesATokenWithSessionsAndOneThatIsNotMeant() {
        assertThat(decide(new TokenCommand.BlankToken("fedcba9876543210", operator())))
                .isEqualTo(Decision.refused(Fault.ARGUMENTS_BAD));
        session(APP);
        assertThat(decide(new TokenCommand.BlankToken("0123456789abcdef", operator())))
                .isEqualTo(Decision.refused(Fault.SESSION_EXISTS));
    }

    @Test
    void locksAtTheLimitOfTheLeaderAndStaysLockedIfThatIsRaised() {
        for (ApplicationId application : List.of(APP, OTHER)) {
            assertThat(userPin().isLocked()).isFalse();
            for (int i = 0; i < 3; i++) {
                Cause cause = life.next(application);
                life.done(new TokenCommand.CountPinTry(cause, use(application), 3));
                life.done(new TokenCommand.FailPinTry(cause));
            }
            assertThat(attempt(application)).isEqualTo(Decision.refused(Fault.PIN_LOCKED));
        }
        assertThat(userPin().isLocked()).isTrue();
        assertThat(TokenStateCodec.decode(TokenStateCodec.encode(life.state()))).isEqualTo(life.state());
        TokenEvent counted = new TokenEvent.PinTryCounted(life.next(APP), Role.USER, PinRecord.MAX_LIMIT);
        assertThat(TokenEventCodec.decode(TokenEventCodec.encode(counted))).isEqualTo(counted);
    }

    private static ApplicationId owner(int number) {
        return TokenBuilder.application(number + 10);
    }

    private RequestId operator() {
        return life.next(THIRD).request();
    }

    private SessionHandle session(ApplicationId application) {
        return sessions.computeIfAbsent(application, it -> life.open(it, true));
    }

    private PinUse use(ApplicationId application) {
        return new PinUse.ForLogin(session(application), Role.USER);
    }

    private Decision<TokenEvent> attempt(ApplicationId application) {
        return decide(new TokenCommand.CountPinTry(
                life.next(application), use(application), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
    }

    private Decision<TokenEvent> decide(TokenCommand command) {
        return KeyMachine.decide(life.state(), command, ObjectReader.NONE);
    }

    private void failTimes(ApplicationId application, int times) {
        for (int i = 0; i < times; i++) {
            Cause cause = life.next(application);
            life.done(new TokenCommand.CountPinTry(cause, use(application), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
            life.done(new TokenCommand.FailPinTry(cause));
        }
    }

    private void logIn(ApplicationId application) {
        SessionHandle session = session(application);
        Cause cause = life.next(application);
        life.done(new TokenCommand.CountPinTry(cause, use(application), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        life.done(new TokenCommand.LogIn(cause, session, Role.USER, LOGIN_KEY));
        life.done(new TokenCommand.LogOut(life.next(application), session));
    }

    private PinRecord userPin() {
        return life.state().identity().orElseThrow().userPin().orElseThrow();
    }
}
