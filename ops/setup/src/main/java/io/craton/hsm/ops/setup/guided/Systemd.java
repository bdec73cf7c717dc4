package io.craton.hsm.ops.setup.guided;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs the programs of systemd. */
final class Systemd {
    static final String NODE_UNIT = "craton-hsm.service";
    static final String LISTENER_UNIT = "craton-hsm-join.service";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_OUTPUT_BYTES = 64 * 1024;

    private Systemd() {}

    /** As sd_booted(3) does. */
    static boolean isRunning() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    static String run(String... command) {
        return new String(pipe(new byte[0], command), UTF_8);
    }

    /** Returns the standard output. Input and error output must fit into a pipe. */
    static byte[] pipe(byte[] input, String... command) {
        String line = String.join(" ", command);
        try {
            Process process = new ProcessBuilder(command).start();
            CompletableFuture.delayedExecutor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .execute(process::destroyForcibly);
            try (OutputStream in = process.getOutputStream()) {
                in.write(input);
            }
            byte[] output = read(process.getInputStream());
            String errors = new String(read(process.getErrorStream()), UTF_8);
            if (process.waitFor() != 0) {
                throw new SetupException(line + " failed: " + errors.strip().replace('\n', ' '));
            }
            return output;
        } catch (IOException e) {
            throw new SetupException("cannot run " + line + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SetupException("interrupted while running " + line, e);
        }
    }

    private static byte[] read(InputStream stream) throws IOException {
        try (stream) {
            return stream.readNBytes(MAX_OUTPUT_BYTES);
        }
    }

    /** Whether the unit has stopped, and systemd is not starting it right now. */
    static boolean isStopped(String unit) {
        List<String> state = run("systemctl", "show", "--property=ActiveState,SubState,Job", unit)
                .lines()
                .toList();
        return state.contains("Job=")
                && (state.contains("ActiveState=failed")
                        || state.contains("ActiveState=inactive")
                        || state.contains("SubState=auto-restart"));
    }

    static String logTail(String unit) {
        return run("journalctl", "--no-pager", "--output=cat", "--lines=12", "--unit=" + unit);
    }
}
