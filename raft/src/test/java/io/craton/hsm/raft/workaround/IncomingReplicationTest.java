package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.PATIENCE;
import static io.craton.hsm.raft.workaround.PlainRatis.isIn;
import static io.craton.hsm.raft.workaround.PlainRatis.millis;
import static io.craton.hsm.raft.workaround.PlainRatis.peer;
import static io.craton.hsm.raft.workaround.PlainRatis.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.NetUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The test plays the peers of one replica. Each scenario also shows that unmodified Ratis still gets it wrong. */
class IncomingReplicationTest {
    enum Ratis {
        CORRECTED,
        UNMODIFIED
    }

    private final RaftPeer self = peer("follower");
    private final List<RaftPeer> peers = List.of(self, peer("first"), peer("second"));
    private final PeerRequests first = new PeerRequests(peers.get(1), self, 1);
    private final PeerRequests second = new PeerRequests(peers.get(2), self, 2);
    private final LedgerMachine machine = new LedgerMachine(new Ledger());
    private final CompletableFuture<Void> disk = new CompletableFuture<>();
    private final PlainRatis servers;
    private final RaftServer.Division replica;
    private final RaftServer corrected;
    private final RaftLog log;

    IncomingReplicationTest(@TempDir Path directory) throws IOException {
        this.servers = new PlainRatis(directory);
        this.replica = servers.start(
                self,
                peers,
                machine,
                properties -> RaftServerConfigKeys.Rpc.setRequestTimeout(properties, millis(PATIENCE.toMillis())));
        this.corrected = IncomingReplication.of(replica.getRaftServer());
        this.log = replica.getRaftLog();
    }

    @AfterEach
    void close() throws IOException {
        disk.complete(null);
        servers.close();
    }

    @ParameterizedTest
    @EnumSource
    void refusesItsVoteToACandidateThatLacksAnEntryWhichItAcknowledges(Ratis ratis) throws Exception {
        RaftServer server = server(ratis);
        var appended = acceptTwoEntriesAndWriteOne(server);

        var vote = beginBeforeTheDiskReturns(
                () -> server.requestVote(second.vote(at(1, 0)).build()));

        boolean hasVoted = result(vote).getServerReply().getSuccess();
        assertCorrect(ratis, !(hasVoted && isSuccess(appended)));
    }

    @ParameterizedTest
    @EnumSource
    void standsForElectionOnlyWithAllEntriesThatItAcknowledges(Ratis ratis) throws Exception {
        RaftServer server = server(ratis);
        var _ = acceptTwoEntriesAndWriteOne(server);

        var lastEntry = beginBeforeTheDiskReturns(() -> {
            server.startLeaderElection(first.handOver(at(1, 0)));
            return log.getLastEntryTermIndex();
        });

        assertCorrect(ratis, result(lastEntry).equals(at(1, 1)));
        assertThat(replica.getInfo().getCurrentTerm()).isGreaterThan(1);
    }

    @Test
    void acceptsNoEntryOfTheOldLeaderWhileItVotes() throws Exception {
        deliver(corrected, first.append(0, 0, 0));
        var vote = new FutureTask<>(
                () -> corrected.requestVote(second.vote(at(1, 0)).build()));
        var appended = new FutureTask<>(
                () -> corrected.appendEntriesAsync(first.append(1, 1, 1).build()));

        synchronized (replica) {
            Thread voting = Thread.ofPlatform().daemon().start(vote);
            await().atMost(PATIENCE).until(() -> isIn(voting, "requestVote"));
            Thread appending = Thread.ofPlatform().daemon().start(appended);
            await().atMost(PATIENCE).until(() -> isIn(appending, "await"));
        }

        assertThat(result(vote).getServerReply().getSuccess()).isTrue();
        assertThat(isSuccess(result(appended))).isFalse();
    }

