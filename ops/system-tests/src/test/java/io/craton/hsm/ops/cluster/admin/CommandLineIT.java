package io.craton.hsm.ops.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every command in docs/operate/cli.md except those that move leadership ({@link LeadershipByHandIT}). Most run in
 * this process; those that need their own environment or descriptors run in a subprocess.
 */
@Tag("cluster")
@Timeout(240)
@Tag("full")
public class CommandLineIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private static TestCluster cluster;
    private static AdminProgram admin;

    /** The slot for the token that the page creates. */
    private static int second;

    @TempDir
    private static Path directory;

    @BeforeAll
    static void start() {
        cluster = TestCluster.shared().withOwnToken("command-line");
        second = cluster.takeSlot();
        admin = AdminProgram.demo(cluster, directory);
    }

    /** Runs a shell as the page assumes: with the environment from {@code bin/craton env}. */
    private static String shell(String command) {
        return cluster.run(
                Map.of("CRATON_HOME", cluster.home().toString()),
                DEADLINE,
                "bash",
                "-c",
                DocumentedPage.ENVIRONMENT + command);
    }

    @Test
    void prefersTheNamedSettingsFileToTheEnvironment() {
        String elsewhere = "CRATON_ADMIN_ENDPOINT=https://127.0.0.1:1 ";

        assertThat(shell(elsewhere + "craton-admin --config '" + admin.settings() + "' token list"))
                .contains("command-line");
    }

    @Test
    void theDemoClusterHasAProfileForEachOperator() {
        assertThat(shell("craton-admin profile list")).contains("auditor.pem", "demo.pem");
        assertThat(shell("craton-admin --profile auditor backup create 2>&1 || echo exit $?"))
                .containsPattern("auditor.pem.*--profile NAME \\(for this cluster: .*demo")
                .contains("exit 3");
    }

    private static void ends(int exitCode, String command) {
        AdminProgram.Ended ended = admin.run(command);
        assertThat(ended.exitCode()).as("%s: %s", command, ended.err()).isEqualTo(exitCode);
    }

    /** The exit code is 4 while a group elects its leader. Other tests can cause alerts; {@link AlertsIT} has none. */
    private static void awaitQuorum(String command) {
        Awaitility.await()
                .atMost(DEADLINE)
                .untilAsserted(() ->
                        assertThat(admin.run(command).exitCode()).as(command).isIn(0, 8, 9));
    }

    /** The commands of the page. */
    public static List<String> documented() throws IOException {
        return Pattern.compile("(?s)```\n(.*?)```")
                .matcher(Files.readString(Repository.resolve("docs/operate/cli.md")))
                .results()
                .flatMap(block -> block.group(1).replace("\\\n", "").lines())
                .filter(line -> line.startsWith("craton-admin "))
                .map(line -> line.replace("craton-admin ", ""))
                .toList();
    }

    public static boolean movesLeadership(String command) {
        return command.matches("(cluster transfer|node drain) .*");
    }

    @Test
    void everyCommandOfThePageWorks() throws IOException {
        List<String> commands =
                documented().stream().filter(each -> !movesLeadership(each)).toList();
        assertThat(commands).hasSizeGreaterThan(15);
        Path kept = directory.resolve("of-the-shell.conf");
        shell("CRATON_ADMIN_CONFIG='" + kept + "' craton-admin login");
        assertThat(kept).content().contains("endpoint = https://");
        // Signing in and out and choosing a profile modify the settings.
        AdminProgram signingIn = new AdminProgram(kept);
        for (String command : commands) {
            if (command.startsWith("log") || command.startsWith("profile ")) {
                signingIn.doneWhenAvailable(filled(command));
            } else if (command.contains("--profile ")) {
                shell("craton-admin " + filled(command));
            } else if (command.equals("status") || command.equals("alerts")) {
                awaitQuorum(command);
            } else if (command.matches("(audit search|key usage) .*")) {
                admin.doneWhenAvailable(filled(command));
            } else if (command.matches("operator reset-second-factor .*")) {
                ends(ExitCode.APPROVAL_PENDING, command);
            } else {
                admin.done(filled(command));
            }
        }
        assertThat(admin.json("token show --slot " + second).at("/token/label").asText())
                .isEqualTo("second");
    }

    /** Fills in the page's placeholders and this class's own slots. */
    private static String filled(String command) {
        String text = command.replace("crypto-officer.", cluster.home() + "/operators/demo.")
                .replace("ca.pem", cluster.home() + "/ca/ca.pem")
                .replaceAll("--endpoint \\S+", "--endpoint " + ApiClient.url(cluster.home(), "n1"))
                .replace("$CRATON_USER_PIN_FILE", cluster.pinFile().toString())
                .replace("$CRATON_SO_PIN_FILE", cluster.home().resolve("so.pin").toString())
                .replace("--slot 1", "--slot SECOND")
                .replace("--slot 0", "--slot " + cluster.slot())
                .replace("SECOND", String.valueOf(second))
                .replace("audit-export", directory + "/audit")
                .replace("support.zip", directory + "/support.zip");
        if (command.endsWith("FILE")) {
            return text.replace("--password-file FILE", "--password-file " + cluster.breakGlassFile());
        }
        if (command.endsWith("SESSION")) {
            return text.replace("SESSION", used("session list", "/sessions/0/session"));
        }
        return command.endsWith("APPLICATION")
                ? text.replace("APPLICATION", used("session applications", "/applications/0/application"))
                : text;
    }

    /** Starts an application and returns the field at {@code pointer} once the list shows it. */
    private static String used(String list, String pointer) {
        cluster.loop(cluster.preferring("n1"), "sign", "cli", 30);
        return Awaitility.await()
                .atMost(DEADLINE)
                .until(
                        () -> admin.json(list + " --slot " + cluster.slot())
                                .at(pointer)
                                .asText(),
                        found -> !found.isEmpty());
    }

    @Test
    void jsonIsTheApisOwnDocument() {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            JsonNode theirs = api.get("/api/v1/cluster").at("");
            JsonNode ours = admin.json("cluster status");

            for (String pointer : List.of("/name", "/failureTolerance", "/versions")) {
                assertThat(ours.at(pointer)).isEqualTo(theirs.at(pointer));
            }
            assertThat(ours.at("/nodes")).hasSize(3);
            assertThat(admin.json("fips status"))
                    .isEqualTo(api.get("/api/v1/self-tests").at(""));
            assertThat(admin.json("token list").at("/slots/0/token/serial"))
                    .isEqualTo(api.get("/api/v1/tokens").at("/slots/0/token/serial"));
        }
    }

    @Test
    void exitCodesAreTheDocumentedOnes() throws IOException {
        Path wrong = Files.writeString(directory.resolve("wrong.pin"), "00000000");

        String there = "status --endpoint https://127.0.0.1:1," + ApiClient.url(cluster.home(), "n1");
        awaitQuorum("status");
        awaitQuorum(there);
        ends(1, "cluster transfer g1 n9");
        ends(2, "status --nonsense");
        ends(2, "pin reset --slot " + cluster.slot());
        ends(3, "key list --slot " + cluster.slot() + " --pin-file " + wrong);
        ends(4, "status --endpoint https://127.0.0.1:1");
    }

    @Test
    void rejectsNodeCertificateAsOperatorCertificate() {
        String node = cluster.home() + "/n1/node";

        ends(3, "status --certificate " + node + ".pem --private-key " + node + ".key");
    }

    /** Runs in a separate process to check its exit code. */
    @Test
    void aPinMayComeOverADescriptorOrStandardInput() {
        assertThat(shell("craton-admin key list --slot 0 --pin-file fd:7 7<\"$CRATON_USER_PIN_FILE\""))
                .contains("LABEL");
        assertThat(shell("craton-admin key list --slot 0 --pin-file - <\"$CRATON_USER_PIN_FILE\""))
                .contains("LABEL");
        assertThat(shell("{ craton-admin status --endpoint https://127.0.0.1:1 2>&1 || echo ended with $?; }"))
                .contains("ended with 4");
    }
}
