package io.craton.hsm.ops.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExpiryCheckTest {
    /** The CAs last 3650 days, like the certificates of the nodes and the revocation lists. */
    @Test
    void warnsHalfAYearBeforeACertificateOrRevocationListExpires(@TempDir Path home) throws Exception {
        String craton = Repository.resolve("bin/craton").toString();
        Map<String, String> environment = Map.of("CRATON_HOME", home.toString());
        Shell.run(environment, craton, "home", "--module", "unused", "prepare", "1");
        ExpiryCheck check = new ExpiryCheck(NodeConfiguration.load(home.resolve("n1/node.conf")));

        assertThat(check.check(inDays(3469))).isEmpty();
        assertThat(check.check(inDays(3471)))
                .hasSize(5)
                .allMatch(it -> it.kind() == AlertKind.CERTIFICATE_EXPIRING)
                .anyMatch(it -> it.subject().equals("node.pem on n1"));
        assertThat(check.check(inDays(3651)))
                .hasSize(5)
                .anyMatch(it -> it.kind() == AlertKind.CERTIFICATE_EXPIRED
                        && it.detail().contains("n1/node.pem expired at "))
                .anyMatch(it -> it.detail().contains("operators.crl expired at "));

        check.attestationChain(Files.readString(home.resolve("ca/ca.pem")));
        assertThat(check.check(inDays(3469))).isEmpty();
        assertThat(check.check(inDays(3471)))
                .filteredOn(it -> it.subject().equals("attestation key"))
                .singleElement()
                .matches(it -> it.kind() == AlertKind.CERTIFICATE_EXPIRING && !it.isLocal());
        check.attestationChain("");
        assertThat(check.check(inDays(3471))).hasSize(5);
    }

    private static Instant inDays(int days) {
        return Instant.now().plus(Duration.ofDays(days));
    }
}
