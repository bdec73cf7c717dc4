package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.GROUP;
import static io.craton.hsm.raft.workaround.PlainRatis.PATIENCE;
import static io.craton.hsm.raft.workaround.PlainRatis.millis;
import static io.craton.hsm.raft.workaround.PlainRatis.peer;
import static io.craton.hsm.raft.workaround.PlainRatis.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Defects of a leader in unmodified Ratis, in a group of three. A test fails once Ratis has the fix. */
@Tag("full")
class RatisLeaderDefectsTest {
    private static final Duration STAGING_TIMEOUT = Duration.ofMillis(100);

    private static final String SHORT_PAUSE = "20ms";

    private final List<RaftPeer> peers = List.of(peer("n1"), peer("n2"), peer("n3"));
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final PlainRatis ratis;
    private RaftServer.Division leader;
    private RaftServer.Division second;
    private RaftServer.Division third;

    @SuppressWarnings("NullAway.Init")
    RatisLeaderDefectsTest(@TempDir Path directory) {
        this.ratis = new PlainRatis(directory);
    }

    /**
     * Only the first node begins an election, and it does not step down during a test. Its heartbeat interval is 100 ms.
     *
     * @param retryPause after each error of a follower; it varies by half
     */
    private void start(String retryPause) throws IOException {
        second = follower(peers.get(1));
        third = follower(peers.get(2));
        leader = ratis.start(peers.getFirst(), peers, new BaseStateMachine(), properties -> {
            RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(200));
            RaftServerConfigKeys.Log.Appender.setRetryPolicy(
                    properties, "ExponentialBackoffRetry," + retryPause + "," + retryPause + ",1000000");
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(500));
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(1_000));
            RaftServerConfigKeys.setStagingTimeout(properties, millis(STAGING_TIMEOUT.toMillis()));
            RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        });
        await().atMost(PATIENCE).until(leader.getInfo()::isLeaderReady);
        write();
        await().atMost(PATIENCE).until(() -> isUpToDate(second) && isUpToDate(third));
    }

    @AfterEach
    void close() throws IOException {
        ratis.close();
    }

    @Test
    void ignoresTheTimeoutOfAnAdditionWhileWritesContinue() throws IOException {
        start(SHORT_PAUSE);
        CompletableFuture<RaftClientReply> addition = addUnreachableNode();

        await(remove("RatisStaging"))
                .atMost(PATIENCE)
                .during(STAGING_TIMEOUT.multipliedBy(10))
                .until(() -> {
                    write();
                    return !addition.isDone();
                });

        RatisStaging.check(leader);
        assertThat(addition).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("NOPROGRESS");
    }

    @Test
    void dropsAMemberWhenAnotherNodeCannotBeAdded() throws Exception {
        start(SHORT_PAUSE);
        failAnAdditionAfterAReconnection();

        assertThat(leader.getInfo().getFollowerNextIndices())
                .as(remove("DroppedFollowers"))
                .hasSize(1);
    }

    @Test
    void refusesWritesAfterATransferThatCannotStart() throws Exception {
        start(SHORT_PAUSE);
        failAnAdditionAfterAReconnection();
        RatisLeaders.appenders(leader).removeIf(this::isOfSecond); // in case Ratis no longer drops it

        var transfer = new TransferLeadershipRequest(
                client, leader.getId(), GROUP, calls.incrementAndGet(), second.getId(), 100);
        boolean hasSucceeded = answer(leader.getRaftServer()
                .transferLeadershipAsync(transfer)
                .handle((reply, _) -> reply != null && reply.isSuccess()));
        assertThat(hasSucceeded).isFalse();

        await(remove("RatisTransfers"))
                .atMost(PATIENCE)
                .during(Duration.ofSeconds(1))
                .until(() -> submit(RaftClientRequest.writeRequestType()).getException()
                        instanceof LeaderSteppingDownException);
    }

    @Test
    void fillsAnEmptyFollowerOnlyAfterANewEntry() throws IOException {
        start(SHORT_PAUSE);
        RaftServer.Division empty = wipeSecond();

        await(remove("GroupReplica.writeIfIdle"))
                .atMost(PATIENCE)
                .during(Duration.ofSeconds(2))
                .until(() -> empty.getRaftLog().getNextIndex() == 0);

        await().atMost(PATIENCE).until(() -> {
            write();
            return empty.getRaftLog().getNextIndex() > 0;
        });
    }

    @Test
    void sendsOnlyHeartbeatsAfterALongPause() throws IOException {
        start("400ms");
        RaftServer.Division empty = wipeSecond();

        await(remove("RatisConfiguration.log, where it limits the pause"))
                .atMost(PATIENCE)
                .during(Duration.ofSeconds(4))
                .until(() -> {
                    write();
                    return empty.getRaftLog().getNextIndex() == 0;
                });
    }

    @Test
    void answersALinearizableReadWithoutAMajority() throws IOException {
        start(SHORT_PAUSE);
        assertThat(submit(RaftClientRequest.readRequestType()).isSuccess()).isTrue();
        second.getRaftServer().close();
        third.getRaftServer().close();

        assertThat(submitAsync(RaftClientRequest.readRequestType()))
                .as(remove("GroupReplica.barrier, where it only orders a read"))
                .succeedsWithin(PATIENCE)
                .matches(RaftClientReply::isSuccess);
    }

    /** Ratis restarts an appender like this after an error. */
    private void failAnAdditionAfterAReconnection() throws Exception {
        RatisLeaders.state(leader)
                .restart(RatisLeaders.appenders(leader).stream()
                        .filter(this::isOfSecond)
                        .findAny()
                        .orElseThrow());
        CompletableFuture<RaftClientReply> addition = addUnreachableNode();
        await().atMost(PATIENCE).until(() -> {
            write();
            return addition.isDone();
        });
        assertThat(addition).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("NOPROGRESS");
    }

    private RaftServer.Division wipeSecond() throws IOException {
        second.getRaftServer().close();
        FileUtils.deleteFully(ratis.directoryOf(peers.get(1)));
        RaftServer.Division empty = follower(peers.get(1));
        await().atMost(PATIENCE)
                .until(() -> leader.getId().equals(empty.getInfo().getLeaderId()));
        return empty;
    }

    private boolean isOfSecond(LogAppender appender) {
        return appender.getFollowerId().equals(second.getId());
    }

    private CompletableFuture<RaftClientReply> addUnreachableNode() throws IOException {
        List<RaftPeer> more =
                Stream.concat(peers.stream(), Stream.of(peer("n9"))).toList();
        return leader.getRaftServer()
                .setConfigurationAsync(
                        new SetConfigurationRequest(client, leader.getId(), GROUP, calls.incrementAndGet(), more));
    }

    private RaftServer.Division follower(RaftPeer self) throws IOException {
        return ratis.start(self, peers, new BaseStateMachine(), _ -> {});
    }

    private boolean isUpToDate(RaftServer.Division follower) {
        return follower.getRaftLog().getLastCommittedIndex()
                == leader.getRaftLog().getLastCommittedIndex();
    }

    private void write() throws IOException {
        assertThat(submit(RaftClientRequest.writeRequestType()).isSuccess()).isTrue();
    }

    private RaftClientReply submit(RaftClientRequest.Type type) throws IOException {
        return answer(submitAsync(type));
    }

    private CompletableFuture<RaftClientReply> submitAsync(RaftClientRequest.Type type) throws IOException {
        return leader.getRaftServer()
                .submitClientRequestAsync(RaftClientRequest.newBuilder()
                        .setClientId(client)
                        .setServerId(leader.getId())
                        .setGroupId(GROUP)
                        .setCallId(calls.incrementAndGet())
                        .setMessage(Message.valueOf("entry"))
                        .setType(type)
                        .build());
    }

    private static <T> T answer(CompletableFuture<T> reply) {
        return assertThat(reply).succeedsWithin(PATIENCE).actual();
    }
}
