package io.craton.hsm.ops.chaos;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.formats.log.SegmentFiles;
import io.craton.hsm.ops.NativeProgram;
import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.api.status.StatusClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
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

    /** The group of the tokens that the applications and the probes use. */
    static final String TOKEN_GROUP = "g1";

    /**
     * Until a node serves, it leaves the processors to the others, as if it had a machine of its own. Linux shares them
     * out by session if this file exists.
     */
    private static final String AT_LOW_PRIORITY = "echo 10 2>/dev/null >/proc/self/autogroup; exec \"$@\"";

    /** The directory for node logs and client output. */
    static final Path LOGS = Path.of("target/chaos-logs");

    /**
     * @param mistake the bug that all nodes have, if any
     * @param canStick whether the nodes load the agent of {@link StuckMethod}
     * @param isOptimised whether the nodes use the optimising compiler, which tests switch off because it slows starts
     * @param roundTrip between two sites; zero for no delay
     */
    record Setup(
            int nodes,
            BrokenBuild.@Nullable Mistake mistake,
            boolean canStick,
            boolean isOptimised,
            Duration roundTrip) {
        static Setup of(int nodes) {
            return new Setup(nodes, null, false, false, Duration.ZERO);
        }
    }

    private final Path directory;
    private final Path home;
    private final Namespaces network;
    private final ChaosClients clients;
    private volatile List<Integer> members;
    private final Map<Integer, FaultDescriptions> words = new HashMap<>();
    private final Map<Integer, StuckMethod> stuck = new HashMap<>();
    private final boolean canStick;
    private final Duration roundTrip;
    private final Map<Integer, Process> processes = new HashMap<>();
    private final Disks disks = new Disks(node -> home(node).resolve("data"));

    private final Map<Integer, Process> starting = new ConcurrentHashMap<>();

    /** Flags of the nodes' JVMs. The heap is small, so that a hostile application soon reaches its budgets. */
    private String flags = System.getenv().getOrDefault("CRATON_NODE_JAVA_OPTS", "") + " -Xmx512m";

    private ChaosCluster(Path directory, Setup setup, Namespaces network) {
        this.canStick = setup.canStick();
        this.roundTrip = setup.roundTrip();
        this.directory = directory;
        this.home = directory.resolve("c");
        this.network = network;
        this.clients = new ChaosClients(directory, this);
        this.members = IntStream.rangeClosed(1, setup.nodes()).boxed().toList();
    }

    static ChaosCluster start(Setup setup) {
        BrokenBuild.Mistake mistake = setup.mistake();
        try {
            Path directory = Files.createTempDirectory(Path.of("/tmp"), "chaos");
            Namespaces network = Namespaces.create(setup.nodes(), setup.roundTrip(), directory);
            ChaosCluster cluster = new ChaosCluster(directory, setup, network);
            try {
                if (mistake != null) {
                    cluster.flags += " " + BrokenBuild.flags(mistake, directory);
                }
                if (setup.isOptimised()) {
                    cluster.flags += " -XX:TieredStopAtLevel=4";
                }
                cluster.prepare();
                BrokenBuild.arm(directory);
                return cluster;
            } catch (AssertionError | ConditionTimeoutException e) {
                cluster.logs().keep(LOGS);
                String logged = cluster.logs().lastLines();
                cluster.close();
                throw new AssertionError(e.getMessage() + logged, e);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void prepare() throws IOException {
        NativeProgram.compile("fault_shim", directory, "-shared", "-fPIC");
        if (canStick) {
            StuckMethod.compile(directory);
        }
        List<String> init = new ArrayList<>(List.of(CRATON, "init"));
        all().forEach(node -> init.add(network.address(node)));
        Shell.run(Map.of("CRATON_HOME", home.toString()), init.toArray(String[]::new));
        for (int node : all()) {
            Files.createFile(
                    Files.createDirectories(home(node).resolve("data/raft")).resolve("founding"));
            Files.writeString(
                    home(node).resolve("node.conf"),
                    IN_PLACE + "limits { start-seconds = " + SERVING.toSeconds() + " }\ncrypto.pin-iterations = "
                            + PinWrap.MIN_ITERATIONS + "\n",
                    StandardOpenOption.APPEND);
        }
        all().forEach(this::startNode);
        awaitServing();
        // The clients also read keys and change their states.
        operators()
                .securityOfficer()
                .doneWhenAvailable("application onboard clients --for pkcs11-local --credential user:"
                        + System.getProperty("user.name")
                        + " --grant \"slot=all keys=all allow=use,export,create,destroy,lifecycle,so\"");
        // The hostile application, which runs as another user so that it has budgets of its own.
        operators()
                .securityOfficer()
                .doneWhenAvailable(
                        "application onboard hostile --for pkcs11-local --credential user:nobody --grant \"slot=all keys=all allow=use,create,destroy\"");
        clients.prepare();
        operators()
                .securityOfficer()
                .doneWhenAvailable("token stateful-signing on --yes --token " + ChaosClients.Token.SHARED);
    }

    Operators operators() {
        return new Operators(home, network);
    }

    NodeLogs logs() {
        Map<Integer, Path> files = new TreeMap<>();
        processes.keySet().forEach(node -> files.put(node, home(node).resolve("log/node.log")));
        return new NodeLogs(files, directory);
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

    StuckMethod stuck(int node) {
        return stuck.computeIfAbsent(node, _ -> new StuckMethod(directory.resolve("stuck" + node)));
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
                            "sh",
                            "-c",
                            AT_LOW_PRIORITY,
                            "sh",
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
                            canStick ? flags + " " + stuck(node).flag() : flags,
                            "LD_PRELOAD",
                            directory.resolve("fault_shim").toString(),
                            "FAULT_SHIM",
                            directory.resolve("words" + node).toString(),
                            "FAULT_SHIM_DATA",
                            data.resolve("data").toString()));
            Process process = builder.start();
            processes.put(node, process);
            starting.put(node, process);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Duration roundTrip() {
        return roundTrip;
    }

    /** The process of each node, which changes with a restart. */
    List<Process> processes() {
        return List.copyOf(processes.values());
    }

    boolean runs(int node) {
        Process process = processes.get(node);
        return process != null && process.isAlive();
    }

    /** Whether the node runs, and has served since its process began. */
    boolean hasStarted(int node) {
        return runs(node) && !starting.containsKey(node);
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

    /** Waits until a node leads the group. */
    int leader(String group) {
        return Awaitility.await("a leader of " + group)
                .atMost(SERVING)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(() -> all().stream().filter(node -> leads(node, group)).toList(), found -> found.size() == 1)
                .getFirst();
    }

    private boolean leads(int node, String group) {
        return report(node).filter(it -> it.groupsLed().contains(group)).isPresent();
    }

    boolean serves(int node) {
        boolean serves = report(node).filter(NodeReport::serving).isPresent();
        if (serves) {
            restorePriority(node);
        }
        return serves;
    }

    private void restorePriority(int node) {
        if (starting.remove(node) instanceof Process process) {
            Shell.run("sh", "-c", "echo 0 2>/dev/null >/proc/" + process.pid() + "/autogroup || true");
        }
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
     * Starts a prepared node and adds it, as an operator on its machine. Returns the time from the end of the operator's
     * command until the node served.
     */
    Duration join(int joining, int asked) {
        startNode(joining);
        await(
                SERVING,
                () -> report(joining)
                        .filter(it -> !it.state().equals("starting"))
                        .isPresent(),
                "n" + joining + " does not start");
        restorePriority(joining);
        String add = "add n%d --host %s --raft-port %d --actor-port %d"
                .formatted(joining, network.address(joining), Namespaces.RAFT_PORT, Namespaces.ACTOR_PORT);
        operators().changeNodes(joining, asked, add.split(" "));
        long start = System.nanoTime();
        members = Stream.concat(members.stream(), Stream.of(joining)).toList();
        await(SERVING, () -> serves(joining), "n" + joining + " gets no vote");
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** Adds {@code joining}, then removes {@code leaving}. */
    void replace(int leaving, int joining, int reached) {
        join(joining, reached);
        operators().changeNodes(joining, reached, "remove", "--yes", "n" + leaving, "--force");
        await(LEAVING, () -> !runs(leaving), "n" + leaving + " is not removed");
        members = allExcept(leaving);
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

    @Override
    public void close() {
        clients.close();
        processes.keySet().forEach(this::kill);
        network.close();
        Shell.run("rm", "-rf", directory.toString());
    }
}
