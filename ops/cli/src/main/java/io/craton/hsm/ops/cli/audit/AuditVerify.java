package io.craton.hsm.ops.cli.audit;

import io.craton.hsm.core.audit.Finding;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.Verification;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.NodeKeys;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies exported audit logs offline. */
@Command(
        name = "verify",
        description = {
            "Check exported audit logs for missing, changed or reordered records.",
            "Exits with code 1 unless the nodes' signatures confirm them. With --audit-keys, this works offline.",
            "",
            "Example:",
            "  craton-admin audit verify --audit-keys keys logs"
        })
final class AuditVerify extends AdminCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "Files or directories from 'audit export' or 'key usage --copy'.")
    private List<Path> files = List.of();

    @Option(
            names = "--audit-keys",
            paramLabel = "FILE",
            description = "The saved output of 'audit keys' (default: ask the cluster).")
    private @Nullable Path keyFile;

    @Override
    public Integer call() throws CliException {
        List<NoteKey> keys;
        Verification.Result result;
        try {
            keys = keyFile == null ? keysOfCluster() : NodeKeys.read(keyFile);
            result = new Verification(keys, records -> progress(records + " records read...")).check(files);
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot read: " + FileErrors.describe(e));
        }
        print(
                document(result, keys),
                () -> (result.logs().isEmpty() ? "" : table(result) + System.lineSeparator())
                        + result.verdict(keys)
                        + System.lineSeparator());
        result.findings().forEach(finding -> note(finding.toString()));
        if (result.found() > result.findings().size()) {
            note("and " + (result.found() - result.findings().size()) + " more");
        }
        result.others().forEach(file -> note(file + ": not an audit log"));
        if (result.logs().isEmpty()) {
            note("No audit records were found. Specify the directory that 'audit export' has written.");
        } else if (keys.isEmpty()) {
            note("Specify --audit-keys with the saved output of 'craton-admin audit keys'.");
        } else if (keyFile == null) {
            note(
                    "The public keys came from the cluster itself. To use the keys that you stored, specify --audit-keys.");
        }
        return result.isVerified(keys) ? ExitCode.OK : ExitCode.FAILED;
    }

    /** None if the cluster does not give them. The hash chains are then still checked, and the command fails. */
    private List<NoteKey> keysOfCluster() throws IOException {
        try {
            return AuditFiles.in(files).isEmpty() ? List.of() : NodeKeys.ofCluster(client());
        } catch (CliException e) {
            note("Cannot get the public keys from the cluster: " + e.getMessage());
            return List.of();
        }
    }

    /**
     * @param whole whether nothing is missing or inconsistent
     * @param verified whether signatures also confirm that
     * @param unanchored the number of newest records that no signature covers yet
     */
    record Verified(
            boolean verified,
            boolean whole,
            List<VerifiedLog> logs,
            long unanchored,
            @Nullable String checkpoint,
            long found,
            List<Finding> findings) {}

    record VerifiedLog(String node, long first, long last, long records, long anchored) {}

    private static Verified document(Verification.Result result, List<NoteKey> keys) {
        return new Verified(
                result.isVerified(keys),
                result.isWhole(),
                result.logs().stream()
                        .map(it -> new VerifiedLog(it.node(), it.first(), it.last(), it.records(), it.anchored()))
                        .toList(),
                result.unanchored(),
                result.head().map(head -> head.text()).orElse(null),
                result.found(),
                result.findings());
    }

    private static String table(Verification.Result result) {
        TextTable table = new TextTable("NODE", "FIRST", "LAST", "RECORDS", "ANCHORED");
        result.logs()
                .forEach(log -> table.row(
                        log.node(),
                        String.valueOf(log.first()),
                        String.valueOf(log.last()),
                        String.valueOf(log.records()),
                        log.anchored() == 0 ? "" : "up to " + log.anchored()));
        return table.toString();
    }
}
