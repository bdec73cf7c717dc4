package io.craton.hsm.raft.replica;

import io.craton.hsm.core.codec.proto.GroupHistoryProto;
import io.craton.hsm.raft.storage.PeerLogPositions;
import java.io.IOException;
import java.util.HexFormat;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Compares one replica with what another node reports. Both findings rest on guarantees of Raft, so a correct node
 * never causes them, however late a report arrives: a node never loses a committed entry, and all nodes commit the same
 * entry at an index. Thread-safe; may read the log from disk.
 */
record ReplicaHistory(GroupReplica replica, PeerLogPositions memory) {
    enum Finding {
        CONSISTENT,
        /** This replica has lost entries that it had stored. */
        ROLLED_BACK,
        /** The group has two histories, and each may have acknowledged changes that the other lacks. */
        FORKED
    }

    String id() {
        return replica.raftGroup().getUuid().toString();
    }

    /** Ratis passes the commit index of every member to all others. It never exceeds what that member has synced. */
    void rememberCommits() {
        for (CommitInfoProto info : replica.division().getCommitInfos()) {
            memory.remember(replica.group(), info.getServer().getId().toStringUtf8(), info.getCommitIndex());
        }
    }

    GroupHistoryProto reportTo(String node) throws IOException {
        rememberCommits();
        long applied = applied();
        return GroupHistoryProto.newBuilder()
                .setGroup(id())
                .setEpoch(replica.store().epoch())
                .setApplied(applied)
                .setEntry(entry(applied))
                .setHeldByReceiver(memory.held(replica.group(), node))
                .setForked(memory.isForked(replica.group()))
                .build();
    }

    Finding compare(String node, GroupHistoryProto other) throws IOException {
        long epoch = replica.store().epoch();
        if (other.getEpoch() != epoch) {
            // One of the two directories is from before the cluster was restored under the same name.
            return other.getEpoch() > epoch ? Finding.ROLLED_BACK : Finding.CONSISTENT;
        }
        if (other.getForked() || contradicts(other)) {
            return Finding.FORKED;
        }
        memory.remember(replica.group(), node, other.getApplied());
        return other.getHeldByReceiver() > held() ? Finding.ROLLED_BACK : Finding.CONSISTENT;
    }

    /** Only the node that is further ahead can tell. */
    private boolean contradicts(GroupHistoryProto other) throws IOException {
        String own = other.getApplied() <= applied() ? entry(other.getApplied()) : "";
        return !own.isEmpty() && !other.getEntry().isEmpty() && !own.equals(other.getEntry());
    }

    private long applied() {
        return replica.machine().mark().index();
    }

    private long held() {
        RaftLog log = replica.division().getRaftLog();
        return Math.max(applied(), Math.max(log.getNextIndex() - 1, log.getLastCommittedIndex()));
    }

    /**
     * Identifies an applied entry; empty if the log does not have it. The term is not enough, because rolled-back nodes
     * use terms again. The client ID is chosen at random by the process that proposed the entry.
     */
    private String entry(long index) throws IOException {
        RaftLog log = replica.division().getRaftLog();
        SnapshotInfo snapshot = replica.machine().getLatestSnapshot();
        // A snapshot from a leader can leave entries in the log that were never committed.
        boolean isCommitted = snapshot == null
                || index > snapshot.getIndex()
                || snapshot.getTermIndex().equals(log.getTermIndex(snapshot.getIndex()));
        LogEntryProto entry = index >= 0 && isCommitted ? log.get(index) : null;
        return entry == null
                ? ""
                : entry.getTerm() + "-"
                        + HexFormat.of()
                                .formatHex(entry.getStateMachineLogEntry()
                                        .getClientId()
                                        .toByteArray());
    }
}
