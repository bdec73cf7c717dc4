package io.craton.hsm.core.health;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a node tells every other node in each round. All times count the sender's own rounds, so a pause of its process
 * does not look like the silence of others.
 *
 * @param silences one for each other voter
 * @param unheard how long other voters have not heard the sender, as far as it knows. A third node may not get the
 *     reports of those voters itself.
 * @param stalls the longest for each kind of work that is waiting
 * @param stalledPeers the voters that have just reported too long a stall to the sender, which a third node may have missed
 * @param patience the rounds without progress that the sender would tolerate, given how slow it has been itself
 * @param isWarmingUp whether the sender has just started. It is then slow, however fast the other machines are.
 * @param rebuilding the numbers of the groups in which the sender cannot vote, because it rebuilds its replica
 */
public record HealthReport(
        String node,
        List<Silence> silences,
        List<Silence> unheard,
        List<Stall> stalls,
        List<String> stalledPeers,
        int patience,
        boolean isWarmingUp,
        List<Integer> rebuilding) {
    public HealthReport {
        silences = List.copyOf(silences);
        unheard = List.copyOf(unheard);
        stalls = List.copyOf(stalls);
        stalledPeers = List.copyOf(stalledPeers);
        rebuilding = List.copyOf(rebuilding);
    }

    /** The rounds since the sender last received anything from {@code peer}, on each of its two ports. */
    public record Silence(String peer, int actorRounds, int raftRounds) {
        int rounds() {
            return Math.max(actorRounds, raftRounds);
        }
    }

    /** Work that was found waiting, without progress, in this many consecutive rounds. */
    public record Stall(Backlog.Work work, int rounds) {}

    /** Empty if the sender does not know {@code peer} as a voter. */
    Optional<Silence> silenceOf(String peer) {
        return silences.stream().filter(it -> it.peer().equals(peer)).findFirst();
    }

    /** What the sender knows about both directions of its link to {@code peer}. */
    Stream<Silence> linkTo(String peer) {
        return Stream.concat(silences.stream(), unheard.stream())
                .filter(it -> it.peer().equals(peer));
    }

    /** Whether a silence or a stall has just begun. */
    public boolean hasNewProblem() {
        return IntStream.concat(
                        silences.stream().mapToInt(Silence::rounds),
                        stalls.stream().mapToInt(Stall::rounds))
                .anyMatch(rounds -> rounds == 2 || rounds == 3);
    }

    /** Whether the link to {@code peer} is silent on the actor port, while the small heartbeats of Raft still pass. */
    public boolean mayLoseLargePackets(String peer) {
        return linkTo(peer).anyMatch(it -> it.actorRounds() >= it.raftRounds() + 2);
    }

    int stalledRounds() {
        return stalls.stream().mapToInt(Stall::rounds).max().orElse(0);
    }
}
