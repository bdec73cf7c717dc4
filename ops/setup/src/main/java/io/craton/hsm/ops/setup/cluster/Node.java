package io.craton.hsm.ops.setup.cluster;

import io.craton.hsm.ops.setup.files.SetupException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A node whose files are to be created. The constructor checks the values, so they are safe in file names,
 * configurations and certificates.
 *
 * @param host the IPv4 address or DNS name at which other nodes reach it
 * @param aliases further addresses or DNS names for its certificate
 */
public record Node(String name, String host, Ports ports, List<String> aliases) {
    /** The host of the nodes of a demo cluster. */
    public static final String LOOPBACK = "127.0.0.1";

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");
    private static final Pattern HOST = Pattern.compile("[0-9A-Za-z][0-9A-Za-z.-]{0,252}");

    public Node {
        if (!isName(name)) {
            throw new SetupException("a node's name must have 1 to 32 lower-case letters, digits and hyphens");
        }
        aliases = List.copyOf(aliases);
        if (!isHost(host) || !aliases.stream().allMatch(Node::isHost)) {
            throw new SetupException("a node's host must be an IPv4 address or a DNS name");
        }
        if (ports.first() < 1 || ports.first() > 65536 - Ports.COUNT) {
            throw new SetupException("a node's first port must be between 1 and " + (65536 - Ports.COUNT));
        }
    }

    public Node(String name, String host, Ports ports) {
        this(name, host, ports, List.of());
    }

    static Node demo(String name, Ports ports) {
        return new Node(name, LOOPBACK, ports, List.of("localhost"));
    }

    /** The subject alternative names of its certificate. */
    public List<String> certified() {
        return Stream.concat(Stream.of(name, host), aliases.stream()).distinct().toList();
    }

    /** Whether {@code text} is valid as the name of a node or of a cluster. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    public static boolean isHost(String text) {
        return HOST.matcher(text).matches() && !text.endsWith(".") && !text.contains("..");
    }

    /** Whether other machines cannot reach {@code host}, judging by its spelling. */
    public static boolean isLocal(String host) {
        return host.equalsIgnoreCase("localhost") || host.startsWith("127.") || host.equals("0.0.0.0");
    }

    public Member member() {
        return new Member(name, host, ports.raft(), ports.actor());
    }
}
