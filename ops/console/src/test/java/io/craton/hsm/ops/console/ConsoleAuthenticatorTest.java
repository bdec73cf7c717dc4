package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.TestPki;
import io.craton.hsm.auth.signin.SourceAddress;
import io.craton.hsm.auth.state.InMemoryOperatorState;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.audit.AuditLogService;
import io.craton.hsm.ops.http.CertificateGate;
import io.craton.hsm.ops.http.SessionGate;
import io.craton.hsm.ops.keyring.KeyReplacement;
import io.craton.hsm.ops.operators.CertificateProvider;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.operators.TestSignInService;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.upgrade.ClusterUpgrade;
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
    private Optional<OperatorSignInService> present;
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
        present = Optional.of(service);
        authenticator = new ConsoleAuthenticator(
                new SessionGate(() -> present, new CertificateGate(certificates, () -> present)), new Node());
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
        present = Optional.empty();
        assertThat(nameOf(olga)).contains("olga");
        assertThat(nameOf(vera)).isEmpty();
        assertThat(nameOf(List.of())).isEmpty();
    }

    @Test
    void rejectsAnUnknownSignInWhileTheSignInStateIsUnavailable() {
        present = Optional.empty();
        assertThat(nameOf(olga)).isEmpty();
    }

    private final class Node implements NodeAccess {
        @Override
        public Optional<AdminService> admin() {
            return Optional.empty();
        }

        @Override
        public Optional<HsmService> hsm() {
            return Optional.empty();
        }

        @Override
        public Optional<ApprovalService> approvals() {
            return Optional.empty();
        }

        @Override
        public AuditLogService audit() {
            throw new AssertionError("not used in this test");
        }

        @Override
        public Optional<KeyReplacement> keys() {
            return Optional.empty();
        }

        @Override
        public Optional<ClusterUpgrade> upgrade() {
            return Optional.empty();
        }

        @Override
        public Optional<OperatorSignInService> operators() {
            return present;
        }

        @Override
        public void repeatSelfTests() {}

        @Override
        public AlertBoard alerts() {
            return new AlertBoard();
        }

        @Override
        public long tokenChanges() {
            throw new AssertionError("not used in this test");
        }

        @Override
        public NodeDescription self() {
            throw new AssertionError("not used in this test");
        }
    }
}
