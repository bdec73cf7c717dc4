package io.craton.hsm.ops.node.leader;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.core.admin.NodeCondition;
import io.craton.hsm.core.health.HealthTracker;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupProgress;
import io.craton.hsm.raft.GroupStatus;
import io.craton.hsm.raft.NotLeaderException;
import io.craton.hsm.raft.replica.RaftNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership gracefully: on an operator's request, when the node drains or stops, to a node that is better connected, and back to a group's
 * preferred leader. A transfer takes tens of milliseconds, much less than an election. It is best effort with a
 * timeout; if it fails, the current leader stays or an election follows. Thread-safe.
 */
public final class LeadershipHandOver {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipHandOver.class);

    /** Timeout for one transfer attempt. All groups are transferred in parallel. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(400);

    /** Timeout for a transfer that no caller waits for. The group accepts no changes meanwhile. */
    private static final Duration BACKGROUND_TIMEOUT = Duration.ofSeconds(1);

    /** The verdict on a node lags behind a cut, so a node gets a group unasked only if it answered within this time. */
    private static final Duration JUST_NOW = Duration.ofMillis(400);

    /** The maximum number of target nodes to try. */
    private static final int MAX_ATTEMPTS = 3;

    private final RaftNode raft;
    private final Supplier<HealthTracker.Verdict> health;
    private final Supplier<List<NodeAnswer>> nodes;
    private final BooleanSupplier draining;
    private final LeaderRebalancer rebalancer = new LeaderRebalancer(); // guarded by itself
    private volatile long nextSuccessionNanos = System.nanoTime();

    /**
     * @param health the latest verdict on the nodes
     * @param nodes the last known status of the nodes; empty if unknown
     * @param draining whether this node is draining
     */
    public LeadershipHandOver(
            RaftNode raft,
            Supplier<HealthTracker.Verdict> health,
            Supplier<List<NodeAnswer>> nodes,
            BooleanSupplier draining) {
        this.raft = raft;
        this.health = health;
        this.nodes = nodes;
        this.draining = draining;
    }

    /** Completes when {@code toNode} is the leader, or fails. */
    public CompletionStage<Void> transfer(GroupId group, String toNode, Duration deadline) {
        return raft.transferLeadership(group, toNode, deadline);
    }

    /** Transfers all groups that this node leads to other nodes. Blocks for a few seconds at most. */
    public void all() {
        Set<String> excluded = excluded();
        Set<String> warmingUp = health.get().cluster().warmingUp();
        List<GroupId> led = led();
        for (int attempt = 0; attempt < MAX_ATTEMPTS && !led.isEmpty(); attempt++) {
            List<CompletableFuture<Void>> transfers = new ArrayList<>();
            for (GroupId group : led) {
                List<String> others = raft.voters(group).stream()
                        .filter(name -> !excluded.contains(name))
                        .filter(name -> !isSilent(group, name))
                        .sorted()
                        .toList();
                if (attempt < others.size()) {
                    String to = inTurn(group, others, warmingUp).get(attempt);
                    transfers.add(transfer(group, to, ATTEMPT_TIMEOUT).toCompletableFuture());
                }
            }
            await(transfers);
            led = led();
        }
    }

    /** The order in which these nodes are offered a group. It spreads the groups over those that are not warming up. */
    static List<String> inTurn(GroupId group, List<String> nodes, Set<String> warmingUp) {
        List<String> order = new ArrayList<>(nodes);
        Collections.rotate(order, -group.index());
        order.sort(Comparator.comparing(warmingUp::contains));
        return order;
    }

    /** The nodes that must not get this node's groups. */
    private Set<String> excluded() {
        Set<String> names = new HashSet<>(health.get().cluster().unhealthy());
        describedNodes().stream().filter(NodeDescription::draining).forEach(node -> names.add(node.node()));
        names.add(raft.name());
        return names;
    }

    /** Begins to transfer all groups that this node leads to a better connected node. Does not block. */
    public void allTo(String successor) {
        List<GroupId> led = led();
        long now = System.nanoTime();
        if (led.isEmpty() || now - nextSuccessionNanos < 0 || excluded().contains(successor)) {
            return;
        }
        nextSuccessionNanos = now + BACKGROUND_TIMEOUT.toNanos();
        for (GroupId group : led) {
            // The transfer takes a lock that a failing disk can hold.
            Thread.startVirtualThread(() -> {
                if (hasJustAnswered(group, successor)) {
                    var _ = logged(group, successor, "which reaches more nodes");
                }
            });
        }
    }

    /** Never fails. */
    private CompletionStage<Boolean> logged(GroupId group, String to, String why) {
        return transfer(group, to, BACKGROUND_TIMEOUT).handle((_, failure) -> {
            if (failure == null) {
                LOG.info("transferred leadership of {} to {}, {}", group, to, why);
            } else {
                LOG.warn("cannot transfer leadership of {} to {}, {}: {}", group, to, why, failure.toString());
            }
            return failure == null;
        });
    }

    private boolean isSilent(GroupId group, String node) {
        return progress(group, node).filter(it -> !it.answers()).isPresent();
    }

    private boolean hasJustAnswered(GroupId group, String node) {
        return progress(group, node)
                .filter(it -> it.answers() && it.lastContactMillis() <= JUST_NOW.toMillis())
                .isPresent();
    }

    /** Empty also if this node has just been elected or deposed. */
    private Optional<GroupProgress.Member> progress(GroupId group, String node) {
        try {
            return raft.progress(group).members().stream()
                    .filter(it -> it.member().name().equals(node))
                    .findAny();
        } catch (NotLeaderException e) {
            return Optional.empty();
        }
    }

    /** Starts a transfer to a group's preferred leader if one is due. Called every second; does not block. */
    public void rebalance() {
        Set<GroupId> wanted = new HashSet<>();
        if (!draining.getAsBoolean()) {
            List<NodeDescription> described = describedNodes();
            led().stream()
                    .filter(group -> hasOtherHealthyPreferredLeader(group, described))
                    .forEach(wanted::add);
        }
        Optional<GroupId> next;
        synchronized (rebalancer) {
            next = rebalancer.next(wanted, this::canMoveUnnoticed, System.nanoTime());
        }
        next.ifPresent(this::transferToPreferred);
    }

    /** A new leader holds revocations back until every voter has confirmed, or until the earlier leases have expired. */
    private boolean canMoveUnnoticed(GroupId group) {
        return health.get().fit().containsAll(raft.voters(group))
                && preferred(group).filter(node -> hasJustAnswered(group, node)).isPresent();
    }

    private void transferToPreferred(GroupId group) {
        String to = preferred(group).orElseThrow();
        var _ = logged(group, to, "its preferred leader").thenAccept(succeeded -> {
            synchronized (rebalancer) {
                rebalancer.ended(succeeded, System.nanoTime());
            }
        });
    }

    private Optional<String> preferred(GroupId group) {
        return PreferredLeaders.of(group, raft.voters(group));
    }

    private boolean hasOtherHealthyPreferredLeader(GroupId group, List<NodeDescription> described) {
        Optional<String> preferred = preferred(group).filter(name -> !name.equals(raft.name()));
        return preferred.isPresent()
                && described.stream()
                        .filter(node -> node.node().equals(preferred.get()))
                        .anyMatch(node -> isHealthy(node, group));
    }

    private boolean isHealthy(NodeDescription node, GroupId group) {
        long applied = raft.status(group).appliedIndex();
        return node.serving()
                && health.get().fit().contains(node.node())
                && !node.draining()
                && node.groups().stream()
                        .filter(it -> it.name().equals(group.toString()))
                        .anyMatch(it -> it.alive()
                                && it.role() == NodeDescription.Role.FOLLOWER
                                && it.leader().equals(Optional.of(raft.name()))
                                && it.appliedIndex() >= applied - NodeCondition.MAX_LAG_ENTRIES);
    }

    private List<NodeDescription> describedNodes() {
        List<NodeDescription> described = new ArrayList<>();
        for (NodeAnswer answer : nodes.get()) {
            if (answer instanceof NodeAnswer.Described(NodeDescription node, Instant _)) {
                described.add(node);
            }
        }
        return described;
    }

    private List<GroupId> led() {
        return raft.groups().stream()
                .filter(group -> raft.status(group).role() == GroupStatus.Role.LEADER)
                .toList();
    }

    private static void await(List<CompletableFuture<Void>> transfers) {
        try {
            CompletableFuture.allOf(transfers.toArray(CompletableFuture[]::new))
                    .orTimeout(2 * ATTEMPT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            LOG.info("leadership transfer failed: {}", String.valueOf(e.getCause()));
        }
    }
}
