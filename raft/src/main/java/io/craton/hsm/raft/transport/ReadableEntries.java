package io.craton.hsm.raft.transport;

import io.craton.hsm.raft.membership.PeerRecords;
import io.craton.hsm.raft.storage.JournalCodec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects log entries that this node cannot read, because they are malformed or from a later version, before they reach
 * the log. An unreadable entry in the log would stop the replica at every start.
 */
public final class ReadableEntries implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(ReadableEntries.class);

    /** The last logged message. Suppresses duplicates, because a leader retries several times a second. */
    private volatile String reported = "";

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new RefusableCall<>(next.startCall(call, headers), call, this::refusal);
    }

    private Optional<Status> refusal(Object message) {
        List<LogEntryProto> entries = switch (message) {
            case AppendEntriesRequestProto append -> append.getEntriesList();
            case InstallSnapshotRequestProto install
            when install.hasLastRaftConfigurationLogEntryProto() ->
                List.of(install.getLastRaftConfigurationLogEntryProto());
            default -> List.of();
        };
        for (LogEntryProto entry : entries) {
            try {
                read(entry);
            } catch (JournalCodec.MalformedException | RuntimeException e) {
                return Optional.of(refused(entry, e));
            }
        }
        return Optional.empty();
    }

    private Status refused(LogEntryProto entry, Exception reason) {
        String message = "log entry " + entry.getIndex() + " of term " + entry.getTerm() + " cannot be read: "
                + reason.getMessage();
        if (!message.equals(reported)) {
            reported = message;
            LOG.error("{}; the entry was rejected. If this node runs an older version, upgrade it", message);
        }
        return Status.INVALID_ARGUMENT.withDescription("the entry cannot be read");
    }

    private static void read(LogEntryProto entry) throws JournalCodec.MalformedException {
        switch (entry.getLogEntryBodyCase()) {
            case STATEMACHINELOGENTRY ->
                JournalCodec.decodeEntry(
                        entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
            case CONFIGURATIONENTRY -> {
                RaftConfigurationProto members = entry.getConfigurationEntry();
                Stream.of(
                                members.getPeersList(),
                                members.getListenersList(),
                                members.getOldPeersList(),
                                members.getOldListenersList())
                        .flatMap(List::stream)
                        .forEach(peer -> PeerRecords.read(ProtoUtils.toRaftPeer(peer)));
                // Throws if a member is listed twice.
                LogProtoUtils.toRaftConfiguration(entry);
            }
            case METADATAENTRY -> {
                // Contains only an index.
            }
            case LOGENTRYBODY_NOT_SET -> throw new JournalCodec.MalformedException("it has no content");
        }
    }
}
