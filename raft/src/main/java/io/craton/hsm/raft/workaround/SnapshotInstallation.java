package io.craton.hsm.raft.workaround;

import java.io.IOException;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Lets Ratis install a snapshot only over a log that is on disk and ends before the snapshot does. It handles no other
 * log correctly ({@code SegmentedRaftLog.onSnapshotInstalled}, 3.3.1): it drops queued writes without an answer, and
 * keeps a longer log whether or not that agrees with the snapshot. Figure 13 of the Raft paper has the rules.
 */
final class SnapshotInstallation {
    /** Ratis has no future for the entries that it wrote as a leader. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    private SnapshotInstallation() {}

    /** Passes a chunk to Ratis. Call only {@linkplain UnansweredAppends#whenAnswered between appends}. */
    static InstallSnapshotReplyProto pass(RaftServer.Division replica, InstallSnapshotRequestProto request)
            throws IOException {
        if (isNeeded(replica, request)) {
            prepareLog(replica, request);
        }
        // Ratis adopts the members from every chunk, even from one that it rejects, and forgets later ones.
        return replica.getRaftServer()
                .installSnapshot(
                        isNeeded(replica, request)
                                ? request
                                : request.toBuilder()
                                        .clearLastRaftConfigurationLogEntryProto()
                                        .build());
    }

    private static boolean isNeeded(RaftServer.Division replica, InstallSnapshotRequestProto request) {
        return request.getLeaderTerm() >= replica.getInfo().getCurrentTerm()
                && request.getSnapshotChunk().getTermIndex().getIndex()
                        > replica.getRaftLog().getLastCommittedIndex();
    }

    /** A replica no longer leads at the last chunk, because it has accepted the earlier ones. */
    private static void prepareLog(RaftServer.Division replica, InstallSnapshotRequestProto request)
            throws IOException {
        RaftLog log = replica.getRaftLog();
        TermIndex end = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
        boolean isLastChunk = request.getSnapshotChunk().getDone();
        if (isLastChunk) {
            awaitFlush(log);
        }
        if (log.contains(end)) {
            // The log has all that the snapshot has. Once that is committed, Ratis skips the installation.
            UnansweredAppends.await(replica.getRaftServer().appendEntriesAsync(commitOfSnapshot(request)));
        } else if (isLastChunk && log.getTermIndex(end.getIndex()) != null) {
            // Earlier entries may be committed, so they stay until the snapshot has replaced them.
            UnansweredAppends.await(log.truncate(end.getIndex()));
        }
    }

    /** The heartbeat that the snapshot implies, because a snapshot has only committed entries. */
    private static AppendEntriesRequestProto commitOfSnapshot(InstallSnapshotRequestProto request) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(request.getServerRequest())
                .setLeaderTerm(request.getLeaderTerm())
                .setPreviousLog(request.getSnapshotChunk().getTermIndex())
                .setLeaderCommit(request.getSnapshotChunk().getTermIndex().getIndex())
                .setInitializing(true) // says nothing on whether the replica has caught up
                .build();
    }

    private static void awaitFlush(RaftLog log) throws IOException {
        long deadline = System.nanoTime() + UnansweredAppends.TIMEOUT.toNanos();
        while (!isFlushed(log)) {
            if (System.nanoTime() - deadline >= 0) {
                throw new IOException("earlier entries have not been written");
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException e) {
                throw UnansweredAppends.interrupted();
            }
        }
    }

    private static boolean isFlushed(RaftLog log) {
        TermIndex last = log.getLastEntryTermIndex();
        return last == null || log.getFlushIndex() >= last.getIndex();
    }
}
