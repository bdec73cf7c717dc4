package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Starts this build on a node's data from 1.0.0, and kills it in the middle. */
final class ConvertingNode {
    private ConvertingNode() {}

    /** Returns when the process, which was killed as soon as the file appeared, has ended. */
    static void killAt(OldCluster cluster, String node, Path file) throws IOException, InterruptedException {
        Path log = cluster.file(node + "/log/killed.log");
        // The launcher replaces itself with the node.
        ProcessBuilder builder = new ProcessBuilder(
                        Repository.resolve("bin/craton").toString(),
                        "node",
                        "--config",
                        cluster.configuration(node).toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("CRATON_NO_BUILD", "1");
        Process process = builder.start();
        try {
            await().atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofMillis(5))
                    .pollInSameThread()
                    .until(() -> Files.exists(file) || !process.isAlive());
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.waitFor(Duration.ofMinutes(1))).isTrue();
        assertThat(file).as("%s", Files.readString(log)).exists();
    }
}
