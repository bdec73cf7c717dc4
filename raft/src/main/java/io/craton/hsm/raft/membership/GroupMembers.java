package io.craton.hsm.raft.membership;

import io.craton.hsm.raft.GroupProgress;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** The members of one group according to the local replica and, on the leader, their progress. Thread-safe. */
public final class GroupMembers {
    private final RaftServer.Division division;
    private final Function<RaftMember, Optional<GroupProgress.Member>> followers;

    /** Cached with its configuration, because the members are read very often. */
    private volatile @Nullable Known known;

    private record Known(RaftConfiguration configuration, List<RaftMember> members) {}

    /** @param followers returns the progress of a follower, if this node tracks it */
    public GroupMembers(RaftServer.Division division, Function<RaftMember, Optional<GroupProgress.Member>> followers) {
        this.division = division;
        this.followers = followers;
    }

    /** Sorted by name. Empty if this node has not received a configuration yet. */
    public List<RaftMember> current() {
        return known().members();
    }

    private Known known() {
        RaftConfiguration present = division.getRaftConf();
        Known read = known;
        if (read == null || read.configuration() != present) {
            read = new Known(present, PeerRecords.members(present));
            known = read;
        }
        return read;
    }

    public Optional<RaftMember> find(String name) {
        return current().stream().filter(m -> m.name().equals(name)).findFirst();
    }

    /** The voters; empty while the latest configuration is joint or not committed. */
    public List<RaftPeer> settledVoters() {
        Known latest = known();
        return settled(latest.configuration())
                ? latest.members().stream()
                        .filter(member -> member.role() == RaftMember.Role.VOTER)
                        .map(RaftMember::peer)
                        .toList()
                : List.of();
    }

    RaftConfiguration configuration() {
        return division.getRaftConf();
    }

    /** Whether a configuration is committed and is not a joint configuration. */
    boolean settled(RaftConfiguration latest) {
        return latest.getPreviousPeers().isEmpty()
                && division.getRaftLog().getLastCommittedIndex() >= latest.getLogEntryIndex();
    }

    /** Meaningful only on the leader. */
    public GroupProgress progress() {
        long lastIndex = division.getRaftLog().getNextIndex() - 1;
        return new GroupProgress(
                lastIndex,
                current().stream()
                        .flatMap(member -> progress(member, lastIndex))
                        .toList());
    }

    private Stream<GroupProgress.Member> progress(RaftMember member, long lastIndex) {
        if (member.name().equals(division.getMemberId().getPeerId().toString())) {
            return Stream.of(new GroupProgress.Member(member, lastIndex, 0));
        }
        return Stream.of(followers.apply(member).orElse(new GroupProgress.Member(member, -1, -1)));
    }
}
