package io.craton.hsm.ops.cluster.pkcs11;

import static io.craton.hsm.ops.cluster.ProgramHost.needs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unmodified programs sign, as their guides show, after two approvals and not before. DevIT has those for cosign. */
@Tag("cluster")
@Tag("full")
class ProgramsOnApprovalIT {
    private static final String APPLICATION = "on-approval";

    private static TestCluster cluster;
    private static ProgramHost host;
    private static AdminProgram admin;
    private static Guide firmware;
    private static Guide windows;

    @TempDir
    static Path root;

    @BeforeAll
    static void prepare() throws IOException {
        cluster = TestCluster.up(1);
        host = ProgramHost.prepared(cluster, root, APPLICATION);
        admin = AdminProgram.demo(cluster, root);
        for (String name : List.of("signing-alice", "signing-bob")) {
            cluster.craton("operator-certificate", "--roles", "approver,crypto-officer", name);
        }
        firmware = host.guide("firmware.md");
        firmware.follow(Guide.SET_UP);
        windows = host.guide("osslsigncode.md");
        windows.follow(Guide.SET_UP);
        admin.doneApproved(cluster, "approval require use 2 --token " + cluster.token());
        onToken("key require-approval release");
        onToken("key require-approval publisher");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String onToken(String command) {
        return admin.done(command + " --token " + cluster.token() + " --pin-file " + cluster.pinFile());
    }

    private static void approve(String request, String name) {
        admin.done("approval approve " + request + AdminProgram.as(cluster, "signing-" + name));
    }

    static String request(String text) {
        return Pattern.compile("(?i)request (\\p{XDigit}{12})")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(text))
                .group(1);
    }

    private static String signAfterTwoApprovals(Guide guide, String heading, int uses) throws IOException {
        String request = request(
                onToken("access request --application " + APPLICATION + " --key release --reason test --uses " + uses));
        for (String name : List.of("alice", "bob")) {
            assertThatThrownBy(() -> guide.follow(heading))
                    .hasMessageContaining("request " + request + " waits for approvers");
            approve(request, name);
        }
        String output = guide.follow(heading);
        assertThat(admin.json("approval show " + request).path("state").asText())
                .isEqualTo("used");
        return output;
    }

    @Test
    void rauc() throws IOException {
        needs("rauc", "mksquashfs");
        host.run(FirmwareGuideIT.UPDATE);

        assertThat(signAfterTwoApprovals(firmware, "RAUC", 1)).contains("Verified detached signature");
    }

    /** It makes one signature for each of its four signature schemes. */
    @Test
    void apksigner() throws IOException {
        needs("apksigner");
        Files.write(root.resolve("AndroidManifest.xml"), FirmwareGuideIT.manifest());
        host.run("jar cfM app.apk AndroidManifest.xml");

        assertThat(signAfterTwoApprovals(firmware, "Android", 4)).contains("CN=Release");
    }

    /** It signs the time too, so it could not repeat a refused call. */
    @Test
    void osslsigncodeWaitsForTheApprovers() throws Exception {
        needs("osslsigncode", "objcopy");
        host.run(GuidesIT.WINDOWS_PROGRAM
                + "(cat etc/craton-hsm/client.conf; echo 'approval_wait_s = 90') >etc/craton-hsm/wait.conf");

        Process signing = windows.with(
                        "osslsigncode sign", "CRATON_HSM_CONFIG=etc/craton-hsm/wait.conf osslsigncode sign")
                .start("Sign a program");
        String said = await().atMost(ProgramHost.DEADLINE)
                .until(() -> Files.readString(host.log()), it -> it.contains("Waiting up to"));
        approve(request(said), "alice");
        assertThat(signing.waitFor(3, TimeUnit.SECONDS)).isFalse();
        approve(request(said), "bob");

        assertThat(signing.waitFor(ProgramHost.DEADLINE)).isTrue();
        assertThat(windows.follow(Guide.CHECK)).contains("Signature verification: ok");
        assertThat(admin.done("key usage publisher --since 1h --token " + cluster.token()))
                .containsSubsequence("Uses on approval", request(said), "signing-alice", "signing-bob");
    }
}
