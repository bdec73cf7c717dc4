package io.craton.hsm.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/** A running {@code swtpm} whose state is in a directory. Starting it again is like a reboot. */
public final class SoftwareTpm implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final Path directory;
    private final Process process;

    public SoftwareTpm(Path directory) throws IOException {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/swtpm")) && Files.exists(Path.of("/usr/bin/tpm2")),
                "needs the packages swtpm and tpm2-tools");
        this.directory = Files.createDirectories(directory);
        this.process = new ProcessBuilder(
                        "swtpm",
                        "socket",
                        "--tpm2",
                        "--tpmstate=dir=" + directory,
                        "--server=type=unixio,path=" + directory.resolve("tpm"),
                        "--ctrl=type=unixio,path=" + directory.resolve("tpm.ctrl"),
                        "--flags=not-need-init,startup-clear")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("swtpm.log").toFile())
                .start();
        Awaitility.await().atMost(DEADLINE).until(() -> exitCode("getrandom --hex 1") == 0);
    }

    public String tcti() {
        return "swtpm:path=" + directory.resolve("tpm");
    }

    /** Runs a command of tpm2-tools. */
    public void run(String command) throws IOException, InterruptedException {
        assertThat(exitCode(command)).as(command).isZero();
    }

    private int exitCode(String command) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(("tpm2 " + command).split(" ")));
        arguments.add("--tcti=" + tcti());
        Process tool = new ProcessBuilder(arguments)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(tool.waitFor(DEADLINE)).isTrue();
        return tool.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
