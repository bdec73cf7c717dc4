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

    /** The most backups of one cluster that a store can list. They take about 40 MB of the heap. */
    int MAX_LISTED = 250_000;

    record Entry(BackupName name, long bytes) {}

    static BackupStore of(BackupSettings settings) {
        return settings.s3()
                .<BackupStore>map(s3 -> new S3Store(s3, System.getenv()))
                .orElseGet(() -> new DirectoryStore(settings.directory()));
    }

    /** A listing that lacked some backups would present an old one as the newest. */
    static void requireListable(int backups) throws IOException {
        if (backups > MAX_LISTED) {
            throw new IOException("it has more than " + MAX_LISTED + " backups of this cluster; move old ones away");
        }
    }

    /** The path or address of a file, for operators; of the store itself if {@code name} is empty. */
    String locate(String name);

    /** Stores a copy of the file. It appears completely or not at all. */
    void put(BackupName name, Path file) throws IOException;

    /** All backups of one cluster, in any order. Fails if it cannot list all. */
    List<Entry> list(String cluster) throws IOException;

    /** @throws NoSuchFileException if the store has no such backup */
    long bytes(BackupName name) throws IOException;

    /**
     * Reads {@code length} bytes, or fewer at the end of the file.
     *
     * @param length 1 to {@link #MAX_READ_BYTES}
     * @throws NoSuchFileException if the store has no such backup
     */
    byte[] read(BackupName name, long offset, int length) throws IOException;

    /** Reads {@link #MAX_READ_BYTES}, or fewer at the end of the file. */
    default byte[] read(BackupName name, long offset) throws IOException {
        return read(name, offset, MAX_READ_BYTES);
    }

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
