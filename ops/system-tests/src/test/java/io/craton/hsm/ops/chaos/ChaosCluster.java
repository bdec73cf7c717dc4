package io.craton.hsm.ops.chaos;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.formats.log.SegmentFiles;
import io.craton.hsm.ops.NativeProgram;
import io.craton.hsm.ops.status.NodeReport;
import io.craton.hsm.ops.status.StatusClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Node processes, each in its own network namespace and with fault injection in its C library. Nodes are numbered from
 * 1.
 */
final class ChaosCluster implements AutoCloseable {
    private static final String CRATON = Repository.resolve("bin/craton").toString();

    /** Starting three JVMs at once on two shared cores has taken more than 90 seconds. */
    private static final Duration SERVING = Duration.ofMinutes(4);

    /** A leaving node gets 30 seconds to hand over its work, and each group removes it separately. */
    private static final Duration LEAVING = Duration.ofSeconds(90);

    /** Runs a node in the directory that is meant to be copied to its machine. Added nodes inherit these settings. */
    private static final String IN_PLACE =
            "node.data-directory = data\ngateway.socket = gateway.sock\nstatus.socket = status.sock\n";

    /** The clients also read keys and change their states. */
    private static final String ALL_RIGHTS = "gateway.applications = [ { name = any-local-user, slots = all,"
            + " allow = [ use, export, create, destroy, lifecycle, so ] } ]\n";

    private static final int SHOWN_LOG_LINES = 6;

    /** The directory for node logs and client output. */
    static final Path LOGS = Path.of("target/chaos-logs");

    private final Path directory;
    private final Path home;
    private final Namespaces network;
    private final ChaosClients clients;
    private volatile List<Integer> members;
    private final Map<Integer, FaultDescriptions> words = new HashMap<>();
    private final Map<Integer, Process> processes = new HashMap<>();
    private final Disks disks = new Disks(node -> home(node).resolve("data"));

    /** Flags of the nodes' JVMs. The heap is small, so that a hostile application soon reaches its budgets. */
    private String flags = System.getenv().getOrDefault("CRATON_NODE_JAVA_OPTS", "") + " -Xmx512m";

    private ChaosCluster(Path directory, int nodes, Namespaces network) {
        this.directory = directory;
        this.home = directory.resolve("c");
        this.network = network;
        this.clients = new ChaosClients(directory, this);
        this.members = IntStream.rangeClosed(1, nodes).boxed().toList();
    }

    static ChaosCluster start(int nodes) {
        return start(nodes, null);
    }

