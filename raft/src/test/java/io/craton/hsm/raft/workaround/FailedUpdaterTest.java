package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.PATIENCE;
import static io.craton.hsm.raft.workaround.PlainRatis.isIn;
import static io.craton.hsm.raft.workaround.PlainRatis.peer;
import static io.craton.hsm.raft.workaround.PlainRatis.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedUpdaterTest {
    private final CompletableFuture<Void> applying = new CompletableFuture<>();
    private final CompletableFuture<Message> applied = new CompletableFuture<>();

    private final BaseStateMachine machine = new BaseStateMachine() {
        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            applying.complete(null);
            return CompletableFuture.completedFuture(applied.join());
        }
    };

    @Test
    void closesAReplicaWhoseLastEntryFailsMeanwhile(@TempDir Path directory) throws IOException {
        RaftPeer self = peer("follower");
        PeerRequests leader = new PeerRequests(peer("leader"), self, 1);
        try (PlainRatis ratis = new PlainRatis(directory)) {
            RaftServer.Division replica = ratis.start(self, List.of(self, leader.sender()), machine, _ -> {});
            var _ = replica.getRaftServer()
                    .appendEntriesAsync(
                            leader.append(0, 0, 0).setLeaderCommit(0).build());
            assertThat(applying).succeedsWithin(PATIENCE);
            Thread closing = Thread.ofPlatform().daemon().start(replica::close);
            await().atMost(PATIENCE).until(() -> isIn(closing, "stopAndJoin"));

            applied.completeExceptionally(new IOException("no space left on device"));

            await(remove("FailedUpdater"))
                    .during(Duration.ofMillis(300))
                    .atMost(PATIENCE)
                    .until(closing::isAlive);
            await().atMost(PATIENCE).until(() -> {
                FailedUpdater.stop(replica);
                return replica.getInfo().getLifeCycleState() == LifeCycle.State.CLOSED;
            });
        }
    }
}
