package io.craton.hsm.ops.chaos;

import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.NativeProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One network namespace per node, connected by a bridge. Packets are dropped on arrival, so each direction can be cut
 * separately. This process is on the bridge too, and no fault touches its packets.
 *
 * <p>The nodes are in three sites. With a delay, the packets between sites take {@code delay_line.c} instead of the bridge.
 */
final class Namespaces implements AutoCloseable {
    static final int RAFT_PORT = 7101;
    static final int ACTOR_PORT = 7102;

    private static final int SITES = 3;

    /** With the nodes that join during a run. */
    private static final int MAX_NODES = 9;

    /** The MTU of a tunnel, on a path whose ends assume 1500 bytes. */
    private static final int SMALL_MTU = 1400;

    private static final int ROUND_TRIPS = 15;

    private final String prefix;
    private final int subnet;
    private final int nodesPerSite;
    private @Nullable Process delayLine;
    private int nodes;

    private Namespaces(int subnet, int founders) {
        this.prefix = prefix(subnet);
        this.subnet = subnet;
        this.nodesPerSite = Math.ceilDiv(founders, SITES);
    }

    /**
     * @param roundTrip between two sites; zero for no delay
     * @param directory for programs
     */
    static Namespaces create(int nodes, Duration roundTrip, Path directory) throws IOException {
        Namespaces made = new Namespaces(freeSubnet(), nodes);
        try {
            Shell.run("ip", "link", "add", made.prefix, "type", "bridge");
            // Otherwise the bridge takes the lowest address of its ports, which changes when a node joins.
            Shell.run("ip", "link", "set", made.prefix, "address", "02:00:00:00:00:fe", "up");
            Shell.run("ip", "address", "add", made.ownAddress() + "/24", "dev", made.prefix);
            if (roundTrip.isPositive()) {
                made.startDelayLine(NativeProgram.compile("delay_line", directory), roundTrip);
            }
            while (made.nodes < nodes) {
                made.add();
            }
            return made;
        } catch (AssertionError | IOException e) {
            made.close();
            throw e;
        }
    }

    private static String prefix(int subnet) {
        return "chaos" + subnet;
    }

    /** A run that was killed leaves its bridge behind. */
    private static int freeSubnet() {
        return ThreadLocalRandom.current()
                .ints(1_000, 1, 251)
                .filter(subnet -> Files.notExists(Path.of("/sys/class/net", prefix(subnet))))
                .findFirst()
                .orElseThrow();
    }

    /** In a session of its own, it gets its own share of the processors, so that load adds little to the delay. */
    private void startDelayLine(Path program, Duration roundTrip) throws IOException {
        String micros = String.valueOf(roundTrip.toNanos() / 2_000);
        Process started = new ProcessBuilder(
                        "setsid", program.toString(), prefix + "t", String.valueOf(MAX_NODES), micros)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        delayLine = started;
        if (!"ready".equals(started.inputReader(StandardCharsets.UTF_8).readLine())) {
            throw new AssertionError("delay_line did not start");
        }
    }

    /** Creates the namespace of another node and returns its number. */
    int add() {
        int node = ++nodes;
        String outside = prefix + "v" + node;
        Shell.run("ip", "netns", "add", name(node));
        Shell.run("ip", "link", "add", outside, "type", "veth", "peer", "name", "eth0", "netns", name(node));
        Shell.run("ip", "link", "set", outside, "master", prefix, "up");
        in(node, "ip", "link", "set", "lo", "up");
        in(node, "ip", "address", "add", address(node) + "/24", "dev", "eth0");
        in(node, "ip", "link", "set", "eth0", "up");
        if (delayLine != null) {
            String tunnel = prefix + "t" + node;
            Shell.run("ip", "link", "set", tunnel, "netns", name(node));
            in(node, "ip", "link", "set", tunnel, "up");
            IntStream.rangeClosed(1, MAX_NODES)
                    .filter(other -> site(other) != site(node))
                    .forEach(other ->
                            in(node, "ip", "route", "add", address(other), "dev", tunnel, "src", address(node)));
        }
        return node;
    }

