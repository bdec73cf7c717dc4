package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.PATIENCE;
import static io.craton.hsm.raft.workaround.PlainRatis.peer;
import static io.craton.hsm.raft.workaround.PlainRatis.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.storage.VoteFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a replica knows of its vote and its members after a restart. */
class StoredVotesTest {
    private final RaftPeer self = peer("voter");
    private final List<RaftPeer> peers = List.of(self, peer("first"), peer("second"));
    private final PlainRatis ratis;

    StoredVotesTest(@TempDir Path directory) {
        this.ratis = new PlainRatis(directory);
    }

    @AfterEach
    void close() throws IOException {
        ratis.close();
    }

    @Test
    void ratisBeginsATermWithoutTheLockUnderWhichItVotes() throws IOException {
        RaftServer.Division replica = start(peers);

        synchronized (replica) {
            RatisElections.startPreVote(replica);
            await(remove("RatisLog.Votes.persist"))
                    .atMost(PATIENCE)
                    .until(() -> replica.getInfo().getCurrentTerm() == 1);
        }
    }

    @Test
    void votesOnceInATermAlthoughItsOwnEarlierCandidacyIsStoredLate() throws IOException {
        RaftServer.Division replica = start(peers);
        assertThat(votesFor(replica, peers.get(1))).isTrue();

        // The last step of an election thread that has read its term before that vote.
        replica.getRaftLog().persistMetadata(RaftStorageMetadata.valueOf(1, self.getId()));
        replica.getRaftServer().close();

        RaftServer.Division restarted = start(peers);
        assertThat(votesFor(restarted, peers.get(2))).isFalse();
        assertThat(votesFor(restarted, peers.get(1))).isTrue();
    }

    @Test
    void startsWithCorrectedMembersIfItHasAppliedNone() throws IOException {
        RaftServer.Division replica = start(List.of(self, peer("misspelt")));
        replica.getRaftServer().close();

        VoteFiles.prepare(
                replica.getRaftStorage().getStorageDir().getCurrentDir().toPath());

        assertThat(start(peers).getRaftConf().getCurrentPeers()).containsExactlyInAnyOrderElementsOf(peers);
    }

    @Test
    void ratisRefusesToStartWithCorrectedMembers() throws IOException {
        start(List.of(self, peer("misspelt"))).getRaftServer().close();

        assertThatThrownBy(() -> start(peers), remove("for raft-meta.bootstrap in VoteFiles"))
                .hasStackTraceContaining("Conflicting bootstrap configuration");
    }

    private boolean votesFor(RaftServer.Division replica, RaftPeer candidate) throws IOException {
        var ballot = new PeerRequests(candidate, self, 2).vote(TermIndex.valueOf(1, 0));
        return replica.getRaftServer()
                .requestVote(ballot.build())
                .getServerReply()
                .getSuccess();
    }

    private RaftServer.Division start(List<RaftPeer> members) throws IOException {
        BaseStateMachine machine = new BaseStateMachine() {
            @Override
            public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
                super.initialize(server, group, storage);
                RatisLog.open(server.getDivision(group), storage, _ -> {}, failure -> fail(failure));
            }
        };
        return ratis.start(
                self,
                members,
                machine,
                properties -> RaftServerConfigKeys.LeaderElection.setPreVote(properties, false));
    }
}
