package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/operate/backups.md on one node, and restores a token from another cluster. */
@Tag("own-node")
@Timeout(400)
class BackupsIT {
    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");

    @TempDir
    private Path directory;

    @Test
    void everyCommandOfThePageWorks() throws IOException {
        try (TestCluster cluster = TestCluster.up(
                1,
                home -> Files.writeString(
                        home.resolve("n1/node.conf"), "backup.token-backups = true\n", StandardOpenOption.APPEND))) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            admin.doneWhenAvailable("key generate --type ec --label kept --slot 0 --pin-file " + cluster.pinFile());
            String publicKey = publicKey(admin, cluster);

            for (String command : commands(cluster)) {
                if (command.startsWith("token backup")) {
                    assertThat(admin.run(command).exitCode()).isEqualTo(ExitCode.APPROVAL_PENDING);
                    approve(admin, cluster);
                }
                admin.doneApproved(cluster, command);
            }

            assertThat(publicKey(admin, cluster)).isEqualTo(publicKey);
            // The node was started without a schedule.
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> admin.json("backup list").path("total").asInt() > 1);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> admin.run("audit search --operation WriteBackup")
                            .out()
                            .contains("WriteBackup"));
            assertThat(admin.done("backup schedule --every 0")).contains("no backups; keep the newest 24");
            assertThat(directory.resolve("demo.backup"))
                    .hasSameBinaryContentAs(cluster.home()
                            .resolve("n1/data/backups")
                            .resolve(admin.json("backup list")
                                    .path("backups")
                                    .valueStream()
                                    .toList()
                                    .getLast()
                                    .path("name")
                                    .asText()));
            assertThat(cluster.log("n1"))
                    .doesNotContain(Files.readString(directory.resolve("demo.token.share-1"))
                            .strip());
        }
    }

    private List<String> commands(TestCluster cluster) throws IOException {
        return BLOCK.matcher(Files.readString(Repository.resolve("docs/operate/backups.md")))
                .results()
                .flatMap(block -> block.group(1).lines())
                .map(line -> line.replace("craton-admin ", "")
                        .replace(" demo.", " " + directory + "/demo.")
                        .replaceAll("(so|user)\\.pin", cluster.home() + "/$0"))
                .toList();
    }

    private static String publicKey(AdminProgram admin, TestCluster cluster) {
        return admin.done("key public-key kept --slot 0 --pin-file " + cluster.pinFile());
    }

    private static void approve(AdminProgram admin, TestCluster cluster) {
        cluster.craton("operator-certificate", "--group", "security-officers", "--group", "approvers", "second");
        JsonNode request = admin.json("approval list").at("/approvals/0");
        assertThat(request.path("description").asText()).contains("including those that are not extractable");
        Path files = cluster.home().resolve("operators/second");
        admin.doneWhenAvailable("approval approve " + request.path("approval").asText() + " --certificate " + files
                + ".pem --private-key " + files + ".key");
    }
}
