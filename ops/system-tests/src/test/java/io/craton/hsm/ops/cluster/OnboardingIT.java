package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.kms.kmip.ttlv.Ttlv;
import io.craton.hsm.kms.kmip.ttlv.value.Operation;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The command that connects KMIP products, and their keys as operators see them. It needs the cluster alone for an approval rule. */
@Tag("faults")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OnboardingIT {
    private static final String PREFIX = "onboarded-";

    private final TestCluster cluster = TestCluster.shared().withOwnToken("onboarding");
    private Path directory;
    private AdminProgram admin;
    private String warnings;

    @BeforeAll
    void makeTheTokenUnattended(@TempDir Path directory) {
        this.directory = directory;
        admin = AdminProgram.demo(cluster, directory);
        warnings = admin.run(onboard("early", "edb")).err();
        admin.doneWhenAvailable(
                "token unattended on --yes --token " + cluster.token() + " --pin-file " + cluster.pinFile());
    }

    @AfterAll
    void removeTheApplications() {
        for (String name : admin.json("application list").findValuesAsText("name")) {
            if (name.startsWith(PREFIX)) {
                admin.doneWhenAvailable("application revoke --yes " + name);
                admin.doneWhenAvailable("application delete --yes " + name);
            }
        }
        admin.doneApproved(cluster, "token delete --yes --slot " + cluster.slot());
    }

    private String onboard(String name, String profile) {
        return "application onboard " + PREFIX + name + " --for " + profile + " --token " + cluster.token()
                + " --out " + directory.resolve(name);
    }

    private KmipApplication client(String name) {
        return KmipApplication.of(cluster, "n2", directory.resolve(name).resolve("client"));
    }

    @Test
    void warnsOfATokenThatNeedsAPin() {
        assertThat(warnings).contains("token unattended on");
        assertThat(admin.run(onboard("early", "edb")).err()).isEmpty();
    }

    @Test
    void writesTheFilesOfEveryProfileForTheirOwnerOnly() throws Exception {
        String password = "a long password";
        Path passwordFile = Files.writeString(directory.resolve("password"), password);
        for (ClientProfile profile : ClientProfile.values()) {
            assertThat(admin.done(
                            onboard(profile.text(), profile.text()) + " --key seal --password-file " + passwordFile))
                    .contains(
                            "127.0.0.1",
                            String.valueOf(
                                    profile == ClientProfile.VAST ? cluster.kmsPort("n1") : cluster.kmipPort("n1")))
                    .doesNotContain(ClientProfile.DIRECTORY_PLACEHOLDER, "PRIVATE KEY");
            for (ClientProfile.ClientFile file : profile.files()) {
                assertThat(Files.getPosixFilePermissions(
                                directory.resolve(profile.text()).resolve(file.name())))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            }
        }
        KeyStore store =
                KeyStore.getInstance(directory.resolve("veeam/client.pfx").toFile(), password.toCharArray());
        assertThat(store.getKey(PREFIX + "veeam", password.toCharArray()).getAlgorithm())
                .isEqualTo("RSA");
    }

    @Test
    void onlyKeysOfProductsThatFetchThemAreMarkedExtractable() throws Exception {
        admin.done(onboard("fetching", "veeam") + " --password-file "
                + Files.writeString(directory.resolve("other"), "another password"));
        Ttlv fetched = client("fetching").createRsa("fetched");
        Ttlv kept = client("early").createRsa("kept");
        String login = " --token " + cluster.token() + " --pin-file " + cluster.pinFile();

        client("fetching").call(Operation.GET, fetched);
        assertThatThrownBy(() -> client("early").call(Operation.GET, kept)).isInstanceOf(Signer.RefusedException.class);
        assertThat(client("fetching").locate("kept")).isEmpty();
        for (String list : new String[] {"key list", "key inventory"}) {
            assertThat(admin.done(list + login))
                    .containsPattern(" fetched .* plain")
                    .contains(" kept ")
                    .doesNotContainPattern(" kept .* (plain|wrapped)");
        }
        assertThat(admin.done("key show fetched" + login))
                .contains(fetched.text(), "exported in plain text")
                .containsPattern("Permitted users .*" + PREFIX + "fetching");
        try (ConsoleBrowser browser = new ConsoleBrowser(cluster)) {
            Page page = browser.signIn(browser.operator("n1"), "n1");
            ConsoleBrowser.follow(page, "Keys");
            ConsoleBrowser.button(page, "Open token " + cluster.token()).click();
            ConsoleBrowser.field(page, "User PIN")
                    .fill(Files.readString(cluster.pinFile()).strip());
            ConsoleBrowser.submit(page);
            assertThat(page.locator("tbody th:has(.pill:text-is('extractable')) a")
                            .allInnerTexts())
                    .contains("fetched")
                    .doesNotContain("kept");
            ConsoleBrowser.leave(page, ConsoleBrowser.button(page, "Close token"));
        }
        // The profile has reached the listener: this key is active.
        client("fetching").call(Operation.DESTROY, fetched);
    }

    @Test
    void certifiesTheKeyOfARequestAndKeepsTheObjectsAtARenewal() throws Exception {
        Path files = Files.createDirectory(directory.resolve("requesting"));
        cluster.run(
                Map.of(),
                Signer.DEADLINE,
                "sh",
                "-c",
                "cd " + files
                        + " && openssl req -new -newkey rsa:2048 -nodes -subj /CN=x -keyout client.key -out request 2>&1");
        String command = onboard("requesting", "vsphere") + " --csr " + files;
        assertThat(admin.run(command + "/client.key").err()).contains("not a PEM certificate request");

        admin.done(command + "/request");
        Ttlv id = client("requesting").createRsa("requested");
        admin.done("application certificate " + PREFIX + "requesting --out " + directory.resolve("renewed"));

        assertThat(client("renewed").locate("requested")).contains(id);
    }

    @Test
    void aRepetitionRestoresNoAccessThatWasRemoved() {
        String name = PREFIX + "narrowed";
        String command = onboard("narrowed", "percona");
        admin.done(command);
        admin.done(
                "application ungrant " + name + " --token " + cluster.token() + " --owner " + name + " --allow export");

        JsonNode repeated = admin.json(command);

        assertThat(repeated.path("credentials")).hasSize(1);
        assertThat(repeated.path("grants").toString()).contains("create").doesNotContain("export");
        assertThat(admin.run(onboard("narrowed", "kmip")).err()).contains("another profile");
        assertThat(admin.run(command.replace(name, PREFIX + "other")).err()).contains("use another --out");
        admin.done("application set " + name + " --remove-credential "
                + repeated.at("/credentials/0/text").asText());
        assertThat(admin.run(command).err()).contains("is blocked");
        admin.done("application revoke --yes " + name);
        assertThat(admin.run(command).err()).contains("is revoked");
    }

    @Test
    void continuesAfterEachApproval() throws Exception {
        String command = onboard("approved", "percona");
        String[] ruled = {"application.create", "application.grant"};
        try {
            for (String operation : ruled) {
                admin.doneApproved(cluster, "approval require " + operation + " 1");
            }
            for (String _ : ruled) {
                AdminProgram.Ended waiting = admin.run(command);
                assertThat(waiting.exitCode()).isEqualTo(ExitCode.APPROVAL_PENDING);
                assertThat(waiting.err()).contains("repeat this command after the approval");
                assertThat(admin.approve(cluster, waiting.err()).exitCode()).isZero();
            }
            admin.done(command);
        } finally {
            for (String operation : ruled) {
                admin.doneApproved(cluster, "approval require " + operation + " 0");
            }
        }
        assertThat(client("approved").locate("nothing")).isEmpty();
    }
}
