package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.object.ObjectLimits;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ClientCommand;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The largest secrets pass between the nodes, to PKCS#11, and through a backup. */
@Tag("long")
@Tag("own-cluster")
@Timeout(600)
class LargeSecretsIT {
    /** With the rewritten predecessors, they make the Raft log long enough for a snapshot. */
    private static final int VERSIONS = 20;

    private static final List<String> NAMES = List.of("team/keystore", "team/bundle");

    @TempDir
    private Path directory;

    private int files;

    @Test
    void reachesANodeThatWasDownAndSurvivesARestore() throws IOException {
        try (TestCluster cluster = TestCluster.up(3, LargeSecretsIT::allowTokenBackups)) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            String token = " --token " + cluster.token() + " --pin-file " + cluster.pinFile();
            cluster.lead("n2");
            cluster.craton("down", "n3");
            for (int version = 1; version <= VERSIONS; version++) {
                for (String name : NAMES) {
                    admin.done("secret put " + name + " " + value(version) + token);
                }
            }
            Path empty = Files.createFile(directory.resolve("empty"));
            admin.done("secret put empty " + empty + token);

            cluster.repair();
            cluster.lead("n3");

            assertReadable(admin, token);
            Path read = directory.resolve("read");
            ClientCommand.pkcs11Tool(
                            cluster, "--read-object", "--type", "data", "--label", NAMES.getFirst(), "-o", read)
                    .run();
            assertThat(Files.mismatch(read, value(VERSIONS))).isNegative();

            restore(cluster, admin, token);
            assertReadable(admin, token);
        }
    }

    private static void allowTokenBackups(Path home) throws IOException {
        for (String node : List.of("n1", "n2", "n3")) {
            Files.writeString(
                    home.resolve(node + "/node.conf"), "backup.token-backups = true\n", StandardOpenOption.APPEND);
        }
    }

    private void restore(TestCluster cluster, AdminProgram admin, String token) {
        Path file = directory.resolve("demo.token");
        String so = " --so-pin-file " + cluster.home().resolve("so.pin");
        admin.doneApproved(cluster, "token backup --threshold 2 --shares 2 --out " + file + token + so);
        admin.doneApproved(cluster, "token delete --yes --token " + cluster.token());
        admin.doneApproved(cluster, "token purge --yes --token " + cluster.token());
        admin.doneApproved(
                cluster,
                "token restore %1$s --slot 0 --share-file %1$s.share-1 --share-file %1$s.share-2 --pin-file %2$s"
                                .formatted(file, cluster.pinFile())
                        + so);
    }

    private void assertReadable(AdminProgram admin, String token) throws IOException {
        for (String name : NAMES) {
            assertThat(Files.mismatch(read(admin, name + token), value(VERSIONS)))
                    .isNegative();
            assertThat(Files.mismatch(read(admin, name + ".v1" + token), value(1)))
                    .isNegative();
        }
        assertThat(read(admin, "empty" + token)).isEmptyFile();
    }

    private Path read(AdminProgram admin, String secret) {
        Path file = directory.resolve("secret-" + ++files);
        admin.doneWhenAvailable("secret get " + secret + " --out " + file);
        return file;
    }

    private Path value(int version) throws IOException {
        byte[] value = new byte[ObjectLimits.MAX_SECRET_BYTES];
        new Random(version).nextBytes(value);
        return Files.write(directory.resolve("value"), value);
    }
}
