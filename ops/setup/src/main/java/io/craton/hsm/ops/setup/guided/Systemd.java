package io.craton.hsm.ops.setup.guided;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.craton.hsm.core.outbound.ProgramResult;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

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

    /** Returns the standard output.  */
    static byte[] pipe(byte[] input, String... command) {
        String line = String.join(" ", command);
        try {
            ProgramResult result =
                    ProgramResult.await(new ProcessBuilder(command).start(), input, TIMEOUT, MAX_OUTPUT_BYTES);
            if (result.exitCode() != 0) {
                throw new SetupException(
                        line + " failed: " + result.errors().strip().replace('\n', ' '));
            }
            return result.output();
        } catch (IOException e) {
            throw new SetupException("cannot run " + line + ": " + e.getMessage(), e);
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
