package io.craton.hsm.testrun;

import io.craton.hsm.testrun.WorkerProcess.Result;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs test classes of built modules concurrently and prints their results.
 *
 * <p>Arguments: {@code [--full | --long] [--shard=I/N] [--watch] [--train] [--changed] REPOSITORY [MODULE | CLASS[#METHOD]]...}. With {@code
 * --changed}, standard input lists changed files, and only the tests they can affect are run. With {@code --train}, the
 * start-up cache of nodes is created while the first tests run. If the build is still running, each module is tested as
 * soon as it is built. System properties that begin with {@code craton.} are passed to the tests. The exit code is 1 if
 * a test failed or none ran.
 */
public final class TestRun {
    private static final int SLOWEST = 30;

    /** How much of each class's failures the summary shows. */
    private static final int SUMMARY_LINES = 25;

    /** With more integration tests than this, their nodes overload the processors. */
    private static final int CLASSES_AT_ONCE =
            Integer.getInteger("craton.test.jobs", Runtime.getRuntime().availableProcessors() + 1);

    /** Time limit for stopping the shared cluster. */
    private static final Duration STOP = Duration.ofMinutes(2);

    private static final Duration BUILD_LOOK = Duration.ofMillis(500);

    /** Training starts two nodes and then waits for the JVM to write the cache. */
    private static final Duration TRAINING = Duration.ofMinutes(5);

    /** Time limit for one class. One that waits for nodes to start can work for ten minutes on a slow machine. */
    private static final Duration DEADLINE = Duration.ofMinutes(20);

    /** The slowest class, AuthorityTest, needs 45 minutes of processor time, and runs beside other classes. */
    private static final Duration LONG_DEADLINE = Duration.ofHours(2);

    /** Fuzzers and fault runs last as long as the user asks for. */
    private static final Duration WATCHED_DEADLINE = Duration.ofDays(30);

    private record Ended(TestClass test, Result result, double seconds) {}

    private final Path repository;
    private final Selection selection;
    private final boolean watched;
    private final Durations durations;
    private final TestQueue queue;
    private final Set<Path> added = new HashSet<>();
    private final List<Ended> ended = new ArrayList<>();
    private int total;
    private boolean allAdded;
    private boolean clusterStopped;

    private TestRun(Path repository, Selection selection, boolean watched) throws IOException {
        this.repository = repository;
        this.selection = selection;
        this.watched = watched;
        this.durations = Durations.read(measured());
        this.queue = new TestQueue(durations::seconds);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        // Workers have their own sessions, so Ctrl-C does not reach them.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
        Deque<String> words = new ArrayDeque<>(Arrays.asList(arguments));
        Tier tier = takeTier(words);
        Shard shard = takeShard(words);
        boolean watched = words.remove("--watch");
        boolean changed = words.remove("--changed");
        boolean train = words.remove("--train");
        Path repository = Path.of(words.remove()).toAbsolutePath().normalize();
        Selection selection = Selection.of(List.copyOf(words), tier);
        TestRun run = new TestRun(repository, selection, watched);
        Build build = new Build(Path.of(System.getProperty("craton.test.run", "")));
        Predicate<TestClass> wanted = changed ? affectedBy(repository, readLines(System.in)) : _ -> true;
        if (!shard.equals(Shard.WHOLE)) {
            wanted = Set.copyOf(shard.select(run.selected(wanted), Durations.published()::seconds))::contains;
        }
        run.add(build, wanted);
        if (changed && run.total == 0) {
            System.out.println("The changes affect no test.");
            return;
        }
        System.exit(run.runAll(train, build, wanted) ? 0 : 1);
    }

    private Path measured() {
        return repository.resolve("target").resolve("test-seconds.tsv");
    }

    private static Tier takeTier(Deque<String> words) {
        return Stream.of(Tier.values())
                .filter(tier -> words.remove("--" + tier.tag()))
                .findFirst()
                .orElse(Tier.DEFAULT);
    }

    private static Shard takeShard(Deque<String> words) {
        String option = "--shard=";
        Optional<String> given =
                words.stream().filter(word -> word.startsWith(option)).findFirst();
        given.ifPresent(words::remove);
        return given.map(word -> Shard.parse(word.substring(option.length()))).orElse(Shard.WHOLE);
    }

    private static List<String> readLines(InputStream in) {
        return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))
                .lines()
                .toList();
    }

    private static Predicate<TestClass> affectedBy(Path repository, List<String> files) throws IOException {
        Function<Path, String> name = module -> repository.relativize(module).toString();
        Change change = new Change(
                repository, files, modules(repository).stream().map(name).toList());
        return test -> change.affects(name.apply(test.module()), test);
    }

    /** Adds the tests of the modules that were built since the last call. */
    private synchronized void add(Build build, Predicate<TestClass> wanted) throws IOException {
        boolean isLast = build.isOver();
        for (Path module : modules(repository)) {
            if (build.has(module) && added.add(module)) {
                List<TestClass> classes = selected(module, wanted);
                queue.add(classes);
                total += classes.size();
            }
        }
        allAdded = isLast;
        notifyAll();
    }

    /** The selected tests of all modules, after the build has ended. */
    private List<TestClass> selected(Predicate<TestClass> wanted) throws IOException {
        return modules(repository).stream()
                .flatMap(module -> selected(module, wanted).stream())
                .toList();
    }

    private List<TestClass> selected(Path module, Predicate<TestClass> wanted) {
        String name = repository.relativize(module).toString();
        return TestClass.of(module).stream()
                .filter(test -> selection.includes(name, test) && wanted.test(test))
                .toList();
    }

    /** The directories of modules, which the build has given a class path for their tests. */
    private static List<Path> modules(Path repository) throws IOException {
        try (Stream<Path> files = Files.find(repository, 4, (file, _) -> file.endsWith("target/test-classpath"))) {
            return files.map(file -> file.resolve("../..").normalize())
                    .filter(module -> Files.exists(module.resolve("pom.xml")))
                    .filter(module -> Files.isDirectory(module.resolve("target").resolve("test-classes")))
                    .sorted()
                    .toList();
        }
    }

    private boolean runAll(boolean train, Build build, Predicate<TestClass> wanted)
            throws IOException, InterruptedException {
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < CLASSES_AT_ONCE; i++) {
            workers.add(Thread.ofPlatform().start(this::runClasses));
        }
        workers.add(Thread.ofPlatform().start(() -> {
            awaitEndOfIntegrationTests();
            runClasses();
        }));
        while (!build.isOver()) {
            Thread.sleep(BUILD_LOOK);
            add(build, wanted);
        }
        if (build.hasFailed()) {
            System.out.println("The build failed.");
            return false;
        }
        add(build, wanted);
        if (train) {
            train();
        }
        endBuild();
        for (Thread worker : workers) {
            worker.join();
        }
        durations.write(measured());
        return report();
    }

    private synchronized void endBuild() {
        queue.endBuild();
        notifyAll();
    }

    /** Creates the start-up cache, which halves the start time of a node. The command reports its own failure. */
    private void train() {
        long start = System.nanoTime();
        craton(Map.of(), TRAINING, "train", "node");
        System.out.println(String.format(
                Locale.ROOT, "The start-up cache of nodes took %.0f s.", (System.nanoTime() - start) / 1e9));
    }

    private void craton(Map<String, String> environment, Duration patience, String... command) {
        List<String> line = new ArrayList<>(List.of(command));
        line.addFirst(repository.resolve("bin/craton").toString());
        ProcessBuilder craton = new ProcessBuilder(line)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        craton.environment().putAll(environment);
        try {
            Process process = craton.start();
            if (!process.waitFor(patience.toSeconds(), TimeUnit.SECONDS)) {
                process.destroy();
                System.err.println(String.join(" ", line) + " did not end within " + patience.toSeconds() + " s");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs classes until none is left. */
    private void runClasses() {
        Map<Path, WorkerProcess> processes = new HashMap<>();
        Path module = null;
        try {
            for (Optional<TestClass> next = take(module); next.isPresent(); next = take(module)) {
                TestClass test = next.get();
                module = test.module();
                long start = System.nanoTime();
                Result result = run(test, processes);
                end(new Ended(test, result, (System.nanoTime() - start) / 1e9));
                closeUnneeded(processes.values());
                stopUnneededCluster();
            }
        } finally {
            processes.values().forEach(WorkerProcess::close);
        }
    }

    private Result run(TestClass test, Map<Path, WorkerProcess> processes) {
        try {
            WorkerProcess process = processes.get(test.module());
            if (process == null) {
                process = WorkerProcess.start(
                        test.module(), repository.resolve("ops/test-runner/target/test-classes"), properties());
                processes.put(test.module(), process);
            }
            return process.run(test, selection, deadline(), watched);
        } catch (IOException e) {
            return Result.none(e.toString());
        }
    }

    private Duration deadline() {
        if (watched) {
            return WATCHED_DEADLINE;
        }
        return switch (selection.tier()) {
            case DEFAULT, FULL -> DEADLINE;
            case LONG -> LONG_DEADLINE;
        };
    }

    /** Idle JVMs take memory, and what their tests share takes processor time. */
    private void closeUnneeded(Collection<WorkerProcess> processes) {
        List<WorkerProcess> unneeded =
                processes.stream().filter(process -> !isNeeded(process)).toList();
        unneeded.forEach(WorkerProcess::close);
        processes.removeAll(unneeded);
    }

    /** The idle nodes would take a third of a processor from the remaining tests. */
    private void stopUnneededCluster() {
        synchronized (this) {
            if (clusterStopped || !allAdded || queue.needsCluster()) {
                return;
            }
            clusterStopped = true;
        }
        Path home = Path.of(System.getProperty("craton.test.run", ""), "cluster");
        if (Files.isDirectory(home)) {
            craton(Map.of("CRATON_HOME", home.toString()), STOP, "down");
        }
    }

    private synchronized boolean isNeeded(WorkerProcess process) {
        return process.isAlive() && queue.has(process.module());
    }

    private Map<String, String> properties() {
        Map<String, String> properties = new HashMap<>();
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("craton."))
                .forEach(name -> properties.put(name, System.getProperty(name)));
        properties.put("craton.long", String.valueOf(selection.tier() == Tier.LONG));
        properties.put(Worker.WATCHED, String.valueOf(watched));
        return properties;
    }

    /** Blocks while every remaining class conflicts with a running one. */
    private synchronized Optional<TestClass> take(@Nullable Path module) {
        try {
            Optional<TestClass> next = queue.take(module);
            while (next.isEmpty() && !(allAdded && queue.isEmpty())) {
                wait();
                next = queue.take(module);
            }
            return next;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Unit tests wait a third of the time, so there is room for one more worker when the nodes are gone. */
    private synchronized void awaitEndOfIntegrationTests() {
        try {
            while (!allAdded || queue.hasIntegrationTests()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void end(Ended one) {
        queue.ended(one.test());
        notifyAll();
        ended.add(one);
        durations.set(one.test(), one.seconds());
        System.out.println(String.format(
                Locale.ROOT,
                "[%3d/%d] %-6s %6.1f s  %s",
                ended.size(),
                total,
                one.result().isGood() ? "ok" : "FAILED",
                one.seconds(),
                one.test().name()));
        if (!one.result().isGood()) {
            System.out.println(failures(one) + "\nOutput: " + one.test().reports());
        }
    }

    private static String failures(Ended one) {
        Path failures = one.test().reports().resolve(Worker.FAILURES);
        try {
            return Files.exists(failures)
                    ? Files.readString(failures)
                    : one.result().problem();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean report() {
        System.out.println("\nSlowest test classes:");
        ended.stream()
                .sorted(Comparator.comparingDouble(Ended::seconds).reversed())
                .limit(SLOWEST)
                .forEach(one -> System.out.println(String.format(
                        Locale.ROOT, "%7.1f s  %s", one.seconds(), one.test().name())));
        List<Ended> bad = ended.stream().filter(one -> !one.result().isGood()).toList();
        if (!bad.isEmpty()) {
            System.out.println("\nFailed:");
            // The reasons are repeated, because a log viewer may show only the end.
            for (Ended one : bad) {
                System.out.println("  " + one.test().name() + "  (" + one.test().reports() + ")");
                failures(one).strip().lines().limit(SUMMARY_LINES).forEach(line -> System.out.println("    " + line));
            }
        }
        long passed = ended.stream().mapToLong(one -> one.result().passed()).sum();
        long failed = ended.stream().mapToLong(one -> one.result().failed()).sum();
        long skipped = ended.stream().mapToLong(one -> one.result().skipped()).sum();
        System.out.println("\n" + passed + " passed, " + failed + " failed, " + skipped + " skipped");
        return failed == 0 && passed > 0;
    }
}
