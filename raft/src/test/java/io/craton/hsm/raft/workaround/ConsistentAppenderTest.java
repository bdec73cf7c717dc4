package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.PATIENCE;
import static io.craton.hsm.raft.workaround.PlainRatis.peer;
import static io.craton.hsm.raft.workaround.PlainRatis.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsistentAppenderTest {
    private static final int ENTRIES = 100;

    private final List<RaftPeer> peers = List.of(peer("leader"), peer("follower"));

    /** The appenders receive the acknowledgement of entry 1 between their two reads of the next index. */
    @Test
    void buildsItsRequestAgainAfterALateAcknowledgement(@TempDir Path directory) throws Exception {
        try (PlainRatis ratis = new PlainRatis(directory)) {
            RaftServer.Division leader = leader(ratis);
            FollowerInfo follower = takeOverTheFollower(leader);
            LogAppender unmodified = new GrpcLogAppender(leader, RatisLeaders.state(leader), follower) {
                @Override
                public TermIndex getPrevious(long nextIndex) {
                    follower.updateNextIndex(2);
                    return super.getPrevious(nextIndex);
                }
            };
            LogAppender corrected = new ConsistentAppender(leader, RatisLeaders.state(leader), follower) {
                @Override
                public TermIndex getPrevious(long nextIndex) {
                    follower.updateNextIndex(2);
                    return super.getPrevious(nextIndex);
                }
            };

            follower.setNextIndex(1);
            assertThatThrownBy(() -> unmodified.newAppendEntriesRequest(0, false), remove("ConsistentAppender"))
                    .isInstanceOf(IllegalStateException.class);

            follower.setNextIndex(1);
            assertThat(corrected.newAppendEntriesRequest(1, false)).isNull();
            AppendEntriesRequestProto again = corrected.newAppendEntriesRequest(2, false);
            assertThat(again.getPreviousLog().getIndex()).isEqualTo(1);
            assertThat(again.getEntries(0).getIndex()).isEqualTo(2);
        }
    }

    @Test
    void sendsASnapshotIfItCannotNameThePreviousEntry(@TempDir Path directory) throws Exception {
        try (PlainRatis ratis = new PlainRatis(directory)) {
            RaftServer.Division leader = leader(ratis);
            FollowerInfo follower = takeOverTheFollower(leader);
            LogAppender unmodified = new GrpcLogAppender(leader, RatisLeaders.state(leader), follower);
            LogAppender corrected = new ConsistentAppender(leader, RatisLeaders.state(leader), follower);
            assertThat(leader.getRaftLog().purge(ENTRIES / 2)).succeedsWithin(PATIENCE);
            long start = leader.getRaftLog().getStartIndex();

            follower.setSnapshotIndex(start - 1); // also after a snapshot that the follower has skipped

            assertThat(unmodified.shouldInstallSnapshot(true))
                    .as(remove("ConsistentAppender.shouldInstallSnapshot"))
                    .isFalse();
            assertThat(corrected.shouldInstallSnapshot(true)).isTrue();
            follower.setNextIndex(start + 1);
            assertThat(corrected.shouldInstallSnapshot(true)).isFalse();
        }
    }

    private RaftServer.Division leader(PlainRatis ratis) throws Exception {
        ratis.start(peers.getLast(), peers, new BaseStateMachine(), _ -> {});
        RaftServer.Division leader = ratis.start(peers.getFirst(), peers, new BaseStateMachine(), properties -> {
            RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("1KB"));
            RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        });
        await().atMost(PATIENCE).until(() -> {
            synchronized (leader) {
                if (leader.getInfo().isFollower()) {
                    RatisElections.startPreVote(leader);
                }
                return leader.getInfo().isLeader();
            }
        });
        return leader;
    }

    /** Stops the leader's own appender, and fills several segments of the log. */
    private FollowerInfo takeOverTheFollower(RaftServer.Division leader) throws Exception {
        await().atMost(PATIENCE).until(leader.getInfo()::isLeaderReady);
        LogAppender own = RatisLeaders.appenders(leader).getFirst();
        assertThat(own.stopAsync()).succeedsWithin(PATIENCE);
        long term = leader.getInfo().getCurrentTerm();
        var entries = new PeerRequests(peers.getFirst(), peers.getLast(), term).append(term, 1, ENTRIES);
        var _ = leader.getRaftLog().append(entries.getEntriesList());
        return own.getFollower();
    }
}
