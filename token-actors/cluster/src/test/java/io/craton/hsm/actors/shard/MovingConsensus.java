package io.craton.hsm.actors.shard;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.table.MemoryRecords;
import io.craton.hsm.core.table.PinnedHistory;
import io.craton.hsm.core.table.RecordSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A consensus for the nodes of one process, controlled by the test. Thread-safe. */
final class MovingConsensus {
    private final Map<String, View> views = new HashMap<>();
    private Optional<String> leader = Optional.empty();
    private long term;
    private boolean withoutMajority;

    synchronized Consensus viewOf(String node) {
        return view(node);
    }

    private View view(String node) {
        return views.computeIfAbsent(node, View::new);
    }

    /** Notifies every node, the old leader first. */
    synchronized void lead(String node) {
        loseLeader();
        leader = Optional.of(node);
        withoutMajority = false;
        term++;
        view(node).listeners.forEach(listener -> listener.leaderReady(1, term));
    }

    /** Makes {@code node} a leader that is not ready yet. */
    synchronized void elect(String node) {
        loseLeader();
        leader = Optional.of(node);
        withoutMajority = false;
    }

    synchronized void loseLeader() {
        leader.ifPresent(old -> view(old).listeners.forEach(listener -> listener.leadershipLost(1)));
        leader = Optional.empty();
    }

    /** There is no leader, and every node has concluded that it has no majority. */
    synchronized void loseMajority() {
        loseLeader();
        withoutMajority = true;
    }

    /** Makes {@code node} the leader without telling its peers. */
    synchronized void leadUnknownToOthers(String node, String believed) {
        lead(node);
        views.values().stream()
                .filter(view -> !view.node.equals(node))
                .forEach(view -> view.belief = Optional.of(believed));
    }

    synchronized void believeTheTruth(String node) {
        view(node).belief = Optional.empty();
    }

    private final class View implements Consensus {
        private final String node;
        private final List<Listener> listeners = new ArrayList<>();
        private Optional<String> belief = Optional.empty();

        View(String node) {
            this.node = node;
        }

        @Override
        public int tokenGroups() {
            return 1;
        }

        @Override
        public String self() {
            return node;
        }

        @Override
        public Optional<String> leader(int group) {
            synchronized (MovingConsensus.this) {
                return belief.or(() -> leader);
            }
        }

        @Override
        public boolean isWithoutMajority(int group) {
            synchronized (MovingConsensus.this) {
                return withoutMajority;
            }
        }

        @Override
        public CompletionStage<Void> confirmLeadership(int group, long asked) {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public boolean isVoter(int group, String node) {
            return true;
        }

        @Override
        public boolean coversEarlierHolders(int group, Set<String> nodes) {
            return false;
        }

        @Override
        public long epoch(int group) {
            return 0;
        }

        @Override
        public long lastChange(int group, String residentId) {
            return 0;
        }

        @Override
        public void addListener(Listener listener) {
            synchronized (MovingConsensus.this) {
                listeners.add(listener);
            }
        }

        @Override
        public String residentId(int group, String name) {
            return name;
        }

        @Override
        public List<String> storedIds(int group) {
            return List.of();
        }

        @Override
        public String roamingId(int group, String name) {
            return name;
        }

        @Override
        public void compactLater(String persistenceId, long snapshotSequenceNr) {}

        @Override
        public void beginsUnwritten(String persistenceId) {}

        @Override
        public CompletionStage<Void> forget(String persistenceId) {
            return CompletableFuture.failedFuture(new IllegalStateException("nothing is persisted here"));
        }

        @Override
        public PinnedHistory pin(String persistenceId) {
            return new PinnedHistory(List.of(), MemoryRecords.EMPTY, () -> {});
        }

        @Override
        public RecordSource records(String persistenceId, long generation) {
            return MemoryRecords.EMPTY;
        }

        @Override
        public String journalPluginId() {
            return "";
        }

        @Override
        public String snapshotPluginId() {
            return "";
        }
    }
}
