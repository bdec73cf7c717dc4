package io.craton.hsm.gateway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks on a process on the node's machine. */
final class LocalProcess {
    private LocalProcess() {}

    /** Whether a process with this ID is running. A zombie has an empty command line (proc(5)). */
    static boolean isRunning(long number) {
        try {
            return Files.readAllBytes(Path.of("/proc", Long.toString(number), "cmdline")).length > 0;
        } catch (IOException e) {
            return false;
        }
    }
}
