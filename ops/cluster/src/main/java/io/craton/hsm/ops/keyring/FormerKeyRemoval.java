package io.craton.hsm.ops.keyring;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.FormerKeys;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.edge.ResealingService;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.ops.members.AgreedJournal;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupStatus;
import io.craton.hsm.raft.journal.JournalRouter;
import io.craton.hsm.raft.replica.RaftNode;
import io.craton.hsm.raft.replica.RecordPurge;
import io.craton.hsm.raft.storage.OutdatedRecords;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Re-seals this node's share of the data with the active cluster key, and removes data sealed with former keys from
 * this node's disk. It starts only when every node seals with the active key, so the remaining work can only shrink.
 * Each step scans the current data, so a crash loses no progress. Steps must run on one thread.
 */
public final class FormerKeyRemoval {
    /** The key ID is within this many bytes of the start of a record; only Pekko's envelope precedes it. */
    private static final int ENVELOPE_BYTES = 512;

    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    /**
     * Grace period for actors that started replaying before a snapshot existed and still read the events it supersedes.
     */
    private static final Duration REPLAY_GRACE = Duration.ofSeconds(15);

    /** Minimum time between two log rollovers, so that every node can take the snapshots that truncate its log. */
    private static final Duration ROLLOVER_INTERVAL = Duration.ofSeconds(30);

    /** Limits the deletions per step, so that they do not delay application requests. */
    private static final int MAX_DROPS = 256;

    private static final Logger LOG = LoggerFactory.getLogger(FormerKeyRemoval.class);

    private final RaftNode raft;
    private final JournalRouter journal;
    private final ResealingService sealing;
    private final List<AgreedJournal<?, ?>> agreed;
    private final ClusterKey ring;
    private final Supplier<List<NodeAnswer>> nodes;
    private final Map<GroupId, RecordPurge> purges = new HashMap<>();
    private final Map<GroupId, Long> rolledOverNanos = new HashMap<>();

    /** Snapshots that supersede outdated events, and when each was first seen. */
    private final Map<String, SupersedingSnapshot> superseding = new HashMap<>();

    private final Map<GroupId, Scan> scans = new ConcurrentHashMap<>();

    private record SupersedingSnapshot(long snapshot, long sinceNanos) {}

    /**
     * @param term the term of the scan; a later term invalidates it, because a new leader is responsible for other
     *     states
     */
    private record Scan(long term, FormerKeys found) {}

    /** @param nodes the last known status of each node */
    public FormerKeyRemoval(
            RaftNode raft,
            JournalRouter journal,
            ResealingService sealing,
            List<AgreedJournal<?, ?>> agreed,
            ClusterKey ring,
            Supplier<List<NodeAnswer>> nodes) {
        this.raft = raft;
        this.journal = journal;
        this.sealing = sealing;
        this.agreed = List.copyOf(agreed);
        this.ring = ring;
        this.nodes = nodes;
    }

    /** The data in this node's replica that is still sealed with former keys; empty if not known yet. Thread-safe. */
    Optional<FormerKeys> left(GroupId group) {
        return Optional.ofNullable(scans.get(group))
                .filter(scan -> scan.term() == raft.status(group).term())
                .map(Scan::found);
    }

    /** Whether the last scans found nothing on this node. */
    boolean isDone() {
        return raft.groups().stream()
                .allMatch(group -> left(group).filter(FormerKeys::isNothing).isPresent());
    }

    /** Clears all progress. Called when there is no former key, or a node still uses it. */
    void reset() {
        scans.clear();
        purges.clear();
        superseding.clear();
    }

    /** Runs the next step for every group. Blocks for several seconds. */
    void step() {
        for (GroupId group : raft.groups()) {
            try {
                step(group);
            } catch (IOException | UnavailableException | RuntimeException e) {
                scans.remove(group);
                LOG.info(
                        "cannot re-seal the data of group {} with the active cluster key, will retry: {}",
                        group,
                        e.toString());
            }
        }
    }

    private void step(GroupId group) throws IOException, UnavailableException {
        RecordPurge purge = purges.computeIfAbsent(group, this::purge);
        RecordPurge.Remaining found = purge.step();
        List<String> journals = found.journal().entrySet().stream()
                .filter(entry -> entry.getValue().hiddenUpTo() == 0)
                .map(Map.Entry::getKey)
                .toList();
        GroupStatus status = raft.status(group);
        boolean leads = status.role() == GroupStatus.Role.LEADER;
        long inside = reseal(group, journals, leads);
        FormerKeys now = new FormerKeys(found.records() + inside, found.snapshots(), found.logEntries());
        scans.put(group, new Scan(status.term(), now));
        if (leads) {
            dropHidden(found.journal());
            if (now.records() == 0 && isInSomeLog(group, now) && mayRollOver(group)) {
                try {
                    purge.fillLog();
                } finally {
                    rolledOverNanos.put(group, System.nanoTime());
                }
            }
        }
    }

