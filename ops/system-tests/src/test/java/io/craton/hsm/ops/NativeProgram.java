package io.craton.hsm.ops;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The programs in {@code ops/system-tests/src/test/native}: {@code NAME.c}, or every file of the folder {@code NAME}. */
public final class NativeProgram {

    private NativeProgram() {}

    /** Compiles the program into {@code directory} and returns its path. */
    public static Path compile(String name, Path directory, String... flags) {
        Path program = directory.resolve(name);
        List<String> command = new ArrayList<>(List.of("gcc", "-std=c11", "-O1", "-Wall", "-Wextra", "-Werror"));
        command.addAll(List.of(flags));
        command.addAll(List.of(
                "-I" + Repository.resolve("pkcs11-gateway/client/target/generated-native"), "-o", program.toString()));
        command.addAll(
                sources(Repository.resolve("ops/system-tests/src/test/native").resolve(name)));
        command.addAll(List.of("-ldl", "-lpthread"));
        Shell.run(command.toArray(String[]::new));
        return program;
    }

    private static List<String> sources(Path program) {
        if (!Files.isDirectory(program)) {
            return List.of(program + ".c");
        }
        try (Stream<Path> files = Files.list(program)) {
            return files.map(Path::toString).filter(file -> file.endsWith(".c")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
