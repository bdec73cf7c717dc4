package io.craton.hsm.ops.api.cluster;

import io.craton.hsm.core.admin.ReplicationStatus;
import io.craton.hsm.ops.api.ApiEnum;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the cluster's status.
 *
 * @param answeredBy the node that collected the status
 * @param alerts the most severe first
 * @param versions the distinct versions of the nodes that responded; more than one during an upgrade
 * @param approvedOnly whether every node that responded runs in approved mode
 */
public record ClusterView(
        String name,
        String answeredBy,
        FailureTolerance failureTolerance,
        List<AlertView> alerts,
        List<String> versions,
        int level,
        boolean approvedOnly,
        List<Group> groups,
        List<Node> nodes) {

    /**
     * How many more nodes may fail.
     *
     * @param nodes 0 if the next failure loses the quorum; negative if it is already lost
     */
    public record FailureTolerance(boolean quorum, int nodes, String words) {}

    /**
     * @param leader the node that reports itself as leader; absent if there is none
     * @param committedIndex the highest index that any node reports
     * @param members as the leader reports them, sorted by name; empty without a leader
     */
    public record Group(String name, @Nullable String leader, long term, long committedIndex, List<Member> members) {
        public Optional<Member> member(String node) {
            return members.stream().filter(it -> it.name().equals(node)).findFirst();
        }
    }

    /**
     * @param leaves whether the member is being removed
     * @param lagEntries the entries of the leader's log that the member has not acknowledged
     * @param lastContactMillis the time since it last responded to the leader; -1 if it never has
     */
    public record Member(String name, MemberRole role, boolean leaves, long lagEntries, long lastContactMillis) {
        public boolean voter() {
            return role != MemberRole.LEARNER;
        }
    }

    /**
     * A node. If it does not answer, only its name, its address and the last contact are known.
     *
     * @param host where other nodes reach it
     * @param listeners its addresses for remote applications: {@code tls://} for PKCS#11, {@code https://} for the KMS
     *     APIs, and {@code kmip://}
     * @param level the feature level of the node's build
     * @param sealed whether it waits for a passphrase, shares or its device; it then does not answer
     * @param lastContact when it last responded to this node; absent if it never has
     * @param recovering whether one of its replicas started empty and does not yet vote or count towards the quorum
     * @param integrity the result of checking its program files at the start
     * @param leads the groups that it leads
     */
    public record Node(
            String name,
            @Nullable String host,
            List<String> listeners,
            boolean answers,
            boolean sealed,
            @Nullable Instant lastContact,
            @Nullable String version,
            @Nullable Integer level,
            @Nullable Long uptimeSeconds,
            boolean serving,
            boolean draining,
            boolean recovering,
            @Nullable String integrity,
            List<String> leads,
            List<Replica> groups,
            List<Certificate> certificates,
            List<Backend> backends) {
        /** How far its slowest replica is behind. */
        public long lagEntries() {
            return groups.stream().mapToLong(Replica::lagEntries).max().orElse(0);
        }
    }

    /** @param lagEntries committed entries that the node has not applied yet */
    public record Replica(
            String group,
            ReplicaRole role,
            long term,
            @Nullable String leader,
            long committedIndex,
            long appliedIndex,
            long lagEntries,
            boolean alive) {}

    /**
     * @param use {@code node} or {@code admin}
     * @param fingerprint SHA-256, hexadecimal
     * @param loadedAt when the node loaded it
     * @param refused present if the files on disk have changed and the node rejected them
     */
    public record Certificate(
            String use,
            String subject,
            String issuer,
            String serial,
            String fingerprint,
            Instant notAfter,
            Instant loadedAt,
            @Nullable RefusedFiles refused) {}

    /** @param at the time of the last attempt to load them */
    public record RefusedFiles(Instant at, String reason) {}

    public record Backend(String name, String version, boolean usable, String detail) {}

    public enum MemberRole implements ApiEnum {
        LEADER,
        VOTER,
        /** It is being added, and does not count towards the quorum. */
        LEARNER
    }

    /** A replica's role in Raft. */
    public enum ReplicaRole implements ApiEnum {
        LEADER,
        /** It was elected, and has not applied all entries yet. */
        LEADER_NOT_READY,
        FOLLOWER,
        CANDIDATE,
        RECOVERING,
        DAMAGED,
        OTHER
    }

    /** The facts on which a {@link NodeCondition} depends. */
    public ReplicationStatus replication() {
        return new ReplicationStatus(
                groups.stream().map(ClusterView::group).toList(),
                nodes.stream().map(ClusterView::node).toList());
    }

    private static ReplicationStatus.Group group(Group group) {
        return new ReplicationStatus.Group(
                group.name(),
                Optional.ofNullable(group.leader()),
                group.members().stream()
                        .map(it -> new ReplicationStatus.Member(
                                it.name(), it.voter(), it.leaves(), it.lastContactMillis()))
                        .toList());
    }

    private static ReplicationStatus.Node node(Node node) {
        return new ReplicationStatus.Node(
                node.name(),
                node.answers(),
                node.serving(),
                node.draining(),
                node.recovering(),
                node.groups().stream()
                        .map(it -> new ReplicationStatus.Replica(
                                it.group(), Optional.ofNullable(it.leader()), it.lagEntries()))
                        .toList());
    }
}
