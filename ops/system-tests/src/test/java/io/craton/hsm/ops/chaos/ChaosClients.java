package io.craton.hsm.ops.chaos;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.NativeProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tokens of a fault run, and the client processes that use them ({@code p11_chaos.c}). */
final class ChaosClients implements AutoCloseable {
    /** In the order of their slots. The applications use the first token, and the next two for PIN attempts. */
    enum Token {
        SHARED,
        LOGINS,
        GUESSED,
        /** Created by {@link Probes}, in the group of the first token. */
        PROBED,
        /** Created by {@link ApprovedSigners}. */
        APPROVED
    }

    private static final Path BUILT = Repository.resolve("pkcs11-gateway/client/target/native");
    private static final Path MODULE = BUILT.resolve("libcraton_hsm.so");

    /** The number of nodes that may join during a run. Clients know their sockets in advance. */
    private static final int JOINING = 4;

    /** The time of a client that runs until it is stopped. */
    static final Duration UNTIL_STOPPED = Duration.ofDays(30);

    private static final int MOST_TRIES = 10;
    private static final Duration LOOKING = Duration.ofMinutes(5);

    /** The number of resources that the task {@code hoard} knows. */
    private static final int RESOURCES = 5;

    /** A hostile application stops earlier when it is refused. */
    private static final Duration HOARDING = Duration.ofSeconds(30);

    /** Runs a program as nobody, in the nodes' group, and with access to the files of the run. */
    private static final List<String> OTHER_USER = List.of(
            "setpriv", "--reuid=65534", "--clear-groups", "--inh-caps=+dac_override", "--ambient-caps=+dac_override");

    private static final Pattern PRESENTED = Pattern.compile("receipts presented: (\\d+), restored: (\\d+)\n");

    private final Path directory;
    private final ChaosCluster cluster;
    private final List<Process> working = new ArrayList<>();
    private final List<Path> hoardings = new ArrayList<>();
    private int probes;

    /** @param directory where programs, PINs and histories are kept */
    ChaosClients(Path directory, ChaosCluster cluster) {
        this.directory = directory;
        this.cluster = cluster;
    }

    /** Compiles the program and initialises the tokens. */
    void prepare() throws IOException {
        NativeProgram.compile("p11_chaos", directory);
        Files.writeString(directory.resolve("so.pin"), "chaos-officer");
        Files.writeString(pinFile(), "chaos-user");
        Files.createFile(log());
        for (Token token : List.of(Token.SHARED, Token.LOGINS, Token.GUESSED)) {
            initialise(token, MOST_TRIES);
        }
    }

    /** Retries on failure, because serving nodes may still be waiting for the tokens' first leader. */
    private void initialise(Token token, int tries) {
        try {
            Shell.run(
                    Map.of("CRATON_HSM_CONFIG", configuration(cluster.all()).toString()),
                    BUILT.resolve("craton-token").toString(),
                    "init",
                    "--module",
                    MODULE.toString(),
                    "--label",
                    token.name(),
                    "--so-pin-file",
                    directory.resolve("so.pin").toString(),
                    "--user-pin-file",
                    pinFile().toString());
        } catch (AssertionError e) {
            if (tries == 1) {
                throw e;
            }
            System.out.println("will try again: " + e.getMessage());
            ChaosCluster.sleep(Duration.ofSeconds(2));
            initialise(token, tries - 1);
        }
    }

    Path pinFile() {
        return directory.resolve("user.pin");
    }

    /** The log of the client library, which all clients share. */
    Path log() {
        return directory.resolve("library.log");
    }

    /**
     * Counts of receipts. They come from the log of the library, because the metrics of a node end with its process.
     *
     * @param restored the presented receipts whose change the cluster did not have
     */
    record Receipts(long presented, long restored) {}

