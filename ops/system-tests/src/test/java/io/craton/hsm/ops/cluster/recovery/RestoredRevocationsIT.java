package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.AccessKey;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore must not give back the access that was taken away after its backup. */
@Tag("own-node")
@Tag("full")
class RestoredRevocationsIT {
    @TempDir
    private Path directory;

    @Test
    void keysApplicationsAndOperatorsStayRevoked() throws IOException {
        try (TestCluster cluster = TestCluster.up(1)) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            String token = " --slot 0 --pin-file " + cluster.pinFile();
            admin.doneWhenAvailable("key generate --type ec --label leaked" + token);
            admin.done("key generate --type aes --label destroyed" + token);
            admin.done("application onboard stolen --for pkcs11 --credential cn:stolen");
            admin.done("application onboard renewed --for pkcs11 --credential cn:renewed");
            admin.done("application onboard rotated --for native,aws --credential none");
            String leaked = admin.json("application credential create rotated")
                    .path("id")
                    .asText();
            String kept = admin.json("application credential create rotated")
                    .path("id")
                    .asText();
            AccessKey leakedKey = AccessKey.of(admin.json("application credential create --access-key rotated"));
            AccessKey keptKey = AccessKey.of(admin.json("application credential create --access-key rotated"));
            for (String issuer : List.of("unchanged", "replaced", "removed")) {
                admin.done("application jwt-issuer set " + issuer + " --issuer https://ci.example --audience craton");
            }
            admin.done("operator grant auditor --provider certificate --name eve");
            admin.done("backup schedule --keep-count 7");
            cluster.changePolicy("--key-policy compatible --add-exemption sha1-signing,weak-rsa");
            assertThat(admin.run("token delete --yes --token " + cluster.token())
                            .exitCode())
                    .isEqualTo(ExitCode.APPROVAL_PENDING);
            Path backup = Path.of(admin.json("backup create").path("file").asText());
            admin.done("key compromise leaked --reason test --yes" + token);
            cluster.changePolicy("--key-policy strict --remove-exemption sha1-signing");
            admin.done("key destroy destroyed --yes" + token);
            admin.done("application revoke stolen --yes");
            admin.done("application set renewed --add-credential cn:next --remove-credential cn:renewed");
            admin.done("application credential revoke rotated " + leaked);
            admin.done("application credential revoke rotated " + leakedKey.id());
            admin.done("application jwt-issuer set replaced --issuer https://other.example --audience craton");
            admin.done("application jwt-issuer remove removed --yes");
            admin.done("operator break-glass disable --yes");
            admin.done("operator ungrant auditor --provider certificate --name eve");
            admin.done("operator certificate revoke mallory --yes");

            cluster.craton("kill", "n1");
            Files.move(cluster.home().resolve("n1/data/raft"), cluster.home().resolve("n1/lost"));
            String said =
                    cluster.craton("restore", "--config", DisasterIT.configuration(cluster, "n1"), backup.toString());
            cluster.craton("start", "n1");
            admin.doneWhenAvailable("token list");
            assertThat(admin.done("token show --token " + cluster.token())).contains("strict, allows weak-rsa");

            assertThat(said).contains("key.compromise", "key.destroy", "application.revoke", "role.revoke");
            admin.doneWhenAvailable("key list" + token);
            assertThat(admin.done("key show leaked" + token)).containsIgnoringCase("compromised");
            assertThat(admin.done("key show destroyed" + token)).containsIgnoringCase("suspended");
            assertThat(admin.done("application show stolen")).containsIgnoringCase("revoked");
            assertThat(admin.json("application show renewed").path("credentials"))
                    .isEmpty();
            assertThat(admin.done("application credential list")).contains(kept).doesNotContain(leaked);
            assertThat(keptKey.isAcceptedBy(cluster.home(), "n1")).isTrue();
            assertThat(leakedKey.isAcceptedBy(cluster.home(), "n1")).isFalse();
            assertThat(admin.json("application jwt-issuer list").findValuesAsText("name"))
                    .containsExactly("unchanged");
            assertThat(admin.run("operator provider test local").toString()).contains("disabled");
            assertThat(admin.done("operator roles")).doesNotContain(" eve");
            assertThat(admin.done("operator certificate list")).contains("mallory");
            assertThat(admin.done("backup schedule")).contains("keep the newest 7");
            assertThat(admin.json("approval list").findValuesAsText("state"))
                    .contains("denied")
                    .doesNotContain("pending");
            assertThat(cluster.home().resolve("n1/data/raft/revocations")).doesNotExist();
        }
    }
}
