package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("full")
class FailedLeaderTest {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration PATIENCE = TestCluster.PATIENCE.multipliedBy(4);

    @TempDir
    private Path directory;

    /** The only node whose election timer expires. */
    static final class Leader {
        private Leader() {}

        public static void main(String[] arguments) throws IOException {
            try (RaftNode _ = start(Path.of(arguments[0]), "n1", RaftSettings.DEFAULT_ELECTION_TIMEOUT_MIN)) {
                var _ = System.in.read();
            }
        }
    }

    @BeforeEach
    void writeSettings() throws IOException {
        TestAuthority authority = TestAuthority.create(directory, "ca");
        List<Integer> ports = TestCluster.freePorts(3);
        for (int i = 1; i <= 3; i++) {
            TlsFiles tls = authority.issue("n" + i);
            Files.write(
                    directory.resolve("n" + i + ".settings"),
                    Stream.of(ports.get(i - 1), tls.authorities(), tls.certificate(), tls.privateKey())
                            .map(String::valueOf)
                            .toList());
        }
    }

    @Test
    void followersOfAKilledLeaderNeedNoTimeout() throws IOException, InterruptedException {
        try (RaftNode second = start(directory, "n2", NEVER);
                RaftNode third = start(directory, "n3", NEVER)) {
            Process leader = ChildProcess.start(Leader.class, directory);
            long term;
            try {
                await().atMost(PATIENCE).until(() -> follows(second) && follows(third));
                term = second.status(TestCluster.G1).term();
            } finally {
                assertThat(leader.destroyForcibly().waitFor(30, TimeUnit.SECONDS))
                        .isTrue();
            }

            // Only a pre-vote that the other follower has granted raises the term.
            await().atMost(PATIENCE).until(() -> second.status(TestCluster.G1).term() > term);
        }
    }

    @Test
    void aFollowerOfASilentLeaderNeedsNoTimerOfRatis() throws IOException {
        try (RaftNode node = start(directory, "n2", RaftSettings.DEFAULT_ELECTION_TIMEOUT_MIN)) {
            RaftServer.Division division = node.replica(TestCluster.G1).division();
            String timer = division.getMemberId() + "-FollowerState";
            await().atMost(PATIENCE).until(() -> {
                division.getRaftServer()
                        .appendEntries(heartbeat(division.getMemberId().getGroupId()));
                List<Thread> timers = Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().equals(timer))
                        .toList();
                timers.forEach(Thread::interrupt);
                return timers.isEmpty() && node.leader(TestCluster.G1).isPresent();
            });

            // A candidate forgets its leader.
            await().atMost(PATIENCE).until(() -> node.leader(TestCluster.G1).isEmpty());
        }
    }

    @Test
    void aLeaderIsCutOffWhenItsLastFollowerStops() throws IOException {
        try (RaftNode leader = start(directory, "n1", RaftSettings.DEFAULT_ELECTION_TIMEOUT_MIN)) {
            try (RaftNode follower = start(directory, "n2", NEVER)) {
                await().atMost(PATIENCE).until(() -> !leader.isCutOff() && !follower.isCutOff());
            }

            await().atMost(PATIENCE).until(leader::isCutOff);
        }
    }

    private static AppendEntriesRequestProto heartbeat(RaftGroupId group) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8("n1"))
                        .setReplyId(ByteString.copyFromUtf8("n2"))
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
                .setLeaderTerm(1)
                .setLeaderCommit(-1)
                .build();
    }

    private static boolean follows(RaftNode node) {
        return node.status(TestCluster.G1).appliedIndex() >= 0;
    }

    private static RaftNode start(Path directory, String name, Duration timeout) throws IOException {
        List<RaftPeer> peers = new ArrayList<>();
        for (String peer : List.of("n1", "n2", "n3")) {
            String port =
                    Files.readAllLines(directory.resolve(peer + ".settings")).getFirst();
            peers.add(new RaftPeer(peer, "127.0.0.1", Integer.parseInt(port), TestCluster.ACTOR_PORT));
        }
        List<String> own = Files.readAllLines(directory.resolve(name + ".settings"));
        TlsFiles tls = new TlsFiles(Path.of(own.get(1)), Path.of(own.get(2)), Path.of(own.get(3)));
        TestCluster.found(directory.resolve(name));
        return RaftNode.start(new RaftSettings(
                "test",
                name,
                peers,
                1,
                directory.resolve(name),
                TestAuthority.tls(tls),
                timeout,
                timeout.multipliedBy(2),
                RaftSettings.DEFAULT_SNAPSHOT_THRESHOLD));
    }
}
