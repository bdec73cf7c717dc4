package io.craton.hsm.core.health;

import io.craton.hsm.core.health.HealthReport.Silence;
import io.craton.hsm.core.health.HealthReport.Stall;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The health of the voters as one node sees it, from its own {@link HealthReport} and the latest of every other node.
 *
 * <p>There is one rule: a node is <em>unhealthy</em> if it makes no progress for a majority that does make progress. It
 * does not matter whether its work has stalled, or its messages are lost. If all nodes are slow or broken, none is
 * unhealthy, because no other node could do better. Only availability depends on these conclusions. Immutable.
 */
public final class ClusterHealth {
    record Link(String from, String to) {}

    private final HealthReport own;
    private final List<String> voters;

    /** Includes this node's own. */
    private final Map<String, HealthReport> reports;

    private final int patience;
    private final int linkPatience;

    /** The voters that make progress and exchange messages with this node. */
    private final List<String> witnesses;

    private final List<String> unhealthy;

    /** @param longestSilence bounds the patience for links */
    ClusterHealth(HealthReport own, Collection<HealthReport> others, List<String> voters, int longestSilence) {
        Map<String, HealthReport> byNode = new HashMap<>();
        others.forEach(report -> byNode.put(report.node(), report));
        byNode.put(own.node(), own);
        this.own = own;
        this.voters = List.copyOf(voters);
        this.reports = Map.copyOf(byNode);
        this.patience = sharedPatience(own, others, voters.size());
        this.linkPatience = Math.min(patience, longestSilence);
        this.witnesses = voters.stream()
                .filter(node -> isWorking(node) && isLinked(own.node(), node))
                .toList();
        this.unhealthy =
                voters.stream().filter(node -> isUnhealthy(node, witnesses)).toList();
    }

    /**
     * The second highest, so that no single node can make the others tolerate more. Nodes that are warming up have no
     * say if a majority is not.
     */
    private static int sharedPatience(HealthReport own, Collection<HealthReport> others, int voters) {
        List<HealthReport> recent = Stream.concat(
                        Stream.of(own), others.stream().filter(it -> age(own, it) < it.patience()))
                .toList();
        List<HealthReport> warm =
                recent.stream().filter(it -> !it.isWarmingUp()).toList();
        return (warm.size() > voters / 2 ? warm : recent)
                .stream()
                        .map(HealthReport::patience)
                        .sorted(Comparator.reverseOrder())
                        .skip(1)
                        .findFirst()
                        .orElse(own.patience());
    }

    /** The rounds after which a stall is a fault. */
    int patience() {
        return patience;
    }

    /** The rounds after which a silence is a fault. */
    int linkPatience() {
        return linkPatience;
    }

    /** A shorter stall counts as progress. The gap to {@link #patience} absorbs the differences between observers. */
    int prompt() {
        return 2 * patience / 3;
    }

    /** The same for a silence. */
    int linkPrompt() {
        return 2 * linkPatience / 3;
    }

    /** The voters that must not lead. They include those that are not running. */
    public List<String> unhealthy() {
        return unhealthy;
    }

