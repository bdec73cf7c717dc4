package io.craton.hsm.ops.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** An application process that uses the cluster through the native library. */
public final class LoopClient {
    private static final Duration DEADLINE = Duration.ofSeconds(120);

    /** One operation, timed with the machine's monotonic clock. */
    public record Operation(boolean succeeded, long startNanos, long endNanos, String detail, String name) {
        public static Operation parse(String line) {
            String[] part = line.split(" ", 5);
            return new Operation(
                    part[0].equals("ok"), Long.parseLong(part[1]), Long.parseLong(part[2]), part[3], part[4]);
        }
    }

    private final Process process;
    private final Path output;

    private LoopClient(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    public static LoopClient start(ProcessBuilder builder, Path directory) throws IOException {
        Path output = Files.createTempFile(directory, "loop", ".out");
        builder.redirectOutput(output.toFile()).redirectErrorStream(true);
        return new LoopClient(builder.start(), output);
    }

    /** The output so far. */
    public List<String> linesSoFar() {
        try {
            return Files.readAllLines(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for {@code count} operations that began after the given {@link System#nanoTime}. */
    public void awaitOperationsAfter(long nanos, int count) {
        Awaitility.await()
                .atMost(DEADLINE)
                .until(() -> linesSoFar().stream()
                                .map(Operation::parse)
                                .filter(operation -> operation.startNanos() > nanos)
                                .count()
                        >= count);
    }

    /** Waits for a successful exit and returns the output. */
    public List<String> lines() {
        await();
        if (process.exitValue() != 0) {
            throw new AssertionError("the client ended with " + process.exitValue() + ": " + lastLine());
        }
        return linesSoFar();
    }

    public List<Operation> operations() {
        return lines().stream().map(Operation::parse).toList();
    }

    /** Waits for the process to exit with any status. */
    public void await() {
        try {
            if (!process.waitFor(DEADLINE.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("the client did not end: " + lastLine());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    public long pid() {
        return process.pid();
    }

    /** Stops the client early and gracefully. */
    public void stop() {
        process.destroy();
    }

    public void kill() {
        process.destroyForcibly();
    }

    private String lastLine() {
        List<String> lines = linesSoFar();
        return lines.isEmpty() ? "nothing printed" : lines.getLast();
    }
}
