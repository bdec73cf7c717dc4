package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.codec.proto.HistoryReportProto;
import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.SilentConnections;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TestDialler;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.election.SharedHeartbeat;
import io.craton.hsm.raft.membership.MembershipChange;
import io.craton.hsm.raft.transport.TermService;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceBlockingStub;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.ProtoUtils;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Responses of the Raft port to individual calls of the peer protocol. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class PeerCallsTest {
    private static final String CANDIDATE = "n2";
    private static final String REMOVED = "n3";

    private Path directory;
    private TestAuthority authority;
    private TlsFiles tls;
    private TlsFiles candidate;
    private TlsFiles elsewhere;

    @BeforeAll
    void makeCertificates(@TempDir Path temporary) {
        directory = temporary;
        authority = TestAuthority.create(temporary, "ca");
        tls = authority.issue("n1");
        candidate = authority.issue(CANDIDATE);
        elsewhere = authority.issue("other", "DNS:other.example");
    }

    @Test
    void answersAMemberOnlyUnderItsOwnCertificate() {
        TestCluster.found(directory.resolve("member"));
        RaftSettings settings = settings("member");
        try (RaftNode node = start(settings)) {
            assertThat(node.members(G1)).hasSize(2);
            assertRefused(() -> callWithoutReport(settings, candidate, stub -> stub.requestVote(vote())));
            ByteString answeredBy = call(
                    settings,
                    candidate,
                    stub -> stub.requestVote(vote()).getServerReply().getReplyId());
            assertThat(answeredBy.toStringUtf8()).isEqualTo("n1");
            assertThat(term(settings, candidate)).isNotNegative();
            // A member that impersonates another, and a non-member.
            for (TlsFiles other : List.of(tls, elsewhere)) {
                assertDenied(() -> call(settings, other, stub -> stub.requestVote(vote())));
                assertDenied(() -> call(settings, other, stub -> stub.startLeaderElection(election())));
                assertDenied(() -> term(settings, other));
                assertDenied(() -> callWithoutReport(settings, other, PeerCallsTest::report));
                assertDenied(() -> append(settings, other, 9, RaftLog.INVALID_LOG_INDEX));
            }
            assertThat(node.status(G1).term()).isLessThan(9);
        }
    }

    /** An earlier answer can reach the leader before it has noted that it expects one. */
    @Test
    void answersAChunkOfASnapshotOnlyWhenTheLeaderHasGoneOn() {
        TestCluster.found(directory.resolve("chunks"));
        RaftSettings settings = settings("chunks");
        try (RaftNode node = start(settings)) {
            List<Integer> answered = call(settings, candidate, stub -> {
                var answers = new ChunkAnswers(new CopyOnWriteArrayList<>(), new CompletableFuture<>());
                var stream =
                        RaftServerProtocolServiceGrpc.newStub(stub.getChannel()).installSnapshot(answers);
                stream.onNext(chunk(0));
                await().atMost(TestCluster.PATIENCE).until(() -> node.status(G1).term() == 9);
                await().during(Duration.ofSeconds(1)).until(answers.indices()::isEmpty);

                stream.onNext(chunk(1));
                await().atMost(TestCluster.PATIENCE)
                        .until(() -> answers.indices().equals(List.of(0)));

                stream.onCompleted();
                assertThat(answers.ended()).succeedsWithin(TestCluster.PATIENCE);
                return answers.indices();
            });

            assertThat(answered).containsExactly(0, 1);
        }
    }

    private static InstallSnapshotRequestProto chunk(int index) {
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(request())
                .setLeaderTerm(9)
                .setSnapshotChunk(InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                        .setRequestId("transfer")
                        .setRequestIndex(index)
                        .setTermIndex(TermIndex.valueOf(9, 5).toProto()))
                .build();
    }

    private record ChunkAnswers(List<Integer> indices, CompletableFuture<Void> ended)
            implements StreamObserver<InstallSnapshotReplyProto> {
        @Override
        public void onNext(InstallSnapshotReplyProto answer) {
            indices.add(answer.getRequestIndex());
        }

        @Override
        public void onError(Throwable failure) {
            ended.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            ended.complete(null);
        }
    }

    @Test
    void takesOnlyTheTypeAndTheMessageFromTheErrorOfAPeer() {
        TestCluster.found(directory.resolve("errors"));
        try (RaftNode _ = start(settings("errors"))) {
            IOException sent = new IOException("the disk is full");
            sent.addSuppressed(new IllegalStateException("an object that the peer has chosen"));

            IOException received = GrpcUtil.unwrapException(GrpcUtil.wrapException(sent));

            assertThat(received).hasMessage("the disk is full").hasNoSuppressedExceptions();
            assertThat(IOUtils.bytes2Object(IOUtils.object2Bytes(sent), IOException.class))
                    .as("serialization outside the Raft port")
                    .hasSuppressedException(sent.getSuppressed()[0]);
        }
    }

    /** A node that restarts its components would otherwise keep all its earlier state. */
    @Test
    void theNativeTlsContextsDoNotKeepAClosedNodeInMemory() {
        TestCluster.found(directory.resolve("closed"));
        WeakReference<GroupReplica> replica = replicaOfAClosedNode(settings("closed"));

        Awaitility.await().atMost(TestCluster.PATIENCE).until(() -> {
            System.gc();
            return replica.refersTo(null);
        });
    }

    private WeakReference<GroupReplica> replicaOfAClosedNode(RaftSettings settings) {
        try (RaftNode node = start(settings)) {
            assertThat(term(settings, candidate)).isNotNegative();
            return new WeakReference<>(node.replica(G1));
        }
    }

    @Test
    void refusesARevokedKeyAndTheCertificateOfAnotherNodeAtAMembersHost() {
        TestCluster.found(directory.resolve("keys"));
        RaftSettings settings = settings("keys");
        RenewableTls own = Objects.requireNonNull(settings.tls());
        TlsFiles renewed = authority.issue("renewed", "IP:127.0.0.1,DNS:" + CANDIDATE);
        try (RaftNode node = start(settings)) {
            own.adopt(MemberKeys.NONE
                    .recording(CANDIDATE, TestAuthority.credential(candidate))
                    .recording(CANDIDATE, TestAuthority.credential(renewed)));

            assertThat(term(settings, renewed)).isNotNegative();
            for (TlsFiles stolen : List.of(candidate, authority.issue(REMOVED))) {
                assertDenied(() -> append(settings, stolen, 9, RaftLog.INVALID_LOG_INDEX));
                assertDenied(() -> call(settings, stolen, stub -> stub.requestVote(vote())));
                assertDenied(() -> sendHeartbeats(settings, stolen, CANDIDATE));
            }
            assertDenied(() -> append(settings, tls, "n1", 9, RaftLog.INVALID_LOG_INDEX));
            assertThat(node.status(G1).term()).isLessThan(9);
        }
    }

    @Test
    void connectsOnlyToTheKeyOfTheMemberAtAnAddress() throws IOException {
        TestCluster.found(directory.resolve("dialling"));
        RaftSettings settings = settings("dialling");
        RaftPeer dialled = settings.peers().getLast();
        try (ServerSocket impostor = TestAuthority.tls(authority.issue("n8"))
                        .context()
                        .getServerSocketFactory()
                        .createServerSocket(dialled.raftPort());
                RaftNode _ = start(settings)) {
            impostor.setSoTimeout((int) TestCluster.PATIENCE.toMillis());
            try (SSLSocket connection = (SSLSocket) impostor.accept()) {
                connection.setHandshakeApplicationProtocolSelector((_, _) -> "h2");

                assertThatThrownBy(connection::startHandshake).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void boundsSilentConnectionsAndStillAnswersAMember() throws IOException {
        TestCluster.found(directory.resolve("silent"));
        RaftSettings settings = settings("silent");
        try (RaftNode _ = RaftNode.start(settings);
                SilentConnections silent =
                        SilentConnections.to(settings.selfPeer().raftPort())) {
            assertThat(silent.isNewestOpen()).isTrue();
            assertThat(term(settings, candidate)).isNotNegative();
        }
    }

    @Test
    void acceptsSharedHeartbeatsOnlyUnderTheSendersOwnCertificate() {
        TestCluster.found(directory.resolve("heartbeats"));
        RaftSettings settings = settings("heartbeats");
        try (RaftNode _ = start(settings)) {
            sendHeartbeats(settings, candidate, CANDIDATE, CANDIDATE);
            assertDenied(() -> sendHeartbeats(settings, tls, CANDIDATE));
            assertDenied(() -> sendHeartbeats(settings, elsewhere, "other.example"));
            assertDenied(() -> sendHeartbeats(settings, candidate, CANDIDATE, "n1"));
        }
    }

    private static void sendHeartbeats(RaftSettings settings, TlsFiles files, String... senders) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        boolean _ = call(settings, files, stub -> {
            var stream = stub.getChannel().newCall(SharedHeartbeats.METHOD, stub.getCallOptions());
            stream.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            boolean _ = status.isOk()
                                    ? ended.complete(true)
                                    : ended.completeExceptionally(status.asRuntimeException());
                        }
                    },
                    new Metadata());
            for (String sender : senders) {
                stream.sendMessage(new SharedHeartbeat(sender, List.of(), List.of()));
            }
            stream.halfClose();
            return ended.join();
        });
    }

    /** The removed node is still listed in the configuration files of the others. */
    @Test
    void aRemovedNodeCannotDeposeTheLeader(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
            // Stopped first: a node that has received its removal no longer requests votes.
            cluster.stop(REMOVED);
            cluster.node("n1")
                    .groups()
                    .forEach(group -> cluster.untilDone(group, new MembershipChange.Remove(REMOVED)));
            RaftNode node = cluster.node("n1");
            await().atMost(TestCluster.PATIENCE)
                    .until(() -> node.groups().stream()
                            .allMatch(group -> node.members(group).size() == 2));
            RaftSettings settings = cluster.settings("n1");
            assertThat(settings.peers()).extracting(RaftPeer::name).contains(REMOVED);
            TlsFiles removed = TestAuthority.files(folder, "ca", REMOVED);
            long farAhead = node.status(G1).term() + 1_000;
            assertDenied(() -> append(settings, removed, REMOVED, farAhead, RaftLog.INVALID_LOG_INDEX));
            assertDenied(() -> append(settings, removed, farAhead, RaftLog.INVALID_LOG_INDEX));
            // It may request votes, so that it learns of its removal. The request has no effect.
            RequestVoteRequestProto vote = vote().toBuilder()
                    .setServerRequest(request(REMOVED))
                    .setCandidateTerm(farAhead)
                    .setPreVote(false)
                    .build();
            assertThat(call(settings, removed, stub -> stub.requestVote(vote))
                            .getServerReply()
                            .getSuccess())
                    .isFalse();
            assertThat(node.status(G1).term()).isLessThan(farAhead);

            await().atMost(TestCluster.PATIENCE).until(cluster.start(REMOVED)::wasRemoved);
            assertThat(node.wasRemoved()).isFalse();
        }
    }

    @Test
    void refusesAnEntryThatItCannotReadAndContinues() {
        TestCluster.found(directory.resolve("forged"));
        RaftSettings settings = settings("forged");
        RaftPeerProto nowhere = RaftPeerProto.newBuilder()
                .setId(ByteString.copyFromUtf8("n1"))
                .setAddress("nowhere")
                .build();
        LogEntryProto members = entry(1).toBuilder()
                .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(nowhere))
                .build();
        LogEntryProto change = entry(1).toBuilder()
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFromUtf8("no entry")))
                .build();
        LogEntryProto nothing = entry(1).toBuilder().clearMetadataEntry().build();
        try (RaftNode node = start(settings)) {
            for (LogEntryProto forged : List.of(members, change, nothing)) {
                assertStatus(Status.Code.INVALID_ARGUMENT, () -> append(settings, 1, 0, forged));
            }
            assertThat(append(settings, 1, RaftLog.INVALID_LOG_INDEX, entry(1)).getResult())
                    .isEqualTo(AppendResult.SUCCESS);
            assertThat(node.status(G1).alive()).isTrue();
        }
        RaftNode.start(settings).close();
    }

    @Test
    void refusesARevokedCertificate() {
        TlsFiles revoked = authority.issue("revoked", "IP:127.0.0.1,DNS:" + CANDIDATE);
        Path list = authority.revoke(revoked.certificate());
        TlsFiles looksUp = new TlsFiles(tls.authorities(), tls.certificate(), tls.privateKey(), List.of(list));
        RaftSettings settings = settings("revocation", peers(), TestAuthority.tls(looksUp));
        try (RaftNode _ = start(settings)) {
            int port = settings.selfPeer().raftPort();
            assertThat(TestDialler.isLetIn(TestAuthority.tls(candidate).context(), port))
                    .isTrue();
            assertThat(TestDialler.isLetIn(TestAuthority.tls(revoked).context(), port))
                    .isFalse();
        }
    }

    @Test
    void asksNothingOfAReplicaThatRecovers() {
        RaftSettings settings = settings("empty");
        try (RaftNode node = start(settings)) {
            assertThat(node.status(G1).recovering()).isTrue();
            assertRefused(() -> call(settings, candidate, stub -> stub.requestVote(vote())));
            assertRefused(() -> call(settings, candidate, stub -> stub.startLeaderElection(election())));
            assertThat(term(settings, candidate)).isEqualTo(TermRound.NO_TERM);
            // Until a replica knows its members, it accepts every node with a valid certificate.
            TlsFiles newcomer = authority.issue("n7");
            StartLeaderElectionRequestProto asked =
                    election().toBuilder().setServerRequest(request("n7")).build();
            assertRefused(() -> call(settings, newcomer, stub -> stub.startLeaderElection(asked)));
            assertDenied(() -> call(settings, newcomer, stub -> stub.startLeaderElection(election())));
        }
    }

    /** Two leaders each wrote a first entry. The first leader's entry was never committed. */
    @Test
    void commitsNothingThatTheLeaderHasNotSent() {
        TestCluster.found(directory.resolve("first"));
        RaftSettings settings = settings("first");
        try (RaftNode _ = start(settings)) {
            assertThat(append(settings, 1, RaftLog.INVALID_LOG_INDEX, entry(1)).getResult())
                    .isEqualTo(AppendResult.SUCCESS);
            assertThat(append(settings, 2, 0).getFollowerCommit()).isEqualTo(RaftLog.INVALID_LOG_INDEX);
            assertThat(append(settings, 2, 0, entry(2)).getResult()).isEqualTo(AppendResult.SUCCESS);
        }
    }

    /** The second request begins at the same index as the first, which is still being written. */
    @ParameterizedTest
    @CsvSource({"repeated, 1, 2", "replaced, 2, 1"})
    void holdsEveryEntryThatItAcknowledges(String name, long secondTerm, int secondCount) {
        TestCluster.found(directory.resolve(name));
        RaftSettings settings = settings(name);
        try (RaftNode _ = start(settings)) {
            AppendEntriesReplyProto second = send(
                            settings, candidate, fromStart(1, 1), fromStart(secondTerm, secondCount))
                    .getLast();
            assertThat(second.getMatchIndex()).isEqualTo(secondCount - 1);
            AppendEntriesRequestProto heartbeat = fromStart(secondTerm, 0).toBuilder()
                    .setPreviousLog(
                            TermIndexProto.newBuilder().setTerm(secondTerm).setIndex(second.getMatchIndex()))
                    .build();
            assertThat(send(settings, candidate, heartbeat).getFirst().getResult())
                    .isEqualTo(AppendResult.SUCCESS);
        }
    }

    /** The others would remember the reported index, and take this node for one that was rolled back. */
    @Test
    void reportsNoCommitOfEntriesThatItIsStillWriting() {
        TestCluster.found(directory.resolve("overtaken"));
        RaftSettings settings = settings("overtaken");
        try (RaftNode node = start(settings)) {
            send(settings, candidate, fromStart(1, 1));
            AppendEntriesRequestProto entries = fromStart(1, 2000);

            List<AppendEntriesReplyProto> replies = send(settings, candidate, entries, commitOf(entries));

            long committed = node.replica(G1).division().getRaftLog().getLastCommittedIndex();
            assertThat(replies)
                    .allSatisfy(reply -> assertThat(reply.getFollowerCommit()).isLessThanOrEqualTo(committed));
            assertHeartbeatsApply(settings, node, entries);
        }
    }

    /** In each round, a new leader replaces the last entry, and its heartbeat races with that write. */
    @Test
    void commitsNoEntryThatItIsAboutToReplace() {
        TestCluster.found(directory.resolve("stale"));
        RaftSettings settings = settings("stale");
        try (RaftNode node = start(settings)) {
            AppendEntriesRequestProto last = fromStart(1, 1);
            send(settings, candidate, last);
            for (int index = 1; index <= 100; index++) {
                AppendEntriesRequestProto stale = entryAfter(last, 2L * index);
                last = entryAfter(last, 2L * index + 1);

                assertThat(send(settings, candidate, stale, last, commitOf(last)))
                        .allMatch(reply -> reply.getResult() == AppendResult.SUCCESS);

                assertHeartbeatsApply(settings, node, last);
            }
        }
    }

    private void assertHeartbeatsApply(RaftSettings settings, RaftNode node, AppendEntriesRequestProto entries) {
        await().pollInterval(Duration.ofMillis(5)).atMost(TestCluster.PATIENCE).untilAsserted(() -> {
            send(settings, candidate, commitOf(entries));
            assertThat(node.replica(G1).machine().getLastAppliedTermIndex())
                    .isEqualTo(TermIndex.valueOf(lastOf(entries)));
        });
    }

    private static AppendEntriesRequestProto entryAfter(AppendEntriesRequestProto earlier, long term) {
        TermIndexProto previous = lastOf(earlier);
        return fromStart(term, 0).toBuilder()
                .setPreviousLog(previous)
                .addEntries(entry(term).toBuilder().setIndex(previous.getIndex() + 1))
                .build();
    }

    /** The heartbeat that commits all of {@code entries}. */
    private static AppendEntriesRequestProto commitOf(AppendEntriesRequestProto entries) {
        TermIndexProto last = lastOf(entries);
        return fromStart(entries.getLeaderTerm(), 0).toBuilder()
                .setPreviousLog(last)
                .setLeaderCommit(last.getIndex())
                .build();
    }

    private static TermIndexProto lastOf(AppendEntriesRequestProto request) {
        return TermIndex.valueOf(request.getEntriesList().getLast()).toProto();
    }

    private static AppendEntriesRequestProto fromStart(long term, int entries) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(request())
                .setLeaderTerm(term)
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .addAllEntries(IntStream.range(0, entries)
                        .mapToObj(
                                index -> entry(term).toBuilder().setIndex(index).build())
                        .toList())
                .build();
    }

    private AppendEntriesReplyProto append(RaftSettings settings, long term, long commit, LogEntryProto... entries) {
        return append(settings, candidate, term, commit, entries);
    }

    private static AppendEntriesReplyProto append(
            RaftSettings settings, TlsFiles files, long term, long commit, LogEntryProto... entries) {
        return append(settings, files, CANDIDATE, term, commit, entries);
    }

    private static AppendEntriesReplyProto append(
            RaftSettings settings, TlsFiles files, String leader, long term, long commit, LogEntryProto... entries) {
        AppendEntriesRequestProto request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(request(leader))
                .setLeaderTerm(term)
                .setLeaderCommit(commit)
                .addAllEntries(List.of(entries))
                .build();
        return send(settings, files, request).getFirst();
    }

    /** Sends the requests on one stream without waiting in between, and returns all replies. */
    private static List<AppendEntriesReplyProto> send(
            RaftSettings settings, TlsFiles files, AppendEntriesRequestProto... requests) {
        List<AppendEntriesReplyProto> replies = new CopyOnWriteArrayList<>();
        CompletableFuture<List<AppendEntriesReplyProto>> answer = new CompletableFuture<>();
        return call(settings, files, stub -> {
            StreamObserver<AppendEntriesRequestProto> stream = RaftServerProtocolServiceGrpc.newStub(stub.getChannel())
                    .appendEntries(new StreamObserver<>() {
                        @Override
                        public void onNext(AppendEntriesReplyProto reply) {
                            replies.add(reply);
                            if (replies.size() == requests.length) {
                                answer.complete(replies);
                            }
                        }

                        @Override
                        public void onError(Throwable failure) {
                            answer.completeExceptionally(failure);
                        }

                        @Override
                        public void onCompleted() {
                            answer.cancel(false);
                        }
                    });
            List.of(requests).forEach(stream::onNext);
            return answer.orTimeout(20, TimeUnit.SECONDS).join();
        });
    }

    private static long term(RaftSettings settings, TlsFiles files) {
        return call(
                        settings,
                        files,
                        stub -> ClientCalls.blockingUnaryCall(
                                stub.getChannel(), TermService.CURRENT, stub.getCallOptions(), request()))
                .getTerm();
    }

    /** The first entry of a log. */
    private static LogEntryProto entry(long term) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(RaftLog.LEAST_VALID_LOG_INDEX)
                .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(RaftLog.INVALID_LOG_INDEX))
                .build();
    }

    private static void assertRefused(ThrowingCallable call) {
        assertStatus(Status.Code.FAILED_PRECONDITION, call);
    }

    private static void assertDenied(ThrowingCallable call) {
        assertStatus(Status.Code.PERMISSION_DENIED, call);
    }

    /** Streams wrap the exception that ended them. */
    private static void assertStatus(Status.Code code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .satisfies(e -> assertThat(Status.fromThrowable(e).getCode()).isEqualTo(code));
    }

    private interface Call<R> {
        R on(RaftServerProtocolServiceBlockingStub stub);
    }

    /** When a link returns, all connections that were opened meanwhile make their handshakes at once. */
    @Test
    void opensFewConnectionsToAMemberThatStaysSilent() throws IOException {
        TestCluster.found(directory.resolve("silent"));
        RaftSettings settings = settings("silent");
        List<Socket> accepted = new ArrayList<>();
        try (ServerSocket silent =
                        new ServerSocket(settings.peers().getLast().raftPort(), 50, InetAddress.getLoopbackAddress());
                RaftNode _ = RaftNode.start(settings)) {
            silent.setSoTimeout((int) TestCluster.PATIENCE.toMillis());
            long start = System.nanoTime();
            while (accepted.size() < 8) {
                accepted.add(silent.accept());
            }

            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(7));
        } finally {
            for (Socket connection : accepted) {
                connection.close();
            }
        }
    }

    /** Returns when the node has tried to reach the other member. */
    private static RaftNode start(RaftSettings settings) {
        RaftNode node = RaftNode.start(settings);
        await().atMost(TestCluster.PATIENCE)
                .until(() -> !node.guard().abstains(node.replica(G1).raftGroup()));
        return node;
    }

    private static HistoryReportProto report(RaftServerProtocolServiceBlockingStub stub) {
        return ClientCalls.blockingUnaryCall(
                stub.getChannel(),
                HistoryCalls.EXCHANGE,
                stub.getCallOptions(),
                HistoryReportProto.newBuilder()
                        .setSender(CANDIDATE)
                        .setReceiver("n1")
                        .build());
    }

    /** Like a node, first reports its history. A caller that may not do so goes on, to get the answer to its call. */
    private static <R> R call(RaftSettings settings, TlsFiles files, Call<R> call) {
        return callWithoutReport(settings, files, stub -> {
            try {
                var _ = report(stub);
            } catch (StatusRuntimeException e) {
                assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
            }
            return call.on(stub);
        });
    }

    private static <R> R callWithoutReport(RaftSettings settings, TlsFiles files, Call<R> call) {
        RenewableTls caller = TestAuthority.tls(files);
        ManagedChannel channel = NettyChannelBuilder.forTarget(
                        settings.selfPeer().address())
                .sslContext(GrpcUtil.buildSslContextForClient(
                        new GrpcTlsConfig(caller.keyManager(), caller.trustManager(), true)))
                .build();
        try {
            return call.on(
                    RaftServerProtocolServiceGrpc.newBlockingStub(channel).withDeadlineAfter(20, TimeUnit.SECONDS));
        } finally {
            channel.shutdownNow();
        }
    }

    private static RequestVoteRequestProto vote() {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(request())
                .setCandidateTerm(1)
                .setCandidateLastEntry(TermIndexProto.getDefaultInstance())
                .setPreVote(true)
                .build();
    }

    private static StartLeaderElectionRequestProto election() {
        return StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(request())
                .setLeaderLastEntry(TermIndexProto.newBuilder().setTerm(1))
                .build();
    }

    private static RaftRpcRequestProto request() {
        return request(CANDIDATE);
    }

    private static RaftRpcRequestProto request(String caller) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeerId.valueOf(caller).toByteString())
                .setReplyId(RaftPeerId.valueOf("n1").toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.valueOf(G1.uuid("test"))))
                .build();
    }

    private RaftSettings settings(String name) {
        return settings(name, peers(), TestAuthority.tls(tls));
    }

    private RaftSettings settings(String name, List<RaftPeer> peers, RenewableTls own) {
        return new RaftSettings("test", "n1", peers, 1, directory.resolve(name), own);
    }

    private static List<RaftPeer> peers() {
        List<Integer> ports = TestCluster.freePorts(2);
        return List.of(
                new RaftPeer("n1", "127.0.0.1", ports.getFirst(), TestCluster.ACTOR_PORT),
                new RaftPeer(CANDIDATE, "127.0.0.1", ports.getLast(), TestCluster.ACTOR_PORT));
    }
}
