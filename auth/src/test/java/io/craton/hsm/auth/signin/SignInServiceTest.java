package io.craton.hsm.auth.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Authenticator.Identification;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.auth.state.InMemoryOperatorState;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.auth.state.SignInLimits;
import io.craton.hsm.auth.totp.TotpCodes;
import io.craton.hsm.auth.totp.TotpEnrolment;
import io.craton.hsm.auth.totp.TotpSecrets;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.BreakGlassPassword;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two nodes share one state, so a sign-in that begins on one continues on the other. */
@Timeout(60)
final class SignInServiceTest {
    private static final RoleMapping MAPPING =
            RoleMapping.of(Map.of("viewers", Set.of(Role.VIEWER), "officers", Set.of(Role.SECURITY_OFFICER)));
    private static final OperatorId OLGA = new OperatorId("test", "olga");
    private static final SourceAddress HERE = new SourceAddress("192.0.2.1");

    private final TestClock clock = new TestClock();
    private final InMemoryOperatorState state = new InMemoryOperatorState();
    private final Directory directory = new Directory();
    private final SignInService first = service();
    private final SignInService second = service();

    /** Knows vera (a viewer), olga (an officer) and nora (of no listed group), whose passwords are their names. */
    private static final class Directory implements Authenticator<NameAndPassword> {
        private int asked;

        @Override
        public String provider() {
            return "test";
        }

        @Override
        public Identification identify(NameAndPassword shown) {
            asked++;
            String name = shown.name().strip().toLowerCase(Locale.ROOT);
            String group = Map.of("vera", "viewers", "olga", "officers", "nora", "staff")
                    .getOrDefault(name, "");
            return !group.isEmpty() && new String(shown.password()).equals(name)
                    ? new Identification.Identified(Identity.of(new OperatorId("test", name), Set.of(group)))
                    : Identification.refused(Reason.WRONG_CREDENTIALS, "wrong");
        }
    }

    /** Prepends the owner's name instead of encrypting, which is enough to test the owner check. */
    private static final class Sealed implements TotpSecrets {
        @Override
        public Octets seal(OperatorId owner, byte[] secret) {
            byte[] name = owner.toString().getBytes(StandardCharsets.UTF_8);
            byte[] sealed = Arrays.copyOf(name, name.length + secret.length);
            System.arraycopy(secret, 0, sealed, name.length, secret.length);
            return Octets.wrap(sealed);
        }

        @Override
        public byte[] open(OperatorId owner, Octets sealed) {
            byte[] name = owner.toString().getBytes(StandardCharsets.UTF_8);
            byte[] bytes = sealed.toByteArray();
            if (!Arrays.equals(name, 0, name.length, bytes, 0, name.length)) {
                throw new IllegalArgumentException("sealed for somebody else");
            }
            return Arrays.copyOfRange(bytes, name.length, bytes.length);
        }
    }

    private SignInService service() {
        return new SignInService(
                state,
                new SignInService.Settings("test", SecondFactorPolicy.DEFAULT, SessionTimeouts.DEFAULT),
                new Sealed(),
                clock,
                new SecureRandom());
    }

    @Test
    void aSessionOfOneNodeIsKnownOnTheOther() {
        SignIn.Accepted vera = (SignIn.Accepted) signIn(first, "vera", "vera");

        assertThat(second.operator(vera.token())).contains(vera.operator());
        assertThat(vera.operator().secondFactor()).isEqualTo(SecondFactorUse.NOT_REQUIRED);
        second.signOut(vera.token());
        assertThat(first.operator(vera.token())).isEmpty();
        first.signOut(vera.token());
        assertThat(first.operator(SessionToken.random(new SecureRandom()))).isEmpty();
    }

    @Test
    void keepsNoTokenInTheAgreedState() {
        SignIn.Accepted vera = (SignIn.Accepted) signIn(first, "vera", "vera");
        assertThat(state.current().sessions()).containsOnlyKeys(vera.token().hash());
        assertThat(state.current().sessions().firstKey().toHex())
                .isNotEqualTo(
                        Octets.copyOf(Base64.getUrlDecoder().decode(vera.token().text()))
                                .toHex());
    }

