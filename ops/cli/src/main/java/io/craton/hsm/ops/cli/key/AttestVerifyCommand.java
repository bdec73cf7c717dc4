package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.InputFiles;
import io.craton.hsm.ops.cli.command.NodeKeys;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "verify",
        description = {
            "Verify an attestation and show its contents.",
            "This works offline and does not check revocation lists. The statement comes from the"
                    + " cluster's software; no hardware guarantees it.",
            "",
            "Example:",
            "  craton-admin attest verify --trusted-ca ca.pem --nonce 5f0c27d1 statement.pem"
        })
final class AttestVerifyCommand extends AdminCommand {
    @Parameters(paramLabel = "STATEMENT", description = "PEM file with the statement and its chain.")
    private Path file = Path.of("");

    @Option(
            names = "--trusted-ca",
            required = true,
            paramLabel = "FILE",
            description = "The CAs that you trust, or the certificate of the attestation key.")
    private Path authority = Path.of("");

    @Option(names = "--nonce", paramLabel = "TEXT", description = "The nonce that you gave to the operator.")
    private @Nullable String nonce;

    @Option(
            names = "--public-key",
            paramLabel = "FILE",
            description = "The expected key: a public key, certificate request or certificate in PEM.")
    private @Nullable Path key;

    @Option(
            names = "--require",
            split = ",",
            paramLabel = "NAME",
            description = "Properties that the key must have: ${COMPLETION-CANDIDATES}.")
    private List<KeyRequirement> requirements = new ArrayList<>();

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "The expected statement type, such as key-attestation or key-usage.")
    private @Nullable String type;

    @Option(
            names = "--document",
            paramLabel = "FILE",
            description = "The file that the statement must cover, such as a ceremony transcript.")
    private @Nullable Path document;

    @Option(
            names = "--audit-keys",
            paramLabel = "FILE",
            description = "The output of 'audit keys'. A majority of these keys must have signed the audit"
                    + " checkpoint in the statement.")
    private @Nullable Path auditKeys;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Check the certificates at this time, such as 2026-12-18T19:00:00Z (default: now).")
    private @Nullable Instant at;

    @Override
    public Integer call() throws CliException {
        VerifiedStatement statement = VerifiedStatement.read(file, authority, at == null ? Instant.now() : at);
        if (type != null) {
            statement.requireType(type);
        }
        if (nonce != null) {
            statement.requireNonce(nonce);
        }
        if (key != null) {
            statement.requireKey(InputFiles.publicKey(key));
        }
        if (document != null) {
            statement.requireDocument(InputFiles.digest(document));
        } else if (statement.claims().document() != null) {
            throw new CliException(ExitCode.USAGE, "this statement is about a document; name the file with --document");
        }
        if (auditKeys != null) {
            statement.requireCheckpointBy(nodeKeys(auditKeys));
        }
        statement.require(requirements);
        print(
                statement.content(),
                () -> "The statement is valid." + System.lineSeparator() + StatementText.of(statement));
        if (nonce == null && document == null) {
            note("No nonce was checked, so the statement may be old.");
        }
        return ExitCode.OK;
    }

    private static List<NoteKey> nodeKeys(Path keys) throws CliException {
        try {
            return NodeKeys.read(keys);
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "cannot read " + keys + ": " + FileErrors.reason(e));
        }
    }
}
