package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/operate/tokens.md and operator-certificates.md, on real nodes. */
@Tag("cluster")
@Tag("full")
class TokensAndCertificatesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String SELF = "/api/v1/operator";
    private static final String PASSWORD = "a-long-password";

    private static TestCluster cluster;
    private static AdminProgram admin;
    private static Path secret;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = TestCluster.shared();
        admin = AdminProgram.demo(cluster, directory);
        secret = Files.writeString(directory.resolve("secret"), PASSWORD);
        cluster.makeOperator("second-officer", "approving-officers");
    }

    private static String as(String operator) {
        Path files = cluster.home().resolve("operators").resolve(operator);
        return " --certificate " + files + ".pem --private-key " + files + ".key";
    }

    private static String ends(int exitCode, String command) {
        AdminProgram.Ended ended = admin.run(command);
        assertThat(ended.exitCode()).as("%s: %s", command, ended.err()).isEqualTo(exitCode);
        return ended.err();
    }

    private static void approve(String description) {
        JsonNode request = admin.json("approval list")
                .path("approvals")
                .valueStream()
                .filter(each -> each.path("open").asBoolean()
                        && each.path("description").asText().startsWith(description))
                .findFirst()
                .orElseThrow();
        // The exit code is 1 if a slow node has not finished in time.
        admin.run("approval approve " + request.path("approval").asText() + as("second-officer"));
    }

    @Test
    void aTokenIsCreatedRenamedReplacedWithApprovalAndDeleted() {
        String pins = " --so-pin-file " + secret + " --pin-file " + secret;
        admin.done("token create --label draft --min-pin-length 12 --slot " + cluster.takeSlot() + pins);
        admin.done("token rename --token draft --label payroll");
        String key = admin.json("key generate --token payroll --type aes --label k --pin-file " + secret)
                .path("key")
                .asText();
        assertThat(ends(2, "key destroy --token payroll --pin-file " + secret + " --handle " + key))
                .contains("secret key \"k\"", "--yes");
        assertThat(ends(2, "token create --replace --label payroll" + pins)).contains("has 1 key");

        assertThat(ends(5, "token force-init --yes --token payroll" + pins)).contains("destroys 1 key");
        approve("Initialise token \"payroll\"");
        admin.done("token force-init --yes --token payroll" + pins);

        JsonNode token = admin.json("token show --token payroll").path("token");
        assertThat(token.path("objects").asInt()).isZero();
        assertThat(token.path("minPinLength").asInt()).isEqualTo(12);
        ends(5, "token delete --yes --token payroll");
        approve("Delete token \"payroll\"");
        ends(1, "token show --token payroll");
    }

    @Test
    void anEnrolledCertificateWorksOnEveryNodeUntilItIsRevoked() throws IOException, GeneralSecurityException {
        Path operators = cluster.home().resolve("operators");
        admin.done("operator certificate request enrolled --group auditors --pkcs12 --password-file " + secret
                + " --out " + operators);
        try (InputStream in = Files.newInputStream(operators.resolve("enrolled.p12"))) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(in, PASSWORD.toCharArray());
            assertThat(store.isKeyEntry("enrolled")).isTrue();
        }
        assertThat(admin.run("token list" + as("enrolled")).exitCode()).isNotZero();

        // An auditor can do nothing that the standard rules guard.
        admin.done("operator certificate create enrolled --request " + operators.resolve("enrolled.pem"));

        assertRevocationEndsAccess("enrolled");
    }

    @Test
    void aCertificateOfTheCaIsRevokedWithoutARevocationList() {
        cluster.makeOperator("leaver", "viewers");

        assertRevocationEndsAccess("leaver");
    }

    private static void assertRevocationEndsAccess(String name) {
        for (String node : cluster.nodes()) {
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> admin.run("token list --endpoint " + ApiClient.url(cluster.home(), node) + as(name))
                                    .exitCode()
                            == 0);
        }
        try (ApiClient open = ApiClient.operator(cluster.home(), "n3", name)) {
            String token =
                    open.post("/api/v1/sign-in/certificate", "{}").at("/token").asText();
            assertThat(open.get(SELF, "Authorization", "Bearer " + token).status())
                    .isEqualTo(200);

            admin.done("operator certificate revoke --yes " + name);

            Awaitility.await().atMost(PATIENCE).until(() -> open.get(SELF).status() == 401);
            assertThat(open.get(SELF, "Authorization", "Bearer " + token).status())
                    .isEqualTo(401);
        }
        assertThat(admin.json("operator list").path("operators").valueStream())
                .noneMatch(each -> each.path("name").asText().equals(name)
                        && !each.path("sessions").isEmpty());
    }

    @Test
    void aFailedSignInSaysSo() {
        assertThat(ends(3, "login --provider local --name nobody --password-file " + secret))
                .contains("Sign-in failed")
                .doesNotContain("401");
    }
}