    @Test
    void locksANameOutBeforeTheDirectoryIsAskedOnEitherNode() {
        for (int i = 0; i < SignInLimits.MAX_NAME_FAILURES; i++) {
            assertRefused(signIn(i % 2 == 0 ? first : second, "vera", "wrong"), Reason.WRONG_CREDENTIALS);
            clock.advance(Duration.ofSeconds(5));
        }
        int asked = directory.asked;
        assertRefused(signIn(first, "vera", "vera"), Reason.LOCKED_OUT);
        assertRefused(signIn(second, "VERA ", "vera"), Reason.LOCKED_OUT);
        assertThat(directory.asked).isEqualTo(asked);
        clock.advance(Duration.ofMillis(SignInLimits.LOCK_MILLIS));
        assertThat(signIn(second, "vera", "vera")).isInstanceOf(SignIn.Accepted.class);
        assertThat(state.current().names()).isEmpty();
    }

    @Test
    void refusesACallerWithoutAListedGroup() {
        assertRefused(signIn(first, "nora", "nora"), Reason.NO_ROLE);
        assertThat(state.current().sessions()).isEmpty();
    }

    @Test
    void anOfficerEnrolsAtTheFirstSignInAndShowsACodeFromThenOn() {
        SignIn.EnrolmentNeeded needed = (SignIn.EnrolmentNeeded) signIn(first, "olga", "olga");
        assertThat(first.operator(needed.pending()))
                .as("a pending token opens nothing")
                .isEmpty();
        TotpEnrolment enrolment = second.enrol(needed.pending()).orElseThrow();
        clock.advance(Duration.ofSeconds(5));
        assertRefused(first.finish(needed.pending(), "000000".toCharArray(), HERE), Reason.WRONG_CODE);
        clock.advance(Duration.ofSeconds(5));
        SignIn.Accepted olga =
                (SignIn.Accepted) first.finish(needed.pending(), TotpCodes.of(enrolment, clock.instant()), HERE);
        assertThat(second.operator(olga.token()).orElseThrow().secondFactor()).isEqualTo(SecondFactorUse.SHOWN);

        SignIn.SecondFactorNeeded again = (SignIn.SecondFactorNeeded) signIn(second, "olga", "olga");
        assertThat(first.enrol(again.pending())).isEmpty();
        clock.advance(Duration.ofMillis(200));
        assertRefused(first.finish(again.pending(), TotpCodes.of(enrolment, clock.instant()), HERE), Reason.WRONG_CODE);
        clock.advance(Duration.ofSeconds(30));
        char[] code = TotpCodes.of(enrolment, clock.instant());
        SignIn.Accepted next = (SignIn.Accepted) first.finish(again.pending(), code, HERE);
        assertThat(next.token().text()).isNotEqualTo(again.pending().text());
        assertRefused(first.finish(again.pending(), code, HERE), Reason.NOT_PENDING);
    }

    @Test
    void guessingCodesLocksTheNameOut() {
        SignIn.EnrolmentNeeded needed = (SignIn.EnrolmentNeeded) signIn(first, "olga", "olga");
        assertThat(first.enrol(needed.pending())).isPresent();
        for (int i = 0; i < SignInLimits.MAX_NAME_FAILURES - 1; i++) {
            clock.advance(Duration.ofSeconds(5));
            assertRefused(first.finish(needed.pending(), "12345".toCharArray(), HERE), Reason.WRONG_CODE);
        }
        clock.advance(Duration.ofSeconds(5));
        assertRefused(second.finish(needed.pending(), "12345".toCharArray(), HERE), Reason.LOCKED_OUT);
    }

