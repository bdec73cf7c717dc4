package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.files.Directories;
import io.craton.hsm.ops.files.PrivateFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores the sample of every version of cluster backups on a node with new certificates, and uses a key in it. */
@Tag("long")
@Tag("own-cluster")
@Timeout(400)
class BackupSamplesIT {
    private static final Path SAMPLES = Repository.resolve("ops/cluster/src/test/resources/backups");

    @TempDir
    private Path directory;

    @Test
    void restoresEverySample() throws Exception {
        try (TestCluster cluster = TestCluster.up(1)) {
            Path configuration = cluster.home().resolve("n1/node.conf");
            Path keyFile = NodeConfiguration.load(configuration).cluster().keyFile();
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            for (String sample : List.of("cluster-1.zip", "cluster-2.backup")) {
                cluster.killAll();
                Directories.delete(cluster.home().resolve("n1/data"));
                PrivateFile.replace(keyFile, Files.readAllBytes(SAMPLES.resolve("cluster.key")));

                cluster.craton(
                        "restore",
                        "--config",
                        configuration.toString(),
                        SAMPLES.resolve(sample).toString());
                cluster.craton("start", "n1");

                assertThat(admin.done("key csr signing --subject CN=sample --slot 0 --pin-file "
                                + SAMPLES.resolve("user.pin")))
                        .as(sample)
                        .contains("BEGIN CERTIFICATE REQUEST");
            }
        }
    }
}
