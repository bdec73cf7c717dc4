package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A program that a test watches, and whose standard input it ends. Both of its output streams go to one file. */
record RunningProgram(Process process, Path file) implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(300);

    static RunningProgram start(ProcessBuilder builder, Path directory) {
        try {
            Path file = Files.createTempFile(directory, "program", ".out");
            return new RunningProgram(
                    builder.redirectErrorStream(true)
                            .redirectOutput(file.toFile())
                            .start(),
                    file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String output() {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\r", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the program has printed the line this often. */
    void awaitLine(String line, long times) {
        await().atMost(DEADLINE).until(() -> count(line) >= times || !process.isAlive());
        assertThat(count(line)).as(output()).isGreaterThanOrEqualTo(times);
    }

    long count(String line) {
        return output().lines().filter(line::equals).count();
    }

    /** Ends its input, waits until it exits with this code, and returns its output. */
    String finish(int exitCode) {
        try (RunningProgram _ = this) {
            process.getOutputStream().close();
            await().atMost(DEADLINE).until(() -> !process.isAlive());
            assertThat(process.exitValue()).as(output()).isEqualTo(exitCode);
            return output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
