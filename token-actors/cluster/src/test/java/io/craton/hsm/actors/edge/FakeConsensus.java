package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.journal.MemoryLog;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.table.MemoryRecords;
import io.craton.hsm.core.table.PinnedHistory;
import io.craton.hsm.core.table.RecordSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;

/** The meta group and one token group, whose leader the test chooses. Thread-safe. */
public final class FakeConsensus {
    private static final List<Integer> GROUPS = List.of(0, 1);

    private final AtomicLong epoch = new AtomicLong();
    private final List<String> nodes;
    private final Map<String, View> views = new HashMap<>();
    private final MemoryLog log = new MemoryLog(this::leads);
    private final Set<String> cut = new HashSet<>();
    private final Set<String> withoutMajority = new HashSet<>();
    private final Set<String> lost = ConcurrentHashMap.newKeySet();

    /** The replicas of partitioned nodes at the time of the partition. */
    private final Map<String, Map<String, List<byte[]>>> replicas = new HashMap<>();

    private final Map<String, ActorSystem> systems = new HashMap<>();
    private CompletableFuture<Void> checks = CompletableFuture.completedFuture(null);
    private final Set<String> deluded = new HashSet<>();
    private volatile Optional<String> leader = Optional.empty();
    private long term;
    private int checksToFail;
    private final Map<Integer, Long> checksByGroup = new HashMap<>();
    private final Map<String, Integer> failedDeletions = new HashMap<>();

    FakeConsensus(List<String> nodes) {
        this.nodes = nodes;
    }

    /** The view of a single node that leads nothing. */
    public static Consensus idle() {
        return new FakeConsensus(List.of("n1")).viewOf("n1");
    }

    synchronized Consensus viewOf(String node) {
        return view(node);
    }

    private View view(String node) {
        return views.computeIfAbsent(node, View::new);
    }

    /** Takes no lock, because the log calls it under its own. */
    boolean leads(String node) {
        return leader.equals(Optional.of(node));
    }

    synchronized String leader() {
        return leader.orElseThrow();
    }

    /** Changes the leader and notifies every node, the old leader first. */
    public synchronized void lead(String node) {
        leader.ifPresent(this::tellLost);
        begin(node);
    }

    /** Changes the leader without telling the old one, as if it had been paused. */
    public synchronized void leadBehindTheBackOfTheOldOne(String node) {
        leader.ifPresent(deluded::add);
        begin(node);
    }

    private void begin(String node) {
        leader = Optional.of(node);
        term++;
        deluded.remove(node);
        view(node).listeners.forEach(listener -> GROUPS.forEach(group -> listener.leaderReady(group, term)));
    }

    public synchronized void wakeUp(String node) {
        if (deluded.remove(node)) {
            tellLost(node);
        }
    }

    private void tellLost(String node) {
        view(node).listeners.forEach(listener -> GROUPS.forEach(listener::leadershipLost));
    }

    synchronized long leadershipChecks(int group) {
        return checksByGroup.getOrDefault(group, 0L);
    }

    /** Makes the next leadership checks time out, although the leader stays. */
    synchronized void failChecks(int count) {
        checksToFail = count;
    }

    /** Successful leadership checks wait from here on, until the result is completed. */
    synchronized CompletableFuture<Void> holdChecks() {
        checks = new CompletableFuture<>();
        return checks;
    }

    /** The nodes whose links the others believe to be broken. Changing the set drops no message. */
    Set<String> lost() {
        return lost;
    }

    /** The node hears of no leader any more. */
    public synchronized void cut(String node) {
        cut.add(node);
        replicas.put(node, log.copy());
    }

    /** Makes a partitioned node conclude that it has no majority. */
    synchronized void giveUpMajority(String node) {
        withoutMajority.add(node);
    }

    public synchronized void heal(String node) {
        cut.remove(node);
        withoutMajority.remove(node);
        replicas.remove(node);
    }

    /** Registers the actor system that reads the node's replica. */
    synchronized void started(String node, ActorSystem system) {
        systems.put(node, system);
    }

    private synchronized List<byte[]> replicaOf(String node, String id) {
        return replicas.getOrDefault(node, log.copy()).getOrDefault(id, List.of());
    }

    private synchronized boolean isWrittenOn(String node, String id) {
        return replicas.containsKey(node) ? !replicaOf(node, id).isEmpty() : log.last(id) > 0;
    }

    private synchronized long changesOn(String node, String id) {
        return replicas.containsKey(node) ? replicaOf(node, id).size() : log.last(id);
    }

    private synchronized Serialization serializationOf(String node) {
        return SerializationExtension.get(Objects.requireNonNull(systems.get(node)));
    }

