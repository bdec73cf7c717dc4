package io.craton.hsm.ops.operators;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.MemoryDirectory;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.auth.signin.DirectorySessions;
import io.craton.hsm.auth.signin.SignInService.Settings;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.auth.signin.TestClock;
import io.craton.hsm.auth.state.InMemoryOperatorState;
import io.craton.hsm.auth.state.SignInLimits;
import io.craton.hsm.auth.totp.TotpCodes;
import io.craton.hsm.auth.totp.TotpEnrolment;
import io.craton.hsm.core.Octets;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.operators.OperatorSignInService.PasswordProvider;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** Operators of a directory enrol by themselves, and their sessions follow the directory. */
class CompanySignInTest {
    private static final SourceAddress HERE = new SourceAddress("192.0.2.1");
    private static final ProviderDefinition CORP =
            new ProviderDefinition("corp", ProviderDefinition.Kind.LDAP, TreePMap.empty(), "", Octets.EMPTY, 1);

    private final TestClock clock = new TestClock();
    private final InMemoryOperatorState state = new InMemoryOperatorState();
    private final MemoryTrail trail = new MemoryTrail();
    private final MemoryDirectory directory =
            new MemoryDirectory(Map.of("anne", Set.of("staff", "audit"), "bert", Set.of("staff")));
    private OperatorSettings settings = OperatorSettings.BLANK
            .with(CORP)
            .withRoles(new Assignee("corp", Assignee.Kind.GROUP, "staff"), Set.of(Role.VIEWER))
            .withRoles(new Assignee("corp", Assignee.Kind.GROUP, "audit"), Set.of(Role.AUDITOR))
            .next();
    private final OperatorSignInService service = new OperatorSignInService(
            state, ClusterKey.of(new byte[ClusterKey.BYTES]), this::providers, clock, trail.operators());
    private final DirectoryWatch watch = new DirectoryWatch(state, this::providers, clock, trail.operators());

    @AfterEach
    void close() {
        service.close();
    }

    private SignInProviders providers() {
        AccessRules rules = new AccessRules(settings);
        return new SignInProviders(
                new Settings("test", rules),
                List.of(new PasswordProvider(directory, rules.mapping("corp"))),
                List.of(),
                Optional.empty());
    }

    @Test
    void anOperatorEnrolsWithoutAnOfficerAndOnlyThatSignInIsAuditedAsAnEnrolment() {
        SessionToken pending = ((SignIn.EnrolmentNeeded) begin("anne")).pending();
        TotpEnrolment app = service.enrol(pending).orElseThrow();
        assertThat(service.finish(pending, TotpCodes.of(app, clock.instant()), HERE))
                .isInstanceOf(SignIn.Accepted.class);
        clock.advance(Duration.ofMinutes(1));
        SessionToken second = ((SignIn.SecondFactorNeeded) begin("anne")).pending();

        assertThat(service.enrol(second))
                .as("a stolen password replaces no second factor")
                .isEmpty();
        assertThat(service.finish(second, TotpCodes.of(app, clock.instant()), HERE))
                .isInstanceOf(SignIn.Accepted.class);
        assertThat(records()).extracting(it -> it.contains("second_factor")).containsExactly(true, false);
    }

    @Test
    void anEnrolmentThatCannotBeAuditedIsUndone() {
        SessionToken pending = ((SignIn.EnrolmentNeeded) begin("anne")).pending();
        TotpEnrolment app = service.enrol(pending).orElseThrow();
        trail.fails = true;

        assertThat(service.finish(pending, TotpCodes.of(app, clock.instant()), HERE))
                .isInstanceOf(SignIn.Refused.class);
        assertThat(service.hasSecondFactor(new OperatorId("corp", "anne"))).isFalse();
    }

    @Test
    void aSessionLosesAndGainsTheRolesOfGroups() {
        SessionToken anne = signIn("anne");

        directory.groupsByName.put("anne", Set.of("staff"));
        pass(DirectorySessions.CONFIRM_AFTER);
        assertThat(service.operator(anne).map(Operator::roles)).contains(Set.of(Role.VIEWER));

        directory.groupsByName.put("anne", Set.of("audit"));
        pass(DirectorySessions.CONFIRM_AFTER);
        assertThat(service.operator(anne).map(Operator::roles)).contains(Set.of(Role.AUDITOR));
    }

