package io.craton.hsm.ops.cluster.pkcs11;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.NativeProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A new prefix of wine, with the ZIP file of {@code bin/package} installed as {@code docs/install/windows.md} says. */
final class WindowsMachine implements AutoCloseable {
    static final String PROGRAMS = "C:\\Program Files\\Craton";

    /** The first build compiles OpenSSL. */
    private static final Duration BUILD_DEADLINE = Duration.ofMinutes(20);

    private final Path directory;
    private final Path prefix;

    private WindowsMachine(Path directory) {
        this.directory = directory;
        this.prefix = directory.resolve("wine");
    }

    /** Skips the test without wine or MinGW. Programs work in {@code directory}. */
    static WindowsMachine create(TestCluster cluster, Path directory) throws IOException {
        assumeTrue(
                Stream.of("/usr/bin/wine", NativeProgram.MINGW).map(Path::of).allMatch(Files::exists),
                "wine or MinGW is not installed: run bin/test --full as root");
        Path output = directory.resolve("packages");
        String build = Repository.resolve("bin/package").toString();
        cluster.run(
                Map.of("CRATON_NO_BUILD", "1"),
                BUILD_DEADLINE,
                build,
                "--fast",
                "--out",
                output.toString(),
                "client-windows");
        WindowsMachine machine = new WindowsMachine(directory);
        machine.run(0, "wineboot", "--init");
        Shell.run(
                "unzip",
                "-q",
                output + "/*.zip",
                "-d",
                machine.file("Program Files/Craton").toString());
        Files.createDirectories(machine.configuration(""));
        return machine;
    }

    /** A file on the drive C. Wine derives its access control list from its mode. */
    Path file(String path) {
        return prefix.resolve("drive_c").resolve(path);
    }

    Path configuration(String name) {
        return file("ProgramData/Craton").resolve(name);
    }

    ProcessBuilder command(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder("wine").directory(directory.toFile());
        builder.command().addAll(List.of(arguments));
        builder.environment().putAll(environment());
        return builder;
    }

    /** Without Mono and Gecko, which wine would offer to download. */
    private Map<String, String> environment() {
        return Map.of(
                "WINEPREFIX",
                prefix.toString(),
                "WINEDEBUG",
                "-all,err-all",
                "WINEDLLOVERRIDES",
                "mscoree,mshtml=",
                "LC_ALL",
                "C.UTF-8");
    }

    String run(int exitCode, String... arguments) {
        return RunningProgram.start(command(arguments), directory).finish(exitCode);
    }

    /** Runs a line as at the command prompt, where the installed programs are on the path. */
    String shell(int exitCode, String line) throws IOException {
        Files.writeString(
                directory.resolve("line.bat"), "@echo off\r\nset PATH=%PATH%;" + PROGRAMS + "\r\n" + line + "\r\n");
        return run(exitCode, "cmd", "/c", "line.bat");
    }

    @Override
    public void close() {
        Shell.run(environment(), "sh", "-c", "wineserver --kill; wineserver --wait");
    }
}
