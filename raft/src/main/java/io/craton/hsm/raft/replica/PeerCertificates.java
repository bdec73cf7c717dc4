package io.craton.hsm.raft.replica;

import io.craton.hsm.core.tls.NodeNames;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.ProtoUtils;

/**
 * Checks that the sender named in a message matches the certificate of the peer.
 *
 * @param known returns the nodes of the cluster as the replica of a group currently knows them
 */
record PeerCertificates(Function<RaftGroupId, Known> known) {
    /** @param complete false until the replica has received its membership; there may then be other nodes */
    record Known(List<NodeNames.Node> nodes, boolean complete) {
        /**
         * The nodes named in any local log, plus those in the configuration file while the members of {@code group} are
         * unknown. A recovering replica may list former members, so it is used only for its own group.
         */
        static Known of(RaftGroupId group, Collection<GroupReplica> replicas, RaftSettings settings) {
            Set<NodeNames.Node> nodes = new LinkedHashSet<>();
            boolean complete = false;
            for (GroupReplica replica : replicas) {
                List<RaftMember> members = replica.members().current();
                boolean isAsked = replica.raftGroup().equals(group);
                if (isAsked || !replica.recovering()) {
                    members.forEach(member -> nodes.add(node(member.peer())));
                }
                complete |= isAsked && !members.isEmpty() && !replica.recovering();
            }
            if (!complete) {
                settings.peers().forEach(peer -> nodes.add(node(peer)));
            }
            return new Known(List.copyOf(nodes), complete);
        }

        private static NodeNames.Node node(RaftPeer peer) {
            return new NodeNames.Node(peer.name(), peer.host());
        }
    }

    /** The names in the peer's certificate; empty if it presented no readable certificate. */
    static Optional<NodeNames> presented(SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    ? Optional.of(NodeNames.of(certificate))
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
            return Optional.empty();
        }
    }

    /**
     * Whether the message comes from the peer that it names, and that peer is a member. A former member may still
     * request votes in its own name: Ratis ignores the request and tells the node that it was removed.
     */
    boolean isGenuine(NodeNames presented, RaftRpcRequestProto request, boolean asksForVote) {
        String caller = request.getRequestorId().toStringUtf8();
        Known present = known.apply(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
        return present.nodes().stream().anyMatch(node -> node.name().equals(caller))
                ? presented.belongTo(caller, present.nodes())
                : (asksForVote || !present.complete()) && presented.names().contains(caller);
    }
}
