package io.craton.hsm.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseFilesTest {
    private static final byte[] OWNER = {1};
    private static final byte[] KEY = {'k'};

    @TempDir
    private Path directory;

    @Test
    void findsAFlippedBitInATableAndTheStoreReportsIt() throws IOException {
        Path database = directory.resolve("database");
        try (JournalStore store = JournalStore.open(database, OWNER, Disk.REAL)) {
            writeTable(store, 1);
        }
        DatabaseFiles.verify(database);
        Path table = file(database, ".sst");
        byte[] bytes = Files.readAllBytes(table);
        bytes[bytes.length / 2] ^= 1;
        Files.write(table, bytes);

        assertThatThrownBy(() -> DatabaseFiles.verify(database))
                .isInstanceOf(DamagedException.class)
                .hasMessageContaining(table.toString());
        try (JournalStore store = JournalStore.open(database, OWNER, Disk.REAL)) {
            List<String> reported = new ArrayList<>();
            store.onDamage(reported::add);
            assertThatThrownBy(() -> store.get(KEY)).isInstanceOf(IllegalStateException.class);
            assertThat(reported).singleElement().asString().contains("is damaged");
        }
    }

    @Test
    void noticesAManifestThatHasLostItsLastTable() throws IOException {
        Path database = directory.resolve("database");
        long length;
        try (JournalStore store = JournalStore.open(database, OWNER, Disk.REAL)) {
            writeTable(store, 1);
            length = Files.size(file(database, "MANIFEST"));
            writeTable(store, 2);
        }
        assertThat(DatabaseFiles.mayHaveGap(database)).isFalse();

        Path manifest = file(database, "MANIFEST");
        Files.write(manifest, Arrays.copyOf(Files.readAllBytes(manifest), (int) length));

        assertThat(DatabaseFiles.mayHaveGap(database)).isTrue();
    }

    private void writeTable(JournalStore store, long index) throws IOException {
        Mutations mutations = new Mutations(store);
        mutations.put(KEY, new byte[100_000]);
        store.write(mutations, AppliedPosition.NONE.at(1, index));
        store.checkpoint(directory.resolve("checkpoint" + index));
    }

    private static Path file(Path database, String part) throws IOException {
        return Disk.files(database).stream()
                .filter(file -> file.getFileName().toString().contains(part))
                .findFirst()
                .orElseThrow();
    }
}
