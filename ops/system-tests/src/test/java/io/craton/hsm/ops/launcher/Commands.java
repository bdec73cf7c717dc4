package io.craton.hsm.ops.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs programs as a user would, with one CRATON_HOME. Uses the program that Maven has packaged. */
final class Commands {

    /** Starting three nodes can be slow on a busy machine. */
    private static final Duration DEADLINE = Duration.ofMinutes(4);

    private final Path home;
    private final Path program;
    private final Map<String, String> environment = new HashMap<>();

    /** A program's exit code and output. */
    record Result(int exitCode, String out, String err) {
        Result succeeds() {
            assertThat(exitCode).as("%s%n%s", out, err).isZero();
            return this;
        }

        Result fails(int code) {
            assertThat(exitCode).as("%s%n%s", out, err).isEqualTo(code);
            return this;
        }
    }

    Commands(Path home) {
        this(home, Repository.ROOT);
    }

    /** @param program the installation directory, laid out like the repository */
    Commands(Path home, Path program) {
        this.home = home;
        this.program = program;
        environment.put("CRATON_HOME", home.toString());
        environment.put("CRATON_HSM_CONFIG", home.resolve("client.conf").toString());
        environment.put("PKCS11_MODULE_PATH", module().toString());
        environment.put("LC_ALL", "C.UTF-8");
        // Without the optimising compiler, the self-tests of the approved-mode provider would take a minute.
        environment.put("CRATON_NODE_JAVA_OPTS", "");
    }

    Path home() {
        return home;
    }

    static Path module() {
        return Repository.resolve("pkcs11-gateway/client/target/native/libcraton_hsm.so");
    }

    Result craton(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(program.resolve("bin/craton").toString()));
        command.addAll(List.of(arguments));
        return run(command);
    }

    /** {@code pkcs11-tool} logged in to the demo token as its user. */
    Result pkcs11Tool(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "pkcs11-tool",
                "--module",
                module().toString(),
                "--token-label",
                "craton-demo",
                "--login",
                "--pin",
                Files.readString(home.resolve("user.pin"))));
        command.addAll(List.of(arguments));
        return run(command);
    }

    Result run(List<String> command) throws IOException, InterruptedException {
        Path out = Files.createTempFile("craton-out", ".txt");
        Path err = Files.createTempFile("craton-err", ".txt");
        try {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            builder.environment().putAll(environment);
            Process process = builder.start();
            if (!process.waitFor(DEADLINE.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(command + " did not end within " + DEADLINE + ": " + text(out) + text(err));
            }
            return new Result(process.exitValue(), text(out), text(err));
        } finally {
            Files.delete(out);
            Files.delete(err);
        }
    }

    /** Tolerates output that is not valid text. */
    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /** Copies the built program, without its .hmac files. */
    static void installCopy(Path program) throws IOException {
        for (String part : List.of(
                "bin",
                "ops/cli/target/lib",
                "ops/cli/target/classpath",
                "ops/setup/target/lib",
                "ops/setup/target/classpath",
                "ops/packaging/jvm",
                "ops/node/target/lib",
                "ops/node/target/classpath",
                "ops/dev/target/classpath",
                "crypto-backend/module/target/backends",
                "pkcs11-gateway/client/target/native/libcraton_hsm.so",
                "pkcs11-gateway/client/target/native/craton-token")) {
            copy(Repository.resolve(part), program.resolve(part));
        }
        for (String target : List.of("ops/cli/target", "ops/setup/target", "ops/node/target")) {
            try (Stream<Path> built = Files.list(Repository.resolve(target))) {
                for (Path jar : built.filter(file -> file.toString().matches(".*\\.(jar|aot)"))
                        .toList()) {
                    copy(jar, program.resolve(target).resolve(jar.getFileName()));
                }
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().endsWith(".hmac"))
                    .toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                Files.createDirectories(target.getParent());
                // The start-up cache is valid only for these file timestamps.
                Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
