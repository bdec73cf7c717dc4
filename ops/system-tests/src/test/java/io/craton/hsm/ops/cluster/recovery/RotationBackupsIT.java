package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Replacing the cluster key leaves a backup that the new key file restores, and orphans none unnoticed. */
@Tag("own-node")
@Timeout(900)
class RotationBackupsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String FINISH = "cluster key finish --yes";

    @AutoClose
    private final TestCluster cluster = TestCluster.up(1);

    private final Path home = cluster.home();
    private final Path backups = home.resolve("n1/data/backups");
    private final AdminProgram admin = AdminProgram.demo(cluster, home);
    private final String token = " --slot 0 --pin-file " + cluster.pinFile();

    @Test
    void deletesTheOldKeyOnlyWithConsentAndAfterABackupUnderTheNewOne() throws IOException {
        admin.doneWhenAvailable("key generate --type ec --label kept" + token);
        String publicKey = admin.done("key public-key kept" + token);
        String oldKey = admin.json("cluster key status").required("active").asText();
        String before = createBackup();
        admin.done("cluster key begin");
        await().atMost(PATIENCE).until(() -> admin.run("cluster key activate").exitCode() == 0);
        await().atMost(PATIENCE).until(() -> cluster.log("n1").contains("is now active on this node"));
        String during = createBackup();
        Path bothKeys =
                Files.copy(home.resolve("cluster.key"), home.resolve("both.key"), StandardCopyOption.COPY_ATTRIBUTES);

        assertKeepsTheOldKey(FINISH, "--old-key-saved");
        Path aside = Files.move(backups, home.resolve("aside"));
        Files.createFile(backups);
        assertKeepsTheOldKey(FINISH + " --old-key-saved", "there is no backup under the new key");
        Files.delete(backups);
        Files.move(aside, backups);

        String newest =
                admin.json(FINISH + " --old-key-saved").required("backup").asText();
        String rightAfter = createBackup();
        await().atMost(PATIENCE).until(() -> cluster.log("n1").contains("removed old cluster keys"));

        assertThat(admin.done("backup list").lines().filter(line -> line.contains("needs " + oldKey)))
                .extracting(line -> line.split(" ", 2)[0])
                .containsExactly(during, before);
        assertThat(admin.run("backup verify " + during).err()).contains("it needs [" + oldKey);
        List<JsonNode> listed =
                admin.json("backup list").required("backups").valueStream().toList();
        assertThat(listed)
                .extracting(it -> it.required("name").asText())
                .startsWith(rightAfter, newest)
                .hasSize(5);
        admin.done("backup verify");

        // The node could have crashed before it made the newest one.
        String safeguard = listed.get(2).required("name").asText();
        cluster.craton("down");
        Path copies = Files.move(backups, home.resolve("copies"));
        assertRestores(copies.resolve(safeguard), "second", publicKey);
        Files.copy(bothKeys, home.resolve("cluster.key"), StandardCopyOption.REPLACE_EXISTING);
        assertRestores(copies.resolve(during), "third", publicKey);
    }

    private String createBackup() {
        return admin.json("backup create").required("name").asText();
    }

    private void assertKeepsTheOldKey(String command, String reason) {
        AdminProgram.Ended refused = admin.run(command);
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.err()).contains(reason);
        assertThat(admin.json("cluster key status").required("keys")).hasSize(2);
    }

    private void assertRestores(Path backup, String name, String publicKey) throws IOException {
        Path configuration = home.resolve("n1/node.conf");
        Files.move(home.resolve("n1/data"), home.resolve("data-before-" + name));
        Files.writeString(configuration, "cluster.name = " + name + "\n", StandardOpenOption.APPEND);
        cluster.craton("restore", "--config", configuration.toString(), backup.toString());
        cluster.craton("start", "n1");
        admin.doneWhenAvailable("key csr --subject CN=restored kept" + token);
        assertThat(admin.done("key public-key kept" + token)).isEqualTo(publicKey);
        cluster.craton("down");
    }
}
