package io.craton.hsm.testrun;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.TestEnvironment;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A JVM that runs test classes of one module; see {@link Worker}. Used by one thread. */
final class WorkerProcess implements AutoCloseable {
    /** For tests that mostly compute: the optimising compiler gets only methods that are ten times as hot as usual. */
    private static final List<String> LATE_OPTIMISER = List.of(
            "-XX:Tier4InvocationThreshold=50000",
            "-XX:Tier4MinInvocationThreshold=6000",
            "-XX:Tier4CompileThreshold=150000",
            "-XX:Tier4BackEdgeThreshold=400000");

    /** Other tests and their nodes end before optimising pays off; it would take a third of their processor time. */
    private static final String NO_OPTIMISER = "-XX:TieredStopAtLevel=1";

    /** Their tests mostly run cryptography, which takes five times as long without the optimising compiler. */
    private static final List<String> CRYPTOGRAPHIC_MODULES = List.of(
            "crypto-backend/module", "token-actors/keys", "auth", "ops/admin", "ops/console", "ops/certification");

    /** Maven and IDEs read the same flags. */
    private static final Pattern FLAGS_IN_POM = Pattern.compile("<argLine>(.*)</argLine>");

    /** System property: one more flag for the JVMs, such as the agent that measures coverage. */
    private static final String EXTRA_FLAG = "craton.test.flag";

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Path module;
    private final Process process;
    private final BufferedReader answers;
    private final BufferedWriter tasks;

    /**
     * The result of a test class.
     *
     * @param problem why there is no result, or empty
     */
    record Result(long passed, long failed, long skipped, String problem) {
        static Result none(String problem) {
            return new Result(0, 1, 0, problem);
        }

        boolean isGood() {
            return failed == 0;
        }
    }

    private WorkerProcess(Path module, Process process) {
        this.module = module;
        this.process = process;
        this.answers = process.inputReader(StandardCharsets.UTF_8);
        this.tasks = process.outputWriter(StandardCharsets.UTF_8);
    }

    /**
     * Starts a JVM in the directory of its module.
     *
     * @param runner where the classes of this package are
     */
    static WorkerProcess start(Path module, Path runner, Map<String, String> properties) throws IOException {
        Path target = module.resolve("target");
        List<String> command = new ArrayList<>();
        // Linux can share processor time by session. Each node has its own session, so tests that shared one would
        // starve.
        command.add("setsid");
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags());
        command.addAll(
                CRYPTOGRAPHIC_MODULES.stream().anyMatch(module::endsWith) ? LATE_OPTIMISER : List.of(NO_OPTIMISER));
        properties.forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.add("-cp");
        command.add(String.join(
                File.pathSeparator,
                target.resolve("test-classes").toString(),
                target.resolve("classes").toString(),
                Files.readString(target.resolve("test-classpath")).strip(),
                runner.toString()));
        command.add(Worker.class.getName());
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(module.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> !TestEnvironment.isAllowed(name));
        builder.environment().put("CRATON_NODE_JAVA_OPTS", NO_OPTIMISER);
        // A build or a training that a test starts by accident would disturb all other tests.
        builder.environment().put("CRATON_NO_BUILD", "1");
        return new WorkerProcess(module, builder.start());
    }

    private static List<String> flags() throws IOException {
        Matcher flags = FLAGS_IN_POM.matcher(Files.readString(Repository.resolve("pom.xml")));
        if (!flags.find()) {
            throw new IOException("pom.xml has no argLine");
        }
        return Stream.concat(Stream.of(flags.group(1).split(" ")), Stream.ofNullable(System.getProperty(EXTRA_FLAG)))
                .toList();
    }

    Path module() {
        return module;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /**
     * Runs a class.
     *
     * @param watched whether the output goes to this process's output, too
     */
    Result run(TestClass test, Selection selection, Duration deadline, boolean watched) throws IOException {
        Path reports = test.reports();
        delete(reports);
        Files.createDirectories(reports);
        CompletableFuture<Void> overdue = CompletableFuture.runAsync(
                () -> endOverdue(reports),
                CompletableFuture.delayedExecutor(deadline.toMillis(), TimeUnit.MILLISECONDS));
        try {
            String method = selection.method().isEmpty() ? "" : "#" + selection.method();
            tasks.write(reports + "\t" + test.name() + method + "\t" + String.join("\t", selection.excludedTags(test))
                    + "\n");
            tasks.flush();
            return await(reports, watched);
        } catch (IOException e) {
            return Result.none("the JVM ended: " + e.getMessage());
        } finally {
            overdue.cancel(false);
        }
    }

    private Result await(Path reports, boolean watched) throws IOException {
        for (String line = answers.readLine(); line != null; line = answers.readLine()) {
            if (line.startsWith(Worker.ANSWER)) {
                String[] counts = line.substring(Worker.ANSWER.length()).split("\t", -1);
                return new Result(Long.parseLong(counts[0]), Long.parseLong(counts[1]), Long.parseLong(counts[2]), "");
            }
            if (watched) {
                System.out.println(line);
            } else {
                Files.writeString(
                        reports.resolve("process.txt"),
                        line + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
        }
        // Otherwise it could still look alive, and get the next class.
        close();
        return Result.none("the JVM ended before the tests did; see " + reports);
    }

    /** Ends a JVM whose tests take too long, and keeps what its threads were doing. */
    private void endOverdue(Path reports) {
        try {
            Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
            new ProcessBuilder(jcmd.toString(), String.valueOf(process.pid()), "Thread.print")
                    .redirectErrorStream(true)
                    .redirectOutput(reports.resolve("threads.txt").toFile())
                    .start()
                    .waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (IOException e) {
            System.err.println("no thread dump of process " + process.pid() + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Lets the JVM run its shutdown hooks, which end what tests share. */
    @Override
    public void close() {
        try {
            tasks.close();
            if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            process.destroyForcibly();
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
