package io.craton.hsm.raft;

import io.craton.hsm.core.tls.RenewableTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The Raft settings of a node.
 *
 * @param clusterName part of every group's identity, so that clusters with different names never mix their logs
 * @param self the name of this node, one of {@code peers}
 * @param peers the initial voters, including this node; usually 1, 3 or 5, at most {@value #MAX_PEERS}. Later
 *     membership is stored in the log of each group
 * @param tokenGroups number of token groups, 1 to {@value GroupId#MAX_INDEX}; fixed when the cluster is created
 * @param dataDirectory used only by this node; created if missing
 * @param tls mutual TLS material of the Raft transport; null for a standalone node, which opens no port
 * @param electionTimeoutMin a follower waits at least this long for its leader, 50 ms or more
 * @param electionTimeoutMax a follower waits at most this long for its leader
 * @param snapshotThreshold number of applied entries between two snapshots of a group; each snapshot allows the log to
 *     be purged
 * @param listenAddress where the Raft port listens; null for this node's host in {@code peers}
 */
public record RaftSettings(
        String clusterName,
        String self,
        List<RaftPeer> peers,
        int tokenGroups,
        Path dataDirectory,
        @Nullable RenewableTls tls,
        Duration electionTimeoutMin,
        Duration electionTimeoutMax,
        long snapshotThreshold,
        @Nullable String listenAddress) {

    /** Below 300/600 ms a two-core machine under load sees elections without any failure. */
    public static final Duration DEFAULT_ELECTION_TIMEOUT_MIN = Duration.ofMillis(300);

    public static final Duration DEFAULT_ELECTION_TIMEOUT_MAX = Duration.ofMillis(600);

    /** A restart replays at most this many log entries. An idle group reaches the threshold in about a day. */
    public static final long DEFAULT_SNAPSHOT_THRESHOLD = 10_000;

    public static final int MAX_PEERS = 9;

    public RaftSettings {
        Objects.requireNonNull(dataDirectory, "dataDirectory");
        if (clusterName.isBlank() || clusterName.length() > 64) {
            throw new IllegalArgumentException("the cluster name must have 1 to 64 characters");
        }
        peers = List.copyOf(peers);
        if (peers.isEmpty() || peers.size() > MAX_PEERS) {
            throw new IllegalArgumentException(peers.size() + " Raft peers: the number must be from 1 to " + MAX_PEERS);
        }
        Set<String> names = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (RaftPeer peer : peers) {
            if (!names.add(peer.name())) {
                throw new IllegalArgumentException("two Raft peers are named " + peer.name());
            }
            if (!addresses.add(peer.address())) {
                throw new IllegalArgumentException("two Raft peers have the address " + peer.address());
            }
        }
        if (!names.contains(self)) {
            throw new IllegalArgumentException("this node, " + self + ", is not among the Raft peers " + names);
        }
        if (tls == null && peers.size() > 1) {
            throw new IllegalArgumentException("Raft peers require TLS, but no TLS files are configured");
        }
        if (tokenGroups < 1 || tokenGroups > GroupId.MAX_INDEX) {
            throw new IllegalArgumentException(
                    tokenGroups + " token groups: the number must be from 1 to " + GroupId.MAX_INDEX);
        }
        if (electionTimeoutMin.toMillis() < 50 || electionTimeoutMax.compareTo(electionTimeoutMin) <= 0) {
            throw new IllegalArgumentException("election timeouts must satisfy 50 ms <= min < max");
        }
        if (snapshotThreshold < 10) {
            throw new IllegalArgumentException("the snapshot threshold must be 10 entries or more");
        }
    }

    /** Settings for listening on this node's host in {@code peers}. */
    public RaftSettings(
            String clusterName,
            String self,
            List<RaftPeer> peers,
            int tokenGroups,
            Path dataDirectory,
            @Nullable RenewableTls tls,
            Duration electionTimeoutMin,
            Duration electionTimeoutMax,
            long snapshotThreshold) {
        this(
                clusterName,
                self,
                peers,
                tokenGroups,
                dataDirectory,
                tls,
                electionTimeoutMin,
                electionTimeoutMax,
                snapshotThreshold,
                null);
    }

    /** Settings with the default timeouts and snapshot threshold. */
    public RaftSettings(
            String clusterName,
            String self,
            List<RaftPeer> peers,
            int tokenGroups,
            Path dataDirectory,
            RenewableTls tls) {
        this(
                clusterName,
                self,
                peers,
                tokenGroups,
                dataDirectory,
                tls,
                DEFAULT_ELECTION_TIMEOUT_MIN,
                DEFAULT_ELECTION_TIMEOUT_MAX,
                DEFAULT_SNAPSHOT_THRESHOLD);
    }

    /** Settings for a standalone node with one token group. */
    public static RaftSettings alone(Path dataDirectory) {
        return alone("embedded", new RaftPeer("embedded", "localhost", 1, 1), 1, dataDirectory);
    }

    /** These settings for a node that is the only member: it opens no port, and elects itself at once. */
    public RaftSettings withoutNetwork() {
        return alone(clusterName, selfPeer(), tokenGroups, dataDirectory);
    }

    private static RaftSettings alone(String clusterName, RaftPeer self, int tokenGroups, Path dataDirectory) {
        return new RaftSettings(
                clusterName,
                self.name(),
                List.of(self),
                tokenGroups,
                dataDirectory,
                null,
                Duration.ofMillis(50),
                Duration.ofMillis(100),
                DEFAULT_SNAPSHOT_THRESHOLD);
    }

    public RaftSettings listeningOn(String address) {
        return new RaftSettings(
                clusterName,
                self,
                peers,
                tokenGroups,
                dataDirectory,
                tls,
                electionTimeoutMin,
                electionTimeoutMax,
                snapshotThreshold,
                address);
    }

    /** This node, with the host on which it listens. */
    public RaftPeer listener() {
        RaftPeer peer = selfPeer();
        return listenAddress == null ? peer : new RaftPeer(self, listenAddress, peer.raftPort(), peer.actorPort());
    }

    /** This node's entry in {@code peers}. */
    public RaftPeer selfPeer() {
        return peers.stream().filter(p -> p.name().equals(self)).findFirst().orElseThrow();
    }
}
