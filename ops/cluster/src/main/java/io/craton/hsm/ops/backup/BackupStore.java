package io.craton.hsm.ops.backup;

import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** Where cluster backups are kept. It is not trusted with their secrecy or integrity. Thread-safe; methods block. */
public sealed interface BackupStore permits DirectoryStore, S3Store {
    /** The most bytes that {@link #read} returns. */
    int MAX_READ_BYTES = 4 << 20;

    /** The most files of one cluster that a store lists. */
    int MAX_LISTED = 50_000;

    record Entry(BackupName name, long bytes) {}

    static BackupStore of(BackupSettings settings) {
        return settings.s3().<BackupStore>map(S3Store::new).orElseGet(() -> new DirectoryStore(settings.directory()));
    }

    /** The path or address of a file, for operators; of the store itself if {@code name} is empty. */
    String locate(String name);

    /** Stores a copy of the file. It appears completely or not at all. */
    void put(BackupName name, Path file) throws IOException;

    /** The backups of one cluster, in any order. */
    List<Entry> list(String cluster) throws IOException;

    /**
     * Reads {@link #MAX_READ_BYTES}, or fewer at the end of the file.
     *
     * @throws NoSuchFileException if the store has no such backup
     */
    byte[] read(BackupName name, long offset) throws IOException;

    /** Does nothing if the store has no such backup. */
    void delete(BackupName name) throws IOException;

    default List<Entry> newestFirst(String cluster) throws IOException {
        return list(cluster).stream()
                .sorted(Comparator.comparing((Entry it) -> it.name().created()).reversed())
                .toList();
    }

    /** Copies a backup to a local file. Stops when half of the free space is used, because the size is not trusted. */
    default void copy(BackupName name, Path target) throws IOException {
        long room = target.toAbsolutePath().resolveSibling(".").toFile().getUsableSpace() / 2;
        PrivateFile.replace(target, out -> {
            int read = MAX_READ_BYTES;
            for (long offset = 0; read == MAX_READ_BYTES; offset += read) {
                if (offset > room) {
                    throw new IOException("not enough free space for a copy of " + name);
                }
                byte[] part = read(name, offset);
                out.write(part);
                read = part.length;
            }
        });
    }
}
