package io.craton.hsm.ops.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PendingMembersTest {
    private static final RaftPeer N4 = new RaftPeer("n4", "192.0.2.4", 7101, 40_000);
    private static final List<RaftMember> MEMBERS = List.of(voter(1), voter(2), voter(3));
    private static final PendingMembers TWO = PendingMembers.NONE
            .after(new MembershipEvent.AdditionRequested(N4, 7))
            .after(new MembershipEvent.RemovalRequested("n2", true))
            .after(new MembershipEvent.RemovalRequested("n1", false));

    @Test
    void aNodeIsMarkedAsLeavingUntilItIsRemoved() {
        assertThat(TWO.leaving()).isEqualTo(new TreeMap<>(Map.of("n1", false, "n2", true)));
        assertThat(TWO.after(new MembershipEvent.Removed("n2")).leaving()).containsOnlyKeys("n1");
        assertThat(TWO.after(new MembershipEvent.Removed("n9"))).isEqualTo(TWO);
    }

    @Test
    void aNodeIsJoiningUntilItIsAddedOrItsRemovalIsRequested() {
        assertThat(TWO.peers(MEMBERS)).containsOnlyKeys("n1", "n2", "n3", "n4");
        assertThat(TWO.after(new MembershipEvent.Added("n4")).joining()).isEmpty();

        PendingMembers cancelled = TWO.after(new MembershipEvent.RemovalRequested("n4", false));

        assertThat(cancelled.joining()).isEmpty();
        assertThat(cancelled.after(new MembershipEvent.Added("n4")).leaving()).containsKey("n4");
    }

    @Test
    void aRestoredClusterForgetsTheNodesThatWereJoining() {
        assertThat(TWO.inEpoch(7)).isEqualTo(TWO);
        assertThat(TWO.inEpoch(8).joining()).isEmpty();
        assertThat(TWO.after(new MembershipEvent.AdditionRequested(voter(5).peer(), 8))
                        .joining())
                .containsOnlyKeys("n5");
    }

    @Test
    void aJoiningNodeHasItsNameAndPortsLikeAMember() {
        assertThat(TWO.objection(N4, MEMBERS)).isEmpty();
        assertThat(TWO.objection(voter(3).peer(), MEMBERS)).isEmpty();
        assertThat(TWO.objection(voter(1).peer(), MEMBERS)).get(STRING).contains("is being removed");
        assertThat(TWO.objection(voter(4).peer(), MEMBERS)).get(STRING).contains("needs a new name");
        assertThat(TWO.objection(new RaftPeer("n5", N4.host(), N4.actorPort(), 1), MEMBERS))
                .contains("n4 already uses that host and port");
    }

    @Test
    void aJoiningNodeCountsTowardsTheLargestCluster() {
        List<RaftMember> members = IntStream.range(10, 9 + RaftSettings.MAX_PEERS)
                .mapToObj(PendingMembersTest::voter)
                .toList();

        assertThat(PendingMembers.NONE.objection(voter(5).peer(), members)).isEmpty();
        assertThat(TWO.objection(voter(5).peer(), members)).get(STRING).contains("at most");
    }

    private static RaftMember voter(int number) {
        return new RaftMember(new RaftPeer("n" + number, "192.0.2." + number, 7101, 7102), RaftMember.Role.VOTER);
    }

    @Test
    void onceForcedStaysForced() {
        assertThat(TWO.after(new MembershipEvent.RemovalRequested("n2", false))).isEqualTo(TWO);
        assertThat(TWO.after(new MembershipEvent.RemovalRequested("n1", true)).leaving())
                .containsEntry("n1", true);
    }

    @Test
    void isReadAsItWasWritten() {
        assertThat(PendingMembersCodec.decode(PendingMembersCodec.encode(TWO))).isEqualTo(TWO);
        assertThat(PendingMembersCodec.decode(PendingMembersCodec.encode(PendingMembers.NONE)))
                .isEqualTo(PendingMembers.NONE);
        for (MembershipEvent event : new MembershipEvent[] {
            new MembershipEvent.AdditionRequested(N4, 7),
            new MembershipEvent.Added("n4"),
            new MembershipEvent.RemovalRequested("n1", true),
            new MembershipEvent.RemovalRequested("n1", false),
            new MembershipEvent.Removed("n1")
        }) {
            assertThat(PendingMembersCodec.decodeEvent(PendingMembersCodec.encodeEvent(event)))
                    .isEqualTo(event);
        }
    }

    @Test
    void whatWasCutOffLengthenedOrIsOfAnotherVersionIsRefused() {
        byte[] whole = PendingMembersCodec.encode(TWO);
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatExceptionOfType(CorruptRecordException.class)
                    .as("%d bytes", length)
                    .isThrownBy(() -> PendingMembersCodec.decode(cut));
        }
        assertThatExceptionOfType(CorruptRecordException.class)
                .isThrownBy(() -> PendingMembersCodec.decode(Arrays.copyOf(whole, whole.length + 1)));
        byte[] later = whole.clone();
        later[0] = 2;
        assertThatExceptionOfType(CorruptRecordException.class).isThrownBy(() -> PendingMembersCodec.decode(later));
        byte[] kind = PendingMembersCodec.encodeEvent(new MembershipEvent.Removed("n1"));
        kind[1] = 9;
        assertThatExceptionOfType(CorruptRecordException.class).isThrownBy(() -> PendingMembersCodec.decodeEvent(kind));
    }
}
