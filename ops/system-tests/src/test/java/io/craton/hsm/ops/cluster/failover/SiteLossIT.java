package io.craton.hsm.ops.cluster.failover;

import static io.craton.hsm.ops.cluster.recovery.DisasterIT.configuration;
import static io.craton.hsm.ops.cluster.recovery.DisasterIT.generate;
import static io.craton.hsm.ops.cluster.recovery.DisasterIT.rename;
import static io.craton.hsm.ops.cluster.recovery.DisasterIT.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.formats.file.Directories;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.backup.BackupName;
import io.craton.hsm.ops.backup.BackupStore;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.S3Server;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/operate/disasters.md when nothing is left but a backup and its cluster key. */
@Tag("long")
@Tag("own-cluster")
@Timeout(600)
class SiteLossIT {
    private static final int INTERVAL_SECONDS = 15;

    @TempDir
    private Path directory;

    @Test
    void restoresFromTheBucketWhenTheSiteIsLost() throws Exception {
        try (S3Server s3 = new S3Server(directory);
                TestCluster cluster = TestCluster.up(3, home -> useBucket(home, s3))) {
            s3.awaitStart();
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            admin.doneWhenAvailable("backup schedule --every " + INTERVAL_SECONDS + "s --keep-count 2");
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

    private static void useBucket(Path home, S3Server s3) throws IOException {
        for (String node : List.of("n1", "n2", "n3")) {
            Files.writeString(home.resolve(node + "/node.conf"), s3.section(), StandardOpenOption.APPEND);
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
}
