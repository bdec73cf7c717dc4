package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.TestPki;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.auth.state.InMemoryOperatorState;
import io.craton.hsm.ops.http.CertificateGate;
import io.craton.hsm.ops.http.SessionGate;
import io.craton.hsm.ops.operators.CertificateProvider;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.operators.TestSignInService;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.ServingServices;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how console requests are authenticated. */
class ConsoleAuthenticatorTest {
    private static final String HERE = "192.0.2.1";

    private static List<X509Certificate> olga;
    private static List<X509Certificate> vera;

    private OperatorSignInService service;
    private final FakeNode node = new FakeNode();
    private ConsoleAuthenticator authenticator;
    private SessionToken token;

    @BeforeAll
    static void issue(@TempDir Path directory) throws Exception {
        TestPki pki = new TestPki(directory, "operators");
        olga = List.of(pki.issue("/CN=olga", "client"));
        vera = List.of(pki.issue("/CN=vera", "client"));
    }

    @BeforeEach
    void signIn() {
        CertificateProvider certificates = TestSignInService.certificates(SecondFactorPolicy.NONE);
        service = TestSignInService.of(new InMemoryOperatorState(), certificates);
        node.signIn = service;
        authenticator = new ConsoleAuthenticator(
                new SessionGate(
                        () -> node.ifServing(ServingServices::signIn),
                        new CertificateGate(certificates, () -> node.ifServing(ServingServices::signIn))),
                node);
        token = ((SignIn.Accepted) service.signIn(new ClientCertificate(olga), new SourceAddress(HERE))).token();
    }

    @AfterEach
    void close() {
        authenticator.close();
        service.close();
    }

    private Optional<String> nameOf(List<X509Certificate> chain) {
        return authenticator
                .authenticate(token, chain, HERE, true)
                .map(request -> request.operator().id().name());
    }

    @Test
    void acceptsASignInUntilItEndsOnAnyNode() {
        assertThat(nameOf(olga)).contains("olga");
        assertThat(nameOf(vera)).isEmpty();
        service.signOut(token);
        assertThat(nameOf(olga)).isEmpty();
    }

    @Test
    void acceptsAKnownCertificateWhileTheSignInStateIsUnavailable() {
        assertThat(nameOf(olga)).contains("olga");
        node.stopServing();
        assertThat(nameOf(olga)).contains("olga");
        assertThat(nameOf(vera)).isEmpty();
        assertThat(nameOf(List.of())).isEmpty();
    }

    @Test
    void rejectsAnUnknownSignInWhileTheSignInStateIsUnavailable() {
        node.stopServing();
        assertThat(nameOf(olga)).isEmpty();
    }
}
