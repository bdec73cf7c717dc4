package io.craton.hsm.ops.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.signin.SignInService.Settings;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.auth.state.InMemoryOperatorState;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInCommand;
import io.craton.hsm.auth.totp.TotpCodes;
import io.craton.hsm.auth.totp.TotpEnrolment;
import io.craton.hsm.ops.http.CallerGate;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.operators.TestSignInServices;
import java.net.InetAddress;
import java.security.Principal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.Subject;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** JMX sign-in against a directory with two users: anne (a viewer) and olga (an operator, who needs a code). */
class JmxAuthenticatorTest {
    /** Everybody's password is their name. */
    private static final class Directory implements Authenticator<NameAndPassword> {
        @Override
        public String provider() {
            return "corp";
        }

        @Override
        public Identification identify(NameAndPassword credentials) {
            return credentials.name().contentEquals(new String(credentials.password()))
                    ? new Identification.Identified(
                            Identity.of(new OperatorId("corp", credentials.name()), Set.of(credentials.name())))
                    : Identification.refused(SignInRefusal.Reason.WRONG_CREDENTIALS, "wrong");
        }
    }

    private static final SourceAddress SOURCE = SourceAddress.of(InetAddress.getLoopbackAddress());

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final Clock clock = new Clock() {
        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    };
    private final InMemoryOperatorState state = new InMemoryOperatorState();
    private final OperatorSignInService signIns = TestSignInServices.of(
            state,
            new Settings("test", SecondFactorPolicy.DEFAULT, SessionTimeouts.DEFAULT),
            new OperatorSignInService.PasswordProvider(
                    new Directory(),
                    RoleMapping.of(Map.of("anne", Set.of(Role.VIEWER), "olga", Set.of(Role.OPERATOR)))),
            clock);
    private final JmxAuthenticator authenticator = authenticator(true);

    private JmxAuthenticator authenticator(boolean passwords) {
        return new JmxAuthenticator(
                (_, _) -> CallerGate.Decision.Anonymous.ANONYMOUS, () -> Optional.of(signIns), passwords);
    }

    @BeforeEach
    void come() {
        Peer.serve(new Peer(List.of(), InetAddress.getLoopbackAddress(), () -> {}));
    }

    @AfterEach
    void leave() {
        Peer.leave();
        signIns.close();
    }

    private static OperatorId caller(JmxAuthenticator authenticator, Subject subject) {
        return Subject.callAs(subject, () -> authenticator.caller().id());
    }

    private void assertRefused(String words, @Nullable Object credentials) {
        assertThatThrownBy(() -> authenticator.authenticate(credentials))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining(words);
        assertThat(authenticator.signedIn()).isZero();
    }

    /** Enrols olga and returns her secret. */
    private TotpEnrolment enrol() {
        SignIn first = signIns.signIn("corp", new NameAndPassword("olga", "olga".toCharArray()), SOURCE);
        assertThat(first).isInstanceOf(SignIn.EnrolmentNeeded.class);
        SessionToken pending = ((SignIn.EnrolmentNeeded) first).pending();
        TotpEnrolment secret = signIns.enrol(pending).orElseThrow();
        assertThat(signIns.finish(pending, code(secret).toCharArray(), SOURCE)).isInstanceOf(SignIn.Accepted.class);
        now = now.plusSeconds(30);
        return secret;
    }

    private String code(TotpEnrolment secret) {
        return new String(TotpCodes.of(secret, now));
    }

    @Test
    void aNameAndAPasswordSignInAndOutAgain() {
        String[] credentials = {"corp/anne", "anne"};

        Subject subject = authenticator.authenticate(credentials);

        assertThat(credentials).containsOnlyNulls();
        assertThat(caller(authenticator, subject)).isEqualTo(new OperatorId("corp", "anne"));
        assertThat(authenticator.signedIn()).isEqualTo(1);
        String principals = String.join(
                ";", subject.getPrincipals().stream().map(Principal::getName).toList());
        authenticator.connectionClosed("rmi://127.0.0.1 " + principals + " 3");
        assertThat(authenticator.signedIn()).isZero();
        assertThat(state.current().sessions()).isEmpty();
        assertThatThrownBy(() -> caller(authenticator, subject)).hasRootCauseInstanceOf(SecurityException.class);
    }

    @Test
    void aSignInThatAnOfficerEndedIsOver() {
        Subject subject = authenticator.authenticate(new String[] {"corp/anne", "anne"});
        state.submit(new SignInCommand.EndSessionsOf(new OperatorId("corp", "anne")));

        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThatThrownBy(() -> caller(authenticator, subject))
                        .hasRootCauseInstanceOf(SecurityException.class));
    }

    @Test
    void aRequiredSecondFactorCannotBeBypassed() {
        TotpEnrolment secret = enrol();

        now = now.plusSeconds(60);
        assertRefused("a one-time code is needed", new String[] {"corp/olga", "olga"});
        now = now.plusSeconds(60);
        assertRefused("Sign-in failed", new String[] {
            "corp/olga", "olga", "000000".equals(code(secret)) ? "1" : "000000"
        });
        now = now.plusSeconds(3_600);
        Subject subject = authenticator.authenticate(new String[] {"corp/olga", "olga", code(secret)});

        assertThat(caller(authenticator, subject)).isEqualTo(new OperatorId("corp", "olga"));
        assertRefusedAfter(code(secret));
    }

    private void assertRefusedAfter(String used) {
        assertThatThrownBy(() -> authenticator.authenticate(new String[] {"corp/olga", "olga", used}))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining("Sign-in failed");
    }

    @Test
    void refusesAnOperatorWithoutARequiredSecondFactor() {
        now = now.plusSeconds(60);
        assertRefused("enrolled first", new String[] {"corp/olga", "olga", "123456"});
    }

    @Test
    void whatIsWrongOrMalformedIsRefused() {
        assertRefused("Sign-in failed", new String[] {"corp/anne", "olga"});
        assertRefused("Sign-in failed", new String[] {"elsewhere/anne", "anne"});
        assertRefused("PROVIDER/NAME", new String[] {"anne", "anne"});
        assertRefused("PROVIDER/NAME", new String[] {"corp/anne", null});
        assertRefused("PROVIDER/NAME", new String[] {"corp/anne"});
        assertRefused("PROVIDER/NAME", new String[] {"corp/anne", "anne", "1", "2"});
        assertRefused("PROVIDER/NAME", "corp/anne");
        assertRefused("not signed in", null);
        assertThat(signIns.counts())
                .filteredOn(count -> count.provider().equals("corp"))
                .singleElement()
                .satisfies(count -> assertThat(count.failures()).isEqualTo(1));
    }

    @Test
    void passwordsAreRefusedIfTheyAreSwitchedOff() {
        assertThatThrownBy(() -> authenticator(false).authenticate(new String[] {"corp/anne", "anne"}))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining("password sign-in is disabled");
    }
}
