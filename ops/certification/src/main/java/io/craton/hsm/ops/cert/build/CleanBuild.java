package io.craton.hsm.ops.cert.build;

import io.craton.hsm.core.outbound.ProgramResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds a commit in a fresh clone, the same way as {@code bin/craton}. */
public final class CleanBuild {
    private static final long BUILD_TIMEOUT_MINUTES = 60;
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    /** The line that Maven prints when it starts a module. */
    private static final Pattern MODULE = Pattern.compile("\\[INFO] Building (.+?) +\\[(\\d+/\\d+)]");

    /** Maven prints colour reset codes even in batch mode. */
    private static final Pattern COLOUR = Pattern.compile("\\e\\[\\d*m");

    private final Path repository;
    private final String commit;

    /** @param repository a clone of the project */
    public CleanBuild(Path repository) throws IOException {
        this.repository = repository;
        this.commit = run(repository, "git", "rev-parse", "HEAD").getFirst();
    }

    public String commit() {
        return commit;
    }

    /** Whether the repository has uncommitted changes, which the builds do not include. */
    public boolean isChanged() throws IOException {
        return !run(repository, "git", "status", "--porcelain", "--untracked-files=no")
                .isEmpty();
    }

    /** The versions of Maven, Java, the operating system and the C compiler. */
    public List<String> toolchain() throws IOException {
        String maven = run(repository, "mvn", "-B", "-version").getFirst();
        return List.of(
                COLOUR.matcher(maven).replaceAll(""),
                "Java " + Runtime.version() + ", " + System.getProperty("java.vendor"),
                System.getProperty("os.name") + ", " + System.getProperty("os.arch"),
                run(repository, "gcc", "--version").getFirst());
    }

    /**
     * Builds in a new directory. Maven's output goes to {@code DIRECTORY.log}.
     *
     * @param environment environment variables that must not affect the result
     * @param progress called with each module as it is built
     */
    public void into(Path directory, Map<String, String> environment, Consumer<String> progress) throws IOException {
        run(repository, "git", "clone", "--quiet", "--no-checkout", repository.toString(), directory.toString());
        run(directory, "git", "checkout", "--quiet", "--detach", commit);
        String time = run(directory, "git", "log", "-1", "--format=%ct").getFirst();
        ProcessBuilder maven = new ProcessBuilder(
                        "mvn", "-B", "-Dmaven.test.skip=true", "-Dcompiler.checks=-Xdiags:compact", "package")
                .directory(directory.toFile())
                .redirectErrorStream(true);
        maven.environment().putAll(environment);
        maven.environment().put("SOURCE_DATE_EPOCH", time);
        Path log = directory.resolveSibling(directory.getFileName() + ".log");
        Process running = maven.start();
        CompletableFuture.delayedExecutor(BUILD_TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .execute(running::destroyForcibly);
        try (BufferedReader output = running.inputReader();
                Writer logFile = Files.newBufferedWriter(log)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                logFile.write(line + "\n");
                Matcher module = MODULE.matcher(line);
                if (module.find()) {
                    progress.accept(module.group(2) + " " + module.group(1));
                }
            }
        }
        if (exitCode(running) != 0) {
            throw new IOException("the build failed; see " + log);
        }
    }

    /** Runs a short command and returns its output lines. */
    private static List<String> run(Path directory, String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        ProgramResult result = ProgramResult.await(process, new byte[0], COMMAND_TIMEOUT, MAX_OUTPUT_BYTES);
        if (result.exitCode() != 0) {
            throw new IOException(String.join(" ", command) + " failed");
        }
        return new String(result.output(), StandardCharsets.UTF_8).lines().toList();
    }

    private static int exitCode(Process process) throws IOException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
            throw new IOException("interrupted", e);
        }
    }
}
