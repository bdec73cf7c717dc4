package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.grpc.util.StreamObserverWithTimeout;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SnapshotWindowTest {
    private static final int CHUNKS = 100;
    private static final Duration NEVER = Duration.ofHours(1);

    private final AtomicInteger received = new AtomicInteger();
    private final Server follower = NettyServerBuilder.forAddress(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new Follower())
            .build()
            .start();
    private final ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", follower.getPort())
            .proxyDetector(_ -> null)
            .usePlaintext()
            .build();
    private volatile int answered;

    SnapshotWindowTest() throws IOException {}

    @AfterEach
    void stop() {
        channel.shutdownNow();
        follower.shutdownNow();
    }

    @Test
    void sendsAllChunksToAFollowerThatAnswers() {
        answered = CHUNKS;

        assertThat(send(NEVER)).succeedsWithin(PATIENCE);
        await().atMost(PATIENCE).until(() -> received.get() == CHUNKS);
    }

    @Test
    void endsATransferWhoseConnectionBreaksHalfway() {
        answered = CHUNKS / 2;
        CompletableFuture<Void> transfer = send(NEVER);
        await().atMost(PATIENCE).until(() -> received.get() >= answered + SnapshotWindow.CHUNKS);

        follower.shutdownNow();

        assertThat(transfer).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("has ended");
    }

    @Test
    void givesUpOnAFollowerThatDoesNotAnswer() {
        assertThat(send(Duration.ofMillis(1)))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("does not answer");
    }

    /** Sends as Ratis does. */
    private CompletableFuture<Void> send(Duration timeout) {
        var stub = RaftServerProtocolServiceGrpc.newStub(channel).withInterceptors(new SnapshotWindow(timeout));
        StreamObserver<InstallSnapshotRequestProto> stream = StreamObserverWithTimeout.newInstance(
                "snapshot",
                _ -> "chunk",
                () -> TimeDuration.ONE_DAY,
                OutgoingSnapshots.WINDOW,
                window -> stub.withInterceptors(window).installSnapshot(onEach(() -> {})));
        return CompletableFuture.runAsync(
                () -> {
                    for (int chunk = 0; chunk < CHUNKS; chunk++) {
                        stream.onNext(InstallSnapshotRequestProto.getDefaultInstance());
                    }
                },
                Thread::startVirtualThread);
    }

    private static <T> StreamObserver<T> onEach(Runnable action) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T message) {
                action.run();
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {}
        };
    }

    private final class Follower extends RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase {
        @Override
        public StreamObserver<InstallSnapshotRequestProto> installSnapshot(
                StreamObserver<InstallSnapshotReplyProto> answers) {
            return onEach(() -> {
                if (received.incrementAndGet() <= answered) {
                    answers.onNext(InstallSnapshotReplyProto.getDefaultInstance());
                }
            });
        }
    }
}
