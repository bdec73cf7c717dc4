package io.craton.hsm.raft.storage;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.storage.JournalOp.SnapshotChunk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counting the outdated records of a database. */
class OutdatedRecordCounterTest {
    private static final UUID WRITER = new UUID(1, 1);
    private static final String OUTDATED = "written before";

    @TempDir
    private Path directory;

    private final String id = PersistenceIds.roaming(G1, UUID.randomUUID().toString());
    private long index;

    private static boolean isOutdated(byte[] record) {
        return text(record).startsWith(OUTDATED);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private SnapshotChunk piece(UUID upload, long sequenceNr, int number, int of, String content) {
        return new SnapshotChunk(
                id, 0, upload, sequenceNr, sequenceNr, number, of, content.getBytes(StandardCharsets.ISO_8859_1));
    }

    private void apply(JournalStore store, JournalOp... ops) throws IOException {
        for (JournalOp op : ops) {
            index++;
            Mutations mutations = new Mutations(store);
            JournalMachine.apply(TermIndex.valueOf(1, index), op, mutations);
            store.write(mutations, store.applied().after(1, index, mutations));
        }
    }

    private void assertOutdated(JournalStore store, long count, long hiddenUpTo) {
        assertThat(store.outdated(OutdatedRecordCounterTest::isOutdated))
                .isEqualTo(Map.of(id, new OutdatedRecords(count, hiddenUpTo)));
    }

    @Test
    void reportsWhenASnapshotHidesWhatIsOutdated() throws IOException {
        try (JournalStore store = JournalStore.open(directory, AppliedPosition.owner("test", G1), Disk.REAL)) {
            apply(store, JournalMachineTest.write(id, WRITER, 1, OUTDATED, OUTDATED, "new"));
            assertOutdated(store, 2, 0);
            apply(store, piece(new UUID(0, 1), 2, 0, 2, OUTDATED), piece(new UUID(0, 1), 2, 1, 2, "its end"));
            assertOutdated(store, 3, 0);
            apply(store, piece(new UUID(0, 2), 3, 0, 2, "new"));
            assertOutdated(store, 3, 0);
            apply(store, piece(new UUID(0, 2), 3, 1, 2, "its end"));
            assertOutdated(store, 3, 3);
            apply(store, JournalMachineTest.write(id, WRITER, 4, OUTDATED));
            assertOutdated(store, 4, 0);
        }
    }

    @Test
    void countsWhatIsLeftOfASnapshotThatWasNeverWhole() throws IOException {
        try (JournalStore store = JournalStore.open(directory, AppliedPosition.owner("test", G1), Disk.REAL)) {
            apply(store, JournalMachineTest.write(id, WRITER, 1, "new"));
            apply(store, piece(new UUID(0, 1), 1, 0, 2, OUTDATED));
            assertOutdated(store, 1, 0);
            apply(store, piece(new UUID(0, 2), 1, 0, 1, "new"));
            assertThat(store.outdated(OutdatedRecordCounterTest::isOutdated)).isEmpty();
        }
    }
}
