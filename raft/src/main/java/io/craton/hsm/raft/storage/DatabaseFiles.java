package io.craton.hsm.raft.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/** Checks the files of a RocksDB database without changing them. Thread-safe. */
public final class DatabaseFiles {
    static final String TABLE_SUFFIX = ".sst";
    static final String READ = "read";

    static {
        RocksDB.loadLibrary();
    }

    /** What the manifest and the write-ahead log of a database describe. */
    record Contents(List<Path> tables, AppliedPosition applied) {}

    private DatabaseFiles() {}

    /**
     * Reads the manifest and every block of every table.
     *
     * @throws DamagedException names the damaged file
     */
    public static void verify(Path directory) throws IOException {
        verify(directory, _ -> {});
    }

    /**
     * The database may be in use. Tables that it deletes meanwhile are skipped.
     *
     * @param pace is told the size of each table that was read, and may block
     */
    static void verify(Path directory, LongConsumer pace) throws IOException {
        for (Path table : contents(directory).tables()) {
            try {
                verifyTable(table);
            } catch (IOException e) {
                if (Files.exists(table)) {
                    throw e;
                }
            }
            pace.accept(table.toFile().length());
        }
    }

    /** @throws DamagedException if a block does not match its checksum */
    public static void verifyTable(Path table) throws IOException {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(table.toString());
            reader.verifyChecksum();
        } catch (RocksDBException e) {
            throw failure(READ, table, e);
        }
    }

    static Contents contents(Path directory) throws IOException {
        try (Options options = new Options().setMaxFileOpeningThreads(1);
                RocksDB database = RocksDB.openReadOnly(options, directory.toString())) {
            byte[] applied = database.get(Keys.APPLIED);
            return new Contents(
                    database.getLiveFilesMetaData().stream()
                            .map(LiveFileMetaData::fileName)
                            .map(name -> directory.resolve(Path.of(name).getFileName()))
                            .toList(),
                    applied == null ? AppliedPosition.NONE : AppliedPosition.decode(applied));
        } catch (RocksDBException e) {
            throw failure(READ, directory, e);
        }
    }

    /**
     * Whether a closed database has a table that is newer than all in its manifest. A crash can leave such a table, but
     * so can a manifest that has lost its end. RocksDB would then delete the table and apply the later write-ahead log:
     * the database would look up to date, and lack the records of that table.
     */
    static boolean mayHaveGap(Path directory) throws IOException {
        List<Path> known =
                Files.exists(directory.resolve("CURRENT")) ? contents(directory).tables() : List.of();
        return newest(Disk.entries(directory)) > newest(known);
    }

    private static long newest(List<Path> files) {
        return files.stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches("\\d{1,18}\\.sst"))
                .mapToLong(name -> Long.parseLong(name.substring(0, name.indexOf('.'))))
                .max()
                .orElse(-1);
    }

    /**
     * A {@link DamagedException} only if the files are at fault. A failed write, for example on a full disk, says nothing
     * about them.
     */
    static IOException failure(String action, Path path, RocksDBException cause) {
        String reason = String.valueOf(cause.getMessage()).strip().replaceAll("\\s+", " ");
        boolean isUnreadable = reason.contains("No such file or directory") || reason.contains(Disk.MEDIUM_ERROR);
        boolean isDamage = (cause.getStatus() != null && cause.getStatus().getCode() == Status.Code.Corruption)
                || (isUnreadable && action.equals(READ));
        return isDamage
                ? new DamagedException("the database " + path + " is damaged: " + reason, cause)
                : new IOException("cannot " + action + " " + path + ": " + reason, cause);
    }
}
