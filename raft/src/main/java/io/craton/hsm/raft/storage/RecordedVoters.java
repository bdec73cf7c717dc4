package io.craton.hsm.raft.storage;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.membership.PeerRecords;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.util.ProtoUtils;

/** The voters of a cluster as a stopped node last knew them. Its settings lack the nodes that were added later. */
public final class RecordedVoters {
    private RecordedVoters() {}

    /** Those of {@code meta}, or the peers of the settings if the node has recorded none. Changes nothing. */
    public static List<RaftPeer> read(RaftSettings settings) throws IOException {
        DataDirectory directory = new DataDirectory(settings.dataDirectory());
        return VoteFiles.members(directory.current(GroupId.META.uuid(settings.clusterName())))
                .map(entry ->
                        ProtoUtils.toRaftPeers(entry.getConfigurationEntry().getPeersList()))
                .map(peers -> peers.stream().map(PeerRecords::read).toList())
                .orElseGet(settings::peers);
    }
}
