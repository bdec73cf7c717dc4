package io.craton.hsm.core.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.codec.TokenStateCodec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.ObjectReader;
import io.craton.hsm.core.limit.LimitEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionNumberingTest {
    private final Random random = new Random(1);
    private final TokenState backup = TokenBuilder.ready().state();
    private TokenState state = backup;
    private int requests = 100;

    @Test
    void countsOnWithoutARestore() {
        assertThat(open(0)).isEqualTo(backup.sessionCounter() + 1);
    }

    @Test
    void twoRestoresOfOneBackupGiveDifferentHandlesAndThenCountOn() {
        long first = open(1);
        assertThat(open(1)).isEqualTo(first + 1);
        state = backup;

        assertThat(open(1)).isGreaterThan(SessionNumbering.FIRST_START).isNotEqualTo(first);
        assertThat(first).isGreaterThan(SessionNumbering.FIRST_START);
    }

    @Test
    void renumbersAlsoIfAnotherChangeHasNoticedTheRestore() {
        apply(1, Decision.accepted(new TokenEvent.LimitsChanged(new LimitEvent.EpochBegan(1)), Result.NOTHING));

        assertThat(open(1)).isGreaterThan(SessionNumbering.FIRST_START);
    }

    @Test
    void renumbersATokenThatIsRestoredIntoASlot() {
        RestoreStep finish = new RestoreStep.Finish(backup.identity().orElseThrow());
        apply(0, Decision.accepted(new TokenEvent.Restoring(cause().request(), finish), Result.NOTHING));

        assertThat(open(0)).isGreaterThan(SessionNumbering.FIRST_START);
    }

    /** The counter can move down, while a recovery leaves sessions open. */
    @Test
    void neverRunsOutOfNumbersHoweverOftenItIsRestored() {
        for (int epoch = 1; epoch <= 100; epoch++) {
            assertThat(open(epoch)).isBetween(SessionNumbering.FIRST_START, SessionNumbering.LAST_START);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, (1L << 28) - 1, 1L << 28, SessionNumbering.FIRST_START, SessionNumbering.LAST_START})
    void aSessionWithAnyNumberCanCreateAllItsObjects(long counter) {
        SessionHandle session = SessionHandle.of(TokenBuilder.SLOT, counter);
        for (long number : new long[] {1, 1 << 24, ObjectHandle.LAST_SESSION_OBJECT}) {
            ObjectHandle object = ObjectHandle.ofSession(session, number);

            assertThat(object.isWellFormed()).isTrue();
            for (long other : new long[] {counter, counter + 1_000_000, Math.max(1, counter - 1_000_000)}) {
                assertThat(object.owner(SessionHandle.of(TokenBuilder.SLOT, other)))
                        .isEqualTo(session);
            }
        }
    }

    private Cause cause() {
        requests++;
        return TokenBuilder.cause(TokenBuilder.APP, requests);
    }

    private long open(long epoch) {
        TokenCommand command = new TokenCommand.OpenSession(cause(), true, "n1");
        Decision<TokenEvent> decision = new SessionNumbering(epoch, random::nextLong)
                .open(state, it -> KeyMachine.decide(it, command, ObjectReader.NONE));
        long counter = ((Result.Session) apply(epoch, decision)).handle().counter();
        assertThat(state.sessionCounter()).isEqualTo(counter);
        return counter;
    }

    /** Every change is followed by a restart from a snapshot. */
    private Result apply(long epoch, Decision<TokenEvent> decision) {
        var accepted =
                (Decision.Accepted<TokenEvent>) new SessionNumbering(epoch, random::nextLong).completed(decision);
        accepted.events().forEach(event -> state = TokenMachine.evolve(state, event));
        state = TokenStateCodec.decode(TokenStateCodec.encode(state));
        return accepted.result();
    }
}
