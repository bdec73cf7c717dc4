package io.craton.hsm.actors.journal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.table.MemoryRecords;
import io.craton.hsm.core.table.RecordSnapshot;
import io.craton.hsm.core.table.RecordSource;
import io.craton.hsm.core.table.StaleRecordsException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.persistence.SnapshotMetadata;

/**
 * The journal that all nodes of a test share, fenced like the real one: a write must continue its id's history, and a
 * leader's state accepts writes only from the leader. Thread-safe.
 */
public final class MemoryLog {
    /** Only the leader may write ids with this prefix. */
    public static final String RESIDENT = "resident-";

    private record Entry(String writer, byte[] event) {}

    private final Map<String, List<Entry>> histories = new HashMap<>();
    private final Map<String, Saved> snapshots = new HashMap<>();
    private final Set<String> unconfirmed = new HashSet<>();
    private final Set<String> unconfirmedWrites = new HashSet<>();
    private final Map<String, Whole> wholeSnapshots = new HashMap<>();
    private final Set<String> waiting = new HashSet<>();
    private final Set<String> forgotten = new HashSet<>();
    private final Predicate<String> leads;
    private CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    private Optional<String> last = Optional.empty();
    private final Map<String, CompletableFuture<Void>> held = new HashMap<>();
    private final Map<String, CompletableFuture<Void>> snapshotAnswers = new HashMap<>();
    private final Map<String, Long> commits = new HashMap<>();
    private long refused;

    /** @param leads whether a node is really the leader, regardless of what it believes */
    public MemoryLog(Predicate<String> leads) {
        this.leads = leads;
    }

    /** Gives the actor systems of a node this history. */
    public static final class OnNode extends Setup {
        private final MemoryLog log;
        private final String node;

        public OnNode(MemoryLog log, String node) {
            this.log = log;
            this.node = node;
        }

        MemoryLog log() {
            return log;
        }

        String node() {
            return node;
        }
    }

    /** Writes wait from here on, as they do without a majority. */
    public synchronized void hold() {
        gate = new CompletableFuture<>();
    }

    /** Accepts the next write of {@code id} and holds all later writes. */
    public synchronized void holdAfterNextOf(String id) {
        last = Optional.of(id);
    }

    public void release() {
        CompletableFuture<Void> held;
        synchronized (this) {
            held = gate;
            gate = CompletableFuture.completedFuture(null);
        }
        held.complete(null);
    }

    /** Writes of one id wait from here on. */
    public synchronized void hold(String id) {
        held.put(id, new CompletableFuture<>());
    }

    /** Names the writes of {@code id} by one node, for {@link #hold(String)} and {@link #lose}. */
    public static String writesOf(String node, String id) {
        return node + " " + id;
    }

    /** Discards the held writes, as if their node had failed. */
    public void lose(String id) {
        CompletableFuture<Void> lost;
        synchronized (this) {
            lost = Objects.requireNonNull(held.remove(id));
        }
        lost.completeExceptionally(new IllegalStateException("the node has failed"));
    }

    /** Whether a write of this id has reached the journal, and has not been applied. */
    public synchronized boolean isWaiting(String id) {
        return waiting.contains(id);
    }

    synchronized CompletableFuture<Void> gate(String node, List<String> ids) {
        waiting.addAll(ids);
        return CompletableFuture.allOf(Stream.concat(
                        Stream.of(gate),
                        ids.stream()
                                .flatMap(id -> Stream.of(id, writesOf(node, id)))
                                .filter(held::containsKey)
                                .map(held::get))
                .toArray(CompletableFuture<?>[]::new));
    }

    synchronized void write(String node, String id, String writer, long from, List<byte[]> events) {
        waiting.remove(id);
        List<Entry> history = histories.computeIfAbsent(id, _ -> new ArrayList<>());
        boolean mayWrite = !id.startsWith(RESIDENT) || leads.test(node);
        if (!mayWrite || forgotten.contains(id) || from != history.size() + 1) {
            refused++;
            throw new IllegalStateException(
                    "the fence refuses " + node + " event " + from + " of " + id + ", which has " + history.size());
        }
        events.forEach(event -> history.add(new Entry(writer, event)));
        commits.merge(id, 1L, Long::sum);
        if (last.equals(Optional.of(id))) {
            last = Optional.empty();
            hold();
        }
        if (unconfirmedWrites.remove(id)) {
            throw new IllegalStateException("no answer for a write of " + id);
        }
    }

