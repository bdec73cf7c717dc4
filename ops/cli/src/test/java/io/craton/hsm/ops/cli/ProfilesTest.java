package io.craton.hsm.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import io.craton.hsm.ops.cli.client.OperatorClient;
import io.craton.hsm.ops.cli.client.Profile;
import io.craton.hsm.ops.cli.client.Profiles;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Two clusters that share a CA, with the profiles "default" and "prod". */
class ProfilesTest {
    private final Map<String, String> environment = new HashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private ClientKey key;
    private Path authority;
    private Profiles profiles;
    private TrainingServer staging;
    private TrainingServer prod;

    @BeforeEach
    void signIn() throws Exception {
        key = TrainingCertificates.write(directory);
        authority = directory.resolve(TrainingCertificates.AUTHORITY);
        environment.put("XDG_CONFIG_HOME", directory.toString());
        profiles = new Profiles(directory.resolve("craton/admin.conf"));
        staging = server("staging");
        prod = server("prod");
        String files =
                " --ca " + authority + " --certificate " + key.certificate() + " --private-key " + key.privateKey();
        run(ExitCode.OK, "login --endpoint " + staging.endpoint() + files);
        assertThat(run(ExitCode.OK, "login --profile prod --endpoint " + prod.endpoint() + files))
                .contains("craton-admin profile use prod");
    }

    @AfterEach
    void stop() throws Exception {
        staging.close();
        prod.close();
    }

    private TrainingServer server(String name) throws Exception {
        return new TrainingServer(key, authority, head -> {
            requests.add(name + (head.toString().contains("secret-session") ? " with session" : ""));
            return TrainingServer.response("");
        });
    }

    private String run(int exitCode, String command) {
        requests.clear();
        StringWriter output = new StringWriter();
        int actual = AdminCli.commandLine(List.of(command.split(" ")), environment)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(command.split(" "));
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }

    private void assertReaches(String cluster, String command) {
        run(ExitCode.OK, command);
        assertThat(requests).as(command).containsOnly(cluster);
    }

    private String refused(int exitCode, String command) {
        String message = run(exitCode, command);
        assertThat(requests).as(command).isEmpty();
        return message;
    }

    private Profile prodWithSession() throws Exception {
        Profile profile = profiles.named("prod");
        profile.signIn().write("secret-session", profile.settings().orElseThrow());
        return profile;
    }

    @Test
    void theOptionBeatsTheVariableWhichBeatsTheCurrentProfile() {
        assertReaches("staging", "cluster status");
        run(ExitCode.OK, "profile use prod");
        assertReaches("prod", "cluster status");
        environment.put("CRATON_ADMIN_PROFILE", "default");
        assertReaches("staging", "cluster status");
        assertReaches("prod", "cluster status --profile prod");
        assertReaches("prod", "--profile prod cluster status");
        assertReaches("prod", "cluster status --config " + directory.resolve("craton/admin.conf"));
    }

    @Test
    void variablesDoNotRedirectANamedProfile() {
        environment.put("CRATON_ADMIN_ENDPOINT", staging.endpoint());

        assertThat(run(ExitCode.OK, "profile use prod")).contains("take precedence: CRATON_ADMIN_ENDPOINT");
        assertReaches("staging", "cluster status");
        assertReaches("prod", "cluster status --profile prod");
        environment.put("CRATON_ADMIN_PROFILE", "prod");
        assertReaches("prod", "cluster status");
    }

    @Test
    void aMistypedProfileOrFileReachesNoCluster() {
        environment.put("CRATON_ADMIN_ENDPOINT", staging.endpoint());

        assertThat(refused(ExitCode.USAGE, "cluster status --profile prdo"))
                .contains("no profile 'prdo'", "default, prod");
        assertThat(refused(ExitCode.USAGE, "profile use prdo")).contains("no profile 'prdo'");
        assertThat(refused(ExitCode.USAGE, "login --profile prdo --name olga")).contains("--endpoint is missing");
        assertThat(refused(ExitCode.USAGE, "cluster status --config absent.conf"))
                .contains("--endpoint is missing");
        environment.put("CRATON_ADMIN_PROFILE", "prdo");
        assertThat(refused(ExitCode.USAGE, "cluster status")).contains("no profile 'prdo'");
    }

    @Test
    void refusesNamesThatAreEmptyTooLongOrPaths() {
        for (String name : List.of("", "../admin", "x".repeat(65))) {
            assertThat(refused(ExitCode.USAGE, "cluster status --profile=" + name))
                    .contains("invalid profile name");
        }
        assertThat(refused(ExitCode.USAGE, "cluster status --profile=" + "x".repeat(64)))
                .contains("no profile");
    }

    @Test
    void aSessionIsNeverSentToAnotherCluster() throws Exception {
        prodWithSession();

        assertReaches("prod with session", "cluster status --profile prod");
        assertReaches("prod", "cluster status --endpoint " + prod.endpoint());
        assertReaches("staging", "cluster status --profile prod --endpoint " + staging.endpoint());
        refused(ExitCode.FAILED, "logout --profile prod --endpoint " + staging.endpoint());

        Path other = Files.createDirectory(directory.resolve("other"));
        TrainingCertificates.write(other);
        Files.writeString(
                authority,
                Files.readString(authority) + Files.readString(other.resolve(TrainingCertificates.AUTHORITY)));
        assertReaches("prod", "cluster status --profile prod");
    }

    @Test
    void deletingTheCurrentProfileDeletesItsSessionAndChoosesNoOther() throws Exception {
        Profile profile = prodWithSession();
        run(ExitCode.OK, "profile use prod");

        assertThat(run(ExitCode.OK, "profile delete prod")).contains("choose another");

        assertThat(profile.signIn().file()).doesNotExist();
        assertThat(refused(ExitCode.USAGE, "cluster status")).contains("no profile 'prod'");
        run(ExitCode.OK, "profile use default");
        assertReaches("staging", "cluster status");
    }

    @Test
    void listsDamagedProfilesTooAndNoSessionToken() throws Exception {
        prodWithSession();
        Files.writeString(profiles.named("broken").file(), "nonsense");

        assertThat(run(ExitCode.OK, "profile list"))
                .containsPattern("default +yes .*" + staging.endpoint())
                .containsPattern("prod +- .*" + prod.endpoint())
                .containsPattern("broken .*invalid");
        assertThat(run(ExitCode.OK, "profile list -o json"))
                .contains("\"session\" : true")
                .doesNotContain("secret-session");
    }

    private OperatorClient auditor() {
        return new OperatorClient(prod.endpoint(), authority, Path.of("/auditor.pem"), Path.of("/auditor.key"));
    }

    @Test
    void aDenialSuggestsTheOtherProfilesOfTheSameCluster() throws Exception {
        auditor().saveAs(profiles.named("auditor"));
        CommandLine line = AdminCli.commandLine(List.of("status"), environment);
        line.parseArgs("status", "--profile=prod");

        assertThat(line.<AdminCli>getCommand().adviceOnDenial(new CliException(ExitCode.DENIED, "", "not-allowed")))
                .endsWith("add --profile NAME (for this cluster: auditor).");
    }

    @Test
    void setupReplacesOnlyItsOwnProfiles() throws Exception {
        assertThat(auditor().saveAs(profiles.named("auditor"))).isTrue();
        assertThat(auditor().saveAs(profiles.named("auditor"))).isTrue();
        assertThat(auditor().saveAs(profiles.named("default"))).isFalse();
        assertReaches("staging", "cluster status");
    }
}
