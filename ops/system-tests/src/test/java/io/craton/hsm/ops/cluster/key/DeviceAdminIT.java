package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.api.token.TokenHeaders;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AlertObserver;
import io.craton.hsm.ops.cluster.AlertTriggers;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Administers a device through the command line and the console of a real node. */
@Tag("own-node")
@Timeout(500)
public class DeviceAdminIT {

    private static final String STRAY = "craton-k-" + "0".repeat(22);

    /** A store with a key to adopt, and with one that looks like the cluster's but belongs to no token. */
    public static SoftHsm store(Path directory) throws IOException {
        try {
            SoftHsm store = SoftHsm.create(directory);
            store.run("p11 --keypairgen --key-type EC:prime256v1 --usage-sign --label root-ca --id 0a01\n"
                    + "p11 --keygen --key-type AES:32 --label " + STRAY);
            return store;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /** @param more settings that replace those of the shared device "hsm" */
    public static String section(SoftHsm store, String more) {
        return "\ndevices.hsm { arrangement = shared, profile = softhsm, module = %s, token = %s, pin-file = %s, environment %s, %s }\n"
                .formatted(SoftHsm.MODULE, SoftHsm.LABEL, store.pinFile(), store.environment(), more);
    }

    @Test
    void followsADeviceFromAnOutageAtTheStartToTheDeletionOfItsToken(@TempDir Path directory) throws Exception {
        SoftHsm store = store(directory.resolve("store"));
        Files.writeString(store.pinFile(), "wrong");
        try (TestCluster cluster = AlertTriggers.startCluster(1, section(store, "arrangement = single"));
                AlertObserver node = new AlertObserver(cluster, "n1")) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            cluster.craton(
                    "operator-certificate",
                    "--group=security-officers",
                    "--group=crypto-officers",
                    "--group=approvers",
                    "second-officer");
            String software = " --slot " + cluster.slot() + " --pin-file " + cluster.pinFile();
            admin.done("key generate --type ec --label soft" + software);
            assertThat(admin.run("device keys" + software).err()).contains("keeps its keys in software");
            node.awaitStart(AlertKind.DEVICE_UNAVAILABLE, "hsm");
            AlertObserver.eventually()
                    .untilAsserted(
                            () -> assertThat(admin.done("device list")).containsPattern("hsm +single +n1 +down .*PIN"));
            assertThat(admin.run("device check hsm").exitCode()).isEqualTo(ExitCode.FAILED);

            Files.writeString(store.pinFile(), SoftHsm.PIN);
            node.awaitEnd(AlertKind.DEVICE_UNAVAILABLE);
            assertThat(admin.done("device check hsm --node n1")).contains("works", "passed");
            String pins = " --so-pin-file " + cluster.pinFile() + " --pin-file " + cluster.pinFile();
            assertThat(admin.run("token create --label other --device absent" + pins)
                            .err())
                    .contains("No node reports a device named");
            createInTheConsole(cluster);
            admin.doneApproved(cluster, "token force-init --token signing --yes" + pins);
            assertThat(admin.done("token show --token signing"))
                    .contains("device hsm", "single", "survives")
                    .containsPattern("device on n1 +up");
            adopt(cluster, admin);

            assertThat(node.awaitStart(AlertKind.DEVICE_KEYS_DIFFER, "hsm").toString())
                    .contains(STRAY);
            assertThat(node.scrape())
                    .contains("craton_device_up{arrangement=\"single\",name=\"hsm\"} 1", "craton_device_unknown_keys");
            assertThat(admin.run("token delete --token signing").err()).contains("destroyed in device \"hsm\"");
        }
    }

    private static void createInTheConsole(TestCluster cluster) {
        try (ConsoleBrowser browser = new ConsoleBrowser(cluster)) {
            Page page = browser.signIn(browser.operator("n1"), "n1");
            ConsoleBrowser.follow(page, "Tokens");
            ConsoleBrowser.button(page, "Create token").click();
            ConsoleBrowser.field(page, "Label").fill("signing");
            ConsoleBrowser.field(page, "Keep keys in").selectOption("hsm");
            ConsoleBrowser.field(page, "SO PIN").fill("87654321");
            ConsoleBrowser.field(page, "User PIN").fill("12345678");
            assertThat(ConsoleBrowser.submit(page)).contains("with its keys in device \"hsm\"");
            ConsoleBrowser.follow(page, "signing");
            assertThat(page.innerText("main")).contains("Device hsm", "single", "Survives", "On n1", "SoftHSM");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private static void adopt(TestCluster cluster, AdminProgram admin) throws Exception {
        String login = " --token signing --pin-file " + cluster.pinFile();
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            String keys = "/api/v1/tokens/signing/device-keys";
            assertThat(List.of(
                            api.get(keys, TokenHeaders.PUBLIC_ONLY, "true"),
                            api.post(keys, "{\"label\":\"root-ca\"}", TokenHeaders.PUBLIC_ONLY, "true")))
                    .allSatisfy(reply -> assertThat(reply.body()).contains("USER_NOT_LOGGED_IN"));
        }
        assertThat(admin.done("device keys" + login))
                .containsPattern("root-ca +0a01 .* yes")
                .containsPattern(STRAY + ".* no: ");
        assertThat(admin.run("device adopt --label " + STRAY + login).exitCode())
                .isEqualTo(ExitCode.FAILED);

        admin.doneApproved(cluster, "device adopt --label root-ca" + login);
        admin.done("key destroy root-ca --yes" + login);
        String adopt = "device adopt --id 0a01 --new-label root --usage sign" + login;
        AdminProgram.Ended requested = admin.run(adopt);
        assertThat(requested.exitCode()).isEqualTo(ExitCode.APPROVAL_PENDING);
        assertThat(admin.approve(cluster, requested.err()).exitCode()).isZero();
        assertThat(admin.done(adopt)).contains("\"root-ca\" of device \"hsm\" as \"root\"");
        assertThat(admin.done("key show root" + login))
                .containsPattern("Kept in +device hsm")
                .doesNotContainPattern("Usage .*decrypt");
        assertThat(admin.done("key csr root --subject CN=root" + login)).contains("CERTIFICATE REQUEST");
    }
}
