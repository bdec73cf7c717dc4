package io.craton.hsm.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Counts the copies of keys that remain in memory after they are closed. The numbers are listed in
 * docs/fips/secrets.md.
 */
@Tag("long")
class RemainsTest {
    private static final int LINES = 5;

    @ParameterizedTest
    @EnumSource(
            value = BackendLoader.Known.class,
            names = {"JDK", "AWSLC", "BCFIPS", "LIBCRYPTO"})
    void countsWhatIsLeftOfClosedKeys(BackendLoader.Known backend) throws Exception {
        List<String> lines = linesOf(backend);
        System.out.println(backend + ": copies while open, once closed, after a garbage collection");
        lines.forEach(System.out::println);
        assertThat(lines).hasSize(LINES);
        assertThat(lines.getFirst()).as("an array that is there, then wiped").matches("ARRAY [1-9] \\d \\d");
    }

    private static List<String> linesOf(BackendLoader.Known backend) throws IOException, InterruptedException {
        Process probe = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:+UseSerialGC",
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        RemainsProbe.class.getName(),
                        backend.name(),
                        Repository.BACKENDS.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(probe.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return output.lines()
                .filter(line -> line.matches("[A-Z0-9-]+( \\d+){3}"))
                .toList();
    }
}