    /** Three nodes have a site each. Of five, the first two sites have two. */
    int site(int node) {
        return (node - 1) / nodesPerSite % SITES;
    }

    /** Measures the time that a TCP connection takes, several times, and returns the sorted results in milliseconds. */
    List<Double> roundTrips(int from, int to) {
        String url = "https://" + address(to) + ":" + Operators.KMS_PORT + "/healthz";
        String[] curl = command(from, "curl", "-sk", "--noproxy", "*", "-o", "/dev/null", "-w", "%{time_connect}", url)
                .toArray(String[]::new);
        return Stream.generate(() -> 1_000 * Double.parseDouble(Shell.run(Map.of("LC_ALL", "C"), curl)))
                .limit(ROUND_TRIPS)
                .sorted()
                .toList();
    }

    private String ownAddress() {
        return address(254);
    }

    String name(int node) {
        return prefix + "n" + node;
    }

    String address(int node) {
        return "10.213." + subnet + "." + node;
    }

    /** The command line that runs a command in the namespace of {@code node}. */
    List<String> command(int node, String... command) {
        List<String> words = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + name(node)));
        words.addAll(List.of(command));
        return words;
    }

    private void in(int node, String... command) {
        Shell.run(command(node, command).toArray(String[]::new));
    }

    /** The node's TCP connections, as {@code ss} lists them, one on each line. */
    String sockets(int node) {
        return Shell.run(command(node, "ss", "-tinoHO").toArray(String[]::new));
    }

    /** Whether the node's Raft port and actor port are open. */
    boolean listensForNodes(int node) {
        String listeners = Shell.run(command(node, "ss", "-ltnH").toArray(String[]::new));
        return IntStream.of(RAFT_PORT, ACTOR_PORT).allMatch(port -> listeners.contains(":" + port + " "));
    }

    /** Drops the packets that {@code from} sends to {@code to}. */
    void cut(int from, int to) {
        drop(to, "-s " + address(from));
    }

    /** Drops everything between {@code node} and all others. */
    void isolate(int node) {
        isolate(List.of(node));
    }

    /** Drops everything between these nodes and all others. */
    void isolate(List<Integer> inside) {
        List<Integer> outside = IntStream.rangeClosed(1, nodes)
                .boxed()
                .filter(node -> !inside.contains(node))
                .toList();
        inside.forEach(node -> drop(node, from(outside)));
        outside.forEach(node -> drop(node, from(inside)));
    }

    private String from(List<Integer> senders) {
        return senders.stream().map(this::address).collect(Collectors.joining(",", "-s ", ""));
    }

    /** Drops a fraction of the packets that other nodes send to {@code node}. */
    void lose(int node, double part) {
        drop(node, fromNodes() + " -m statistic --mode random --probability " + part);
    }

    /** Drops what other nodes send to this port of {@code node}, also on open connections. */
    void block(int node, int port) {
        drop(node, fromNodes() + " -p tcp --dport " + port);
    }

    /** Drops the large packets from and to {@code node}, without telling their sender. */
    void loseLargePackets(int node) {
        String large = " -m length --length " + (SMALL_MTU + 1) + ":65535";
        for (int other = 1; other <= nodes; other++) {
            drop(other, (other == node ? fromNodes() : "-s " + address(node)) + large);
        }
    }

    private String fromNodes() {
        return "! -s " + ownAddress();
    }

    private void drop(int node, String match) {
        in(node, ("iptables -A INPUT ! -i lo " + match + " -j DROP").split(" "));
    }

    void heal() {
        for (int node = 1; node <= nodes; node++) {
            in(node, "iptables", "-F", "INPUT");
        }
    }

    @Override
    public void close() {
        if (delayLine != null) {
            delayLine.destroyForcibly();
        }
        for (int node = 1; node <= nodes; node++) {
            quietly("ip", "netns", "del", name(node));
        }
        quietly("ip", "link", "del", prefix);
    }

    /** Ignores failures, because the resource may never have been created. */
    private static void quietly(String... command) {
        try {
            Shell.run(command);
        } catch (AssertionError e) {
            System.out.println("clearing up: " + e);
        }
    }
}
