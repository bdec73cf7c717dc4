package io.craton.hsm.ops.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.AgreedCluster;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.certificate.CertificateEvent;
import io.craton.hsm.auth.certificate.CertificateRegistry;
import io.craton.hsm.auth.certificate.CertificateRevocation;
import io.craton.hsm.auth.certificate.UsedCertificates;
import io.craton.hsm.auth.certificate.UsedCertificates.Used;
import io.craton.hsm.auth.certificate.UsedCertificatesCodec;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.operators.ClientCertificateService;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientExpiryTest {
    private CertificateRegistry operators = CertificateRegistry.BLANK;

    @Test
    void anotherNodeWarnsOfAUsedCertificateUntilItIsRenewedOrRevoked(@TempDir Path folder) throws Exception {
        NodeConfiguration configuration = new NodeFiles(folder).load();
        TestAuthority authority = TestAuthority.create(folder, "clients");
        ExpiryCheck check = new ExpiryCheck(configuration);
        // The certificates last two days, so the notice is twelve hours.
        Instant soon = Instant.now().plus(Duration.ofHours(40));
        Instant expired = Instant.now().plus(Duration.ofDays(3));
        try (AgreedCluster cluster = new AgreedCluster(folder, List.of(ClientCertificateService.KIND))) {
            ClientCertificateService n1 = service(cluster, "n1", configuration);
            ClientCertificateService n2 = service(cluster, "n2", configuration);
            n1.accepted(false, parse(authority.issue("alice").certificate()));
            n1.accepted(true, parse(authority.issue("web").certificate()));
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
                n1.refresh();
                n2.refresh();
                return n2.list(soon).size() == 2;
            });

            assertThat(check.check(n2, Instant.now())).isEmpty();
            assertThat(check.check(n2, soon))
                    .allMatch(it -> it.kind() == AlertKind.CERTIFICATE_EXPIRING)
                    .extracting(Finding::subject)
                    .containsExactlyInAnyOrder("operator alice", "application web");
            assertThat(check.check(n2, expired))
                    .filteredOn(it -> it.kind() == AlertKind.CERTIFICATE_EXPIRED)
                    .extracting(Finding::subject)
                    .containsExactly("application web");
            assertThat(check.check(n2, expired.plus(UsedCertificates.KEPT))).isEmpty();

            n2.accepted(true, parse(authority.issue("web", "DNS:web", 90).certificate()));
            operators = operators.after(new CertificateEvent.Revoked(new CertificateRevocation(
                    "alice", "", new OperatorId(OperatorId.CERTIFICATE, "olga"), System.currentTimeMillis())));
            assertThat(check.check(n2, soon)).isEmpty();
        }
    }

    @Test
    void keepsTheCertificatesThatExpireFirstAtTheLimit() {
        List<Used> many = IntStream.rangeClosed(0, UsedCertificates.MAX_CERTIFICATES)
                .mapToObj(i -> new Used(
                        false, "\u20ac".repeat(64), "f".repeat(40), "", 1, 1L << 50 | i, List.of("g".repeat(157))))
                .toList();

        UsedCertificates state = UsedCertificates.NONE.after(new UsedCertificates(many.reversed(), 0));

        assertThat(state.certificates()).isEqualTo(many.subList(0, UsedCertificates.MAX_CERTIFICATES));
        assertThat(UsedCertificatesCodec.decode(UsedCertificatesCodec.encode(state)))
                .isEqualTo(state);
    }

    private ClientCertificateService service(AgreedCluster cluster, String node, NodeConfiguration configuration) {
        return new ClientCertificateService(
                configuration,
                () -> Optional.of(cluster.node(node).states().state(ClientCertificateService.KIND)),
                () -> operators,
                Optional::empty);
    }

    private static X509Certificate parse(Path file) {
        return PemFiles.certificates(file).getFirst();
    }
}
