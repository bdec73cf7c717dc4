package io.craton.hsm.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a fuzzer for a few seconds, beginning with its corpus in the module's {@code src/test/fuzz}; {@code bin/fuzz}
 * gives it more. What it finds goes to {@code target/fuzz}.
 */
public final class Fuzzers {
    public static final Path CORPUS = Path.of("src/test/fuzz").toAbsolutePath();

    private static final Path FOUND = Path.of("target/fuzz").toAbsolutePath();
    private static final int SECONDS = Integer.parseInt(System.getenv().getOrDefault("CRATON_FUZZ_SECONDS", "7"));

    /** Whether inputs that reached something new are added to the corpus. */
    private static final boolean KEEPS = Boolean.parseBoolean(System.getenv("CRATON_FUZZ_KEEP"));

    /** For the start of a fuzzer, and for the corpus, which is run first. */
    private static final int MORE_SECONDS = 360;

    private Fuzzers() {}

    /**
     * Runs Jazzer, which must be on the class path.
     *
     * @param options of Jazzer, which say what it instruments
     */
    public static void fuzz(Class<?> target, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Xmx1g",
                // The fuzzer has another working directory than the tests.
                "-Dcraton.backends=" + Repository.BACKENDS,
                "-cp",
                System.getProperty("java.class.path"),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + target.getName()));
        command.addAll(List.of(options));
        fuzz(target.getSimpleName(), command);
    }

    /** Passes every input of a corpus to its target, without a fuzzer. */
    public static void replay(String name, Consumer<byte[]> target) throws IOException {
        try (Stream<Path> files = Files.list(CORPUS.resolve(name))) {
            List<Path> inputs = files.toList();
            assertThat(inputs).isNotEmpty();
            for (Path input : inputs) {
                byte[] bytes = Files.readAllBytes(input);
                assertThatCode(() -> target.accept(bytes)).as(input.toString()).doesNotThrowAnyException();
            }
        }
    }

    /** @param fuzzer a command that takes the options of libFuzzer */
    public static void fuzz(String name, List<String> fuzzer) throws IOException, InterruptedException {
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
