package io.craton.hsm.core.health;

import java.util.List;
import java.util.Optional;

/**
 * What a node tells every other node in each round. All times count the sender's own rounds, so a pause of its process
 * does not look like the silence of others.
 *
 * @param silences one for each other voter
 * @param stalls the longest for each kind of work that is waiting
 * @param patience the rounds without progress that the sender would tolerate, given how slow it has been itself
 */
public record HealthReport(String node, List<Silence> silences, List<Stall> stalls, int patience) {
    public HealthReport {
        silences = List.copyOf(silences);
        stalls = List.copyOf(stalls);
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

    int stalledRounds() {
        return stalls.stream().mapToInt(Stall::rounds).max().orElse(0);
    }
}
