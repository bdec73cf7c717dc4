package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.PATIENCE;
import static io.craton.hsm.raft.workaround.PlainRatis.isIn;
import static io.craton.hsm.raft.workaround.PlainRatis.millis;
import static io.craton.hsm.raft.workaround.PlainRatis.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.grpc.util.StreamObserverWithTimeout;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Defects and missing APIs of unmodified Ratis that show without a server. A test fails once Ratis has the fix. */
class RatisLibraryDefectsTest {
    @Test
    void losesASignalThatComesBeforeTheWait() throws InterruptedException {
        AwaitForSignal signal = new AwaitForSignal("test");
        signal.signal();

        assertThat(signal.await(1, TimeUnit.MILLISECONDS))
                .as(remove("LatchedSignal"))
                .isFalse();
    }

    @Test
    void keepsAChunkThatWasAnswered() {
        Follower follower = new Follower();
        StreamObserver<Object> stream = follower.stream();
        Object chunk = new Object();
        WeakReference<Object> kept = new WeakReference<>(chunk);
        stream.onNext(chunk);
        follower.answers.onMessage(null);
        stream.onCompleted();

        chunk = null;
        System.gc();

        assertThat(kept.get()).as(remove("OutgoingSnapshots.copy")).isNotNull();
    }

    @Test
    void waitsForRoomInTheWindowOfAFailedStream() {
        Follower follower = new Follower();
        StreamObserver<Object> stream = follower.stream();
        stream.onNext("first");
        follower.answers.onClose(Status.UNAVAILABLE, new Metadata());

        Thread sender = Thread.ofPlatform().daemon().start(new FutureTask<>(() -> stream.onNext("second"), null));

        try {
            await().atMost(PATIENCE).until(() -> !sender.isAlive() || isIn(sender, "acquire"));
            assertThat(sender.isAlive()).as(remove("SnapshotWindow")).isTrue();
        } finally {
            sender.interrupt();
        }
    }

    @Test
    void offersNoControlOfTheElectionTimer() {
        assertThat(methodsOf(RaftServer.class, RaftServer.Division.class, DivisionInfo.class, DivisionProperties.class))
                .as(remove("RatisElections"))
                .noneMatch(name -> name.matches(
                        "(?i).*(timer|lastRpc|preVote|toCandidate|(set|reset|forget)(Leader|.*Timeout|Properties)).*"));
        assertThat(Stream.of(LeaderElectionManagementRequest.class.getClasses())
                        .filter(LeaderElectionManagementRequest.Op.class::isAssignableFrom)
                        .map(Class::getSimpleName))
                .as(remove("RatisElections"))
                .containsExactlyInAnyOrder("Op", "Pause", "Resume");
    }

    @Test
    void offersNoAccessToItsConnections() throws ClassNotFoundException {
        Class<?> client = Class.forName("org.apache.ratis.grpc.server.GrpcServerProtocolClient");

        assertThat(methodsOf(GrpcServicesImpl.class, client))
                .as(remove("RatisChannels"))
                .noneMatch(name -> name.matches("(?i).*(channel|reconnect|idle|(close|shutdown)Now).*"));
    }

    private static List<String> methodsOf(Class<?>... types) {
        return Stream.of(types)
                .flatMap(type -> Stream.of(type.getMethods()))
                .map(Method::getName)
                .toList();
    }

    /** The other end of a stream of chunks that has a window of one. */
    private static final class Follower extends Channel implements StreamObserver<Object> {
        @SuppressWarnings("NullAway.Init")
        private ClientCall.Listener<?> answers;

        StreamObserver<Object> stream() {
            return StreamObserverWithTimeout.newInstance(
                    "snapshot", String::valueOf, () -> millis(600_000), 1, interceptor -> {
                        interceptor
                                .interceptCall(null, CallOptions.DEFAULT, this)
                                .start(new ClientCall.Listener<>() {}, new Metadata());
                        return this;
                    });
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}

                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    answers = listener;
                }
            };
        }

        @Override
        public String authority() {
            return "follower";
        }

        @Override
        public void onNext(Object chunk) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
