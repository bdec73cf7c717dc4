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

/** Tests docs/concepts/usage-limits.md, and the attributes through the client library. */
@Tag("cluster")
@Timeout(400)
class UsageLimitsIT {
    @TempDir
    private Path directory;

    @Test
    void theCommandsOfThePageWorkAndAllNodesCountTogether() throws IOException {
        TestCluster cluster = TestCluster.shared().withOwnToken("limits-page");
        Files.createSymbolicLink(directory.resolve("bin"), Repository.resolve("bin"));
        String script = Pattern.compile("(?s)```\n(.*?)```")
                .matcher(Files.readString(Repository.resolve("docs/concepts/usage-limits.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining())
                .replace("$CRATON_TOKEN", cluster.token());
        String output = cluster.run(
                Map.of(
                        "CRATON_HOME",
                        cluster.home().toString(),
                        "CRATON_ADMIN_CONFIG",
                        directory.resolve("shell.conf").toString()),
                Duration.ofMinutes(6),
                "bash",
                "-ec",
                "cd '" + directory + "'\n" + script);
        assertThat(output).containsPattern("sign +day +500 +0 +0 +500 +ok").contains("Limit removed.");

        LimitClient client = new LimitClient(cluster, directory);
        client.create("counted", "sign=100");
        assertThat(client.sign("n2", "counted", 30) + client.sign("n3", "counted", 20))
                .isEqualTo(50);
        assertThat(client.run("n1", "counts", "counted")).containsExactly("sign=50");

        // A key that is used up would raise an alert on the shared cluster. A limit of zero does not.
        client.create("forbidden", "sign=0");
        assertThat(client.run("n2", "sign", "forbidden", 1)).isEmpty();
    }
}