    private RecordPurge purge(GroupId group) {
        byte[] active = ring.beginning(Purpose.JOURNAL);
        return raft.purge(group, record -> !contains(record, active));
    }

    private static boolean contains(byte[] record, byte[] beginning) {
        int last = Math.min(record.length, ENVELOPE_BYTES) - beginning.length;
        for (int at = 0; at <= last; at++) {
            if (Arrays.equals(record, at, at + beginning.length, beginning, 0, beginning.length)) {
                return true;
            }
        }
        return false;
    }

    private long reseal(GroupId group, Collection<String> journals, boolean leads)
            throws IOException, UnavailableException {
        if (group.equals(GroupId.META)) {
            long inside = 0;
            for (AgreedJournal<?, ?> state : leads ? agreed : List.<AgreedJournal<?, ?>>of()) {
                inside += state.renew(TIMEOUT, journals);
            }
            return inside;
        }
        long ofSessions = sealing.sessions(group.index(), journals);
        OptionalLong ofTokens = leads ? sealing.tokens(group.index(), journals) : OptionalLong.of(0);
        return ofSessions + ofTokens.orElseThrow(() -> new IOException("a token is not responding"));
    }

    private void dropHidden(Map<String, OutdatedRecords> found) {
        long now = System.nanoTime();
        int drops = 0;
        for (Map.Entry<String, OutdatedRecords> entry : found.entrySet()) {
            String id = entry.getKey();
            long snapshot = entry.getValue().hiddenUpTo();
            if (snapshot == 0) {
                superseding.remove(id);
                continue;
            }
            SupersedingSnapshot seen = superseding.get(id);
            if (seen == null || seen.snapshot() != snapshot) {
                superseding.put(id, new SupersedingSnapshot(snapshot, now));
            } else if (now - seen.sinceNanos() >= REPLAY_GRACE.toNanos() && drops++ < MAX_DROPS) {
                var _ = journal.dropHidden(id, snapshot).whenComplete((_, failure) -> {
                    if (failure != null) {
                        LOG.info("cannot delete the superseded events of {}, will retry: {}", id, failure.toString());
                    }
                });
            }
        }
    }

    private boolean isInSomeLog(GroupId group, FormerKeys here) {
        return here.logEntries() > 0
                || everywhere().stream()
                        .filter(there -> !there.node().equals(raft.name()))
                        .anyMatch(there -> there.group().equals(group.toString())
                                && there.of().logEntries() > 0);
    }

    private boolean mayRollOver(GroupId group) {
        Long rolledOver = rolledOverNanos.get(group);
        return rolledOver == null || System.nanoTime() - rolledOver >= ROLLOVER_INTERVAL.toNanos();
    }

    /**
     * The data that is still sealed with former keys in one group on one node.
     *
     * @param of the counts that the node last reported
     */
    public record Remainder(String node, String group, FormerKeys of) {}

    /** The remaining data on all nodes, as last reported. Thread-safe. */
    List<Remainder> everywhere() {
        return nodes.get().stream()
                .flatMap(FormerKeyRemoval::described)
                .flatMap(node -> node.groups().stream()
                        .flatMap(group ->
                                group.formerKeys().stream().map(of -> new Remainder(node.node(), group.name(), of))))
                .toList();
    }

    private static Stream<NodeDescription> described(NodeAnswer answer) {
        return answer instanceof NodeAnswer.Described(NodeDescription node, Instant _)
                ? Stream.of(node)
                : Stream.empty();
    }

    /** Returns one message for each node that has, or may have, data sealed with former keys. */
    static List<String> remaining(Collection<String> members, List<NodeAnswer> answers) {
        Map<String, NodeDescription> described = answers.stream()
                .flatMap(FormerKeyRemoval::described)
                .collect(Collectors.toMap(NodeDescription::node, node -> node));
        return members.stream()
                .flatMap(member -> Optional.ofNullable(described.get(member))
                        .map(FormerKeyRemoval::remaining)
                        .orElseGet(() -> Optional.of(member + " does not answer"))
                        .stream())
                .toList();
    }

    private static Optional<String> remaining(NodeDescription node) {
        if (node.groups().stream().anyMatch(group -> group.formerKeys().isEmpty())) {
            return Optional.of(node.node() + " has not scanned all groups yet");
        }
        String left = node.groups().stream()
                .filter(group -> !group.formerKeys().orElseThrow().isNothing())
                .map(group -> describe(group.name(), group.formerKeys().orElseThrow()))
                .collect(Collectors.joining(", "));
        return left.isEmpty() ? Optional.empty() : Optional.of(node.node() + " has " + left);
    }

    private static String describe(String group, FormerKeys left) {
        return Stream.of(
                        count(left.records(), "record", "records"),
                        count(left.snapshots(), "snapshot", "snapshots"),
                        count(left.logEntries(), "log entry", "log entries"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" and ", "", " in " + group));
    }

    private static Optional<String> count(long number, String one, String several) {
        return number == 0 ? Optional.empty() : Optional.of(number + " " + (number == 1 ? one : several));
    }
}
