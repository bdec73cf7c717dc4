package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AdminProgram.Ended;
import io.craton.hsm.ops.cluster.ClientCommand;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A deleted token comes back with its contents and grants, also on a node that has missed the deletion. */
@Tag("long")
@Tag("own-cluster")
@Timeout(600)
final class TokenUndeletionIT {
    private static final String PASSWORD = "correct horse";

    @Test
    void comesBackWithItsSecretsAndGrants(@TempDir Path directory) throws IOException {
        try (TestCluster cluster = TestCluster.up(3, _ -> {})) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            String token = " --token " + cluster.token();
            Path value = Files.writeString(directory.resolve("value"), PASSWORD);
            admin.done("secret put db " + value + token + " --pin-file " + cluster.pinFile());
            admin.done("application onboard shop --for pkcs11 --all-keys --out " + directory.resolve("shop") + token);
            JsonNode grants = grants(admin);
            assertThat(grants).isNotEmpty();
            admin.doneApproved(cluster, "approval require access 1" + token);
            cluster.lead("n2");
            cluster.craton("down", "n3");

            admin.doneApproved(cluster, "token delete --yes" + token);

            assertThat(grants(admin)).isEmpty();
            assertThat(admin.run("key list" + token).exitCode()).isEqualTo(ExitCode.FAILED);
            cluster.repair();
            cluster.lead("n3");
            assertThat(admin.json("token deleted").findValuesAsText("label")).containsExactly(cluster.token());

            // The token's own rule still applies.
            Ended requested = admin.run("token undelete" + token);
            assertThat(requested.exitCode()).as(requested.err()).isEqualTo(ExitCode.APPROVAL_PENDING);
            assertThat(admin.approve(cluster, requested.err()).exitCode()).isZero();

            assertThat(grants(admin)).isEqualTo(grants);
            assertThat(admin.json("token deleted").path("tokens")).isEmpty();
            Path read = directory.resolve("read");
            ClientCommand.pkcs11Tool(cluster, "--read-object", "--type", "data", "--label", "db", "-o", read)
                    .run();
            assertThat(read).hasContent(PASSWORD);
        }
    }

    private static JsonNode grants(AdminProgram admin) {
        return admin.json("application show shop").findPath("grants");
    }
}
