package io.craton.hsm.raft.replica;

import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.ProtoUtils;

/**
 * Checks that the other side of a connection has the key of the node that it claims to be, or that was dialled.
 *
 * @param replicas returns the replicas of this node that have started
 */
record PeerCertificates(RaftSettings settings, RenewableTls tls, Supplier<Collection<GroupReplica>> replicas) {
    /**
     * The nodes named in any local log, plus those in the configuration file while the members of the group are unknown.
     *
     * @param complete false until the replica has received its membership; there may then be other nodes
     */
    private record Known(Set<String> nodes, boolean complete) {}

    /** A recovering replica may list former members, so it is used only for its own group. */
    private Known known(RaftGroupId group) {
        Set<String> nodes = new HashSet<>();
        boolean complete = false;
        for (GroupReplica replica : replicas.get()) {
            List<RaftMember> members = replica.members().current();
            boolean isAsked = replica.raftGroup().equals(group);
            if (isAsked || !replica.recovering()) {
                members.forEach(member -> nodes.add(member.name()));
            }
            complete |= isAsked && !members.isEmpty() && !replica.recovering();
        }
        if (!complete) {
            settings.peers().forEach(peer -> nodes.add(peer.name()));
        }
        return new Known(nodes, complete);
    }

    /** Empty if the peer presented no certificate. */
    static Optional<NodeCredential> presented(SSLSession session) {
        try {
            return Optional.of(NodeCredential.ofPeer(session));
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /**
     * Whether the message comes from the peer that it names, and that peer is a member. A former member may still
     * request votes in its own name: Ratis ignores the request and tells the node that it was removed.
     */
    boolean isGenuine(NodeCredential presented, RaftRpcRequestProto request, boolean asksForVote) {
        String caller = request.getRequestorId().toStringUtf8();
        Known present = known(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
        return present.nodes().contains(caller) || !present.complete()
                ? hasKeyOf(caller, presented)
                : asksForVote && presented.names().contains(caller);
    }

    /** A node never calls itself. */
    boolean hasKeyOf(String node, NodeCredential presented) {
        return !node.equals(settings.self()) && tls.memberKeys().accepts(node, presented);
    }

    /** A node that is being added is in no log yet. It only needs a key that was not revoked. */
    boolean isDialled(String host, int port, NodeCredential presented) {
        String bare = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        List<String> expected = replicas.get().stream()
                .flatMap(replica -> replica.members().current().stream())
                .map(RaftMember::peer)
                .filter(peer -> peer.raftPort() == port && peer.host().equalsIgnoreCase(bare))
                .map(RaftPeer::name)
                .toList();
        return expected.isEmpty()
                ? !tls.memberKeys().isRevoked(presented.key())
                : expected.stream().anyMatch(node -> hasKeyOf(node, presented));
    }
}