    @Test
    void eachUseOfTheBreakGlassAccountRaisesTheAlarmEvent() {
        String password = rotateBreakGlass();
        assertThat(password).matches("([A-Z2-7]{4}-){7}[A-Z2-7]{4}");
        BreakGlassAuthenticator local = new BreakGlassAuthenticator(state);

        String typed = password.toLowerCase(Locale.ROOT).replace("-", "");
        SignIn signedIn = breakGlass(local, "break-glass", typed);
        assertThat(signedIn).isInstanceOfSatisfying(SignIn.Accepted.class, it -> {
            assertThat(it.operator().id()).isEqualTo(BreakGlass.ID);
            assertThat(it.operator().roles()).isEqualTo(BreakGlass.ROLES);
            assertThat(it.operator().secondFactor()).isEqualTo(SecondFactorUse.EXEMPT);
        });
        assertThat(state.events()).anyMatch(SignInEvent.BreakGlassUsed.class::isInstance);
        assertRefused(breakGlass(local, "break-glass", typed.substring(1)), Reason.WRONG_CREDENTIALS);
        assertRefused(breakGlass(local, "break-glass", ""), Reason.MALFORMED);
        assertRefused(breakGlass(local, "admin", typed), Reason.UNKNOWN_NAME);
    }

    @Test
    void strangersCannotCrowdOutTheBreakGlassPassword() throws Exception {
        String password = rotateBreakGlass();
        BreakGlassAuthenticator local = new BreakGlassAuthenticator(state);
        List<Callable<Identification>> attempts = new ArrayList<>(Collections.nCopies(
                32, () -> local.identify(new NameAndPassword("break-glass", "wrong".toCharArray()))));
        attempts.add(() -> local.identify(new NameAndPassword("break-glass", password.toCharArray())));

        try (ExecutorService threads = Executors.newFixedThreadPool(attempts.size())) {
            assertThat(threads.invokeAll(attempts).getLast().get()).isInstanceOf(Identification.Identified.class);
        }
    }

    @Test
    void rotatingOrDisablingTheBreakGlassPasswordEndsItsAccess() {
        BreakGlassAuthenticator local = new BreakGlassAuthenticator(state);
        OperatorAdministration register = new OperatorAdministration(state, clock);
        String old = rotateBreakGlass();
        assertThat(breakGlass(local, "break-glass", old)).isInstanceOf(SignIn.Accepted.class);

        String current = rotateBreakGlass();
        assertThat(state.current().sessions()).isEmpty();
        assertRefused(breakGlass(local, "break-glass", old), Reason.WRONG_CREDENTIALS);
        assertThat(breakGlass(local, "break-glass", current)).isInstanceOf(SignIn.Accepted.class);

        assertThat(register.disableBreakGlass()).isTrue();
        assertThat(register.disableBreakGlass()).isFalse();
        assertThat(state.current().sessions()).isEmpty();
        assertRefused(breakGlass(local, "break-glass", current), Reason.UNKNOWN_NAME);
    }

    @Test
    void aConfiguredVerifierCreatesTheBreakGlassAccountButNeverEnablesItAgain() {
        OperatorAdministration register = new OperatorAdministration(state, clock);
        try (BreakGlassPassword password = new BreakGlassPassword(new SecureRandom())) {
            var verifier =
                    BreakGlassPassword.parseVerifier(password.verifierText()).orElseThrow();

            assertThat(register.createBreakGlass(verifier)).isTrue();
            assertThat(breakGlass(new BreakGlassAuthenticator(state), "break-glass", password.reveal()))
                    .isInstanceOf(SignIn.Accepted.class);
            register.disableBreakGlass();
            assertThat(register.createBreakGlass(verifier)).isFalse();
        }
    }

    @Test
    void aBreakGlassSignInThatARotationOvertakesOpensNoSession() {
        BreakGlassAuthenticator local = new BreakGlassAuthenticator(state);
        Authenticator<NameAndPassword> overtaken = new Authenticator<>() {
            @Override
            public String provider() {
                return local.provider();
            }

            @Override
            public Identification identify(NameAndPassword shown) {
                Identification result = local.identify(shown);
                rotateBreakGlass();
                return result;
            }
        };

        assertRefused(breakGlass(overtaken, "break-glass", rotateBreakGlass()), Reason.WRONG_CREDENTIALS);
    }

