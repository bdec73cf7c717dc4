package io.craton.hsm.core.outbound;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** How a short-lived child process has ended. The caller wipes the output if it is secret. */
@SuppressWarnings("ArrayRecordComponent") // Never compared or printed.
public record ProgramResult(int exitCode, byte[] output, String errors) {
    /**
     * Gives a process its input and waits for its end. The process is gone afterwards.
     *
     * @param maxBytes for the output, and again for the error output, which is cut off there
     * @throws SocketTimeoutException if the process takes longer than {@code limit}
     * @throws IOException if its output is longer than {@code maxBytes}
     */
    public static ProgramResult await(Process process, byte[] input, Duration limit, int maxBytes) throws IOException {
        try (Deadline deadline = Deadline.after(limit)) {
            var _ = onPipe(() -> write(process.getOutputStream(), input));
            Future<byte[]> errors = onPipe(() -> read(process.getErrorStream(), maxBytes));
            byte[] output = deadline.await(onPipe(() -> read(process.getInputStream(), maxBytes + 1)));
            if (output.length > maxBytes) {
                Arrays.fill(output, (byte) 0);
                throw new IOException("the output is longer than " + maxBytes + " bytes");
            }
            return new ProgramResult(
                    deadline.call(() -> exitCode(process)),
                    output,
                    new String(deadline.await(errors), StandardCharsets.UTF_8));
        } finally {
            // The handle leaves the pipes alone. Closing them could wait for a thread that is blocked on one.
            process.toHandle().destroyForcibly();
        }
    }

    private static int exitCode(Process process) throws IOException {
        try {
            return process.waitFor();
        } catch (InterruptedException _) {
            throw new InterruptedIOException("interrupted");
        }
    }

    /** A pipe would block the carrier of a virtual thread. */
    private static <T> Future<T> onPipe(Deadline.Step<T> step) {
        FutureTask<T> task = new FutureTask<>(step::run);
        Thread.ofPlatform().daemon().name("craton-pipe").start(task);
        return task;
    }

    /** Fails unnoticed if the program has already ended. Its exit code and message then say why. */
    private static int write(OutputStream pipe, byte[] input) throws IOException {
        try (pipe) {
            pipe.write(input);
            return input.length;
        }
    }

    private static byte[] read(InputStream pipe, int maxBytes) throws IOException {
        try (pipe) {
            return pipe.readNBytes(maxBytes);
        }
    }
}
