package io.craton.hsm.ops.keyring;

import io.craton.hsm.core.outbound.ProgramResult;
import io.craton.hsm.crypto.seal.KeyDevice;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the program {@code tpm2} of tpm2-tools in a private temporary directory. Secrets pass only through pipes; the
 * files in the directory are public or encrypted by the TPM. Not thread-safe.
 */
final class TpmTools implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TpmTools.class);

    /** Slow chips need several seconds to derive a primary key. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_BYTES = KeyDevice.MAX_BLOB_BYTES / 4;

    private final String tcti;
    private final Path directory;

    private TpmTools(String tcti, Path directory) {
        this.tcti = tcti;
        this.directory = directory;
    }

    static TpmTools start(String tcti) throws IOException {
        return new TpmTools(tcti, Files.createTempDirectory("craton-tpm"));
    }

    void run(String... arguments) throws IOException {
        var _ = exchange(List.of(arguments), new byte[0]);
    }

    /** Returns the output of a command. The caller wipes both arrays. */
    byte[] exchange(List<String> arguments, byte[] input) throws IOException {
        // Without a resource manager, commands leave objects and sessions loaded. A TPM may have room for three of
        // each.
        for (String kind : List.of("--transient-object", "--loaded-session")) {
            var _ = execute(List.of("flushcontext", kind), new byte[0]);
        }
        return execute(arguments, input);
    }

    /** A session that is left behind only takes up space, so a failure does not fail the caller. */
    void flush(String context) {
        try {
            run("flushcontext", context);
        } catch (IOException e) {
            LOG.warn("cannot end a TPM session: {}", e.getMessage());
        }
    }

    private byte[] execute(List<String> arguments, byte[] input) throws IOException {
        Process process = launch(arguments);
        ProgramResult result;
        try {
            result = ProgramResult.await(process, input, TIMEOUT, MAX_BYTES);
        } catch (SocketTimeoutException e) {
            throw new IOException("the TPM at " + tcti + " did not answer within " + TIMEOUT.toSeconds() + " s", e);
        }
        if (result.exitCode() != 0) {
            throw new IOException(failure(arguments.getFirst(), result.errors()));
        }
        return result.output();
    }

    private Process launch(List<String> arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of("tpm2"), arguments.stream()).toList())
                .directory(directory.toFile());
        // The environment could turn on a trace that contains the key.
        builder.environment().clear();
        builder.environment().put("TPM2TOOLS_TCTI", tcti);
        builder.environment().put("TSS2_LOG", "all+none");
        try {
            return builder.start();
        } catch (IOException e) {
            throw new IOException("cannot run tpm2; install the package tpm2-tools", e);
        }
    }

    private String failure(String command, String errors) {
        return errors.contains("Could not load tcti")
                ? "cannot open the TPM at " + tcti
                : "tpm2 " + command + " failed: "
                        + errors.lines().findFirst().orElse("no message").replace("ERROR: ", "");
    }

    byte[] read(String name) throws IOException {
        try (InputStream in = Files.newInputStream(directory.resolve(name))) {
            return in.readNBytes(MAX_BYTES);
        }
    }

    void write(String name, byte[] content) throws IOException {
        Files.write(directory.resolve(name), content);
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
