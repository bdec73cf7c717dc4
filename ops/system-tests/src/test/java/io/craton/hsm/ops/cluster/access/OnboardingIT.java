package io.craton.hsm.ops.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.ops.api.application.ClientSettings;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ConsoleBrowser;
import io.craton.hsm.ops.cluster.KmipApplication;
import io.craton.hsm.ops.cluster.Signer;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The command that onboards applications, and the keys of KMIP products as operators see them. It needs the cluster alone for an approval rule. */
@Tag("faults")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OnboardingIT {
    private static final String PREFIX = "onboarded-";
    private static final String ENCRYPT = """
        . ./vault.env; cd /
        post() { curl -sS --cacert "$VAULT_CACERT" -H "X-Vault-Token: $VAULT_TOKEN" -d "$2" $VAULT_ADDR/v1/transit/$1; }
        encrypt() { post keys/$1 {}; post encrypt/$1 '{"plaintext":"YQ=="}'; }
        encrypt \
        """;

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
        return "application onboard " + PREFIX + name + " --for " + profile + " --token " + cluster.token() + " --out "
                + directory.resolve(name);
    }

    private KmipApplication client(String name) {
        return KmipApplication.of(cluster, "n2", directory.resolve(name).resolve("client"));
    }

    private String shell(String name, String script) {
        return cluster.run(Map.of(), Signer.DEADLINE, "bash", "-ec", "cd " + directory.resolve(name) + "\n" + script);
    }

    @Test
    void theWrittenSettingsWorkAndARepetitionKeepsTheSecret() throws Exception {
        for (String client : List.of("native", "vault", "aws", "aws-xks", "azure", "azure-ekm", "kubernetes")) {
            String command = onboard(client, client) + " --key shop --allow use,create";
            assertThat(admin.done(command) + admin.json(command))
                    .contains("127.0.0.1:" + cluster.kmsPort("n1"))
                    .doesNotContain("craton_api_", "SECRET_ACCESS_KEY=", "<");
            assertThat(admin.json("application show " + PREFIX + client).path("credentials"))
                    .hasSize(1);
            assertThat(shell(client, "find . -perm /077")).isEmpty();
        }

        assertThat(shell("vault", ENCRYPT + "shop")).contains("vault:v1:");
        assertThat(shell("vault", ENCRYPT + "another")).contains("errors");
        assertThat(shell("aws", """
            . ./aws.env
            curl -sS --cacert "$AWS_CA_BUNDLE" --aws-sigv4 "aws:amz:$AWS_REGION:kms" -d {} \
            -u "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" -H 'X-Amz-Target: TrentService.ListKeys' \
            -H 'Content-Type: application/x-amz-json-1.1' "$AWS_ENDPOINT_URL_KMS/"
            """)).contains("key/shop");
        assertThat(shell("azure", """
            . ./azure.env
            curl -sS --cacert "$SSL_CERT_FILE" --oauth2-bearer "$IDENTITY_HEADER" "$AZURE_KEYVAULT_URL/keys?api-version=7.6"
            """)).contains("keys/shop");
        assertThat(admin.done("application show " + PREFIX + "aws")).containsPattern("Keys: +shop ");
    }

    @Test
    void aPkcs11ApplicationGetsItsOwnPinWhichARepetitionDoesNotRestore() {
        String command =
                onboard("web", "pkcs11") + " --key tls --allow use,create --own-pin --pin-file " + cluster.pinFile();
        String tool = "CRATON_HSM_CONFIG=$PWD/client.conf PIN=$(cat user.pin) pkcs11-tool --pin env:PIN --module "
                + cluster.module();

        admin.doneWhenAvailable(command);
        assertThat(shell("web", tool + " --keypairgen --key-type EC:prime256v1 --label tls"))
                .contains("Private Key Object");

        admin.done("pin revoke --token " + cluster.token() + " --application " + PREFIX + "web");
        assertThat(admin.run(command).err()).contains("already has a PIN in this token (revoked)");
        assertThat(shell("web", tool + " -O 2>&1 || true")).contains("CKR_PIN_LOCKED");
        assertThat(admin.run(command.replace(PREFIX, PREFIX + "second-") + " --credential cn:second")
                        .err())
                .contains("user.pin exists");
    }

    @Test
    void givesNoCredentialToAnApplicationThatHasAnother() {
        String command = onboard("taken", "vault") + " --key taken";
        admin.done("application onboard " + PREFIX + "taken --for vault --credential none");
        admin.done(command);

        String elsewhere = command.replace("/taken", "/elsewhere");
        assertThat(admin.run(elsewhere).err()).contains("already has another credential");
        assertThat(admin.run(elsewhere.replace("vault", "pkcs11")).err())
                .contains("exists for another interface", "--for 'vault,pkcs11'");
        assertThat(admin.run(command.replace(PREFIX, PREFIX + "not-")).err()).contains("api.token does not belong");
        assertThat(admin.json("application show " + PREFIX + "taken").path("credentials"))
                .hasSize(1);
    }

    @Test
    void neitherWidensNorHandsOverTheGrantsOfAnExistingApplication() {
        admin.done(onboard("idle", "vault").replaceFirst(" --out .*", " --credential none --all-keys"));
        admin.done(onboard("single", "vault") + " --key one");

        assertThat(admin.run(onboard("idle", "vault") + " --key one").err()).contains("exists with other grants");
        AdminProgram.Ended wider = admin.run(onboard("single", "vault") + " --key o*");
        assertThat(wider.err()).contains("already has another grant");
        assertThat(wider.exitCode()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void refusesInvalidOptionsBeforeItChangesAnything() throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("invalid")).resolve("ca.pem"), "another CA");
        Map.of(
                        "valt",
                        "the client is one of pkcs11,",
                        "vault",
                        "specify either --all-keys",
                        "vault --key a",
                        "ca.pem exists",
                        "vault --key a --own-pin",
                        "only a PKCS#11 application",
                        "vault --key a --readable-by no-such-group",
                        "no such group",
                        "aws --key a --credential cn:a",
                        "needs an access key",
                        "pkcs11-local --key a",
                        "--credential user:")
                .forEach((options, message) -> {
                    AdminProgram.Ended ended = admin.run(onboard("invalid", options));
                    assertThat(ended.err()).contains(message);
                    assertThat(ended.exitCode()).isEqualTo(ExitCode.USAGE);
                });
        assertThat(admin.done("application list")).doesNotContain(PREFIX + "invalid");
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
        for (ClientProfile profile : EnumSet.complementOf(EnumSet.of(ClientProfile.NONE))) {
            assertThat(admin.done(
                            onboard(profile.text(), profile.text()) + " --key seal --password-file " + passwordFile))
                    .contains(
                            "127.0.0.1",
                            String.valueOf(
                                    profile == ClientProfile.VAST ? cluster.kmsPort("n1") : cluster.kmipPort("n1")))
                    .doesNotContain(ClientSettings.DIRECTORY_PLACEHOLDER, "PRIVATE KEY");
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
                    .containsPattern("\\bfetched .* plain")
                    .containsPattern("\\bkept ")
                    .doesNotContainPattern("\\bkept .* (plain|wrapped)");
        }
        assertThat(admin.done("key show fetched" + login))
                .contains(fetched.text(), "exported in plain text")
                .containsPattern("Permitted users .*" + PREFIX + "fetching");
        try (ConsoleBrowser browser = new ConsoleBrowser(cluster)) {
            Page page = browser.signIn(browser.operator("n1"), "n1");
            ConsoleBrowser.openKeys(page, cluster.token());
            assertThat(page.locator("tbody th:has(.pill:text-is('extractable')) a")
                            .allInnerTexts())
                    .contains("fetched")
                    .doesNotContain("kept");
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
                        + " && openssl req -new -newkey rsa:2048 -nodes -subj /CN=x -keyout client.key -out request"
                        + " 2>&1");
        String command = onboard("requesting", "vsphere") + " --csr " + files;
        assertThat(admin.run(command + "/client.key").err()).contains("not a PEM certificate request");

        admin.done(command + "/request");
        Ttlv id = client("requesting").createRsa("requested");
        admin.done("application certificate " + PREFIX + "requesting --out " + directory.resolve("renewed"));

        assertThat(client("renewed").locate("requested")).contains(id);
    }

    @Test
    void aRepetitionRestoresNoAccessThatWasRemoved() throws Exception {
        String name = PREFIX + "narrowed";
        String command = onboard("narrowed", "percona");
        admin.done(command);
        admin.done(
                "application ungrant " + name + " --token " + cluster.token() + " --owner " + name + " --allow export");

        assertThat(admin.run(command).err()).contains("already has another grant");
        JsonNode repeated = admin.json("application show " + name);

        assertThat(repeated.path("credentials")).hasSize(1);
        assertThat(repeated.path("grants").toString()).contains("create").doesNotContain("export");
        assertThat(admin.run(onboard("narrowed", "mongodb")).err()).contains("another interface or product");
        assertThat(admin.run(command.replace(name, PREFIX + "other")).err()).contains("use another --out");
        admin.done("application set " + name + " --remove-credential "
                + repeated.at("/credentials/0/text").asText());
        assertThat(admin.run(command).err()).contains("is blocked");
        admin.done("application revoke --yes " + name);
        assertThat(admin.run(command).err()).contains("is revoked");
        admin.done("application delete --yes " + name);
        assertThat(admin.run(command).err()).contains("was used before");
        Files.writeString(directory.resolve("narrowed/.unfinished"), "staging");
        assertThat(admin.run(command).err()).contains("another cluster");
    }

    @Test
    void aRepetitionKeepsEditedSettings() throws Exception {
        admin.done(onboard("edited", "pkcs11") + " --key tls");
        Path settings = Files.writeString(directory.resolve("edited/client.conf"), "# mine");

        assertThat(admin.run(onboard("edited", "pkcs11") + " --key tls").err()).contains("client.conf differs");
        assertThat(settings).hasContent("# mine");
    }

    @Test
    void continuesAfterEachApproval() throws Exception {
        String command = onboard("approved", "percona");
        // An operator cannot repeat a request for five minutes, and other classes remove the same rules.
        cluster.craton("operator-certificate", "--roles", "security-officer", "onboarder");
        String officer = AdminProgram.as(cluster, "onboarder");
        try {
            admin.done("approval require access 1");
            AdminProgram.Ended waiting = admin.run(command);
            assertThat(waiting.exitCode()).isEqualTo(ExitCode.APPROVAL_PENDING);
            assertThat(waiting.err()).contains("repeat this command after the approval");
            assertThat(admin.approve(cluster, waiting.err()).exitCode()).isZero();
            admin.done(command);

            // The API token is a second request.
            String vault = onboard("approved-vault", "vault") + " --key approved --allow use,create";
            for (int requests = 0; requests < 2; requests++) {
                assertThat(admin.approve(cluster, admin.run(vault).err()).exitCode())
                        .isZero();
                assertThat(directory.resolve("approved-vault")).isEmptyDirectory();
            }
            admin.done(vault);
            assertThat(shell("approved-vault", ENCRYPT + "approved")).contains("vault:v1:");
        } finally {
            admin.doneApproved(cluster, "approval require access 0" + officer);
        }
        assertThat(client("approved").locate("nothing")).isEmpty();
    }
}
