package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Many processes log in to one node of the shared cluster at the same moment: 32, or 200 with {@code -Dcraton.long=true}. These use most of
 * the connections that a node allows, so the test needs the cluster for itself. The time that they take depends on the load of the machine,
 * so the timeouts are generous here; {@link ConcurrentLoginsAtDefaultCostIT} uses the default timeouts and PIN iterations.
 */
@Tag("faults")
@Tag("full")
class ConcurrentLoginsIT {
    private static final Logger LOG = LoggerFactory.getLogger(ConcurrentLoginsIT.class);

    /** Even the smaller number is far above the number of attempts that locks a PIN. */
    private static final int PROCESSES = Boolean.getBoolean("craton.long") ? 200 : 32;

    private static final Duration DEADLINE = Duration.ofMinutes(6);

    @Test
    void allLoginsWithTheCorrectPinSucceed(@TempDir Path directory) throws IOException {
        TestCluster cluster = TestCluster.shared();
        Path patient = Files.writeString(
                directory.resolve("client.conf"), "socket = " + cluster.socket("n1") + "\ncall_timeout_ms = 45000\n");

        LOG.info("the slowest login took {}", logInAtOnce(cluster, patient, PROCESSES));
    }

    /** Requires that all logins succeed, and returns the duration of the slowest. */
    static Duration logInAtOnce(TestCluster cluster, Path clientConfiguration, int processes) {
        String output = cluster.run(
                Map.of("CRATON_HSM_CONFIG", clientConfiguration.toString()),
                DEADLINE,
                cluster.compile("p11_logins").toString(),
                cluster.module().toString(),
                String.valueOf(cluster.slot()),
                cluster.pinFile().toString(),
                String.valueOf(processes));
        Matcher result = Pattern.compile(processes + " logins succeeded, the slowest in (\\d+) ms")
                .matcher(output);
        assertThat(result.find()).as(output).isTrue();
        return Duration.ofMillis(Long.parseLong(result.group(1)));
    }
}
