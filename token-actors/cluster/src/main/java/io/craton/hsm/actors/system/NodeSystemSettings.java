package io.craton.hsm.actors.system;

import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.token.TokenLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Address;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node's actor system.
 *
 * @param clusterName the same on every node: at most 64 letters, digits, hyphens and underscores, starting with a
 *     letter or digit
 * @param self this node's name, which must be in the {@code roster}
 * @param roster supplies the current nodes of the cluster
 * @param tls new connections use replaced certificate files automatically
 * @param minPinBytes the minimum length of a new PIN, at least {@link TokenLimits#MIN_PIN_BYTES}
 * @param lostAfter how long a partition may last before one side is downed
 * @param listenAddress where the actor port listens; null for this node's host in the {@code roster}
 */
public record NodeSystemSettings(
        String clusterName,
        String self,
        Roster roster,
        RenewableTls tls,

        int minPinBytes,
        Duration lostAfter,
        @Nullable String listenAddress) {
    /**
     * Downing is final: the other nodes quarantine the actor system, and it must be restarted. Nothing waits for a
     * downing, so a paused or partitioned node gets a day to come back (docs/adr/0001).
     */
    private static final Duration LOST_AFTER = Duration.ofDays(1);

    private static final String PROTOCOL = "pekko";
    private static final Pattern CLUSTER_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");

    public NodeSystemSettings {
        if (!CLUSTER_NAME.matcher(clusterName).matches()) {
            throw new NodeSystemException("cluster name \"" + clusterName
                    + "\" must be 1 to 64 letters, digits, '-' or '_', the first a letter or digit");
        }
        List<NodeAddress> nodes = roster.nodes();
        if (nodes.stream().map(NodeAddress::name).collect(Collectors.toSet()).size() != nodes.size()) {
            throw new NodeSystemException("two nodes have the same name");
        }
        if (nodes.stream().noneMatch(node -> node.name().equals(self))) {
            throw new NodeSystemException("node \"" + self + "\" is not among the cluster's nodes");
        }
    }

    public NodeSystemSettings(
            String clusterName, String self, Roster roster, RenewableTls tls, int minPinBytes, Duration lostAfter) {

        this(clusterName, self, roster, tls, minPinBytes, lostAfter, null);
    }

    public NodeSystemSettings(String clusterName, String self, Roster roster, RenewableTls tls, int minPinBytes) {
        this(clusterName, self, roster, tls, minPinBytes, LOST_AFTER);
    }

    public NodeSystemSettings listeningOn(String address) {
        return new NodeSystemSettings(clusterName, self, roster, tls, minPinBytes, lostAfter, address);
    }

    /** This node, with the host on which it listens. */
    NodeAddress listener() {
        NodeAddress node = selfAddress();
        return listenAddress == null ? node : new NodeAddress(self, listenAddress, node.actorPort());
    }

    public NodeAddress selfAddress() {
        return roster.find(self).orElseThrow();
    }

    /** The names of the current nodes. */
    public List<String> names() {
        return roster.nodes().stream().map(NodeAddress::name).toList();
    }

    /** The actor system's address on {@code node}; empty while the cluster has no such node. */
    public Optional<Address> addressOf(String node) {
        return roster.find(node).map(this::toAddress);
    }

    Address toAddress(NodeAddress node) {
        return new Address(PROTOCOL, clusterName, node.host(), node.actorPort());
    }
}
