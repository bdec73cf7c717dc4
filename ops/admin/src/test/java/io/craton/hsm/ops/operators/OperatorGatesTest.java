package io.craton.hsm.ops.operators;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.TestPki;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.auth.state.InMemoryOperatorState;
import io.craton.hsm.auth.totp.TotpCodes;
import io.craton.hsm.auth.totp.TotpEnrolment;
import io.craton.hsm.ops.http.CallerGate.Decision;
import io.craton.hsm.ops.http.CertificateGate;
import io.craton.hsm.ops.http.SessionGate;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which operators can authenticate with a certificate or a session, and which combinations are accepted. */
class OperatorGatesTest {
    private static final SourceAddress HERE = new SourceAddress("192.0.2.1");
    private static List<X509Certificate> olga;
    private static List<X509Certificate> vera;

    private final InMemoryOperatorState state = new InMemoryOperatorState();

    @BeforeAll
    static void issue(@TempDir Path directory) throws Exception {
        TestPki pki = new TestPki(directory, "operators");
        olga = List.of(pki.issue("/CN=olga", "client"));
        vera = List.of(pki.issue("/CN=vera", "client"));
    }

    private OperatorSignInService service(CertificateProvider certificates) {
        return TestSignInService.of(state, certificates);
    }

    private static SessionGate gate(CertificateProvider certificates, Optional<OperatorSignInService> service) {
        return new SessionGate(() -> service, new CertificateGate(certificates, () -> service));
    }

    @Test
    void aCertificateSessionIsBoundToItsCertificate() {
        CertificateProvider exempt = TestSignInService.certificates(SecondFactorPolicy.NONE);
        try (OperatorSignInService service = service(exempt)) {
            SessionGate gate = gate(exempt, Optional.of(service));
            assertThat(gate.identify(olga, Optional.empty())).isInstanceOf(Decision.Known.class);
            SignIn.Accepted signedIn = (SignIn.Accepted) service.signIn(new ClientCertificate(olga), HERE);
            SessionToken token = signedIn.token();

            assertThat(gate.use(olga, token)).isEqualTo(new Decision.Known(signedIn.operator()));
            assertThat(gate.identify(olga, Optional.of("Bearer " + token.text())))
                    .isEqualTo(new Decision.Known(signedIn.operator()));
            assertRefused(gate.use(vera, token), Reason.CERTIFICATE_REFUSED);
            assertRefused(gate.look(List.of(), token), Reason.CERTIFICATE_REFUSED);
            service.signOut(token);
            assertRefused(gate.use(olga, token), Reason.WRONG_CREDENTIALS);
        }
    }

    @Test
    void whereCertificatesNeedACodeTheCertificateAloneIsNotEnough() {
        CertificateProvider required = TestSignInService.certificates(SecondFactorPolicy.DEFAULT);
        try (OperatorSignInService service = service(required)) {
            SessionGate gate = gate(required, Optional.of(service));
            assertRefused(gate.identify(olga, Optional.empty()), Reason.NO_SECOND_FACTOR);
            assertThat(gate.judge(olga)).isInstanceOf(Decision.Known.class);
            assertThat(gate.identify(List.of(), Optional.empty())).isEqualTo(Decision.Anonymous.ANONYMOUS);

            assertThat(gate.identify(vera, Optional.empty())).isInstanceOf(Decision.Known.class);
            enrol(service, vera);
            assertRefused(gate.identify(vera, Optional.empty()), Reason.NO_SECOND_FACTOR);

            SessionToken token = enrol(service, olga);
            assertThat(gate.use(olga, token)).isInstanceOf(Decision.Known.class);
        }
    }

    @Test
    void refusesACertificateWhileItsCodeRequirementIsUnknown() {
        CertificateProvider required = TestSignInService.certificates(SecondFactorPolicy.DEFAULT);
        assertRefused(gate(required, Optional.empty()).identify(vera, Optional.empty()), Reason.PROVIDER_UNAVAILABLE);
    }

    /** Signs in with the certificate and a first code. During this call every role requires a code. */
    private SessionToken enrol(OperatorSignInService service, List<X509Certificate> chain) {
        CertificateProvider everybody = TestSignInService.certificates(new SecondFactorPolicy(Set.of(Role.values())));
        try (OperatorSignInService strict = service(everybody)) {
            SignIn.EnrolmentNeeded needed = (SignIn.EnrolmentNeeded) strict.signIn(new ClientCertificate(chain), HERE);
            TotpEnrolment enrolment = service.enrol(needed.pending()).orElseThrow();
            char[] code = TotpCodes.of(enrolment, Clock.systemUTC().instant());
            return ((SignIn.Accepted) service.finish(needed.pending(), code, HERE)).token();
        }
    }

    private static void assertRefused(Decision decision, Reason reason) {
        assertThat(decision)
                .isInstanceOfSatisfying(
                        Decision.Refused.class,
                        refused -> assertThat(refused.refusal().reason()).isEqualTo(reason));
    }
}
