package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A program's exit code and output. */
record Result(List<String> command, int exitCode, String out, String err) {
    /** Building all packages, or a root file system, takes minutes on a busy machine. */
    static final Duration DEADLINE = Duration.ofMinutes(20);

    /** Runs a program on this machine, without input. */
    static Result of(String... command) {
        return of(new ProcessBuilder(command));
    }

    static Result of(ProcessBuilder builder) {
        return of(builder, DEADLINE);
    }

    static Result of(ProcessBuilder builder, Duration deadline) {
        try {
            Path out = Files.createTempFile("craton-out", ".txt");
            Path err = Files.createTempFile("craton-err", ".txt");
            try {
                return run(builder, deadline, out, err);
            } finally {
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private static Result run(ProcessBuilder builder, Duration deadline, Path out, Path err)
            throws IOException, InterruptedException {
        Process process = builder.redirectInput(new File("/dev/null"))
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        if (!process.waitFor(deadline.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError(builder.command() + " did not end in " + deadline + ": " + text(out) + text(err));
        }
        return new Result(builder.command(), process.exitValue(), text(out), text(err));
    }

    /** Tolerates output that is not valid text. */
    static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    Result succeeds() {
        return fails(0);
    }

    Result fails(int code) {
        assertThat(exitCode).as("%s%n%s%n%s", command, out, err).isEqualTo(code);
        return this;
    }
}
