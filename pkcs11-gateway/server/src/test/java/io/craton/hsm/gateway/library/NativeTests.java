package io.craton.hsm.gateway.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The client library's tests in C, which {@code make} compiles into {@code target/native/test} when a test needs them. */
public final class NativeTests {
    static final Path NATIVE = Repository.resolve("pkcs11-gateway/client/target/native");
    static final Path LIBRARY = NATIVE.resolve("libcraton_hsm.so");

    static final Path SOURCES = Repository.resolve("pkcs11-gateway/client/src/main/native");

    /** The time limit per program. Each test has its own limit of 60 s. */
    private static final long LIMIT_SECONDS = 90;

    private static final long BUILD_LIMIT_SECONDS = 600;

    /** The exit code of a test that cannot be run here. */
    private static final int SKIPPED = 77;

    record Outcome(int code, String output) {}

    private NativeTests() {}

    /** Builds a Makefile target and returns its path. A file lock serialises test classes in different processes. */
    public static Path built(String name) throws IOException, InterruptedException {
        List<String> make = List.of("flock", NATIVE.toString(), "make", "-s", "-C", SOURCES.toString(), name);
        Outcome outcome = run(make, BUILD_LIMIT_SECONDS);
        assertThat(outcome.code()).as("make %s: %s", name, outcome.output()).isZero();
        return NATIVE.resolve("test").resolve(name);
    }

    /** A build of the tests, the library under test, and the command that wraps them. */
    record Suite(List<String> prefix, Path program, Path library, Path gateway) {
        /** The library as it ships. */
        static Suite plain(List<String> prefix) throws IOException, InterruptedException {
            return new Suite(prefix, built("library_test"), built("libcraton_hsm.so"), gatewayBuilt());
        }

        /** Tests and library with the checks of {@code variant} of the Makefile compiled in. */
        static Suite checked(String variant) throws IOException, InterruptedException {
            Path program = built("library_test_" + variant);
            return new Suite(List.of(), program, built("libcraton_hsm_" + variant + ".so"), gatewayBuilt());
        }

        private static Path gatewayBuilt() throws IOException, InterruptedException {
            built("tls_front"); // which the tests look for beside the gateway
            return built("fake_gateway");
        }

        Outcome list() throws IOException, InterruptedException {
            return NativeTests.run(List.of(program.toString(), "--list"));
        }

        /** Runs tests by their names. */
        Outcome run(List<String> names) throws IOException, InterruptedException {
            List<String> command = new ArrayList<>(prefix);
            command.addAll(List.of(program.toString(), library.toString(), gateway.toString()));
            command.addAll(names);
            return NativeTests.run(command);
        }
    }

    static void assertPassed(Outcome outcome) {
        assumeThat(outcome.code()).describedAs(outcome.output()).isNotEqualTo(SKIPPED);
        assertThat(outcome.code()).describedAs(outcome.output()).isZero();
    }

    static Outcome run(List<String> command) throws IOException, InterruptedException {
        return run(command, LIMIT_SECONDS);
    }

    /** The output goes through a file, so that a child left behind cannot hold a pipe open. */
    private static Outcome run(List<String> command, long limitSeconds) throws IOException, InterruptedException {
        Path output = Files.createTempFile("craton-native", ".out");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            boolean ended = process.waitFor(limitSeconds, TimeUnit.SECONDS);
            process.destroyForcibly();
            assertThat(ended).describedAs("%s ended in time", command).isTrue();
            return new Outcome(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
        } finally {
            Files.deleteIfExists(output);
        }
    }
}