    /** The journal that receives deletions. */
    public MemoryLog log() {
        return log;
    }

    /** Makes deletions of this id fail from now on, as if there were no leader. */
    synchronized void failToForget(String id) {
        failedDeletions.put(id, 0);
    }

    /** How many deletions of this id have failed. */
    synchronized int failedDeletions(String id) {
        return Objects.requireNonNull(failedDeletions.get(id));
    }

    synchronized void forgetAgain(String id) {
        failedDeletions.remove(id);
    }

    private synchronized boolean failsToForget(String id) {
        return failedDeletions.computeIfPresent(id, (_, times) -> times + 1) != null;
    }

    /** As after a restore. Token actors notice it when they start. */
    void beginEpoch() {
        epoch.incrementAndGet();
    }

    private final class View implements Consensus {
        private final String node;
        private final List<Listener> listeners = new ArrayList<>();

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
            synchronized (FakeConsensus.this) {
                if (deluded.contains(node)) {
                    return Optional.of(node);
                }
                return cut.contains(node) ? Optional.empty() : leader;
            }
        }

        @Override
        public boolean isWithoutMajority(int group) {
            synchronized (FakeConsensus.this) {
                return withoutMajority.contains(node);
            }
        }

        @Override
        public CompletionStage<Void> confirmLeadership(int group, long asked) {
            synchronized (FakeConsensus.this) {
                checksByGroup.merge(group, 1L, Long::sum);
                if (checksToFail > 0) {
                    checksToFail--;
                    return CompletableFuture.failedStage(new TimeoutException());
                }
                return leads(node) && asked == term
                        ? checks.minimalCompletionStage()
                        : CompletableFuture.failedStage(new IllegalStateException("deposed"));
            }
        }

        @Override
        public boolean isVoter(int group, String node) {
            return true;
        }

        @Override
        public boolean hasLost(String node) {
            return lost.contains(node);
        }

        @Override
        public boolean coversEarlierHolders(int group, Set<String> nodes) {
            return nodes.containsAll(FakeConsensus.this.nodes);
        }

        @Override
        public long epoch(int group) {
            return epoch.get();
        }

        @Override
        public long lastChange(int group, String residentId) {
            return changesOn(node, residentId);
        }

        @Override
        public void addListener(Listener listener) {
            synchronized (FakeConsensus.this) {
                listeners.add(listener);
                if (leads(node)) {
                    GROUPS.forEach(group -> listener.leaderReady(group, term));
                }
            }
        }

        @Override
        public String residentId(int group, String name) {
            return MemoryLog.RESIDENT + group + "-" + name;
        }

        @Override
        public String roamingId(int group, String name) {
            return "roaming-" + group + "-" + name;
        }

        @Override
        public void compactLater(String persistenceId, long snapshotSequenceNr) {}

        @Override
        public void beginsUnwritten(String persistenceId) {}

        @Override
        public CompletionStage<Void> forget(String persistenceId) {
            if (failsToForget(persistenceId)) {
                return CompletableFuture.failedStage(new IllegalStateException("no leader"));
            }
            log.forget(persistenceId);
            return CompletableFuture.completedStage(null);
        }

        @Override
        public boolean isWritten(String persistenceId) {
            return isWrittenOn(node, persistenceId);
        }

        @Override
        public List<String> storedIds(int group) {
            return log.ids();
        }

        @Override
        public PinnedHistory pin(String persistenceId) {
            Serialization serialization = serializationOf(node);
            Optional<MemoryLog.Saved> saved = log.saved(persistenceId);
            List<byte[]> events = replicaOf(node, persistenceId);
            // A partitioned node lacks later snapshots. The log keeps all events.
            saved = saved.filter(it -> it.metadata().sequenceNr() <= events.size());
            List<Object> history = new ArrayList<>();
            saved.ifPresent(it -> history.add(it.snapshot()));
            events.stream()
                    .skip(saved.map(it -> it.metadata().sequenceNr()).orElse(0L))
                    .forEach(event -> history.add(serialization
                            .deserialize(event, PersistentRepr.class)
                            .get()
                            .payload()));
            return new PinnedHistory(
                    history, saved.map(MemoryLog.Saved::records).orElse(MemoryRecords.EMPTY), () -> {});
        }

        @Override
        public RecordSource records(String persistenceId, long generation) {
            return log.records(persistenceId, generation);
        }

        @Override
        public String journalPluginId() {
            return "craton.test.journal";
        }

        @Override
        public String snapshotPluginId() {
            return "craton.test.snapshot-store";
        }
    }
}
