package io.craton.hsm.ops.cli.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.formats.query.KeyUsageDocument;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.cli.AdminCli;
import io.craton.hsm.ops.cli.command.OutputFormat;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.SecretSource;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests PIN input and output formatting. */
class CommandTextTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void yamlKeepsStructureAndQuotesTexts() throws Exception {
        JsonNode document = JSON.readTree("{\"a\":\"no\",\"b\":[1,{\"c\":null}],\"d\":[],\"e\":{\"f\":true}}");

        assertThat(OutputFormat.yaml.text(document))
                .isEqualTo("a: \"no\"\nb:\n  - 1\n  - c: null\nd: []\ne:\n  f: true\n");
    }

    @Test
    void aLabelCannotMoveTheCursorOrBeginALine() {
        String table = new TextTable("LABEL").row("x\u001b[2Jy\nz\u202e").toString();

        assertThat(table).isEqualTo("LABEL\nx?[2Jy?z?\n");
    }

    @Test
    void aPinIsTheFirstLineOfItsFile(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("pin"), "12é4\r\nnot this");

        assertThat(SecretSource.read(file.toString(), "PIN", "--pin-file")).isEqualTo("12é4".toCharArray());
    }

    @Test
    void refusesAPinFileThatIsEmptyOrTooLong(@TempDir Path directory) throws Exception {
        Path empty = Files.writeString(directory.resolve("empty"), "\n");
        Path tooLong = Files.writeString(directory.resolve("long"), "1".repeat(1_025));
        Path longest = Files.writeString(directory.resolve("longest"), "1".repeat(1_024));

        assertThat(SecretSource.read(longest.toString(), "PIN", "--pin-file")).hasSize(1_024);
        assertThat(catchThrowableOfType(
                                CliException.class, () -> SecretSource.read(empty.toString(), "PIN", "--pin-file"))
                        .exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(catchThrowableOfType(
                        CliException.class, () -> SecretSource.read(tooLong.toString(), "PIN", "--pin-file")))
                .hasMessageContaining("1024");
    }

    @Test
    void saysInWordsThatAFileIsMissing(@TempDir Path directory) {
        String missing = directory.resolve("missing").toString();

        assertThat(catchThrowableOfType(CliException.class, () -> SecretSource.read(missing, "PIN", "--pin-file")))
                .hasMessageEndingWith(missing + ": no such file or directory");
    }

    @Test
    void aUsageReportMergesAKeyPairAndGivesNoAllClearAfterAWarning() throws Exception {
        String text = KeyUsageText.of(ApiJson.MAPPER.readValue("""
                {"since": "2026-11-01T00:00:00Z", "until": "2026-11-01T00:00:00Z", "nodes": [],
                 "conclusive": false, "warnings": [{"code": "period-not-covered", "words": "The period is not covered."}], "uses": [], "keys": [
                  {"slot": 0, "token": "web", "handle": "1", "id": "", "labels": ["tls"]},
                  {"slot": 0, "token": "web", "handle": "2", "id": "", "labels": ["tls"]}]}""", KeyUsageDocument.class), null);

        assertThat(text)
                .containsOnlyOnce("Key:")
                .contains("handles 1, 2", "WARNING: The period is not covered.", "cannot tell")
                .doesNotContain("no use");
    }

    @Test
    void auditVerifySaysThatADirectoryHasNoRecords(@TempDir Path empty) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);

        int exitCode = AdminCli.commandLine().setOut(out).setErr(out).execute("audit", "verify", empty.toString());

        assertThat(exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(text.toString()).contains("VERIFICATION FAILED", "No audit records were found");
    }

    @Test
    void keyUsageNamesAnOperatorWithoutTheCertificateProvider() throws Exception {
        KeyUsageDocument report = ApiJson.MAPPER.readValue("""
                {"since": "2026-11-01T00:00:00Z", "until": "2026-11-01T00:00:00Z", "nodes": [], "warnings": [], "keys": [], "uses": [
                  {"kind": "operator", "name": "certificate:anne", "operation": "Sign", "first": "2026-11-01T00:00:00Z", "last": "2026-11-01T00:00:00Z",
                   "sources": []}]}""", KeyUsageDocument.class);

        assertThat(KeyUsageText.of(report, null)).contains("operator anne ");
    }
}
