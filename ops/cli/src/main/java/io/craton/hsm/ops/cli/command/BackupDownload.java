package io.craton.hsm.ops.cli.command;

import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.backup.FilePart;
import io.craton.hsm.ops.api.download.BackupParts;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/** Saves a backup file that the API returns in parts. */
public final class BackupDownload {
    private BackupDownload() {}

    /** Call before anything is requested from the node. */
    public static void requireNew(Path file) throws CliException {
        Path directory = file.toAbsolutePath().resolveSibling(".").normalize();
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new CliException(ExitCode.USAGE, file + " already exists");
        }
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new CliException(ExitCode.USAGE, "cannot write to the directory " + directory);
        }
    }

    /**
     * Writes the file completely or not at all, with mode 0600. Returns its size.
     *
     * @param sha256 the digest that the file must have, in hexadecimal, if it is known
     */
    public static long save(
            AdminCommand command,
            AdminClient client,
            Endpoint<FilePart.From, FilePart> endpoint,
            String name,
            Path file,
            Optional<String> sha256)
            throws CliException {
        try {
            PrivateFile.replace(file, out -> {
                BackupParts.Source parts = offset -> {
                    command.step("Downloaded " + (offset >> 20) + " MiB...");
                    try {
                        return client.callPatiently(endpoint, new FilePart.From(offset), name);
                    } catch (CliException e) {
                        throw new IOException(e);
                    }
                };
                String digest = BackupParts.copy(parts, out);
                if (sha256.isPresent() && !sha256.get().equals(digest)) {
                    throw new IOException(new CliException(
                            ExitCode.FAILED,
                            "the backup was damaged on the node's disk; make a new one on another node (--endpoint)"));
                }
            });
            return Files.size(file);
        } catch (IOException e) {
            throw e.getCause() instanceof CliException cause
                    ? cause
                    : new CliException(ExitCode.FAILED, "cannot write " + file + ": " + FileErrors.reason(e));
        }
    }
}
