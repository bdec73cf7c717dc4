package io.craton.hsm.raft.transport;

import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.lease.TermRound;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test supplies the time, and decides when the voter answers. Its answers are 1, 2, 3, and so on. */
@SuppressWarnings("NullAway.Init")
class TermStreamTest {
    private static final long LATE = TermStream.LATE.toNanos();
    private static final long TIMEOUT = TermStream.TIMEOUT.toNanos();

    private final Semaphore answers = new Semaphore(0);
    private final AtomicLong terms = new AtomicLong();
    private final TermService voter = new TermService("n2", _ -> {
        answers.acquireUninterruptibly();
        return new TermRound.Answer(terms.incrementAndGet(), 42);
    });
    private Server server;
    private TermStream stream;

    @AfterEach
    void stop() {
        answers.release(1_000);
        stream.close();
        server.shutdownNow();
    }

    @Test
    void neverTakesALateAnswerForTheAnswerToALaterQuery() throws IOException {
        CompletableFuture<TermRound.Answer> late = establish();
        stream.expire(LATE - 1);
        assertThat(late).isNotDone();
        stream.expire(LATE);
        assertThat(late).isCompletedWithValue(TermRound.Answer.NONE);
        assertThat(stream.ask(query("n2"), _ -> {}, LATE)).isFalse();

        answers.release(2);
        assertThat(askWhenPossible("n2", LATE)).succeedsWithin(PATIENCE).isEqualTo(new TermRound.Answer(3, 42));
    }

    @Test
    void closesAConnectionThatStaysSilent() throws IOException {
        CompletableFuture<TermRound.Answer> unanswered = establish();
        stream.expire(TIMEOUT - 1);
        assertThat(stream.isDueForReplacement(TIMEOUT)).isFalse();
        stream.expire(TIMEOUT);
        assertThat(unanswered).isCompletedWithValue(TermRound.Answer.NONE);
        assertThat(stream.isDueForReplacement(TIMEOUT)).isTrue();
    }

    @Test
    void stopsWaitingWhenTheVoterStops() throws IOException {
        CompletableFuture<TermRound.Answer> unanswered = establish();
        server.shutdownNow();
        assertThat(unanswered).succeedsWithin(PATIENCE).isEqualTo(TermRound.Answer.NONE);
    }

    @Test
    void getsNoTermFromAnotherNodeAtTheSameAddress() throws IOException {
        var _ = establish();
        answers.release();
        assertThat(askWhenPossible("n3", 0)).succeedsWithin(PATIENCE).isEqualTo(TermRound.Answer.NONE);
    }

    @Test
    void neverWaitsForANodeThatDoesNotKnowTheCall() throws IOException {
        open(listener());
        assertThat(stream.ask(query("n2"), _ -> {}, 0)).isFalse();
        await().atMost(PATIENCE).until(() -> stream.isDueForReplacement(TermStream.RETRY.toNanos()));
        assertThat(stream.isDueForReplacement(TermStream.RETRY.toNanos() - 1)).isFalse();
        assertThat(stream.ask(query("n2"), _ -> {}, 0)).isFalse();
    }

    /** Lets the voter answer the probe, and returns a query that was sent at time 0. */
    private CompletableFuture<TermRound.Answer> establish() throws IOException {
        open(listener().addService(voter.definition()));
        assertThat(stream.ask(query("n2"), _ -> {}, 0)).isFalse();
        answers.release();
        return askWhenPossible("n2", 0);
    }

    private CompletableFuture<TermRound.Answer> askWhenPossible(String node, long nowNanos) {
        CompletableFuture<TermRound.Answer> answer = new CompletableFuture<>();
        await().atMost(PATIENCE).until(() -> stream.ask(query(node), answer::complete, nowNanos));
        return answer;
    }

    private static NettyServerBuilder listener() {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private void open(NettyServerBuilder builder) throws IOException {
        server = builder.build().start();
        stream = TermStream.open(
                NettyChannelBuilder.forAddress(server.getListenSockets().getFirst())
                        .usePlaintext()
                        .directExecutor()
                        .build(),
                query("n2"),
                0);
    }

    private static RaftRpcRequestProto query(String node) {
        return RaftRpcRequestProto.newBuilder()
                .setReplyId(ByteString.copyFromUtf8(node))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.emptyGroupId()))
                .build();
    }
}
