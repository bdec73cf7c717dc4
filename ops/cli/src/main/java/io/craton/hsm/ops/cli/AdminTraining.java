package io.craton.hsm.ops.cli;

import io.craton.hsm.formats.file.Directories;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs typical commands against a {@link TrainingServer}, so that the JVM can record a start-up cache on a machine that
 * has no cluster yet. The JVM loads every class of the cache at each start, so commands that are rarely used are left out.
 */
final class AdminTraining {
    private static final List<String> COMMANDS =
            List.of("status", "cluster status -o json", "cluster status", "token list", "cluster transfer meta n1");

    private AdminTraining() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        AdminCli.prepareHandshake();
        Path directory = Files.createTempDirectory("craton-admin-training");
        try {
            train(directory);
        } finally {
            Directories.delete(directory);
        }
    }

    static void train(Path directory) throws IOException, GeneralSecurityException {
        ConnectionSettings.ClientKey key = TrainingCertificates.write(directory);
        Path authority = directory.resolve(TrainingCertificates.AUTHORITY);
        try (TrainingServer server = new TrainingServer(key, authority)) {
            Path settings = Files.writeString(directory.resolve("admin.conf"), "ca = " + authority + "\n");
            List<String> options = List.of(
                    "--config=" + settings,
                    "--endpoint=" + server.endpoint(),
                    "--ca=" + authority,
                    "--certificate=" + key.certificate(),
                    "--private-key=" + key.privateKey());
            for (String command : COMMANDS) {
                List<String> words = Stream.concat(Stream.of(command.split(" ")), options.stream())
                        .toList();
                int exitCode = AdminCli.commandLine(words)
                        .setOut(new PrintWriter(Writer.nullWriter()))
                        .execute(words.toArray(String[]::new));
                if (exitCode != ExitCode.OK) {
                    throw new IOException("'" + command + "' exited with code " + exitCode);
                }
            }
        }
    }
}
