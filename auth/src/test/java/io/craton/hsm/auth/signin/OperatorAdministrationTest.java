package io.craton.hsm.auth.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.signin.OperatorAdministration.Entry;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.auth.state.InMemoryOperatorState;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInCommand;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.auth.state.SignInLimits;
import io.craton.hsm.core.Octets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OperatorAdministrationTest {
    private static final OperatorId ANNE = new OperatorId("ldap", "Anne");
    private static final OperatorId BERT = new OperatorId("ldap", "bert");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final TestClock clock = new TestClock();
    private final InMemoryOperatorState state = new InMemoryOperatorState();
    private final OperatorAdministration register = new OperatorAdministration(state, clock);

    @Test
    void listsSignInsWithoutRevealingTokens() {
        Octets token = signIn(ANNE);

        Entry anne = register.list(Optional.empty(), 10, Set.of()).getFirst();
        assertThat(anne.id()).isEqualTo(ANNE);
        assertThat(anne.sessions()).hasSize(1);
        assertThat(anne.sessions().getFirst().session().source()).isEqualTo("192.0.2.7");
        assertThat(anne.sessions().getFirst().id()).hasSize(12).isSubstringOf(token.toHex());
    }

    @Test
    void doesNotListASessionThatIsOver() {
        signIn(ANNE);
        clock.advance(Duration.ofMillis(SessionTimeouts.DEFAULT.idleMillis()));
        assertThat(register.list(Optional.empty(), 10, Set.of())).isEmpty();
    }

    @Test
    void continuesAfterAnOperatorAndEndsWithTheLast() {
        for (OperatorId id : List.of(BERT, ANNE, new OperatorId("certificate", "zoe"))) {
            signIn(id);
        }
        List<Entry> first = register.list(Optional.empty(), 2, Set.of());
        assertThat(first).extracting(entry -> entry.id().name()).containsExactly("zoe", "Anne");
        assertThat(register.list(Optional.of(first.getLast().id()), 2, Set.of()))
                .extracting(Entry::id)
                .containsExactly(BERT);
        assertThat(register.list(Optional.of(BERT), 2, Set.of())).isEmpty();
    }

    @Test
    void showsALockNextToTheOperatorForAnySpelling() {
        signIn(ANNE);
        failures(new OperatorId("ldap", "ANNE"), SignInLimits.MAX_NAME_FAILURES - 1);
        Entry almost = register.list(Optional.empty(), 10, Set.of()).getFirst();
        assertThat(almost.failures()).isEqualTo(SignInLimits.MAX_NAME_FAILURES - 1);
        assertThat(almost.lockedUntilMillis()).isEmpty();

        failures(new OperatorId("ldap", "aNNe"), 1);
        List<Entry> locked = register.list(Optional.empty(), 10, Set.of());
        assertThat(locked).hasSize(1);
        assertThat(locked.getFirst().lockedUntilMillis()).hasValue(clock.millis() + SignInLimits.LOCK_MILLIS);
    }

    @Test
    void listsAndUnlocksALockedNameWithoutAnAccount() {
        OperatorId guessed = new OperatorId("ldap", "root");
        failures(guessed, SignInLimits.MAX_NAME_FAILURES);
        assertThat(register.list(Optional.empty(), 10, Set.of()))
                .extracting(Entry::id)
                .containsExactly(guessed);

        assertThat(register.unlock(new OperatorId("ldap", "Root"))).isTrue();
        assertThat(register.list(Optional.empty(), 10, Set.of())).isEmpty();
        assertThat(register.unlock(guessed)).isFalse();
    }

    @Test
    void showsNoLockThatIsOverNorOneOfTheBreakGlassAccount() {
        failures(ANNE, SignInLimits.MAX_NAME_FAILURES);
        failures(BreakGlass.ID, SignInLimits.MAX_NAME_FAILURES);
        assertThat(register.list(Optional.empty(), 10, Set.of()))
                .extracting(Entry::id)
                .containsExactly(ANNE.folded());
        clock.advance(Duration.ofMillis(SignInLimits.LOCK_MILLIS));
        assertThat(register.list(Optional.empty(), 10, Set.of())).isEmpty();
    }

    @Test
    void resetsASecondFactorAndEndsTheSessions() {
        enrol(ANNE);
        Entry enrolled = register.list(Optional.empty(), 10, Set.of()).getFirst();
        assertThat(enrolled.secondFactor()).isTrue();
        assertThat(enrolled.sessions()).hasSize(1);

        assertThat(register.resetSecondFactor(ANNE)).isTrue();
        assertThat(register.list(Optional.empty(), 10, Set.of())).isEmpty();
        assertThat(register.resetSecondFactor(ANNE)).isFalse();
    }

    @Test
    void endsEverySessionOfOneOperatorAndOfNobodyElse() {
        signIn(ANNE);
        signIn(ANNE);
        signIn(BERT);
        assertThat(register.endSessions(ANNE)).isTrue();
        assertThat(register.list(Optional.empty(), 10, Set.of()))
                .extracting(Entry::id)
                .containsExactly(BERT);
        assertThat(state.events().getLast())
                .isInstanceOfSatisfying(
                        SignInEvent.SessionsEnded.class,
                        ended -> assertThat(ended.end()).isEqualTo(SignInEvent.End.OFFICER));
        assertThat(register.endSessions(ANNE)).isFalse();
    }

    private Octets signIn(OperatorId id) {
        Octets token = token();
        accepted(new SignInCommand.OpenSession(
                clock.millis(),
                token,
                new Operator(id, Set.of(Role.VIEWER), SecondFactorUse.NOT_REQUIRED),
                "192.0.2.7",
                Optional.empty(),
                SessionTimeouts.DEFAULT));
        return token;
    }

    private void enrol(OperatorId id) {
        Octets pending = token();
        accepted(new SignInCommand.StartSignIn(
                clock.millis(), pending, id, Set.of(Role.SECURITY_OFFICER), "192.0.2.7", Optional.empty()));
        accepted(new SignInCommand.PrepareEnrolment(clock.millis(), pending, Octets.wrap(new byte[] {1})));
        accepted(new SignInCommand.FinishSignIn(clock.millis(), pending, 1, token(), SessionTimeouts.DEFAULT));
    }

    private void failures(OperatorId name, int count) {
        for (int i = 0; i < count; i++) {
            clock.advance(Duration.ofMillis(SignInLimits.MAX_BACK_OFF_MILLIS));
            accepted(new SignInCommand.CountAttempt(clock.millis(), Optional.of(name), "192.0.2." + i));
        }
    }

    private void accepted(SignInCommand command) {
        assertThat(state.submit(command)).isInstanceOf(CommandResult.Accepted.class);
    }

    private static Octets token() {
        try (SessionToken token = SessionToken.random(RANDOM)) {
            return token.hash();
        }
    }
}