    /** Starts nodes that all have the given bug, or none. */
    static ChaosCluster start(int nodes, BrokenBuild.@Nullable Mistake mistake) {
        try {
            Path directory = Files.createTempDirectory(Path.of("/tmp"), "chaos");
            Namespaces network = Namespaces.create(ThreadLocalRandom.current().nextInt(1, 251), nodes);
            ChaosCluster cluster = new ChaosCluster(directory, nodes, network);
            try {
                if (mistake != null) {
                    cluster.flags += " " + BrokenBuild.flags(mistake, directory);
                }
                cluster.prepare();
                return cluster;
            } catch (AssertionError e) {
                cluster.keepLogs(LOGS);
                String logged = cluster.lastLogLines();
                cluster.close();
                throw new AssertionError(e.getMessage() + logged, e);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void prepare() throws IOException {
        NativeProgram.compile("fault_shim", directory, "-shared", "-fPIC");
        List<String> init = new ArrayList<>(List.of(CRATON, "init"));
        all().forEach(node -> init.add(network.address(node)));
        Shell.run(Map.of("CRATON_HOME", home.toString()), init.toArray(String[]::new));
        for (int node : all()) {
            Files.createFile(
                    Files.createDirectories(home(node).resolve("data/raft")).resolve("founding"));
            Files.writeString(
                    home(node).resolve("node.conf"),
                    IN_PLACE + ALL_RIGHTS + "limits { start-seconds = " + SERVING.toSeconds()
                            + " }\ncrypto.pin-iterations = " + PinWrap.MIN_ITERATIONS + "\n",
                    StandardOpenOption.APPEND);
        }
        all().forEach(this::startNode);
        awaitServing();
        clients.prepare();
        administer(
                1,
                1,
                "security-officer",
                List.of("token", "stateful-signing", "on", "--yes", "--token", ChaosClients.Token.SHARED.name()));
    }

    private String lastLogLines() {
        StringBuilder text = new StringBuilder();
        for (int node : processes.keySet()) {
            List<String> lines = log(node);
            lines.subList(Math.max(0, lines.size() - SHOWN_LOG_LINES), lines.size())
                    .forEach(
                            line -> text.append("\nn").append(node).append(": ").append(line));
        }
        return text.toString();
    }

    ChaosClients clients() {
        return clients;
    }

    /** The current members, in order. Thread-safe. */
    List<Integer> all() {
        return members;
    }

    List<Integer> allExcept(int excluded) {
        return members.stream().filter(node -> node != excluded).toList();
    }

    Namespaces network() {
        return network;
    }

    FaultDescriptions words(int node) {
        return words.computeIfAbsent(node, _ -> new FaultDescriptions(directory.resolve("words" + node)));
    }

    private Path home(int node) {
        return home.resolve("n" + node);
    }

    Path socket(int node) {
        return home(node).resolve("gateway.sock");
    }

    void startNode(int node) {
        Path data = home(node);
        words(node);
        try {
            Files.createDirectories(data.resolve("log"));
            ProcessBuilder builder = new ProcessBuilder(network.command(
                            node,
                            "setsid",
                            CRATON,
                            "node",
                            "--config",
                            data.resolve("node.conf").toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            data.resolve("log/node.log").toFile()));
            builder.environment()
                    .putAll(Map.of(
                            "CRATON_NODE_JAVA_OPTS",
                            flags,
                            "LD_PRELOAD",
                            directory.resolve("fault_shim").toString(),
                            "FAULT_SHIM",
                            directory.resolve("words" + node).toString(),
                            "FAULT_SHIM_DATA",
                            data.resolve("data").toString()));
            processes.put(node, builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean runs(int node) {
        Process process = processes.get(node);
        return process != null && process.isAlive();
    }

    void kill(int node) {
        Process process = processes.get(node);
        if (process != null) {
            process.destroyForcibly();
            await(Duration.ofSeconds(20), () -> !process.isAlive(), "n" + node + " does not end");
        }
    }

    void pause(int node) {
        signal(node, "STOP");
    }

    void wake(int node) {
        signal(node, "CONT");
    }

    private void signal(int node, String signal) {
        Process process = processes.get(node);
        if (process != null && process.isAlive()) {
            Shell.run("kill", "-" + signal, String.valueOf(process.pid()));
        }
    }

    Disks disks() {
        return disks;
    }

    /** The lines in which nodes report that they ran out of memory. */
    List<String> outOfMemory() {
        return logged("OutOfMemoryError");
    }

    /** Whether a node has stopped a group, because it found that the replicas differ. */
    boolean hasForked() {
        return !logged("its nodes have acknowledged different changes").isEmpty();
    }

    private List<String> logged(String words) {
        return processes.keySet().stream()
                .flatMap(node -> log(node).stream())
                .filter(line -> line.contains(words))
                .toList();
    }

    private List<String> log(int node) {
        try {
            return Files.readAllLines(home(node).resolve("log/node.log"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The audit files of all nodes; empty if a disk was wiped and records may be missing. */
    Optional<List<Path>> auditLogs() {
        List<Path> files = new ArrayList<>();
        for (int node : processes.keySet()) {
            try {
                files.addAll(new SegmentFiles(home(node).resolve("data/audit")).list());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return disks.auditRecordsLost() ? Optional.empty() : Optional.of(files);
    }

    Optional<NodeReport> report(int node) {
        try {
            return Optional.of(StatusClient.ask(home(node).resolve("status.sock"), Duration.ofSeconds(1)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The node that leads the most groups. */
    int leader() {
        int leader = members.getFirst();
        int most = -1;
        for (int node : all()) {
            int leads = report(node).map(report -> report.groupsLed().size()).orElse(-1);
            if (leads > most) {
                most = leads;
                leader = node;
            }
        }
        return leader;
    }

    boolean serves(int node) {
        return report(node).filter(NodeReport::serving).isPresent();
    }

    /**
     * Waits until all nodes serve. A node that exited is restarted, as systemd would do.
     */
    void awaitServing() {
        await(
                SERVING,
                () -> {
                    all().stream().filter(node -> !runs(node)).forEach(this::startNode);
                    return all().stream().allMatch(this::serves);
                },
                "not every node serves; see target/chaos-logs");
    }

    /** Creates the files and network of another node without starting it. */
    int prepareNode() {
        int node = network.add();
        Shell.run(Map.of("CRATON_HOME", home.toString()), CRATON, "add", network.address(node));
        return node;
    }

    /**
     * Adds {@code joining}, then removes {@code leaving}. The operator reaches only the nodes that {@code joining}
     * reaches.
     */
    void replace(int leaving, int joining, int reached) {
        startNode(joining);
        await(
                SERVING,
                () -> report(joining)
                        .filter(it -> !it.state().equals("starting"))
                        .isPresent(),
                "n" + joining + " does not start");
        administer(
                joining,
                reached,
                "add",
                "n" + joining,
                "--host",
                network.address(joining),
                "--raft-port",
                "7101",
                "--actor-port",
                "7102");
        members = Stream.concat(members.stream(), Stream.of(joining)).toList();
        await(SERVING, () -> serves(joining), "n" + joining + " gets no vote");
        administer(joining, reached, "remove", "--yes", "n" + leaving, "--force");
        await(LEAVING, () -> !runs(leaving), "n" + leaving + " is not removed");
        members = allExcept(leaving);
    }

    private void administer(int from, int asked, String... command) {
        List<String> words = new ArrayList<>(List.of("node"));
        words.addAll(List.of(command));
        words.add("--no-wait");
        administer(from, asked, "cluster-admin", words);
    }

    private void administer(int from, int asked, String role, List<String> command) {
        Path operator = home.resolve("operators/" + role);
        List<String> words = new ArrayList<>(List.of(
                Repository.resolve("bin/craton-admin").toString(),
                "--endpoint",
                "https://" + network.address(asked) + ":7103",
                "--ca",
                home.resolve("ca/ca.pem").toString(),
                "--certificate",
                operator + ".pem",
                "--private-key",
                operator + ".key"));
        words.addAll(command);
        Shell.run(network.command(from, words.toArray(String[]::new)).toArray(String[]::new));
    }

    static void await(Duration longest, BooleanSupplier condition, String otherwise) {
        long end = System.nanoTime() + longest.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError(otherwise);
            }
            sleep(Duration.ofMillis(100));
        }
    }

    static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Saves the node logs and client output of a failed run. */
    void keepLogs(Path where) {
        try {
            Files.createDirectories(where);
            for (int node : processes.keySet()) {
                Files.copy(
                        home(node).resolve("log/node.log"),
                        where.resolve("n" + node + ".log"),
                        StandardCopyOption.REPLACE_EXISTING);
            }
            try (var files = Files.newDirectoryStream(directory, "*.{history,log}")) {
                for (Path file : files) {
                    Files.copy(file, where.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        clients.close();
        processes.keySet().forEach(this::kill);
        network.close();
        Shell.run("rm", "-rf", directory.toString());
    }
}
