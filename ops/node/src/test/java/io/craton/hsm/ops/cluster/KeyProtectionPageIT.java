package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/operate/cluster-key-protection.md on one node. Blocks that name a language are not run. */
@Tag("own-cluster")
@Timeout(600)
class KeyProtectionPageIT {
    @Test
    void everyCommandOfThePageWorks(@TempDir Path directory) throws IOException {
        Files.createSymbolicLink(directory.resolve("bin"), Repository.resolve("bin"));
        String script = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```")
                .matcher(Files.readString(Repository.resolve("docs/operate/cluster-key-protection.md")))
                .results()
                .filter(block -> block.group(1).isEmpty())
                .map(block -> block.group(2))
                .collect(Collectors.joining());
        try (TestCluster cluster = TestCluster.up(1)) {
            ProtectedClusterIT.awaitLevel(AdminProgram.demo(cluster, directory));

            String output = cluster.run(
                    Map.of(
                            "CRATON_HOME",
                            cluster.home().toString(),
                            "CRATON_ADMIN_CONFIG",
                            directory.resolve("shell.conf").toString()),
                    Duration.ofMinutes(6),
                    "bash",
                    "-ec",
                    "exec 2>&1; cd '" + directory + "'\n" + script);

            assertThat(output)
                    .contains(
                            "Protection: passphrase",
                            "n1 sealed",
                            "1 of 2 required shares",
                            "Unsealed: n1",
                            "Protection: file");
            assertThat(new AuditLogs(cluster).find("cluster-key.unseal")).hasSize(2);
        }
    }
}
