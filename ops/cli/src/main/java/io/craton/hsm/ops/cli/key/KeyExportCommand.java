package io.craton.hsm.ops.cli.key;

import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyFiles;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import io.craton.hsm.ops.program.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes a key and its certificates to a file, which the node has encrypted. */
@Command(
        name = "export",
        description = {
            "Export a key and its certificate chain to a password-protected file.",
            "The key must be active, extractable, not sensitive, and without usage limits.",
            "",
            "Example:",
            "  craton-admin key export --token payments signing --format pkcs12 \\",
            "      --out signing.p12"
        })
final class KeyExportCommand extends SelectedKeyCommand.WithPin {
    enum Format {
        pem,
        pkcs8,
        pkcs12,
        jks
    }

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "A new file.")
    private Path file = Path.of("");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "${COMPLETION-CANDIDATES} (default: pem). Java reads pkcs12 too.")
    private Format format = Format.pem;

    @Option(names = "--password-file", paramLabel = "FILE", description = "Read the new password" + SecretSource.HELP)
    private @Nullable String passwordFile;

    @Option(names = "--certificates-only", description = "Export only the certificate chain. This works for every key.")
    private boolean certificatesOnly;

    @Override
    void check() throws CliException {
        checkNew(file);
    }

    @Override
    int run(SelectedKey key) throws CliException {
        return write(this, export(key), file);
    }

    static void checkNew(Path file) throws CliException {
        // An approval is used up when the node has answered.
        Path directory = file.toAbsolutePath().getParent();
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) || directory == null || !Files.isWritable(directory)) {
            throw new CliException(ExitCode.USAGE, "--out must be a new file in a directory that you may write to");
        }
    }

    /** Writes a file that only its owner can read, and reports that. */
    static int write(AdminCommand command, KeyFiles.Exported exported, Path file) throws CliException {
        try {
            PrivateFile.replace(file, Base64.getDecoder().decode(exported.file()));
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "cannot write " + file + ": " + FileErrors.reason(e));
        }
        return command.report(
                Response.of(new KeyFiles.Exported(file.toString(), exported.words())),
                it -> it.words() + " Wrote " + file + ".");
    }

    /** Prompts for a password only after the node has found that the key can be exported. */
    private KeyFiles.Exported export(SelectedKey key) throws CliException {
        if (passwordFile == null) {
            try {
                return key.call(KeyApi.EXPORT, new KeyFiles.Export(format.name(), null, certificatesOnly))
                        .value();
            } catch (CliException e) {
                if (!e.hasKind("password-needed")) {
                    throw e;
                }
            }
        }
        try (Pin password = new Pin(SecretSource.readNew(passwordFile, "Password of the file", "--password-file"))) {
            return key.call(KeyApi.EXPORT, new KeyFiles.Export(format.name(), password, certificatesOnly))
                    .value();
        }
    }
}