    private String rotateBreakGlass() {
        try (BreakGlassPassword password = new BreakGlassPassword(new SecureRandom())) {
            new OperatorAdministration(state, clock).rotateBreakGlass(password.verifier());
            return password.reveal();
        }
    }

    @Test
    void countsTheWholeNetworkOfAnIpv6Source() throws Exception {
        SourceAddress one = SourceAddress.of(InetAddress.getByName("2001:db8:1:2:3:4:5:6"));
        assertThat(one).isEqualTo(SourceAddress.of(InetAddress.getByName("2001:db8:1:2::1")));
        assertThat(one).isNotEqualTo(SourceAddress.of(InetAddress.getByName("2001:db8:1:3::1")));
        assertThat(SourceAddress.of(InetAddress.getByName("192.0.2.7")).text()).isEqualTo("192.0.2.7");
        assertThat(SourceAddress.ofLiteral("[2001:db8:1:2::9%1]")).isEqualTo(one);
        assertThat(SourceAddress.ofLiteral("192.0.2.7").text()).isEqualTo("192.0.2.7");
    }

    @Test
    void aProviderMayOverrideTheCodePolicyExceptForEnrolledOperators() {
        assertThat(signIn(first, "olga", SecondFactorPolicy.NONE)).isInstanceOf(SignIn.Accepted.class);
        SignIn.EnrolmentNeeded needed = (SignIn.EnrolmentNeeded) signIn(first, "olga", "olga");
        TotpEnrolment enrolment = first.enrol(needed.pending()).orElseThrow();
        assertThat(first.hasSecondFactor(OLGA)).isFalse();
        assertThat(first.finish(needed.pending(), TotpCodes.of(enrolment, clock.instant()), HERE))
                .isInstanceOf(SignIn.Accepted.class);
        assertThat(second.hasSecondFactor(OLGA)).isTrue();
        assertThat(signIn(second, "olga", SecondFactorPolicy.NONE)).isInstanceOf(SignIn.SecondFactorNeeded.class);
    }

    @Test
    void readingASessionDoesNotExtendItAndASweepRemovesIt() {
        SignIn.Accepted vera = (SignIn.Accepted) signIn(first, "vera", "vera");
        clock.advance(Duration.ofMillis(SessionTimeouts.DEFAULT.idleMillis() - 1));
        assertThat(second.peek(vera.token())).contains(vera.operator());
        first.sweep();
        assertThat(state.current().sessions()).hasSize(1);
        clock.advance(Duration.ofMillis(1));
        assertThat(second.peek(vera.token())).isEmpty();
        first.sweep();
        assertThat(state.current().sessions()).isEmpty();
    }

    private SignIn signIn(SignInService service, String name, String password) {
        try (NameAndPassword shown = new NameAndPassword(name, password.toCharArray())) {
            return service.signIn(directory, MAPPING, shown, HERE);
        }
    }

    private SignIn signIn(SignInService service, String name, SecondFactorPolicy policy) {
        try (NameAndPassword shown = new NameAndPassword(name, name.toCharArray())) {
            return service.signIn(directory, MAPPING, policy, shown, HERE);
        }
    }

    private SignIn breakGlass(Authenticator<NameAndPassword> local, String name, String password) {
        try (NameAndPassword shown = new NameAndPassword(name, password.toCharArray())) {
            return first.signIn(local, BreakGlassAuthenticator.MAPPING, shown, HERE);
        }
    }

    private static void assertRefused(SignIn signIn, Reason reason) {
        assertThat(signIn)
                .isInstanceOfSatisfying(
                        SignIn.Refused.class,
                        refused -> assertThat(refused.refusal().reason())
                                .as(refused.refusal().detail())
                                .isEqualTo(reason));
    }
}