    @Test
    void joiningAGroupGivesNoRoleThatNeedsACodeToASessionWithoutOne() {
        SessionToken bert = signIn("bert");

        directory.groupsByName.put("bert", Set.of("staff", "audit"));
        pass(DirectorySessions.CONFIRM_AFTER);

        assertThat(service.operator(bert)).isEmpty();
    }

    @Test
    void theSessionsOfADeletedUserOrOneWithoutARoleEndForGood() {
        SessionToken anne = signIn("anne");
        SessionToken bert = signIn("bert");

        directory.groupsByName.remove("anne");
        directory.groupsByName.put("bert", Set.of("former"));
        pass(DirectorySessions.CONFIRM_AFTER);

        assertThat(List.of(anne, bert)).allMatch(it -> service.operator(it).isEmpty());
        assertThat(state.current().sessions()).isEmpty();
        assertThat(records())
                .anyMatch(it -> it.matches(".*EndSessions.*corp:anne.*UNKNOWN_NAME.*"))
                .anyMatch(it -> it.matches(".*EndSessions.*corp:bert.*NO_ROLE.*"));
    }

    @Test
    void aSessionDoesNotPassToAnEntryWithAnotherSpellingOfTheName() {
        SessionToken bert = signIn("bert");

        directory.groupsByName.put("BERT", Set.copyOf(directory.groupsByName.remove("bert")));
        pass(DirectorySessions.CONFIRM_AFTER);

        assertThat(service.operator(bert)).isEmpty();
    }

    @Test
    void asksOnceForAllSessionsOfAnOperatorAndNotBeforeTheAnswerIsOld() {
        signIn("bert");
        signIn("bert");

        pass(DirectorySessions.CONFIRM_AFTER.minusMillis(1));
        assertThat(directory.lookUps).isZero();
        pass(Duration.ofMillis(1));
        pass(DirectoryWatch.EVERY);
        assertThat(directory.lookUps).isOne();
    }

    @Test
    void aSessionOutlastsAShortOutageOfTheDirectoryButNotALongOne() {
        Duration half = Duration.ofMillis(SignInLimits.MAX_UNCONFIRMED_MILLIS / 2);
        SessionToken bert = signIn("bert");
        directory.isDown = true;
        pass(half);
        directory.isDown = false;
        pass(Duration.ZERO);
        directory.isDown = true;
        for (Duration step : List.of(Duration.ZERO, half, half.minusMillis(1))) {
            pass(step);
            assertThat(service.operator(bert)).isPresent();
        }

        pass(Duration.ofMillis(1));
        assertThat(service.operator(bert)).isEmpty();
        directory.isDown = false;
        pass(Duration.ZERO);
        assertThat(service.operator(bert)).isEmpty();
    }

    @Test
    void givesUpARoundWhileTheDirectoryIsDown() {
        for (String name : List.of("a", "b", "c", "d")) {
            directory.groupsByName.put(name, Set.of("staff"));
            signIn(name);
        }
        directory.isDown = true;

        pass(DirectorySessions.CONFIRM_AFTER);

        assertThat(directory.lookUps).isEqualTo(3);
    }

    @Test
    void anAnswerRevivesNoSessionFromBeforeAChangeOfTheProvider() {
        SessionToken before = signIn("bert");
        settings = settings.with(CORP.at(2)).next();
        SessionToken after = signIn("bert");

        pass(DirectorySessions.CONFIRM_AFTER);

        assertThat(service.operator(before)).isEmpty();
        assertThat(service.operator(after)).isPresent();
    }

    private void pass(Duration time) {
        clock.advance(time);
        watch.run();
    }

    private SignIn begin(String name) {
        try (NameAndPassword shown = new NameAndPassword(name, "any".toCharArray())) {
            return service.signIn("corp", shown, HERE);
        }
    }

    private SessionToken signIn(String name) {
        SignIn result = begin(name);
        if (result instanceof SignIn.EnrolmentNeeded(SessionToken pending)) {
            result = service.finish(pending, TotpCodes.of(service.enrol(pending).orElseThrow(), clock.instant()), HERE);
        }
        return ((SignIn.Accepted) result).token();
    }

    private List<String> records() {
        return trail.entries.stream().map(Object::toString).toList();
    }
}
