package io.craton.hsm.gateway.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.gateway.library.NativeTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lets fuzzers look for inputs that break the gateway (Jazzer) and the client library (libFuzzer), beginning with the corpus in
 * {@code src/test/fuzz}, which {@link CorpusTest} runs alone. A few seconds each; {@code bin/fuzz} gives them more. What they find goes to
 * {@code target/fuzz}.
 */
@Tag("long")
class FuzzIT {
    private static final int SECONDS = Integer.parseInt(System.getenv().getOrDefault("CRATON_FUZZ_SECONDS", "7"));

    /** Whether inputs that reached something new are added to the corpus. */
    private static final boolean KEEPS = Boolean.parseBoolean(System.getenv("CRATON_FUZZ_KEEP"));

    /** For the start of a fuzzer, and for the corpus, which is run first. */
    private static final int MORE_SECONDS = 360;

    static final Path CORPUS = Path.of("src/test/fuzz").toAbsolutePath();
    private static final Path FOUND = Path.of("target/fuzz").toAbsolutePath();

    @ParameterizedTest
    @ValueSource(classes = {RequestFuzz.class, StateMachineFuzz.class, RecordFuzz.class})
    void noInputBreaksTheGateway(Class<?> target) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + target.getName(),
                "--instrumentation_includes=io.craton.hsm.**"));
        run(target.getSimpleName(), command);
    }

    @Test
    void noReplyBreaksTheClientLibrary() throws Exception {
        Path program = NativeTests.built("fuzz_library");
        assumeTrue(Files.exists(program), "built without clang: the client library is not fuzzed");
        run("library", List.of(program.toString()));
    }

    private static void run(String name, List<String> fuzzer) throws IOException, InterruptedException {
        Path corpus = Files.createDirectories(CORPUS.resolve(name));
        Path found = Files.createDirectories(FOUND.resolve(name).resolve("corpus"));
        String said = run(
                name,
                fuzzer,
                "-max_total_time=" + SECONDS,
                "-max_len=1000",
                "-timeout=60",
                found.toString(),
                corpus.toString());
        assertThat(said).as("it ran inputs").containsPattern("Done \\d+ runs");
        if (KEEPS) {
            run(name + "-merge", fuzzer, "-merge=1", corpus.toString(), found.toString());
        }
    }

    private static String run(String name, List<String> fuzzer, String... arguments)
            throws IOException, InterruptedException {
        Path directory = Files.createDirectories(FOUND.resolve(name));
        Path log = directory.resolve("log");
        List<String> command = new ArrayList<>(fuzzer);
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean ended = process.waitFor(SECONDS + MORE_SECONDS, TimeUnit.SECONDS);
        process.destroyForcibly();
        String said = Files.readString(log);
        assertThat(ended && process.exitValue() == 0)
                .as("%s; the input is in %s: %s", name, directory, said)
                .isTrue();
        return said;
    }
}
