package io.craton.hsm.raft.workaround;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.ProtoUtils;

/** The requests of a peer that a test plays, in one term. */
record PeerRequests(RaftPeer sender, RaftPeer receiver, long term) {
    /** Entries of this term from {@code first} to {@code last}, after one of {@code previousTerm}. Commits nothing. */
    AppendEntriesRequestProto.Builder append(long previousTerm, long first, long last) {
        var request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(term)
                .setLeaderCommit(-1);
        if (first > 0) {
            request.setPreviousLog(TermIndex.valueOf(previousTerm, first - 1).toProto());
        }
        LongStream.rangeClosed(first, last)
                .forEach(index -> request.addEntries(LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(index)
                        .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                                .setClientId(ClientId.randomId().toByteString()))));
        return request;
    }

    LogEntryProto members(long index, List<RaftPeer> voters) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(
                        RaftConfigurationProto.newBuilder().addAllPeers(ProtoUtils.toRaftPeerProtos(voters)))
                .build();
    }

    RequestVoteRequestProto.Builder vote(TermIndex lastEntry) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(header())
                .setCandidateTerm(term)
                .setCandidateLastEntry(lastEntry.toProto());
    }

    StartLeaderElectionRequestProto handOver(TermIndex lastEntry) {
        return StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderLastEntry(lastEntry.toProto())
                .build();
    }

    /** One of the two chunks of a snapshot of a {@link LedgerMachine}. The first has all data. */
    InstallSnapshotRequestProto.Builder chunk(TermIndex end, boolean isLast) {
        byte[] content = LedgerMachine.snapshotOf(new Ledger.Applied(end.getTerm(), "", 0))
                .getBytes(StandardCharsets.UTF_8);
        var file = FileChunkProto.newBuilder()
                .setFilename("sm/" + SimpleStateMachineStorage.getSnapshotFileName(end.getTerm(), end.getIndex()))
                .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(content)))
                .setOffset(isLast ? content.length : 0)
                .setData(isLast ? ByteString.EMPTY : ByteString.copyFrom(content))
                .setDone(isLast);
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(term)
                .setSnapshotChunk(InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                        .setRequestId("transfer")
                        .setRequestIndex(isLast ? 1 : 0)
                        .setTermIndex(end.toProto())
                        .addFileChunks(file)
                        .setDone(isLast));
    }

    private RaftRpcRequestProto.Builder header() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(sender.getId().toByteString())
                .setReplyId(receiver.getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(PlainRatis.GROUP));
    }
}
