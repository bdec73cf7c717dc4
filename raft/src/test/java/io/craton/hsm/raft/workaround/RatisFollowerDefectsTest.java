package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.GROUP;
import static io.craton.hsm.raft.workaround.PlainRatis.PATIENCE;
import static io.craton.hsm.raft.workaround.PlainRatis.isIn;
import static io.craton.hsm.raft.workaround.PlainRatis.millis;
import static io.craton.hsm.raft.workaround.PlainRatis.peer;
import static io.craton.hsm.raft.workaround.PlainRatis.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Defects of a follower in unmodified Ratis. The test plays the leader. A test fails once Ratis has the fix. */
@Tag("full")
class RatisFollowerDefectsTest {
    private final RaftPeer self = peer("follower");
    private final RaftPeer leader = peer("leader");

    /** An entry with state machine data is not on disk until this completes. */
    private final CompletableFuture<Void> slowDisk = new CompletableFuture<>();

    private final StateMachine machine = new BaseStateMachine() {
        @Override
        public CompletableFuture<?> write(LogEntryProto entry) {
            return slowDisk;
        }
    };

    private final PlainRatis ratis;

    RatisFollowerDefectsTest(@TempDir Path directory) {
        this.ratis = new PlainRatis(directory);
    }

    @AfterEach
    void close() throws IOException {
        slowDisk.complete(null);
        ratis.close();
    }

    @Test
    void acknowledgesEntriesThatItHasNotWritten() throws IOException {
        RaftServer.Division follower = follower(_ -> {});
        var _ = send(follower, request(1, -1).addEntries(slow(entry(1, 0))));
        var longer = send(follower, request(1, -1).addEntries(slow(entry(1, 0))).addEntries(entry(1, 1)));

        slowDisk.complete(null);

        long acknowledged = assertThat(longer).succeedsWithin(PATIENCE).actual().getMatchIndex();
        assertThat(acknowledged)
                .as(remove("UnansweredAppends.append"))
                .isGreaterThan(follower.getRaftLog().getLastEntryTermIndex().getIndex());
    }

    @Test
    void commitsAnEntryThatIsAboutToBeReplaced() throws IOException {
        RaftServer.Division follower = follower(_ -> {});
        deliver(follower, request(1, -1).addEntries(entry(1, 0)).addEntries(entry(1, 1)));
        var _ = send(follower, request(1, -1).setPreviousLog(at(1, 1)).addEntries(slow(entry(1, 2))));
        var _ = send(follower, request(2, -1).setPreviousLog(at(1, 0)).addEntries(entry(2, 1)));

        deliver(follower, request(2, 1).setPreviousLog(at(2, 1)));

        RaftLog log = follower.getRaftLog();
        assertThat(log.getTermIndex(log.getLastCommittedIndex()))
                .as(remove("UnansweredAppends.heartbeat"))
                .isEqualTo(TermIndex.valueOf(1, 1));
    }

    @Test
    void commitsAFirstEntryThatTheLeaderHasNotConfirmed() throws IOException {
        RaftServer.Division follower = follower(_ -> {});
        deliver(follower, request(1, -1).addEntries(entry(1, 0)));

        deliver(follower, request(2, 0));

        assertThat(follower.getRaftLog().getLastCommittedIndex())
                .as(remove("IncomingReplication.withBoundedCommit"))
                .isZero();
    }

    @Test
    void keepsTheFilesOfInterruptedSnapshots() throws IOException {
        RaftServer.Division follower = follower(_ -> {});

        for (String transfer : List.of("interrupted", "next")) {
            follower.getRaftServer()
                    .installSnapshot(InstallSnapshotRequestProto.newBuilder()
                            .setServerRequest(fromLeader())
                            .setLeaderTerm(1)
                            .setSnapshotChunk(InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                                    .setRequestId(transfer)
                                    .setTermIndex(at(1, 5))
                                    .addFileChunks(FileChunkProto.newBuilder().setFilename("sm/table")))
                            .build());
        }

        assertThat(follower.getRaftStorage().getStorageDir().getTmpDir().list())
                .as(remove("IncomingSnapshot"))
                .contains("snapshot-interrupted");
    }

