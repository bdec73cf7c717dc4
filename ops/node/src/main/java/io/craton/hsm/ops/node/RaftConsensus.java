package io.craton.hsm.ops.node;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.table.PinnedHistory;
import io.craton.hsm.core.table.RecordSource;
import io.craton.hsm.ops.members.MembershipStability;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.LeadershipListener;
import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.journal.JournalRouter;
import io.craton.hsm.raft.replica.RaftNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts the Raft groups to the {@link Consensus} interface of the actors. Token groups are numbered from 1.
 * Thread-safe.
 */
final class RaftConsensus implements Consensus {
    private static final Logger LOG = LoggerFactory.getLogger(RaftConsensus.class);

    /** Pekko gives up a recovery that has received nothing for 30 seconds. */
    private static final Executor AFTER_RECOVERIES = Background.after(Duration.ofSeconds(35));

    private final RaftNode raft;
    private final JournalRouter journal;
    private final int tokenGroups;
    private final MembershipStability steady;
    private final Majority majority;
    private final Predicate<String> isLost;

    /** @param journal the journal of the actors' actor system */
    RaftConsensus(
            RaftNode raft,
            JournalRouter journal,
            int tokenGroups,
            MembershipStability steady,
            Majority majority,
            Predicate<String> isLost) {
        this.raft = raft;
        this.journal = journal;
        this.tokenGroups = tokenGroups;
        this.steady = steady;
        this.majority = majority;
        this.isLost = isLost;
    }

    @Override
    public int tokenGroups() {
        return tokenGroups;
    }

    @Override
    public String self() {
        return raft.name();
    }

    @Override
    public Optional<String> leader(int group) {
        return raft.leader(new GroupId(group));
    }

    @Override
    public boolean isWithoutMajority(int group) {
        return majority.isLost(new GroupId(group));
    }

    @Override
    public CompletionStage<Void> confirmLeadership(int group, long term) {
        return raft.confirmLeadership(new GroupId(group), term);
    }

    @Override
    public boolean isVoter(int group, String node) {
        return raft.voters(new GroupId(group)).contains(node);
    }

    @Override
    public boolean hasLost(String node) {
        return isLost.test(node);
    }

    @Override
    public boolean coversEarlierHolders(int group, Set<String> nodes) {
        if (raft.isStandalone()) {
            return nodes.contains(raft.name());
        }
        return steady.areCoveredBy(new GroupId(group), nodes, System.nanoTime());
    }

    @Override
    public OptionalLong earlierTermsEndedNanos(int group, long term) {
        return raft.earlierTermsEndedNanos(new GroupId(group), term);
    }

    @Override
    public long lastChange(int group, String residentId) {
        return raft.lastChange(new GroupId(group), residentId);
    }

    @Override
    public long epoch(int group) {
        return raft.epoch(new GroupId(group));
    }

    @Override
    public void addListener(Listener listener) {
        raft.addListener(new Numbered(listener));
    }

    @Override
    public String residentId(int group, String name) {
        return PersistenceIds.resident(new GroupId(group), name);
    }

    @Override
    public String roamingId(int group, String name) {
        return PersistenceIds.roaming(new GroupId(group), name);
    }

    @Override
    public void beginsUnwritten(String persistenceId) {
        journal.beginsUnwritten(persistenceId);
    }

    @Override
    public CompletionStage<Void> forget(String persistenceId) {
        return journal.forget(persistenceId);
    }

    @Override
    public void compactLater(String persistenceId, long snapshotSequenceNr) {
        var _ = CompletableFuture.supplyAsync(
                        () -> journal.dropHidden(persistenceId, snapshotSequenceNr), AFTER_RECOVERIES)
                .thenCompose(dropped -> dropped)
                .exceptionally(failure -> {
                    // Expected after a change of leader. The next compaction deletes the same records.
                    LOG.debug("the journal of {} was not compacted: {}", persistenceId, failure.toString());
                    return null;
                });
    }

    @Override
    public PinnedHistory pin(String persistenceId) {
        return journal.pin(persistenceId);
    }

    @Override
    public RecordSource records(String persistenceId, long generation) {
        return journal.records(persistenceId, generation);
    }

    @Override
    public boolean isWritten(String persistenceId) {
        return journal.isWritten(persistenceId);
    }

    @Override
    public List<String> storedIds(int group) {
        return journal.storedIds(new GroupId(group));
    }

    @Override
    public String journalPluginId() {
        return "craton.raft.journal";
    }

    @Override
    public String snapshotPluginId() {
        return "craton.raft.snapshot-store";
    }

    /** Translates group IDs to group numbers. */
    private record Numbered(Listener listener) implements LeadershipListener {
        @Override
        public void leaderReady(GroupId group, long term) {
            listener.leaderReady(group.index(), term);
        }

        @Override
        public void leadershipLost(GroupId group) {
            listener.leadershipLost(group.index());
        }

        @Override
        public void leaderChanged(GroupId group, Optional<String> leader) {
            // The actors look the leader up when they need it.
        }
    }
}
