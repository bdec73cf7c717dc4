package io.craton.hsm.ops.config;

import io.craton.hsm.ops.config.NodeConfiguration.Member;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the addresses of a configuration against a machine. A problem cannot go away by waiting. A warning can, or
 * applies only to the machine that runs the check.
 */
public final class AddressCheck {
    /** @param setting the setting that determines the host */
    private record Listener(String setting, String host, int port) {}

    private final NodeConfiguration configuration;
    private final Hosts hosts;

    public AddressCheck(NodeConfiguration configuration, Hosts hosts) {
        this.configuration = configuration;
        this.hosts = hosts;
    }

    /** @throws ConfigurationException if the node cannot work with these addresses */
    public void requireUsable() throws ConfigurationException {
        List<String> problems = Stream.of(wildcardMembers(), loopbackOnly(), sharedPorts())
                .flatMap(List::stream)
                .map(problem -> configuration.file() + ": " + problem)
                .toList();
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
    }

    /** One line for each address that does not work at the moment. */
    public List<String> warnings() {
        return Stream.concat(
                        listeners().stream().flatMap(listener -> warning(listener).stream()),
                        peers().flatMap(peer -> warning(peer).stream()))
                .distinct()
                .toList();
    }

    /** The first host to listen on whose name does not resolve. */
    public Optional<String> unresolvedListener() {
        return listeners().stream()
                .map(Listener::host)
                .distinct()
                .filter(host -> hosts.lookup().apply(host).isEmpty())
                .findFirst();
    }

    private List<String> wildcardMembers() {
        return configuration.cluster().nodes().stream()
                .filter(member -> Hosts.isWildcard(member.host()))
                .map(member -> "cluster.nodes: other nodes cannot connect to " + member.name() + " at " + member.host()
                        + "; use its host name or address, and set node.listen-address to listen on all interfaces")
                .toList();
    }

    /** A proxy may forward to a loopback address, but only if the node's host is a different one. */
    private List<String> loopbackOnly() {
        Member self = configuration.self();
        if (!Hosts.meansLoopback(self.host())) {
            return List.of();
        }
        return peers().filter(this::isRemote)
                .limit(1)
                .map(peer -> "cluster.nodes: " + self.name() + " has the loopback address " + self.host() + ", which "
                        + peer.name() + " on " + peer.host() + " cannot reach; use this machine's host name or address")
                .toList();
    }

    private List<String> sharedPorts() {
        List<Listener> all = listeners();
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Listener later = all.get(i);
            all.subList(0, i).stream()
                    .filter(earlier -> earlier.port() == later.port() && overlap(earlier.host(), later.host()))
                    .findFirst()
                    .ifPresent(
                            earlier -> problems.add(later.setting() + ": port " + later.port() + " is already used on "
                                    + earlier.host() + " (" + earlier.setting() + "); choose a different port"));
        }
        return problems;
    }

    private boolean overlap(String one, String other) {
        Optional<InetAddress> address = hosts.lookup().apply(one);
        return one.equals(other)
                || Hosts.isWildcard(hosts.listenAddress(one))
                || Hosts.isWildcard(hosts.listenAddress(other))
                || (address.isPresent() && address.equals(hosts.lookup().apply(other)));
    }

    private Optional<String> warning(Listener listener) {
        String prefix = listener.setting() + ": " + listener.host();
        Optional<InetAddress> address = hosts.lookup().apply(listener.host());
        if (address.isEmpty()) {
            return Optional.of(prefix + " does not resolve; the node cannot start until it does");
        }
        if (!hosts.isLocal().test(address.get())) {
            return Optional.of(prefix + " is not an address of this machine; the node cannot start until it is");
        }
        boolean isHidden = listener.setting().equals("node.listen-address")
                && Hosts.meansLoopback(listener.host())
                && peers().anyMatch(this::isRemote);
        return isHidden
                ? Optional.of(prefix + " is a loopback address; other nodes can reach this node only through a proxy")
                : Optional.empty();
    }

    private Optional<String> warning(Member peer) {
        String prefix = "cluster.nodes: host " + peer.host() + " of " + peer.name();
        if (hosts.lookup().apply(peer.host()).isEmpty()) {
            return Optional.of(prefix + " does not resolve; the node keeps trying");
        }
        String own = configuration.self().host();
        return hosts.resolvesToLoopback(peer.host())
                        && !Hosts.meansLoopback(own)
                        && !peer.host().equals(own)
                ? Optional.of(prefix + " is a loopback address here; this works only if it runs on this machine")
                : Optional.empty();
    }

    private boolean isRemote(Member peer) {
        return hosts.lookup()
                .apply(peer.host())
                .filter(hosts.isLocal().negate())
                .isPresent();
    }

    private Stream<Member> peers() {
        return configuration.cluster().nodes().stream().filter(member -> !member.equals(configuration.self()));
    }

    private List<Listener> listeners() {
        String setting = configuration.node().listenAddress().isPresent() ? "node.listen-address" : "cluster.nodes";
        List<Listener> all = new ArrayList<>();
        all.add(new Listener(
                setting, configuration.peerHost(), configuration.self().raftPort()));
        all.add(new Listener(
                setting, configuration.peerHost(), configuration.self().actorPort()));
        configuration
                .gateway()
                .network()
                .ifPresent(it -> all.add(new Listener("gateway.tls.host", it.host(), it.port())));
        configuration.kms().ifPresent(it -> all.add(new Listener("kms.host", it.host(), it.port())));
        configuration.kmip().ifPresent(it -> all.add(new Listener("kmip.host", it.host(), it.port())));
        configuration.admin().ifPresent(admin -> {
            all.add(new Listener("admin.host", admin.host(), admin.port()));
            admin.console().ifPresent(it -> all.add(new Listener("admin.console.host", it.host(), it.port())));
            admin.health().ifPresent(it -> all.add(new Listener("admin.health.host", it.host(), it.port())));
        });
        configuration.jmx().ifPresent(it -> all.add(new Listener("jmx.host", it.host(), it.port())));
        return all;
    }
}
