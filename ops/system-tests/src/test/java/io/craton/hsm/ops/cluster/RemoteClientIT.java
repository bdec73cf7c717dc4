package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.cluster.LoopClient.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Applications that connect over TLS with a certificate from {@code bin/craton client-certificate}. {@link
 * KilledNodeIT} covers signing while a node is killed.
 */
@Tag("cluster")
@Tag("full")
class RemoteClientIT {
    private final TestCluster cluster = TestCluster.shared();

    @Test
    void isNotLetInOnceItsCertificateIsRevoked() throws IOException {
        cluster.craton("client-certificate", "lost");
        Path files = cluster.home().resolve("applications/lost");
        Path copied = Files.createTempDirectory(cluster.home(), "copied");
        for (String file : List.of("client.conf", "client.pem", "client.key", "ca.pem")) {
            Files.copy(files.resolve(file), copied.resolve(file));
        }
        assertThat(signatures(copied)).isNotEmpty().allMatch(Operation::succeeded);

        // The lost files contain an older certificate than the current one.
        cluster.craton("client-certificate", "lost");
        assertThat(cluster.craton("client-certificate", "--revoke", "lost"))
                .contains("Revoked all certificates of lost");

        assertThat(files).doesNotExist();
        // A client whose TLS handshake every node rejects keeps retrying until each call times out.
        Awaitility.await()
                .atMost(Duration.ofSeconds(150))
                .untilAsserted(
                        () -> assertThatThrownBy(() -> signatures(copied)).isInstanceOf(AssertionError.class));
        assertThat(cluster.cratonExpectingFailure("client-certificate", "--revoke", "lost"))
                .contains("has no certificate");
    }

    private List<Operation> signatures(Path files) {
        return cluster.loop(files.resolve("client.conf"), "sign", "revoked", 1).operations();
    }
}
