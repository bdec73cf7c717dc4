package io.craton.hsm.ops.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.cli.TrainingCertificates;
import io.craton.hsm.ops.cli.TrainingServer;
import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests the messages that tell a new user what has happened and what to do next. */
class GuidanceTest {
    private static String run(int exitCode, String... arguments) {
        StringWriter output = new StringWriter();
        int actual = AdminCli.commandLine(List.of(arguments))
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }

    @Test
    void suggestsTheMostSimilarCommand() {
        assertThat(run(ExitCode.USAGE, "token", "lsit")).contains("unknown command 'lsit'; did you mean 'list'?");
        assertThat(run(ExitCode.USAGE, "clustr", "status")).contains("did you mean 'cluster'?");
        assertThat(run(ExitCode.USAGE, "xyzzy")).contains("unknown command 'xyzzy' (see craton-admin --help)");
        assertThat(run(ExitCode.USAGE, "status", "--nonsense")).contains("Unknown option");
    }

    @Test
    void aUsageErrorPointsToTheHelpInsteadOfPrintingIt() {
        assertThat(run(ExitCode.USAGE, "key", "generate", "--tags", "a=b", "--tags", "c=d"))
                .contains("--tags", "(see craton-admin key generate --help)")
                .hasLineCount(1);
        assertThat(run(ExitCode.USAGE, "key")).contains("generate", "rotate");
    }

    @Test
    void aPeriodNeedsAUnit() {
        assertThat(run(ExitCode.USAGE, "backup", "schedule", "--every", "3600")).contains("unit d, h, m or s");
    }

    @Test
    void doesNotSuggestTheOppositeOfWhatWasTyped() {
        assertThat(run(ExitCode.USAGE, "key", "reactivate")).contains("did you mean 'activate'?");
        assertThat(run(ExitCode.USAGE, "key", "deactivat")).contains("did you mean 'deactivate'?");
    }

    @Test
    void unsealSaysHowToOpenAnEncryptedShareAndDoesNotSubmitIt(@TempDir Path directory) throws Exception {
        TrainingCertificates.write(directory);
        Path share = Files.writeString(directory.resolve("alice.share"), "-----BEGIN CRATON SHARE FOR XDH-----\n");
        Path settings = Files.writeString(directory.resolve("admin.conf"), "endpoint = https://127.0.0.1:1\n");
        Path authority = directory.resolve(TrainingCertificates.AUTHORITY);

        assertThat(run(ExitCode.USAGE, "unseal", "--config=" + settings, "--ca=" + authority, "--unseal-file=" + share))
                .contains("encrypted to its custodian", "ceremony open");
    }

    @Test
    void loginSaysWhichCertificateItReplaces(@TempDir Path directory) throws Exception {
        ClientKey key = TrainingCertificates.write(directory);
        Path authority = directory.resolve(TrainingCertificates.AUTHORITY);
        Path settings = Files.writeString(directory.resolve("admin.conf"), "certificate = /earlier.pem\n");
        try (TrainingServer server = new TrainingServer(key, authority)) {
            String[] login = {
                "login",
                "--config=" + settings,
                "--endpoint=" + server.endpoint(),
                "--ca=" + authority,
                "--certificate=" + key.certificate(),
                "--private-key=" + key.privateKey()
            };

            assertThat(run(ExitCode.OK, login)).contains("replaces the sign-in with /earlier.pem", "--profile NAME");
            assertThat(run(ExitCode.OK, login))
                    .contains("Signed in to training as")
                    .doesNotContain("replaces");
        }
    }

    @Test
    void aDenialNamesTheCertificate(@TempDir Path directory) {
        CommandLine line = AdminCli.commandLine(List.of("status"));
        line.parseArgs(
                "status",
                "--config=" + directory.resolve("admin.conf"),
                "--endpoint=https://n1:7103",
                "--ca=ca.pem",
                "--certificate=olga.pem",
                "--private-key=olga.key");
        AdminCli options = line.getCommand();

        assertThat(options.adviceOnDenial(new CliException(ExitCode.DENIED, "", "not-allowed")))
                .contains("olga.pem", "--profile NAME");
        assertThat(options.adviceOnDenial(new CliException(ExitCode.DENIED, "", "wrong-pin")))
                .isEmpty();
    }

    @Test
    void aSupportBundleShowsHowToAddTheOtherMembers() {
        BundleManifest manifest = new BundleManifest();
        manifest.add(new NodeCollector.Result("https://a:7103", "a", "n1", List.of("n1", "n2"), List.of(), List.of()));

        assertThat(manifest.summary()).contains("craton-admin login --endpoint https://a:7103,https://HOST-OF-n2:7103");
    }

    @Test
    void generatingAKeyAlwaysNeedsThePin() {
        assertThat(run(ExitCode.OK, "key", "generate", "--help")).doesNotContain("--public");
        assertThat(run(ExitCode.OK, "key", "list", "--help")).contains("--public", "--slot", "--pin-file");
    }
}