    /** The voters that have just started. They take seconds longer to begin leading, so the others go first. */
    public Set<String> warmingUp() {
        return reports.values().stream()
                .filter(HealthReport::isWarmingUp)
                .map(HealthReport::node)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The {@link #unhealthy} nodes that the others can replace in a group. A node that rebuilds its replica has no vote. */
    public List<String> replaceableIn(int group) {
        List<String> electors = witnesses.stream()
                .filter(witness -> fresh(witness)
                        .filter(it -> !it.rebuilding().contains(group))
                        .isPresent())
                .toList();
        return unhealthy.stream().filter(node -> isUnhealthy(node, electors)).toList();
    }

    private boolean isUnhealthy(String node, List<String> judges) {
        return isMajority(judges.stream()
                .filter(witness -> !witness.equals(node) && (isStalled(node) || isBroken(witness, node)))
                .count());
    }

    /** Whether the node makes progress, and exchanges messages with every node that does. */
    boolean isFit(String node) {
        return witnesses.contains(node) && witnesses.stream().allMatch(witness -> isLinked(witness, node));
    }

    /**
     * A node that reaches all nodes that this one does, and also a running node that this one has lost.
     *
     * @param steady the links that count for the lost node
     */
    Optional<String> betterConnected(Set<Link> steady) {
        List<String> lost = voters.stream().filter(this::hasLost).toList();
        return witnesses.stream()
                .filter(other -> voters.stream().allMatch(node -> lost.contains(node) || isLinked(other, node)))
                .filter(other ->
                        lost.stream().anyMatch(node -> steady.contains(new Link(other, node)) && !isStalled(node)))
                .findFirst();
    }

    /**
     * The links on which not even a few messages are missing, as reported. Each is listed in both directions. The age
     * of a report does not count: it grows when this node loses the sender, which says nothing about its other links.
     */
    List<Link> promptLinks() {
        return voters.stream()
                .flatMap(from -> voters.stream().map(to -> new Link(from, to)))
                .filter(link -> silences(link.from(), link.to()).findAny().isPresent())
                .filter(link -> silences(link.from(), link.to()).allMatch(it -> it.rounds() < linkPatience / 2))
                .toList();
    }

    /** Whether this node's link to {@code node} is broken. */
    boolean hasLost(String node) {
        return isBroken(own.node(), node);
    }

    /** Whether the nodes that this one still reaches are too few for a majority. An election cannot fix that. */
    boolean isCutOff() {
        return !isMajority(voters.stream().filter(node -> !hasLost(node)).count());
    }

    /** The time after which the node's stall is a fault, or its silence if it has not stalled. */
    public Duration limit(String node) {
        return HealthTracker.ROUND.multipliedBy(isStalled(node) ? patience : linkPatience);
    }

    /**
     * What is wrong with a node that is running, as a phrase such as "its disk does not complete writes". A node that
     * has no healthy majority around it knows only its own symptom.
     */
    public Optional<String> symptom(String node) {
        if (node.equals(own.node())) {
            return stall(node).or(() -> lostMessages(node, isMajority(witnesses.size()) ? witnesses : voters));
        }
        return isMajority(witnesses.size()) && !isGone(node)
                ? stall(node).or(() -> lostMessages(node, witnesses))
                : Optional.empty();
    }

    /** The nodes that have a {@link #symptom}, with that symptom. */
    public SortedMap<String, String> symptoms() {
        SortedMap<String, String> found = new TreeMap<>();
        voters.forEach(node -> symptom(node).ifPresent(symptom -> found.put(node, symptom)));
        return found;
    }

    /** The symptom of the node's work that has made no progress for too long, if any. */
    public Optional<String> stall(String node) {
        return fresh(node).stream()
                .flatMap(report -> report.stalls().stream())
                .filter(stall -> stall.rounds() >= patience)
                .map(Stall::work)
                .min(Comparator.naturalOrder())
                .map(Backlog.Work::symptom);
    }

    private Optional<String> lostMessages(String node, List<String> peers) {
        List<String> lost = peers.stream().filter(peer -> isBroken(node, peer)).toList();
        List<Silence> silences =
                lost.stream().flatMap(peer -> silences(node, peer)).toList();
        boolean actor = silences.stream().anyMatch(it -> it.actorRounds() >= linkPatience);
        boolean raft = silences.stream().anyMatch(it -> it.raftRounds() >= linkPatience);
        String ports = actor && raft ? "actor and Raft ports" : actor ? "actor port" : "Raft port";
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("it loses messages to or from " + String.join(", ", lost) + " on the " + ports);
    }

    /** Whether no witness hears the node on any port. It is then probably not running. */
    private boolean isGone(String node) {
        return witnesses.stream()
                .allMatch(witness -> fresh(witness)
                        .flatMap(report -> report.silenceOf(node))
                        .filter(it -> Math.min(it.actorRounds(), it.raftRounds()) >= linkPrompt())
                        .isPresent());
    }

    private boolean isWorking(String node) {
        return fresh(node).filter(it -> it.stalledRounds() < prompt()).isPresent();
    }

    /**
     * Over a flapping link, the node's own report may reach only some of the others. Their word counts only if the node
     * has not just reported progress, so that no single node can depose a healthy leader.
     */
    private boolean isStalled(String node) {
        if (isWorking(node)) {
            return false;
        }
        return fresh(node).filter(it -> it.stalledRounds() >= patience).isPresent()
                || witnesses.stream()
                        .flatMap(witness -> fresh(witness).stream())
                        .anyMatch(it -> it.stalledPeers().contains(node));
    }

    /** Whether messages pass between two nodes, according to each of them that this node hears. */
    boolean isLinked(String a, String b) {
        return a.equals(b) || ((fresh(a).isPresent() || fresh(b).isPresent()) && hears(a, b) && hears(b, a));
    }

    /** The silence may have gone on since the report was sent. */
    private boolean hears(String node, String peer) {
        return fresh(node)
                .map(report -> report.silenceOf(peer).isPresent()
                        && report.linkTo(peer).allMatch(it -> it.rounds() + age(own, report) < linkPrompt()))
                .orElse(true);
    }

    private boolean isBroken(String a, String b) {
        return silences(a, b).anyMatch(it -> it.rounds() >= linkPatience);
    }

    private Stream<Silence> silences(String a, String b) {
        return Stream.concat(
                fresh(a).stream().flatMap(report -> report.linkTo(b)),
                fresh(b).stream().flatMap(report -> report.linkTo(a)));
    }

    private Optional<HealthReport> fresh(String node) {
        return Optional.ofNullable(reports.get(node)).filter(report -> age(own, report) < linkPrompt());
    }

    /** Reports arrive on the actor port. */
    private static int age(HealthReport own, HealthReport report) {
        return own.silenceOf(report.node()).map(Silence::actorRounds).orElse(0);
    }

    private boolean isMajority(long nodes) {
        return nodes > voters.size() / 2;
    }
}