    /** The next write of this id takes effect, but its writer sees a failure. */
    public synchronized void loseAnswerToWrite(String id) {
        unconfirmedWrites.add(id);
    }

    /** The latest snapshot of an agreed state. */
    record Whole(SnapshotMetadata metadata, Octets serialized) {}

    synchronized void save(Whole snapshot) {
        wholeSnapshots.put(snapshot.metadata().persistenceId(), snapshot);
    }

    synchronized Optional<Whole> whole(String id) {
        return Optional.ofNullable(wholeSnapshots.get(id));
    }

    /** The latest snapshot of an id that has records. */
    public record Saved(SnapshotMetadata metadata, RecordSnapshot snapshot, MemoryRecords records) {}

    public synchronized Optional<Saved> saved(String id) {
        return Optional.ofNullable(snapshots.get(id));
    }

    /** The next snapshot of this id takes effect, but its writer sees a failure. */
    public synchronized void loseAnswerToSnapshot(String id) {
        unconfirmed.add(id);
    }

    /** The answers to the snapshots of this id wait until the result is completed. They take effect at once. */
    public synchronized CompletableFuture<Void> holdAnswersToSnapshots(String id) {
        return snapshotAnswers.computeIfAbsent(id, _ -> new CompletableFuture<>());
    }

    synchronized CompletableFuture<Void> answerToSnapshot(String id) {
        return snapshotAnswers.getOrDefault(id, CompletableFuture.completedFuture(null));
    }

    synchronized void save(String node, SnapshotMetadata metadata, RecordSnapshot next) {
        String id = metadata.persistenceId();
        if (!leads.test(node)) {
            refused++;
            throw new IllegalStateException("the fence refuses " + node + " a snapshot of " + id);
        }
        snapshots.put(
                id,
                new Saved(
                        metadata,
                        RecordSnapshot.loaded(next.generation(), next.head()),
                        latest(id, next.generation() - 1).with(next.changes())));
        if (unconfirmed.remove(id)) {
            throw new IllegalStateException("no answer for a snapshot of " + id);
        }
    }

    private synchronized MemoryRecords latest(String id, long generation) {
        if (saved(id).map(it -> it.snapshot().generation()).orElse(0L) != generation) {
            throw new StaleRecordsException(id);
        }
        return saved(id).map(Saved::records).orElse(MemoryRecords.EMPTY);
    }

    public RecordSource records(String id, long generation) {
        return new RecordSource() {
            private volatile Optional<MemoryRecords> held = Optional.empty();

            @Override
            public Optional<Octets> get(Octets key) {
                return held.orElseGet(() -> latest(id, generation)).get(key);
            }

            @Override
            public List<Map.Entry<Octets, Octets>> scan(Octets from, Octets to, int limit) {
                return held.orElseGet(() -> latest(id, generation)).scan(from, to, limit);
            }

            @Override
            public Runnable hold() {
                held = Optional.of(latest(id, generation));
                return () -> held = Optional.empty();
            }
        };
    }

    /** Deletes the history of an id and rejects further writes to it. */
    public synchronized void forget(String id) {
        forgotten.add(id);
        histories.remove(id);
    }

    public synchronized boolean hasForgotten(String id) {
        return forgotten.contains(id);
    }

    public synchronized List<String> ids() {
        return histories.keySet().stream().filter(id -> last(id) > 0).toList();
    }

    public synchronized long last(String id) {
        return histories.getOrDefault(id, List.of()).size();
    }

    synchronized byte[] event(String id, long sequence) {
        return histories.getOrDefault(id, List.of()).get((int) sequence - 1).event();
    }

    /** The events of every id, as they are now. */
    public synchronized Map<String, List<byte[]>> copy() {
        return histories.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        history -> history.getValue().stream().map(Entry::event).toList()));
    }

    /** How many writes the leader of this group has made, each with any number of events. */
    public synchronized long commits(int group) {
        return commits.entrySet().stream()
                .filter(it -> it.getKey().startsWith(RESIDENT + group + "-"))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** How often the fence refused. */
    public synchronized long refused() {
        return refused;
    }

    /** Every byte ever written. */
    public synchronized List<Octets> everything() {
        return histories.values().stream()
                .flatMap(List::stream)
                .map(entry -> Octets.copyOf(entry.event()))
                .toList();
    }
}
