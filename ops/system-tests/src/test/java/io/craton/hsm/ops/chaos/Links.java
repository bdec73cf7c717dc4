package io.craton.hsm.ops.chaos;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the connections between nodes in the kernel's socket tables, so that it need not trust the nodes. */
final class Links {
    /** How soon after a repair every link must work again. */
    static final Duration LIMIT = Duration.ofSeconds(2);

    /** Two of Ratis, which are idle between followers, one for heartbeats and one for comparing logs. */
    private static final int RAFT_CONNECTIONS = 4;

    /** A client's part of the TLS handshake has fewer. */
    private static final int SEGMENTS_WITH_MESSAGES = 4;

    private static final Duration GIVE_UP = Duration.ofMinutes(1);
    private static final Duration INTERVAL = Duration.ofMillis(150);

    /**
     * How the links came back.
     *
     * @param time from the repair until all of them were seen to work
     * @param late what was still wrong at the first look after the {@link #LIMIT}
     * @param isComplete false if a link never came back
     */
    record Recovery(Duration time, List<String> late, boolean isComplete) {}

    /** The connections that one node has to and from another. */
    private record Link(int node, int peer) {}

    /** One end of a connection, as a line of {@code ss}. */
    record Socket(String state, int localPort, String peer, int peerPort, String details) {
        private static final Pattern LINE =
                Pattern.compile("(\\S+) +\\d+ +\\d+ +\\S+:(\\d+) +(?:\\[::ffff:)?([\\d.]+)]?:(\\d+)(.*)");

        private static final Pattern RETRANSMITTING = Pattern.compile("timer:\\(on,[^,]*,[1-9]");

        /** Empty for a line without an IPv4 peer. */
        static Optional<Socket> parse(String line) {
            Matcher it = LINE.matcher(line);
            return it.matches()
                    ? Optional.of(new Socket(
                            it.group(1),
                            Integer.parseInt(it.group(2)),
                            it.group(3),
                            Integer.parseInt(it.group(4)),
                            it.group(5)))
                    : Optional.empty();
        }

        boolean isOpen() {
            return state.equals("ESTAB");
        }

        boolean isStalled() {
            return state.equals("SYN-SENT")
                    || (isOpen() && RETRANSMITTING.matcher(details).find());
        }

        boolean receivedWithin(Duration time) {
            return isOpen() && number("data_segs_in") >= SEGMENTS_WITH_MESSAGES && number("lastrcv") < time.toMillis();
        }

        /** {@code ss} leaves out zeros. */
        private long number(String name) {
            Matcher it = Pattern.compile(" " + name + ":(\\d+)").matcher(details);
            return it.find() ? Long.parseLong(it.group(1)) : 0;
        }
    }

    private Links() {}

    /**
     * Waits until each link has been seen to work, or for a minute. If a node has to start, in a new process or in its
     * old one, the repair ends when it serves.
     *
     * @param repaired the value of {@link System#nanoTime} at the end of the fault
     */
    static Recovery awaitWorking(ChaosCluster cluster, long repaired) {
        long since = repaired;
        List<String> late = List.of();
        Map<Link, List<String>> broken = all(cluster);
        while (true) {
            if (!cluster.all().stream().allMatch(node -> isUp(cluster, node))) {
                cluster.awaitServing();
                since = System.nanoTime();
                late = List.of();
                broken = all(cluster);
            }
            Duration time = Duration.ofNanos(System.nanoTime() - since);
            broken = stillBroken(cluster, broken.keySet(), time);
            if (late.isEmpty() && time.compareTo(LIMIT) > 0) {
                late = broken.values().stream().flatMap(List::stream).toList();
                logSockets(cluster, late);
            }
            if (broken.isEmpty() || time.compareTo(GIVE_UP) > 0) {
                return new Recovery(time, late, broken.isEmpty());
            }
            ChaosCluster.sleep(INTERVAL);
        }
    }

    private static void logSockets(ChaosCluster cluster, List<String> late) {
        for (int node : late.isEmpty() ? List.<Integer>of() : cluster.all()) {
            cluster.logs()
                    .append(
                            "sockets.log",
                            Instant.now() + " n" + node + "\n"
                                    + cluster.network().sockets(node));
        }
    }

    private static boolean isUp(ChaosCluster cluster, int node) {
        return cluster.hasStarted(node) && cluster.network().listensForNodes(node);
    }

    private static Map<Link, List<String>> all(ChaosCluster cluster) {
        Map<Link, List<String>> links = new LinkedHashMap<>();
        for (int node : cluster.all()) {
            cluster.allExcept(node).forEach(peer -> links.put(new Link(node, peer), List.of()));
        }
        return links;
    }

    private static Map<Link, List<String>> stillBroken(ChaosCluster cluster, Set<Link> links, Duration sinceRepair) {
        Map<Integer, String> tables = new HashMap<>();
        Map<Link, List<String>> broken = new LinkedHashMap<>();
        for (Link link : links) {
            String address = cluster.network().address(link.peer());
            List<Socket> sockets = tables.computeIfAbsent(link.node(), cluster.network()::sockets)
                    .lines()
                    .flatMap(line -> Socket.parse(line).stream())
                    .filter(it -> it.peer().equals(address))
                    .toList();
            List<String> problems = problems(sockets, sinceRepair).stream()
                    .map(it -> "n%d %s n%d".formatted(link.node(), it, link.peer()))
                    .toList();
            if (!problems.isEmpty()) {
                broken.put(link, problems);
            }
        }
        return broken;
    }

    /** What is wrong with one node's connections to and from another, as phrases that go between their names. */
    static List<String> problems(List<Socket> sockets, Duration sinceRepair) {
        List<String> problems = new ArrayList<>();
        for (int port : List.of(Namespaces.RAFT_PORT, Namespaces.ACTOR_PORT)) {
            if (sockets.stream().noneMatch(it -> it.localPort() == port && it.receivedWithin(sinceRepair))) {
                problems.add("gets nothing on port " + port + " from");
            }
            if (sockets.stream().anyMatch(it -> (it.localPort() == port || it.peerPort() == port) && it.isStalled())) {
                problems.add("has a stalled connection of port " + port + " with");
            }
        }
        long open = sockets.stream()
                .filter(it -> it.peerPort() == Namespaces.RAFT_PORT && it.isOpen())
                .count();
        if (open < RAFT_CONNECTIONS) {
            problems.add("has only " + open + " connections to the Raft port of");
        }
        return problems;
    }
}
