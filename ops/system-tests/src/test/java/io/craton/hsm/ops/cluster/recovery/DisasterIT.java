package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.raft.storage.BootstrapMarker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests docs/operate/disasters.md: recovery from one surviving node, and restore from a backup. */
@Tag("own-cluster")
public class DisasterIT {
    @Test
    void recoversFromOneNodeAndRestoresFromABackup() throws Exception {
        try (TestCluster cluster = TestCluster.up(3);
                ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            generate(cluster, "n1", "before");
            ApiClient.Reply made = api.post("/api/v1/backups", "{}");
            assertThat(made.status()).as(made.body()).isEqualTo(201);
            Path backup = kept(cluster, made);
            generate(cluster, "n2", "later");
            List<String> keys = cluster.keysOn("n3");
            assertThat(keys).hasSizeGreaterThan(1);
            cluster.killAll();

            long lost = System.nanoTime();
            rename(cluster, "n3", "survivors");
            assertThat(cluster.craton("recover", "--config", configuration(cluster, "n3")))
                    .contains("Nothing was changed");
            cluster.craton("recover", "--config", configuration(cluster, "n3"), "--accept-loss");
            cluster.craton("start", "n3");
            assertThat(cluster.keysOn("n3")).isEqualTo(keys);
            report("recovery from one node", Duration.ofNanos(System.nanoTime() - lost));
            generate(cluster, "n3", "after");
            cluster.craton("kill", "n3");

            Files.move(cluster.home().resolve("n1/data"), cluster.home().resolve("n1/lost"));
            // As in a directory that 'init' has prepared.
            BootstrapMarker.create(cluster.home().resolve("n1/data/raft"));
            rename(cluster, "n1", "restored");
            cluster.craton("restore", "--config", configuration(cluster, "n1"), backup.toString());
            cluster.craton("start", "n1");
            assertThat(cluster.keysOn("n1"))
                    .isSubsetOf(keys)
                    .isNotEmpty()
                    .allMatch(key -> key.contains("before"), "made before the backup");
            generate(cluster, "n1", "again");
        }
    }

    /** The figures of the documentation. */
    public static void report(String what, Duration time) {
        System.out.println(what + ": " + time.toMillis() + " ms");
    }

    public static void generate(TestCluster cluster, String node, String name) {
        assertThat(cluster.loop(cluster.clientConfiguration(node), "generate", name, 1)
                        .operations())
                .isNotEmpty()
                .allMatch(Operation::succeeded, "succeeded");
    }

    /** Copies the backup elsewhere, as an operator would. */
    public static Path kept(TestCluster cluster, ApiClient.Reply made) throws IOException {
        Path file = Path.of(made.at("/file").asText());
        return Files.copy(file, cluster.home().resolve("kept.backup"));
    }

    public static String configuration(TestCluster cluster, String node) {
        return cluster.home().resolve(node).resolve("node.conf").toString();
    }

    public static void rename(TestCluster cluster, String node, String name) {
        try (Stream<String> lines = Files.lines(Path.of(configuration(cluster, node)))) {
            List<String> renamed = lines.map(line -> line.startsWith("  name = ") ? "  name = " + name : line)
                    .toList();
            Files.write(Path.of(configuration(cluster, node)), renamed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
