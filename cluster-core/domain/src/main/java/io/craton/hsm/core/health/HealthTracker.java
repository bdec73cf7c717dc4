package io.craton.hsm.core.health;

import io.craton.hsm.core.health.ClusterHealth.Link;
import io.craton.hsm.core.health.HealthReport.Silence;
import io.craton.hsm.core.health.HealthReport.Stall;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the stalls and silences that one node observes, and turns them and the reports of the other nodes into a
 * {@link Verdict}. It has no clock: time is the number of calls of {@link #round}. Not thread-safe.
 */
public final class HealthTracker {
    /** The pause between two rounds. */
    public static final Duration ROUND = Duration.ofMillis(250);

    /** On a machine that is not slow, a node may make no progress for 1.5 s. */
    static final int MIN_PATIENCE = 6;

    static final int MAX_PATIENCE = 40;

    /** One step can take several syncs, so the patience is this many times the longest recent stall. */
    private static final int PATIENCE_PER_STALL = 6;

    /** The patience falls by one round in this many rounds. */
    private static final int DECAY_ROUNDS = 4;

    /**
     * The patience for links follows that for stalls by one round in this many, so that only lasting slowness raises
     * it. The stalls that end with one fault must not hide the silence of the next.
     */
    private static final int RISE_ROUNDS = 16;

    /**
     * A link is a reason to move the groups only after 5 s without a gap. While a node flaps, its connections come back
     * at different times.
     */
    static final int STEADY_ROUNDS = 20;

    /**
     * The first messages over a repaired link are those that have waited, so the first reports say that all is well. The
     * other direction may still be broken.
     */
    private static final int RETURN_ROUNDS = 3;

    /** For 90 s, a new process loads and compiles its code, and tests its algorithms. */
    static final int WARM_UP_ROUNDS = 360;

    /** Counters stop here, long after every limit. */
    private static final int MAX_ROUNDS = 10 * MAX_PATIENCE;

    /**
     * What a node has observed since its previous round.
     *
     * @param reports the latest from each node that has sent any in this time
     * @param raftSenders the nodes from which anything has arrived on the Raft port
     * @param backlogs the work that is waiting now
     * @param leaders the leaders of all groups, as far as they are known
     * @param silenceLimit how long the followers on this node wait for a silent leader; it grows under load
     * @param rebuilding see {@link HealthReport}
     */
    public record Observation(
            List<String> voters,
            Collection<HealthReport> reports,
            Set<String> raftSenders,
            Collection<Backlog> backlogs,
            Set<String> leaders,
            Duration silenceLimit,
            List<Integer> rebuilding) {}

    /**
     * The result of a round.
     *
     * @param report to be sent to the other nodes
     * @param fault why clients should leave this node; empty unless that has been so for a while
     * @param successor a node that should lead in place of this one, because it reaches more nodes
     * @param lost the nodes whose link to this one is broken, or has only just come back
     * @param fit the nodes that have had no trouble at all in the last second
     */
    public record Verdict(
            HealthReport report,
            ClusterHealth cluster,
            Optional<String> fault,
            Optional<String> successor,
            Set<String> lost,
            Set<String> fit) {}

    private final String self;
    private final Map<String, HealthReport> reports = new HashMap<>();
    private Map<String, Silence> silences = Map.of();
    private Map<Backlog, Integer> waiting = Map.of();
    private final Map<String, Integer> roundsToReturn = new HashMap<>();
    private Map<String, Integer> fitRounds = Map.of();
    private Map<Link, Integer> linkRounds = Map.of();
    private int ownPatience = MIN_PATIENCE;
    private int sharedPatience = MIN_PATIENCE;
    private int linkPatience = MIN_PATIENCE;
    private int faultyRounds;
    private int outreachedRounds;
    private long rounds;
    private long calmRounds;
    private boolean isCutOff;

    public HealthTracker(String self) {
        this.self = self;
    }

    /** Call once in each {@link #ROUND}. */
    public Verdict round(Observation seen) {
        seen.reports().forEach(report -> reports.put(report.node(), report));
        reports.keySet().retainAll(seen.voters());
        countSilences(seen);
        int endedStall = countStalls(seen.backlogs());
        adaptTimeout(isCutOff ? 0 : endedStall, seen);
        HealthReport report = new HealthReport(
                self,
                List.copyOf(silences.values()),
                unheard(),
                stalls(),
                stalledPeers(),
                ownPatience,
                ++rounds <= WARM_UP_ROUNDS,
                seen.rebuilding());
        int longestSilence = Math.max(linkPatience + (rounds % RISE_ROUNDS == 0 ? 1 : 0), forLoad(seen));
        ClusterHealth cluster = new ClusterHealth(report, reports.values(), seen.voters(), longestSilence);
        sharedPatience = cluster.patience();
        linkPatience = cluster.linkPatience();
        isCutOff = cluster.isCutOff();
        return new Verdict(
                report,
                cluster,
                fault(cluster, seen.leaders()),
                successor(cluster),
                lost(cluster, seen.voters()),
                fit(cluster, seen.voters()));
    }

    private void countSilences(Observation seen) {
        Set<String> actorSenders =
                seen.reports().stream().map(HealthReport::node).collect(Collectors.toSet());
        Map<String, Silence> next = new TreeMap<>();
        for (String peer : seen.voters()) {
            Silence before = silences.getOrDefault(peer, new Silence(peer, 0, 0));
            int actorRounds = count(before.actorRounds(), !actorSenders.contains(peer));
            int raftRounds = count(before.raftRounds(), !seen.raftSenders().contains(peer));
            next.put(peer, new Silence(peer, actorRounds, raftRounds));
        }
        next.remove(self);
        silences = next;
    }

    /** Reports do not arrive in every round, so the one before counts too. */
    private Stream<HealthReport> justReceived() {
        return silences.values().stream()
                .filter(peer -> peer.actorRounds() <= 1)
                .flatMap(peer -> Stream.ofNullable(reports.get(peer.peer())));
    }

    private List<Silence> unheard() {
        return silences.values().stream().flatMap(it -> unheardBy(it).stream()).toList();
    }

    /** A link that fails in one direction and then in the other has been broken since the first. */
    private Optional<Silence> unheardBy(Silence since) {
        Optional<Silence> reported =
                Optional.ofNullable(reports.get(since.peer())).flatMap(it -> it.silenceOf(self));
        if (since.actorRounds() <= 1) {
            return reported.map(it -> new Silence(since.peer(), it.actorRounds(), it.raftRounds()));
        }
        return reported.filter(it -> it.actorRounds() > 1)
                .map(it -> new Silence(since.peer(), it.actorRounds() + since.actorRounds(), since.raftRounds()));
    }

    private List<String> stalledPeers() {
        return justReceived()
                .filter(report -> report.stalledRounds() >= sharedPatience)
                .map(HealthReport::node)
                .toList();
    }

    /** Returns the length of the longest stall that has ended. */
    private int countStalls(Collection<Backlog> backlogs) {
        Map<Backlog, Integer> ended = new HashMap<>(waiting);
        Map<Backlog, Integer> next = new HashMap<>();
        for (Backlog backlog : backlogs) {
            next.put(backlog, count(waiting.getOrDefault(backlog, 0), true));
            ended.remove(backlog);
        }
        waiting = next;
        return ended.values().stream().max(Integer::compare).orElse(0);
    }

    private List<Stall> stalls() {
        Map<Backlog.Work, Integer> longest = new EnumMap<>(Backlog.Work.class);
        waiting.forEach((backlog, length) -> longest.merge(backlog.work(), length, Math::max));
        return longest.entrySet().stream()
                .map(it -> new Stall(it.getKey(), it.getValue()))
                .toList();
    }

    /**
     * A stall that ends was slowness, unless the node was cut off. It can at most double the patience, so that a long
     * fault is soon forgotten. The patience does not fall while another node has such a stall: work that is slow on
     * every leader then finishes after a few elections.
     */
    private void adaptTimeout(int endedStall, Observation seen) {
        boolean isCalm = seen.reports().stream()
                .mapToInt(HealthReport::stalledRounds)
                .noneMatch(length -> length > 1 && length < MAX_PATIENCE);
        int decayed = isCalm && ++calmRounds % DECAY_ROUNDS == 0 ? ownPatience - 1 : ownPatience;
        int forStall = Math.min(PATIENCE_PER_STALL * endedStall, 2 * sharedPatience);
        ownPatience = Math.clamp(Math.max(decayed, forStall), forLoad(seen), MAX_PATIENCE);
    }

    /** The least patience. It stays above the limit for heartbeats, which follows the load of the processor. */
    private static int forLoad(Observation seen) {
        long rounds = seen.silenceLimit().multipliedBy(3).dividedBy(ROUND.multipliedBy(2));
        return Math.clamp(rounds, MIN_PATIENCE, MAX_PATIENCE);
    }

    /**
     * A healthy node can lose its leader too, but only until another one is elected. Rounds without any known leader do
     * not restart the count, because a node that loses large packets forgets its leaders again and again.
     */
    private Optional<String> fault(ClusterHealth cluster, Set<String> leaders) {
        boolean isFaulty =
                cluster.unhealthy().contains(self) || leaders.stream().anyMatch(cluster::hasLost);
        if (isFaulty || !leaders.isEmpty()) {
            faultyRounds = count(faultyRounds, isFaulty);
        }
        return faultyRounds >= cluster.prompt() || (isCutOff && !leaders.isEmpty())
                ? cluster.symptom(self).or(() -> Optional.of("it has lost its connection to a leader"))
                : Optional.empty();
    }

    /** The others may notice a little later than this node that a node has stopped. */
    private Optional<String> successor(ClusterHealth cluster) {
        Map<Link, Integer> before = linkRounds;
        linkRounds = cluster.promptLinks().stream()
                .collect(Collectors.toMap(link -> link, link -> count(before.getOrDefault(link, 0), true)));
        Optional<String> better = cluster.betterConnected(linkRounds.keySet().stream()
                .filter(link -> linkRounds.getOrDefault(link, 0) >= STEADY_ROUNDS)
                .collect(Collectors.toSet()));
        outreachedRounds = count(outreachedRounds, better.isPresent());
        return better.filter(_ -> outreachedRounds >= cluster.linkPrompt() / 2);
    }

    private Set<String> lost(ClusterHealth cluster, List<String> voters) {
        roundsToReturn.replaceAll((node, left) -> cluster.isLinked(self, node) ? left - 1 : left);
        voters.stream().filter(cluster::hasLost).forEach(node -> roundsToReturn.put(node, RETURN_ROUNDS));
        roundsToReturn.entrySet().removeIf(it -> it.getValue() == 0 || !voters.contains(it.getKey()));
        return Set.copyOf(roundsToReturn.keySet());
    }

    private Set<String> fit(ClusterHealth cluster, List<String> voters) {
        Map<String, Integer> before = fitRounds;
        fitRounds = voters.stream()
                .collect(Collectors.toMap(
                        node -> node, node -> count(before.getOrDefault(node, 0), cluster.isFit(node))));
        long second = Duration.ofSeconds(1).dividedBy(ROUND);
        return voters.stream()
                .filter(node -> fitRounds.getOrDefault(node, 0) > second)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The number of consecutive rounds in which a condition has held. */
    private static int count(int before, boolean holds) {
        return holds ? Math.min(before + 1, MAX_ROUNDS) : 0;
    }
}