    Receipts receipts() {
        try {
            List<MatchResult> lines =
                    PRESENTED.matcher(Files.readString(log())).results().toList();
            return new Receipts(sum(lines, 1), sum(lines, 2));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long sum(List<MatchResult> lines, int group) {
        return lines.stream()
                .mapToLong(line -> Long.parseLong(line.group(group)))
                .sum();
    }

    /** Writes a client configuration that lists these nodes, in this order. */
    private Path configuration(Collection<Integer> inOrder) {
        try {
            Path file = Files.createTempFile(directory, "client", ".conf");
            Stream<String> sockets = inOrder.stream().map(node -> "socket = " + cluster.socket(node));
            Files.write(
                    file, Stream.concat(sockets, Stream.of("log = " + log())).toList());
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Integer> preferring(int first) {
        int last = cluster.all().getLast();
        return Stream.concat(
                        Stream.of(first),
                        Stream.concat(
                                        cluster.all().stream(),
                                        IntStream.rangeClosed(last + 1, last + JOINING)
                                                .boxed())
                                .filter(node -> node != first))
                .toList();
    }

    /** The number of clients, their seed, how long they run, and how long they pause between their calls. */
    record Work(int clients, long seed, Duration time, Duration pause) {
        /** On two processors, such clients leave no time unused. */
        static final Duration BUSY = Duration.ofMillis(15);

        /** With a shorter pause, the clients of three nodes keep two slow processors busy. */
        static final Duration LIGHT = Duration.ofMillis(Integer.getInteger("craton.chaos.pause", 3_000));

        Work(int clients, long seed, Duration time) {
            this(clients, seed, time, BUSY);
        }
    }

    /**
     * Starts a client that runs until its time is up, and returns its output file.
     *
     * @param task a task name of {@code p11_chaos.c}
     * @param first the preferred node
     */
    Path start(String task, Token token, int client, int first, Work work) {
        return start(task, token, client, preferring(first), work);
    }

    /** Starts a client that knows only these nodes, in this order. */
    Path start(String task, Token token, int client, List<Integer> inOrder, Work work) {
        Path lines = directory.resolve(task + client + ".history");
        working.add(start(
                pausing(work.pause()),
                token,
                inOrder,
                lines,
                task,
                String.valueOf(client),
                String.valueOf(work.clients()),
                String.valueOf(work.seed()),
                String.valueOf(work.time().toSeconds())));
        return lines;
    }

    /** Starts a probe of this node, which the caller must end. */
    Pkcs11Probe probe(Step.Client client, int node) {
        String number = String.valueOf(++probes);
        Path lines = directory.resolve("probe" + number + ".history");
        List<Integer> known = client == Step.Client.MOVING_PKCS11 ? preferring(node) : List.of(node);
        String seconds = String.valueOf(UNTIL_STOPPED.toSeconds());
        Process process =
                start(pausing(Probe.pause(cluster)), Token.PROBED, known, lines, "probe", "0", "1", number, seconds);
        return new Pkcs11Probe(node, client, process, lines);
    }

    private static List<String> pausing(Duration pause) {
        return List.of("env", "PAUSE_MILLIS=" + pause.toMillis());
    }

    /** Searches for the keys of all rounds through a single node. */
    Path look(int node, int clients, int rounds) {
        Path lines = directory.resolve("look" + node + ".history");
        working.add(start(
                List.of(),
                Token.SHARED,
                List.of(node),
                lines,
                "look",
                String.valueOf(node),
                String.valueOf(clients),
                String.valueOf(rounds),
                "-"));
        finish(LOOKING);
        return lines;
    }

    /**
     * Lets a hostile application exhaust the next of its resources at this node, and waits until it has ended. It has a
     * user ID of its own, and so its own budgets.
     */
    void hoard(int node) {
        String resource = String.valueOf(hoardings.size() % RESOURCES);
        Path lines = directory.resolve("hoard" + hoardings.size() + ".history");
        hoardings.add(lines);
        Process hostile = start(
                OTHER_USER,
                Token.SHARED,
                preferring(node),
                lines,
                "hoard",
                resource,
                String.valueOf(RESOURCES),
                String.valueOf(hoardings.size()),
                String.valueOf(HOARDING.toSeconds()));
        try {
            awaitSuccess(hostile, LOOKING);
        } finally {
            hostile.destroyForcibly();
        }
    }

    /** The output files of the hostile applications so far. */
    List<Path> hoardings() {
        return List.copyOf(hoardings);
    }

    private Process start(List<String> launcher, Token token, List<Integer> inOrder, Path lines, String... arguments) {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of(
                directory.resolve("p11_chaos").toString(),
                MODULE.toString(),
                token.name(),
                pinFile().toString()));
        command.addAll(List.of(arguments));
        try {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .redirectOutput(lines.toFile());
            builder.environment()
                    .put("CRATON_HSM_CONFIG", configuration(inOrder).toString());
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asks the clients to end early. */
    void stop() {
        working.forEach(Process::destroy);
    }

    /** Waits up to {@code longest} for each client to exit successfully. */
    void finish(Duration longest) {
        working.forEach(client -> awaitSuccess(client, longest));
        working.clear();
    }

    static void awaitSuccess(Process client, Duration longest) {
        try {
            if (!client.waitFor(longest.toSeconds(), TimeUnit.SECONDS)) {
                throw new AssertionError("a client hangs");
            }
            if (client.exitValue() != 0) {
                throw new AssertionError("a client ended with " + client.exitValue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public void close() {
        working.forEach(Process::destroyForcibly);
    }
}