    @Test
    void servesALaterTermWhileAVoteWaitsForItsOwnElectionToEnd() throws Exception {
        try (ServerSocket silent = listenAs(first.sender());
                ServerSocket _ = listenAs(second.sender())) {
            synchronized (replica) {
                RatisElections.startPreVote(replica);
            }
            try (Socket _ = silent.accept()) {
                var earlier = new FutureTask<>(
                        () -> corrected.requestVote(first.vote(at(1, 0)).build()));
                Thread voting = Thread.ofPlatform().daemon().start(earlier);
                await().atMost(PATIENCE).until(() -> isIn(voting, "join"));

                var later = corrected.requestVote(second.vote(at(1, 0)).build());
                deliver(corrected, second.append(0, 0, 0));

                assertThat(later.getServerReply().getSuccess()).isTrue();
                assertThat(earlier).isNotDone();
            }
        }
    }

    private static ServerSocket listenAs(RaftPeer peer) throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.setSoTimeout((int) PATIENCE.toMillis());
        socket.bind(NetUtils.createSocketAddr(peer.getAddress()));
        return socket;
    }

    @Test
    void answersPreVotesAndHeartbeatsWhileItsDiskIsStalled() throws Exception {
        var appended = acceptTwoEntriesAndWriteOne(corrected);

        corrected.requestVote(second.vote(at(1, 0)).setPreVote(true).build());
        deliver(corrected, first.append(1, 1, 0));

        assertThat(appended).isNotDone();
    }

    @ParameterizedTest
    @EnumSource
    void answersAllAcceptedEntriesBeforeItInstallsASnapshot(Ratis ratis) throws Exception {
        RaftServer server = server(ratis);
        server.installSnapshot(first.chunk(at(1, 9), false).build());
        var appended = acceptTwoEntriesAndWriteOne(server);

        var wasAnswered = beginBeforeTheDiskReturns(() -> {
            server.installSnapshot(first.chunk(at(1, 9), true).build());
            return appended.isDone();
        });

        assertCorrect(ratis, result(wasAnswered));
        if (ratis == Ratis.CORRECTED) {
            assertThat(isSuccess(appended)).isTrue();
            deliver(server, first.append(1, 10, 10).setLeaderCommit(10));
            awaitApplied(at(1, 10));
        }
    }

    @ParameterizedTest
    @EnumSource
    void writesItsOwnEntriesBeforeItInstallsASnapshot(Ratis ratis) throws Exception {
        RaftServer server = server(ratis);
        CompletableFuture<Void> stalled = stallDisk();
        // As a leader does, before it is deposed.
        var _ = log.appendEntry(first.append(0, 0, 0).getEntries(0));
        assertThat(stalled).succeedsWithin(PATIENCE);
        var queued = log.appendEntry(first.append(1, 1, 1).getEntries(0));
        server.installSnapshot(second.chunk(at(2, 9), false).build());

        var installed = beginBeforeTheDiskReturns(
                () -> server.installSnapshot(second.chunk(at(2, 9), true).build()));

        assertThat(result(installed).getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
        deliver(server, second.append(2, 10, 10));
        assertCorrect(ratis, queued.isDone());
    }

    @ParameterizedTest
    @EnumSource
    void continuesALogThatGoesBeyondTheSnapshot(Ratis ratis) throws Exception {
        RaftServer server = server(ratis);
        deliver(server, first.append(0, 0, 5));

        install(server, first, at(1, 3));

        assertThat(log.getLastCommittedIndex()).isEqualTo(3);
        assertCorrect(ratis, log.getFlushIndex() == 5); // otherwise the next write stops the replica
        if (ratis == Ratis.CORRECTED) {
            deliver(server, first.append(1, 6, 6).setLeaderCommit(6));
            awaitApplied(at(1, 6));
        }
    }

    /** As a leader, the replica would send the old entries to others in place of the committed ones. */
    @ParameterizedTest
    @EnumSource
    void discardsALogThatContradictsTheSnapshot(Ratis ratis) throws Exception {
        RaftServer server = server(ratis);
        deliver(server, first.append(0, 0, 5));

        install(server, second, at(2, 3));
        deliver(server, second.append(2, 4, 4).setLeaderCommit(4));

        awaitApplied(at(2, 4));
        assertCorrect(ratis, !log.contains(at(1, 3)));
    }

    @ParameterizedTest
    @EnumSource
    void keepsItsMembersWhenTheChunkOfADeposedLeaderArrives(Ratis ratis) throws Exception {
        RaftServer server = server(ratis);
        deliver(server, second.append(0, 0, 0).addEntries(second.members(1, List.of(self, second.sender()))));

        var late = first.chunk(at(1, 0), false).setLastRaftConfigurationLogEntryProto(first.members(0, peers));
        assertThat(server.installSnapshot(late.build()).getResult()).isEqualTo(InstallSnapshotResult.NOT_LEADER);

        assertCorrect(ratis, replica.getRaftConf().getCurrentPeers().size() == 2);
    }

    @Test
    void takesItsMembersFromASnapshotThatItInstalls() throws Exception {
        var members = first.members(2, List.of(self, first.sender()));

        for (boolean isLast : List.of(false, true)) {
            corrected.installSnapshot(first.chunk(at(1, 3), isLast)
                    .setLastRaftConfigurationLogEntryProto(members)
                    .build());
        }

        awaitApplied(at(1, 3));
        assertThat(replica.getRaftConf().getCurrentPeers()).containsExactlyInAnyOrder(self, first.sender());
    }

    private static void install(RaftServer server, PeerRequests leader, TermIndex end) throws IOException {
        server.installSnapshot(leader.chunk(end, false).build());
        assertThat(server.installSnapshot(leader.chunk(end, true).build()).getResult())
                .isIn(InstallSnapshotResult.SUCCESS, InstallSnapshotResult.ALREADY_INSTALLED);
    }

    private void awaitApplied(TermIndex entry) {
        await().atMost(PATIENCE).until(() -> entry.equals(machine.getLastAppliedTermIndex()));
    }

    private RaftServer server(Ratis ratis) {
        return ratis == Ratis.CORRECTED ? corrected : replica.getRaftServer();
    }

    private static void assertCorrect(Ratis ratis, boolean isCorrect) {
        if (ratis == Ratis.CORRECTED) {
            assertThat(isCorrect).isTrue();
        } else {
            assertThat(isCorrect).as(remove("that this test covers")).isFalse();
        }
    }

    /** Stalls the disk in the sync of entry 0, so that entry 1 is not in the log. Returns the answer for entry 1. */
    private CompletableFuture<AppendEntriesReplyProto> acceptTwoEntriesAndWriteOne(RaftServer server)
            throws IOException {
        CompletableFuture<Void> stalled = stallDisk();
        var _ = server.appendEntriesAsync(first.append(0, 0, 0).build());
        assertThat(stalled).succeedsWithin(PATIENCE);
        return server.appendEntriesAsync(first.append(1, 1, 1).build());
    }

    /** The result completes when a sync has begun. */
    private CompletableFuture<Void> stallDisk() {
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        machine.delaySyncs(() -> {
            stalled.complete(null);
            return disk;
        });
        return stalled;
    }

    /** Lets the disk go on once the request has been answered, or has begun to wait with a deadline. */
    private <T> Future<T> beginBeforeTheDiskReturns(Callable<T> request) {
        FutureTask<T> answer = new FutureTask<>(request);
        Thread sender = Thread.ofPlatform().daemon().start(answer);
        await().atMost(PATIENCE).until(() -> answer.isDone() || sender.getState() == Thread.State.TIMED_WAITING);
        disk.complete(null);
        return answer;
    }

    private static void deliver(RaftServer server, AppendEntriesRequestProto.Builder request) throws IOException {
        assertThat(isSuccess(server.appendEntriesAsync(request.build()))).isTrue();
    }

    private static boolean isSuccess(Future<AppendEntriesReplyProto> reply) {
        return result(reply).getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS;
    }

    private static <T> T result(Future<T> future) {
        assertThat(future).succeedsWithin(PATIENCE);
        return future.resultNow();
    }

    private static TermIndex at(long term, long index) {
        return TermIndex.valueOf(term, index);
    }
}
