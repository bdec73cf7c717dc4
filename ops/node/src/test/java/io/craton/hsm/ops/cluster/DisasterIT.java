package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.backup.BackupName;
import io.craton.hsm.ops.backup.BackupStore;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.files.Directories;
import io.craton.hsm.ops.files.PrivateFile;
import io.craton.hsm.ops.status.NodeReport;
import io.craton.hsm.raft.storage.Founding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/operate/disasters.md: recovery from one surviving node, and restore from a backup. */
@Tag("own-cluster")
class DisasterIT {
    private static final int INTERVAL_SECONDS = 15;

    @TempDir
    private Path directory;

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
            Founding.order(cluster.home().resolve("n1/data/raft"));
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

    @Test
    @Tag("long")
    @Timeout(600)
    void restoresFromTheBucketWhenTheSiteIsLost() throws Exception {
        try (S3Server s3 = new S3Server(directory);
                TestCluster cluster = TestCluster.up(3, home -> schedule(home, s3))) {
            s3.awaitStart();
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            String name = NodeConfiguration.load(Path.of(configuration(cluster, "n1")))
                    .cluster()
                    .name();
            generate(cluster, "n1", "before");
            List<String> keys = cluster.keysOn("n1");

            s3.setSecret("another-secret");
            await(() -> admin.run("alerts").out().contains("SignatureDoesNotMatch"));
            s3.setSecret(S3Server.SECRET);
            awaitNextBackup(s3, name);
            admin.doneWhenAvailable("backup verify");
            admin.doneWhenAvailable("backup download --out " + directory.resolve("downloaded"));
            cluster.craton("kill", metaLeader(cluster));
            awaitNextBackup(s3, name);
            await(() -> !admin.run("alerts").out().contains("scheduled backup"));
            await(() -> stored(s3, name).size() == 2);
            assertThat(stored(s3, name))
                    .extracting(it -> it.created().getEpochSecond() / INTERVAL_SECONDS)
                    .doesNotHaveDuplicates();

            for (NodeReport node : cluster.status()) {
                if (node.pid() != 0) {
                    cluster.signal(node.name(), "KILL");
                }
            }
            await(() -> cluster.status().stream().allMatch(node -> node.pid() == 0));
            report(
                    "age of the last backup",
                    Duration.between(stored(s3, name).getFirst().created(), Instant.now()));
            for (String node : cluster.nodes()) {
                assertThat(cluster.log(node)).doesNotContain(S3Server.SECRET, "another-secret");
                Directories.delete(cluster.home().resolve(node + "/data"));
            }

            long lost = System.nanoTime();
            rename(cluster, "n1", "restored");
            cluster.craton("restore", "--config", configuration(cluster, "n1"), "--stored", name);
            cluster.craton("start", "n1");
            assertThat(cluster.keysOn("n1")).isEqualTo(keys);
            report("restore from the bucket", Duration.ofNanos(System.nanoTime() - lost));
            generate(cluster, "n1", "after");
        }
    }

    @Test
    @Tag("long")
    @Timeout(600)
    void restoresWithTheOldKeyAfterTheClusterKeyWasReplaced() throws Exception {
        try (TestCluster cluster = TestCluster.up(1)) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            Path keyFile = NodeConfiguration.load(Path.of(configuration(cluster, "n1")))
                    .cluster()
                    .keyFile();
            generate(cluster, "n1", "before");
            List<String> keys = cluster.keysOn("n1");
            admin.done("backup create");
            Path backup = directory.resolve("old.backup");
            admin.done("backup download --out " + backup);
            byte[] oldKey = Files.readAllBytes(keyFile);

            List.of("begin", "activate", "finish --yes")
                    .forEach(
                            step -> await(() -> admin.run("cluster key " + step).exitCode() == 0));
            assertThat(admin.run("backup verify").err()).contains("different cluster key");
            cluster.killAll();

            Directories.delete(cluster.home().resolve("n1/data"));
            PrivateFile.replace(keyFile, oldKey);
            cluster.craton("restore", "--config", configuration(cluster, "n1"), backup.toString());
            cluster.craton("start", "n1");
            assertThat(cluster.keysOn("n1")).isEqualTo(keys);
        }
    }

    private static void schedule(Path home, S3Server s3) throws IOException {
        String section = "backup { interval-seconds = " + INTERVAL_SECONDS + ", keep-count = 2 }\n" + s3.section();
        for (String node : List.of("n1", "n2", "n3")) {
            Files.writeString(home.resolve(node + "/node.conf"), section, StandardOpenOption.APPEND);
        }
    }

    private static List<BackupName> stored(S3Server s3, String cluster) throws IOException {
        return s3.store(true).newestFirst(cluster).stream()
                .map(BackupStore.Entry::name)
                .toList();
    }

    private static void awaitNextBackup(S3Server s3, String cluster) {
        Instant now = Instant.now();
        await(() -> stored(s3, cluster).stream().anyMatch(it -> it.created().isAfter(now)));
    }

    private static String metaLeader(TestCluster cluster) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(
                        () -> cluster.status().stream()
                                .filter(node -> node.groupsLed().contains("meta"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .name();
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .pollInSameThread()
                .until(condition);
    }

    /** The figures of the documentation. */
    private static void report(String what, Duration time) {
        System.out.println(what + ": " + time.toMillis() + " ms");
    }

    private static void generate(TestCluster cluster, String node, String name) {
        assertThat(cluster.loop(cluster.clientConfiguration(node), "generate", name, 1)
                        .operations())
                .isNotEmpty()
                .allMatch(Operation::succeeded, "succeeded");
    }

    /** Copies the backup elsewhere, as an operator would. */
    static Path kept(TestCluster cluster, ApiClient.Reply made) throws IOException {
        Path file = Path.of(made.at("/file").asText());
        return Files.copy(file, cluster.home().resolve("kept.backup"));
    }

    static String configuration(TestCluster cluster, String node) {
        return cluster.home().resolve(node).resolve("node.conf").toString();
    }

    static void rename(TestCluster cluster, String node, String name) {
        try (Stream<String> lines = Files.lines(Path.of(configuration(cluster, node)))) {
            List<String> renamed = lines.map(line -> line.startsWith("  name = ") ? "  name = " + name : line)
                    .toList();
            Files.write(Path.of(configuration(cluster, node)), renamed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
