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

/** Tests docs/concepts/key-states.md. */
@Tag("cluster")
@Timeout(400)
class KeyStatesIT {
    @TempDir
    private Path directory;

    @Test
    void everyCommandOfThePageWorks() throws IOException {
        TestCluster cluster = TestCluster.shared().withOwnToken("key-states");
        Files.createSymbolicLink(directory.resolve("bin"), Repository.resolve("bin"));
        String script = Pattern.compile("(?s)```\n(.*?)```")
                .matcher(Files.readString(Repository.resolve("docs/concepts/key-states.md")))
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

        assertThat(output)
                .contains(
                        "The key is suspended on all nodes (objects ",
                        "The key is active",
                        "destroyed; set to compromised",
                        "by certificate:demo: Incident 42");
    }
}
