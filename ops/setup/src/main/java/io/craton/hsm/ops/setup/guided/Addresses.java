package io.craton.hsm.ops.setup.guided;

import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.Ports;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.JoinServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The IPv4 addresses of this machine that other machines can reach. The host name is never used to find them, because
 * Debian maps it to 127.0.1.1.
 */
record Addresses(List<InetAddress> routable) {
    /** Reserved for documentation (RFC 5737), so only a default route leads there. */
    static final InetAddress ANYWHERE = InetAddress.ofLiteral("203.0.113.1");

    static Addresses ofThisMachine() {
        try {
            List<InetAddress> found = new ArrayList<>();
            for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (each.isUp()) {
                    each.inetAddresses()
                            .filter(address -> address instanceof Inet4Address
                                    && !address.isLoopbackAddress()
                                    && !address.isLinkLocalAddress())
                            .forEach(found::add);
                }
            }
            return new Addresses(found);
        } catch (SocketException e) {
            throw new SetupException("cannot list the network addresses of this machine: " + e.getMessage(), e);
        }
    }

    /** The address from which this machine would send to {@code target}. Nothing is sent. */
    static Optional<InetAddress> sourceFor(InetAddress target) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(target, JoinServer.PORT));
            return Optional.of(socket.getLocalAddress());
        } catch (SocketException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** The {@code preferred} address if it is routable, and otherwise the only routable one. */
    String choose(Optional<InetAddress> preferred) {
        if (routable.isEmpty()) {
            throw new SetupException("this machine has no IPv4 address that other machines can reach; connect it to a"
                    + " network, or use \"craton-hsm setup --host 127.0.0.1\" for a single node that no other machine"
                    + " can ever use or join");
        }
        return preferred
                .filter(routable::contains)
                .or(() -> routable.size() == 1 ? Optional.of(routable.getFirst()) : Optional.empty())
                .orElseThrow(() ->
                        new SetupException("this machine has several addresses (" + this + "); choose one with --host"))
                .getHostAddress();
    }

    /** Returns the host if a node on this machine can listen on it. */
    String check(String host) {
        if (Node.isLocal(host) && !host.equals(Node.LOOPBACK)) {
            throw new SetupException("other machines cannot reach " + host + "; use an address of this machine (" + this
                    + "), or 127.0.0.1 for a single node that no other machine can ever use or join");
        }
        InetAddress address = resolve(host);
        // For a name that resolves to loopback, a node listens on all interfaces.
        if (!address.isLoopbackAddress() && !routable.contains(address)) {
            throw new SetupException(host + " is not an address of this machine (" + this + ")");
        }
        return host;
    }

    /** Where to listen for connections to {@code host}: at its address if this machine has it, otherwise at all. */
    InetSocketAddress listenAddress(String host, int port) {
        InetSocketAddress own = new InetSocketAddress(host, port);
        return !own.isUnresolved() && routable.contains(own.getAddress()) ? own : new InetSocketAddress(port);
    }

    /** A node would wait for a port for ever. */
    void requireFreePorts(String host) {
        Ports ports = Ports.STANDARD;
        for (int port : List.of(
                ports.raft(),
                ports.actor(),
                ports.admin(),
                ports.console(),
                ports.gateway(),
                ports.health(),
                ports.kms(),
                ports.kmip())) {
            try (ServerSocket socket = new ServerSocket()) {
                socket.bind(listenAddress(host, port));
            } catch (IOException e) {
                throw new SetupException("the node needs port " + port + ": " + e.getMessage(), e);
            }
        }
    }

    static InetAddress resolve(String host) {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new SetupException("cannot find the address of " + host, e);
        }
    }

    @Override
    public String toString() {
        return routable.isEmpty()
                ? "none"
                : routable.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", "));
    }
}