    /** The test holds the lock that a request would hold, so that the timer expires at the wrong moment. */
    @Test
    void deadlocksWhenAListenerIsPromoted() throws Exception {
        RaftPeer listener =
                RaftPeer.newBuilder(self).setStartupRole(RaftPeerRole.LISTENER).build();
        RaftServer.Division follower = ratis.start(listener, List.of(listener, leader), machine, properties -> {
            RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(50));
            RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(100));
        });
        Thread timer = (Thread)
                ((Optional<?>) PrivateMember.ROLE_TIMER.call(PrivateMember.SERVER_ROLE.get(follower))).orElseThrow();
        var voters = RaftConfigurationProto.newBuilder()
                .addPeers(self.getRaftPeerProto())
                .addPeers(leader.getRaftPeerProto());
        Thread promotion = Thread.ofPlatform().daemon().start(new FutureTask<>(() -> {
            synchronized (follower) {
                await().atMost(PATIENCE).until(() -> timer.getState() == Thread.State.BLOCKED);
                return send(follower, request(1, -1).addEntries(entry(1, 0).setConfigurationEntry(voters)));
            }
        }));

        try {
            await().atMost(PATIENCE)
                    .until(() -> !promotion.isAlive()
                            || (isIn(promotion, "updateConfiguration") && isIn(promotion, "join")));
            assertThat(promotion.isAlive() && timer.getState() == Thread.State.BLOCKED)
                    .as(remove("LearnerTimers"))
                    .isTrue();
        } finally {
            ((CompletableFuture<?>) RatisLeaders.read(timer, "stopped")).complete(null);
        }
    }

    /** The test takes the lock that closing takes, so that an eviction begins at the wrong moment. */
    @Test
    void deadlocksWhenItsLogIsClosedDuringAnEviction() throws Exception {
        RaftServer.Division follower = follower(
                properties -> RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(1)));
        deliver(follower, request(1, -1).addEntries(entry(1, 0)));
        RaftLogBase log = (RaftLogBase) follower.getRaftLog();
        AwaitToRun eviction = (AwaitToRun) PrivateMember.LOG_EVICTION.get(log);
        Thread evicting = (Thread) ((AtomicReference<?>) RatisLeaders.read(eviction, "daemon")).get();
        Thread closing = Thread.ofPlatform().daemon().start(new FutureTask<>(() -> {
            try (var _ = log.writeLock()) {
                await().atMost(PATIENCE).until(() -> {
                    eviction.signal();
                    return isIn(evicting, "checkAndEvictCache");
                });
                log.close();
                return log;
            }
        }));

        try {
            await().atMost(PATIENCE).until(() -> !closing.isAlive() || isIn(closing, "join"));
            await(remove("RatisLog.Eviction"))
                    .atMost(PATIENCE)
                    .until(() -> isIn(closing, "join") && isIn(evicting, "checkAndEvictCache"));
        } finally {
            closing.interrupt();
            closing.join(PATIENCE);
        }
    }

    /** The exception for a missing entry stands for a write that fails on a full disk. */
    @Test
    void emptiesItsMetadataAfterAFailedWrite() throws IOException {
        RaftStorageImpl storage = (RaftStorageImpl) follower(_ -> {}).getRaftStorage();
        storage.writeRaftConfiguration(entry(1, 0).build());
        File file = new File(((RaftStorage) storage).getStorageDir().getCurrentDir(), "raft-meta.conf");
        assertThat(file).isNotEmpty();

        assertThatNullPointerException().isThrownBy(() -> storage.writeRaftConfiguration(null));

        assertThat(file)
                .as(remove("RatisLog.Votes, and the copy of the members in VoteFiles"))
                .isEmpty();
    }

    @Test
    void ignoresAChangeOfItsTimeouts() throws IOException {
        RaftServer.Division follower = follower(_ -> {});

        RaftServerConfigKeys.Rpc.setTimeoutMin(follower.getRaftServer().getProperties(), millis(650_000));

        assertThat(follower.properties().minRpcTimeoutMs())
                .as(remove("RatisElections.setTimeouts"))
                .isNotEqualTo(650_000);
    }

    private RaftServer.Division follower(Consumer<RaftProperties> settings) throws IOException {
        return ratis.start(self, List.of(self, leader), machine, settings);
    }

    private static CompletableFuture<AppendEntriesReplyProto> send(
            RaftServer.Division follower, AppendEntriesRequestProto.Builder request) throws IOException {
        return follower.getRaftServer().appendEntriesAsync(request.build());
    }

    private static void deliver(RaftServer.Division follower, AppendEntriesRequestProto.Builder request)
            throws IOException {
        assertThat(send(follower, request)).succeedsWithin(PATIENCE);
    }

    private AppendEntriesRequestProto.Builder request(long term, long commit) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(fromLeader())
                .setLeaderTerm(term)
                .setLeaderCommit(commit);
    }

    private RaftRpcRequestProto.Builder fromLeader() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(leader.getId().toByteString())
                .setReplyId(self.getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP));
    }

    private static TermIndexProto at(long term, long index) {
        return TermIndex.valueOf(term, index).toProto();
    }

    private static LogEntryProto.Builder entry(long term, long index) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(ClientId.randomId().toByteString()));
    }

    private static LogEntryProto.Builder slow(LogEntryProto.Builder entry) {
        entry.getStateMachineLogEntryBuilder()
                .setStateMachineEntry(
                        StateMachineEntryProto.newBuilder().setStateMachineData(ByteString.copyFromUtf8("slow")));
        return entry;
    }
}
