package io.craton.hsm.crypto;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A single-threaded {@code openssl speed} (3.0) measurement, in operations per CPU second.
 *
 * @param arguments the algorithm, and its input size if it has one
 * @param fromEnd the position of the result in the last output line, counted from the end
 * @param unit the divisor that converts the result to operations
 */
record OpensslSpeed(List<String> arguments, int fromEnd, int unit) {
    static OpensslSpeed signing(String algorithm) {
        return new OpensslSpeed(List.of(algorithm), 2, 1);
    }

    static OpensslSpeed verifying(String algorithm) {
        return new OpensslSpeed(List.of(algorithm), 1, 1);
    }

    static OpensslSpeed agreeing(String algorithm) {
        return new OpensslSpeed(List.of(algorithm), 2, 1);
    }

    /** @param option {@code -evp}, {@code -hmac} or {@code -cmac} */
    static OpensslSpeed of(String option, String algorithm, int bytes) {
        return new OpensslSpeed(List.of("-bytes", Integer.toString(bytes), option, algorithm), 1, bytes);
    }

    /** Measures for one second and returns the fields of the last output line. */
    List<String> measure() {
        List<String> command = new ArrayList<>(List.of("openssl", "speed", "-mr", "-seconds", "1"));
        command.addAll(arguments);
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            List<String> lines = output.lines().toList();
            if (process.waitFor() != 0 || lines.isEmpty()) {
                throw new IllegalStateException(String.join(" ", command) + " failed");
            }
            return List.of(lines.getLast().split(":"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Computes the rate from the result of {@link #measure}. */
    double rate(List<String> fields) {
        return Double.parseDouble(fields.get(fields.size() - fromEnd)) / unit;
    }
}
