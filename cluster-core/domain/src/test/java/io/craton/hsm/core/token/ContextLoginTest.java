package io.craton.hsm.core.token;

import static io.craton.hsm.core.token.TokenBuilder.APP;
import static io.craton.hsm.core.token.TokenBuilder.INPUT;
import static io.craton.hsm.core.token.TokenBuilder.OTHER;
import static io.craton.hsm.core.token.TokenBuilder.PRIVATE_OBJECT;
import static io.craton.hsm.core.token.TokenBuilder.PUBLIC_OBJECT;
import static io.craton.hsm.core.token.TokenBuilder.SLOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.TokenStateCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.token.TokenCommand.PinUse;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Keys that ask for the PIN at each use (CKA_ALWAYS_AUTHENTICATE). */
final class ContextLoginTest {
    private static final SessionHandle SESSION = SessionHandle.of(SLOT, 1);
    private static final Octets OTHER_INPUT =
            Octets.ofHex("0100000000000000000000000000000000000000000000000000000000000000");
    private static final Decision<TokenEvent> NOT_LOGGED_IN = Decision.refused(Fault.USER_NOT_LOGGED_IN);

    private TokenBuilder life = TokenBuilder.ready();

    @BeforeEach
    void logIn() {
        life = TokenBuilder.ready().withSession(true).withObjects().loggedIn(Role.USER);
    }

    @Test
    void aPinIsGoodForOneUseAndForItsRepetition() {
        assertThat(spend(1, INPUT)).isEqualTo(NOT_LOGGED_IN);
        life.withContextLogin(1);
        life.done(use(1, INPUT));
        TokenState recovered = TokenStateCodec.decode(TokenStateCodec.encode(life.state()));
        assertThat(KeyMachine.decide(recovered, use(1, INPUT), ObjectReader.NONE))
                .isEqualTo(Decision.unchanged());
        assertThat(KeyMachine.decide(recovered, use(1, OTHER_INPUT), ObjectReader.NONE))
                .isEqualTo(NOT_LOGGED_IN);
        assertThat(spend(2, INPUT)).isEqualTo(NOT_LOGGED_IN);
    }

    @Test
    void aPinIsForOneKeyOneSessionAndOneApplication() {
        life.withContextLogin(1);
        SessionHandle second = life.open(APP, true);
        assertThat(spend(APP, SESSION, PUBLIC_OBJECT, 0)).isEqualTo(NOT_LOGGED_IN);
        assertThat(spend(APP, second, PRIVATE_OBJECT, 0)).isEqualTo(NOT_LOGGED_IN);
        assertThat(spend(OTHER, SESSION, PRIVATE_OBJECT, 0)).isEqualTo(NOT_LOGGED_IN);
        assertThat(spend(APP, SESSION, PRIVATE_OBJECT, 0)).isInstanceOf(Decision.Accepted.class);
    }

    @Test
    void aPinThatWasNotUsedIsForgottenAfterTenMinutes() {
        life.withContextLogin(1);
        assertThat(spend(APP, SESSION, PRIVATE_OBJECT, TokenLimits.CONTEXT_LOGIN_MILLIS))
                .isInstanceOf(Decision.Accepted.class);
        assertThat(spend(APP, SESSION, PRIVATE_OBJECT, TokenLimits.CONTEXT_LOGIN_MILLIS + 1))
                .isEqualTo(NOT_LOGGED_IN);
    }

    @Test
    void endsWithTheSessionWithTheLoginAndWithTheKey() {
        life.withContextLogin(1);
        life.done(new TokenCommand.DestroyObject(life.next(APP), SESSION, PRIVATE_OBJECT, TokenBuilder.BY));
        assertThat(spend(1, INPUT)).isEqualTo(Decision.refused(Fault.KEY_HANDLE_INVALID));

        logIn();
        life.withContextLogin(1);
        life.done(new TokenCommand.LogOut(life.next(APP), SESSION));
        life.loggedIn(Role.USER);
        assertThat(spend(1, INPUT)).isEqualTo(NOT_LOGGED_IN);

        logIn();
        life.open(APP, true);
        life.withContextLogin(1);
        life.done(new TokenCommand.CloseSession(life.next(APP), SESSION));
        assertThat(spend(1, INPUT)).isEqualTo(NOT_LOGGED_IN);
        assertThat(life.state().application(APP).orElseThrow().contextLogins()).isEmpty();
    }

    @Test
    void keepsAFewOfASessionAndDropsThoseFirstThatWereUsed() {
        for (int use = 1; use <= TokenLimits.MAX_CONTEXT_LOGINS_PER_SESSION; use++) {
            life.withContextLogin(use);
        }
        life.done(use(3, INPUT));
        life.withContextLogin(20);
        assertThat(logins()).contains(1L, 2L, 20L).doesNotContain(3L);
        life.withContextLogin(21);
        assertThat(logins()).contains(2L, 20L, 21L).doesNotContain(1L).hasSize(8);
        life.withContextLogin(21);
        assertThat(logins()).contains(2L, 20L, 21L).hasSize(8);
    }

    @Test
    void countsWrongPinsAndLogsTheApplicationOutOnceThePinIsLocked() {
        for (int i = 0; i < TokenLimits.MAX_PIN_TRIES_OF_OWNER; i++) {
            Cause cause = life.next(APP);
            life.done(new TokenCommand.CountPinTry(
                    cause, new PinUse.ForUse(SESSION), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
            assertThat(life.done(new TokenCommand.FailPinTry(cause))).isEqualTo(new Result.Failed(Fault.PIN_INCORRECT));
        }
        assertThat(life.state().login(APP)).contains(Role.USER);
        TokenCommand next = new TokenCommand.CountPinTry(
                life.next(APP), new PinUse.ForUse(SESSION), TokenLimits.MAX_PIN_TRIES_OF_OWNER);
        long stamp = life.state().stamp();
        assertThat(life.done(next)).isEqualTo(new Result.Failed(Fault.PIN_LOCKED));
        assertThat(life.state().login(APP)).isEmpty();
        assertThat(life.state().stamp()).isGreaterThan(stamp);
        assertThat(KeyMachine.decide(life.state(), next, ObjectReader.NONE))
                .isEqualTo(new Decision.Repeated<>(new Result.Failed(Fault.PIN_LOCKED), false));
    }

    @Test
    void aRightPinSetsTheCounterBack() {
        Cause cause = life.next(APP);
        life.done(new TokenCommand.CountPinTry(cause, new PinUse.ForUse(SESSION), TokenLimits.MAX_PIN_TRIES_OF_OWNER));
        life.done(new TokenCommand.LogInForUse(cause, SESSION, PRIVATE_OBJECT, 1, 0));
        assertThat(life.state().identity().orElseThrow().userPin().orElseThrow().tries())
                .isZero();
    }

    private Set<Long> logins() {
        return life.state().application(APP).orElseThrow().contextLogins().keySet();
    }

    private static TokenCommand use(long use, Octets input) {
        return new TokenCommand.SpendLogin(APP, SESSION, PRIVATE_OBJECT, use, input, 0);
    }

    private Decision<TokenEvent> spend(long use, Octets input) {
        return KeyMachine.decide(life.state(), use(use, input), ObjectReader.NONE);
    }

    private Decision<TokenEvent> spend(ApplicationId application, SessionHandle session, ObjectHandle key, long at) {
        return KeyMachine.decide(
                life.state(), new TokenCommand.SpendLogin(application, session, key, 1, INPUT, at), ObjectReader.NONE);
    }
}
