package io.craton.hsm.gateway.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The library checks its own file during C_Initialize. */
class LibraryIntegrityTest {
    private static final Path NATIVE = Repository.resolve("pkcs11-gateway/client/target/native");
    private static final Path TOOL = Repository.resolve("bin/craton-integrity");

    @TempDir
    private Path directory;

    private Path library;

    @BeforeEach
    void install() throws Exception {
        library = Files.copy(NATIVE.resolve("libcraton_hsm.so"), directory.resolve("libcraton_hsm.so"));
        Files.writeString(directory.resolve("pin"), "12345678");
    }

    /** Returns the output of a program that initialises the library, with no node running. */
    private String initialize() throws Exception {
        Path pin = directory.resolve("pin");
        return run(List.of(
                NATIVE.resolve("craton-token").toString(),
                "init",
                "--module",
                library.toString(),
                "--label",
                "test",
                "--so-pin-file",
                pin.toString(),
                "--user-pin-file",
                pin.toString()));
    }

    private String run(List<String> command) throws Exception {
        Path output = directory.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment()
                .put("CRATON_HSM_CONFIG", directory.resolve("none.conf").toString());
        Process process = builder.start();
        boolean ended = process.waitFor(60, TimeUnit.SECONDS);
        process.destroyForcibly();
        assertThat(ended).isTrue();
        return Files.readString(output, StandardCharsets.UTF_8);
    }

    @Test
    void worksWithoutAnIntegrityFile() throws Exception {
        assertThat(initialize()).isNotEmpty().doesNotContain("C_Initialize", ".hmac");
    }

    @Test
    void worksAsItWasInstalled() throws Exception {
        run(List.of(TOOL.toString(), library.toString()));
        assertThat(directory.resolve("libcraton_hsm.so.hmac")).exists();
        assertThat(initialize()).isNotEmpty().doesNotContain("C_Initialize", ".hmac");
    }

    @Test
    void refusesToWorkOnceItWasChanged() throws Exception {
        run(List.of(TOOL.toString(), library.toString()));
        Files.write(library, new byte[1], StandardOpenOption.APPEND);
        assertThat(initialize()).contains(library + " does not match its .hmac file", "C_Initialize");
    }

    /** A link to itself, because permissions do not stop root. */
    @Test
    void refusesToWorkIfItCannotReadItsIntegrityFile() throws Exception {
        Path file = directory.resolve("libcraton_hsm.so.hmac");
        Files.createSymbolicLink(file, file);

        assertThat(initialize()).contains("cannot read the .hmac file of " + library + ": ", "C_Initialize");
    }

    @Test
    void findsItsIntegrityFileThroughASymbolicLink() throws Exception {
        run(List.of(TOOL.toString(), library.toString()));
        Files.write(library, new byte[1], StandardOpenOption.APPEND);
        library = Files.createSymbolicLink(directory.resolve("link.so"), library);

        assertThat(initialize()).contains(library + " does not match its .hmac file");
    }
}
