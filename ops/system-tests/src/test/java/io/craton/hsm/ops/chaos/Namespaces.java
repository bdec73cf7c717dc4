package io.craton.hsm.ops.chaos;

import io.craton.hsm.core.Shell;
import java.util.ArrayList;
import java.util.List;

/**
 * One network namespace per node, connected by a bridge. Packets are dropped on arrival, so each direction can be cut
 * separately.
 */
final class Namespaces implements AutoCloseable {
    private final String prefix;
    private final int subnet;
    private int nodes;

    private Namespaces(int subnet) {
        this.prefix = "chaos" + subnet;
        this.subnet = subnet;
    }

    /** @param subnet 1 to 250, not in use by another run */
    static Namespaces create(int subnet, int nodes) {
        Namespaces made = new Namespaces(subnet);
        try {
            Shell.run("ip", "link", "add", made.prefix, "type", "bridge");
            Shell.run("ip", "link", "set", made.prefix, "up");
            while (made.nodes < nodes) {
                made.add();
            }
            return made;
        } catch (AssertionError e) {
            made.close();
            throw e;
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
        return node;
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

    /** Drops the packets that {@code from} sends to {@code to}. */
    void cut(int from, int to) {
        in(to, "iptables", "-A", "INPUT", "-s", address(from), "-j", "DROP");
    }

    /** Drops everything between {@code node} and all others. */
    void isolate(int node) {
        for (int other = 1; other <= nodes; other++) {
            if (other != node) {
                cut(node, other);
                cut(other, node);
            }
        }
    }

    /** Drops a fraction of the packets that arrive at {@code node}. */
    void lose(int node, double part) {
        in(
                node,
                "iptables",
                "-A",
                "INPUT",
                "-i",
                "eth0",
                "-m",
                "statistic",
                "--mode",
                "random",
                "--probability",
                String.valueOf(part),
                "-j",
                "DROP");
    }

    void heal() {
        for (int node = 1; node <= nodes; node++) {
            in(node, "iptables", "-F", "INPUT");
        }
    }

    @Override
    public void close() {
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
