package io.craton.hsm.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.table.RecordChanges;
import io.craton.hsm.core.table.RecordSource;
import io.craton.hsm.core.table.StaleRecordsException;
import io.craton.hsm.core.table.Table;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.PersistenceIds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredRecordsTest {
    private static final String ID = PersistenceIds.roaming(new GroupId(1), "diary");
    private static final Octets A = Octets.ofHex("0101");
    private static final Octets B = Octets.ofHex("01ff");
    private static final Octets OTHER_TABLE = Octets.ofHex("02");
    private static final Octets OLD = Octets.ofHex("00");
    private static final Octets NEW = Octets.ofHex("11");
    private static final Octets LARGE = Octets.wrap(new byte[RecordBatch.FULL_BYTES]);

    @TempDir
    private Path directory;

    private JournalStore store;
    private long index;

    @BeforeEach
    void open() throws IOException {
        store = JournalStore.open(directory.resolve("db"), AppliedPosition.owner("test", new GroupId(1)), Disk.REAL);
        apply(JournalMachineTest.write(ID, new UUID(1, 1), 1, "1", "2", "3"));
        snapshot(1, List.of(), Map.of(A, OLD, B, OLD, OTHER_TABLE, OLD)).forEach(this::apply);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void changesRecordsSnapshotAndEventsWithTheLastPiece() {
        List<JournalOp> pieces = snapshot(2, List.of(), Map.of(A, LARGE, B, Octets.EMPTY));
        apply(pieces.getFirst());
        assertThat(all(store.records(ID, 1))).containsExactly(OLD, OLD, OLD);

        apply(pieces.getLast());
        assertThat(all(store.records(ID, 2))).containsExactly(LARGE, OLD);
        assertThat(store.scan(Keys.snapshots(ID))).hasSize(1);
        assertThat(store.scan(Keys.events(ID))).hasSize(1);
        assertThat(store.get(Keys.pending(ID, 0))).isNull();
    }

    @Test
    void scansWithinAndAcrossTheFilteredPrefixesOfKeysInFilesAndInMemory() throws IOException {
        Random random = new Random(1);
        TreeMap<Octets, Octets> stored = new TreeMap<>(Map.of(A, OLD, B, OLD, OTHER_TABLE, OLD));
        for (int generation = 2; generation <= 4; generation++) {
            Map<Octets, Octets> changes = new TreeMap<>();
            for (int i = 0; i < 200; i++) {
                changes.put(similarKey(random), random.nextInt(4) == 0 ? Octets.EMPTY : NEW);
            }
            store.checkpoint(directory.resolve("flushed" + generation));
            snapshot(generation, List.of(), changes).forEach(this::apply);
            stored.putAll(changes);
        }
        stored.values().removeIf(Octets::isEmpty);

        for (int i = 0; i < 5_000; i++) {
            Octets from = similarKey(random);
            byte[] end = Arrays.copyOf(from.toByteArray(), 1 + random.nextInt(from.length()));
            end[end.length - 1] += 2;
            Octets to = Octets.wrap(end);
            assertThat(store.records(ID, 4).scan(from, to, 1_000))
                    .containsExactlyElementsOf(stored.subMap(from, to).entrySet());
        }
    }

    /** Often shares a long prefix with others. Some end before the filtered prefix does. */
    private static Octets similarKey(Random random) {
        byte[] key = new byte[9 + random.nextInt(10)];
        for (int i = 3; i < key.length; i++) {
            key[i] = (byte) random.nextInt(2);
        }
        return Octets.wrap(key);
    }

    @Test
    void discardsTheUnfinishedSnapshotOfAFormerWriterAndRefusesItsRest() {
        List<JournalOp> former = snapshot(2, List.of(), Map.of(A, LARGE, B, LARGE));
        apply(former.getFirst());
        snapshot(2, List.of(), Map.of(B, NEW)).forEach(this::apply);

        assertThat(former).extracting(this::apply).containsOnly(JournalResult.Verdict.STALE_SEQUENCE);
        assertThat(all(store.records(ID, 2))).containsExactly(OLD, NEW, OLD);
        assertThat(store.get(Keys.pending(ID, 0))).isNull();
    }

    @Test
    void refusesReadersOfAnEarlierGeneration() {
        RecordSource stale = store.records(ID, 1);
        snapshot(2, List.of(), Map.of(B, NEW)).forEach(this::apply);

        assertThatThrownBy(() -> stale.get(A)).isInstanceOf(StaleRecordsException.class);
        assertThatThrownBy(() -> all(stale)).isInstanceOf(StaleRecordsException.class);
        assertThatThrownBy(() -> store.events(ID, 2, 3, 9, (_, _) -> {})).isInstanceOf(StaleRecordsException.class);
    }

    @Test
    void keepsAHeldGenerationReadableUntilItIsReleased() {
        RecordSource held = store.records(ID, 1);
        Runnable release = held.hold();
        snapshot(2, List.of(), Map.of(B, NEW)).forEach(this::apply);

        assertThat(all(held)).containsExactly(OLD, OLD, OLD);
        assertThatThrownBy(store.records(ID, 1)::hold).isInstanceOf(StaleRecordsException.class);

        release.run();
        assertThatThrownBy(() -> held.get(A)).isInstanceOf(StaleRecordsException.class);
        assertThat(store.pins()).isEmpty();
    }

    @Test
    void keepsTheSnapshotOfRecordsThatPekkoTakesForFailed() {
        apply(JournalOp.DeleteSnapshots.all(ID));
        assertThat(store.history(ID, StoredSnapshot::sequenceNr).snapshot()).contains(1L);
    }

    @Test
    void clearsOneTableBeforeItsNewRecords() {
        snapshot(2, List.of(1), Map.of(A, NEW)).forEach(this::apply);
        assertThat(all(store.records(ID, 2))).containsExactly(NEW, OLD);
    }

    @Test
    void keepsAPinnedStateUntilTheDatabaseIsReplaced() throws IOException {
        try (StoredRecords.Pinned pinned = store.pin(ID)) {
            apply(new JournalOp.Forget(ID, 0));
            assertThat(store.scan(Keys.records(ID))).isEmpty();
            assertThat(all(pinned)).containsExactly(OLD, OLD, OLD);

            store.checkpoint(directory.resolve("copy"));
            store.replaceWith(directory.resolve("copy"));
            assertThatThrownBy(() -> pinned.get(A)).isInstanceOf(StaleRecordsException.class);
        }
    }

    @Test
    void endsACompactionThatClosingWaitsFor() throws InterruptedException {
        Thread closing = new Thread(store::close);

        var _ = store.read(_ -> {
            closing.start();
            await().until(() -> closing.getState() == Thread.State.WAITING);
            return assertThatThrownBy(store::compact).isExactlyInstanceOf(IOException.class);
        });
        closing.join();
    }

    @Test
    void countsOutdatedRecordsThatANewSnapshotHasLeft() {
        snapshot(2, List.of(), Map.of(A, NEW)).forEach(this::apply);
        assertThat(store.outdated(it -> Octets.wrap(it).equals(OLD))).containsEntry(ID, new OutdatedRecords(2, 0));
    }

    @Test
    void limitsTheBytesOfAScanAndOfAKey() {
        Octets longest = Octets.wrap(new byte[RecordBatch.MAX_KEY_BYTES]);
        snapshot(2, List.of(), Map.of(longest, LARGE, A, LARGE)).forEach(this::apply);
        assertThat(all(store.records(ID, 2))).as("three of four").containsExactly(LARGE, LARGE, OLD);
        assertThatThrownBy(() -> snapshot(3, List.of(), Map.of(Table.successor(longest), NEW)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void keepsMalformedRecordsOutOfTheLog() {
        JournalOp piece = new JournalOp.SnapshotChunk(ID, 0, new UUID(2, 2), 2, 0, 0, 1, new byte[1], 2, new byte[3]);
        assertThatThrownBy(() -> apply(piece)).hasCauseInstanceOf(JournalCodec.MalformedException.class);
    }

    private static List<Octets> all(RecordSource source) {
        return source.scan(Table.start(0), Table.start(3), 10).stream()
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The generation is also the sequence number. An empty value deletes. */
    private static List<JournalOp> snapshot(long generation, List<Integer> cleared, Map<Octets, Octets> records) {
        RecordChanges changes = new RecordChanges(cleared, new TreeMap<>());
        records.forEach((key, value) ->
                changes.records().put(key, Optional.of(value).filter(it -> !it.isEmpty())));
        List<byte[]> batches = RecordBatch.encode(changes);
        UUID upload = UUID.randomUUID();
        return IntStream.range(0, batches.size())
                .<JournalOp>mapToObj(i -> new JournalOp.SnapshotChunk(
                        ID, 0, upload, generation, 0, i, batches.size(), new byte[] {7}, generation, batches.get(i)))
                .toList();
    }

    private JournalResult.Verdict apply(JournalOp op) {
        try {
            Mutations mutations = new Mutations(store);
            JournalOp logged = JournalCodec.decodeOp(ByteBuffer.wrap(JournalCodec.encode(op)));
            JournalResult result = JournalMachine.apply(TermIndex.valueOf(1, ++index), logged, mutations);
            store.write(mutations, store.applied().after(1, index, mutations));
            return result.verdict();
        } catch (IOException | JournalCodec.MalformedException e) {
            throw new IllegalStateException(e);
        }
    }
}
