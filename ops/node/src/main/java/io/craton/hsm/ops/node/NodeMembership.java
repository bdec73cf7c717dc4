package io.craton.hsm.ops.node;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.system.Roster;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.ops.members.MemberKeyService;
import io.craton.hsm.ops.members.MembershipEvent;
import io.craton.hsm.ops.members.MembershipReconciler;
import io.craton.hsm.ops.members.MembershipService;
import io.craton.hsm.ops.members.MembershipStability;
import io.craton.hsm.ops.members.MetaRoster;
import io.craton.hsm.ops.members.PendingMembers;
import io.craton.hsm.ops.members.RemovalMarker;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.replica.RaftNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks this node's membership every second. Opens the gateway once the node is a voter in every group, and shuts the
 * node down when it is removed. Thread-safe.
 */
final class NodeMembership implements AutoCloseable {
    /** Receives changes in this node's membership. Calls are sequential and may block for a few seconds. */
    interface Host {
        /** The node is a voter in every group. Called every second while that holds. */
        void mayServe();

        /** The node is being removed and must stop serving and leading. Called every second while that holds. */
        void leave();

        /** The node has been removed and must exit. */
        void removed(String message);
    }

    private static final Logger LOG = LoggerFactory.getLogger(NodeMembership.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final RaftNode raft;
    private final GroupReports groups;
    private final MetaRoster roster;
    private final MembershipStability steady = new MembershipStability();
    private final MemberKeyService keys;
    private final MembershipReconciler reconciler;
    private final MembershipService service;
    private final RemovalMarker mark;
    private final PeerTimeouts timeouts = new PeerTimeouts(this::memberPorts);
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-members").factory());
    private volatile boolean leaving;

    /**
     * @param keys started and closed with this object
     * @param configured the nodes in the configuration file
     * @param nodes the last known status of all nodes
     * @param agreed the replicated set of pending additions and removals; empty while it is unavailable
     */
    NodeMembership(
            RaftNode raft,
            MemberKeyService keys,
            GroupReports groups,
            List<RaftPeer> configured,
            Path dataDirectory,
            Supplier<List<NodeAnswer>> nodes,
            Supplier<Optional<AgreedState<PendingMembers, MembershipEvent>>> agreed,
            Supplier<Optional<AgreedState<AuditTree, AuditTreeEvent>>> auditTree) {
        this.raft = raft;
        this.keys = keys;
        this.groups = groups;
        this.roster = new MetaRoster(raft, configured);
        this.reconciler = new MembershipReconciler(raft, keys, nodes, agreed);
        this.service = new MembershipService(raft, keys, reconciler, nodes, agreed, auditTree);
        this.mark = new RemovalMarker(dataDirectory);
    }

    /** Prevents a removed node from starting. */
    static void requireNotRemoved(String node, Path dataDirectory) throws NodeStartException {
        RemovalMarker mark = new RemovalMarker(dataDirectory);
        if (mark.exists()) {
            throw NodeStartException.removal(mark.message(node));
        }
    }

    void begin(Host host) {
        keys.start();
        var _ = worker.scheduleWithFixedDelay(
                () -> poll(host), POLL_INTERVAL.toMillis(), POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        timeouts.start();
    }

    private Set<Integer> memberPorts() {
        return raft.members(GroupId.META).stream()
                .flatMap(member ->
                        Stream.of(member.peer().raftPort(), member.peer().actorPort()))
                .collect(Collectors.toUnmodifiableSet());
    }

    Roster roster() {
        return roster;
    }

    MembershipStability steady() {
        return steady;
    }

    MembershipReconciler reconciler() {
        return reconciler;
    }

    MembershipService service() {
        return service;
    }

    /** Whether applications may be served: this node is a voter in every group and is not being removed. */
    boolean mayServe() {
        return !leaving
                && raft.groups().stream().allMatch(group -> raft.voters(group).contains(raft.name()));
    }

    private void poll(Host host) {
        try {
            for (GroupId group : raft.groups()) {
                steady.update(
                        group,
                        raft.members(group).stream().map(RaftMember::name).collect(Collectors.toUnmodifiableSet()),
                        System.nanoTime());
            }
            reconcileGroups();
            if (!leaving && (reconciler.isBeingRemoved() || raft.wasRemoved())) {
                leaving = true;
                LOG.warn("node {} is being removed from the cluster; handing over its work", raft.name());
            }
            if (leaving) {
                leave(host);
            } else if (mayServe()) {
                host.mayServe();
            }
        } catch (RuntimeException e) {
            LOG.warn("membership check failed: {}", e.toString(), e);
        }
    }

    /** Failures are only logged, so that they do not prevent this node from leaving. */
    private void reconcileGroups() {
        try {
            reconciler.reconcile();
        } catch (RuntimeException e) {
            LOG.warn("cannot reconcile group membership: {}", e.toString());
        }
    }

    private void leave(Host host) {
        host.leave();
        if (isOut()) {
            try {
                mark.create();
            } catch (IOException e) {
                LOG.error("cannot record this node's removal, or erase its login secrets", e);
            }
            host.removed(mark.message(raft.name()));
        }
    }

    /** A replica stops permanently when its group removes this node. */
    private boolean isOut() {
        return reconciler.isRemoved() || groups.dead().isPresent();
    }

    /** Whether this node is being removed. */
    boolean isLeaving() {
        return leaving || raft.wasRemoved();
    }

    @Override
    public void close() {
        worker.shutdownNow();
        timeouts.close();
        keys.close();
    }
}
