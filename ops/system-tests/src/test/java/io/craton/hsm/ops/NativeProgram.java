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
    public static final Path SOURCES = Repository.resolve("ops/system-tests/src/test/native");
    public static final String MINGW = "/usr/bin/x86_64-w64-mingw32-gcc-win32";

    private NativeProgram() {}

    /** Compiles the program into {@code directory} and returns its path. */
    public static Path compile(String name, Path directory, String... flags) {
        return compile("gcc", name, directory.resolve(name), List.of(flags), List.of("-ldl", "-lpthread"));
    }

    /** The same for Windows, with MinGW. */
    public static Path compileForWindows(String name, Path directory, String... flags) {
        List<String> all = new ArrayList<>(List.of(
                "-DCK_WINDOWS_TYPES",
                "-D_WIN32_WINNT=0x0A00",
                "-I" + SOURCES.resolve("windows"),
                "-I" + Repository.resolve("pkcs11-gateway/client/src/main/native/cng")));
        all.addAll(List.of(flags));
        return compile(MINGW, name, directory.resolve(name + ".exe"), all, List.of("-lbcrypt", "-lcrypt32"));
    }

    private static Path compile(
            String compiler, String name, Path program, List<String> flags, List<String> libraries) {
        List<String> command = new ArrayList<>(List.of(compiler, "-std=c11", "-O1", "-Wall", "-Wextra", "-Werror"));
        command.addAll(flags);
        command.addAll(List.of(
                "-I" + Repository.resolve("pkcs11-gateway/client/target/generated-native"), "-o", program.toString()));
        command.addAll(sources(SOURCES.resolve(name)));
        command.addAll(libraries);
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
