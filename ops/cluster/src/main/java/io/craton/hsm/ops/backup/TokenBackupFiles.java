package io.craton.hsm.ops.backup;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.file.AtomicFiles;
import io.craton.hsm.formats.file.FileDigest;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Token backups on their way between this node and an operator. A file is named by its SHA-256 digest, so an approval
 * covers exactly one content, and only the operator who created or uploaded it can use it. Thread-safe.
 */
public final class TokenBackupFiles {
    /** Files are deleted after this time, when the directory is next written to. */
    static final Duration LIFETIME = Duration.ofHours(1);

    /** A new file displaces the oldest one. */
    static final int MAX_FILES = 8;

    /** Backups and restores at the same time. Each needs a thread, and some memory for every object. */
    static final int MAX_IN_USE = 4;

    /** Room for a million RSA key pairs. */
    static final long MAX_BYTES = 8L << 30;

    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");

    private final Path directory;
    private final RunningBackups running = new RunningBackups();

    /** How the names of the files begin that must not be displaced. */
    private final Set<String> inUse = ConcurrentHashMap.newKeySet();

    public TokenBackupFiles(Path dataDirectory) {
        this.directory = BackupSettings.localDirectory(dataDirectory).resolve("tokens");
    }

    public RunningBackups running() {
        return running;
    }

    /** Reads a new backup as a restore would. */
    public interface Check {
        void read(Path backup) throws BackupException;
    }

    /** Saves a new backup, and returns its digest. Only a backup that passes the check can be downloaded. */
    public String create(String operator, PrivateFile.Content content, Check check) throws BackupException {
        try (Taken taken = reserve()) {
            makeRoom();
            Path draft = taken.path();
            PrivateFile.replace(draft, out -> content.writeTo(withinReserve(out)));
            if (Files.size(draft) > MAX_BYTES) {

                throw tooLarge();
            }
            String digest = FileDigest.sha256(draft);
            check.read(draft);
            // The check may have taken longer than the lifetime of a file.
            Files.setLastModifiedTime(draft, FileTime.from(Instant.now()));
            AtomicFiles.move(draft, file(operator, digest));
            return digest;
        } catch (IOException e) {
            throw BackupException.of("cannot write the backup", e);
        }
    }

    private OutputStream withinReserve(OutputStream file) {
        return new FilterOutputStream(file) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                DataDiskReserve.requireRoom(directory, length);
                file.write(bytes, offset, length);
            }
        };
    }

    /** Reads like {@link BackupStore#read}. */
    public byte[] read(String operator, String digest, long offset) throws BackupException {
        try {
            return DirectoryStore.read(file(operator, digest), offset);
        } catch (IOException e) {
            throw BackupException.of("cannot read the backup", e);
        }
    }

    /** Writes a part of an upload. Offset 0 starts the file again, and a part may be repeated. */
    public synchronized void write(String operator, String digest, long offset, byte[] bytes) throws BackupException {
        Path file = file(operator, digest);
        if (offset + bytes.length > MAX_BYTES) {
            throw tooLarge();
        }
        try {
            if (offset == 0) {
                Files.deleteIfExists(file);
                makeRoom();
                PrivateFile.replace(file, new byte[0]);
            }
            if (offset > Files.size(file)) {
                throw new BackupException("the parts of a backup must be sent in order");
            }
            DataDiskReserve.requireRoom(directory, bytes.length);
            try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
                out.seek(offset);
                out.write(bytes);
            }
        } catch (IOException e) {
            throw BackupException.of("cannot store the backup", e);
        }
    }

    /** A file that is deleted when it is closed. */
    public record Taken(Path path, Runnable release) implements AutoCloseable {
        @Override
        public void close() {
            // If this fails, the file expires like the others.
            var _ = path.toFile().delete();
            release.run();
        }
    }

    /** Takes a complete upload out of the operator's reach, so that it cannot change after its digest was checked. */
    public Taken take(String operator, String digest) throws BackupException {
        Path file = file(operator, digest);
        Taken taken = reserve();
        try {
            synchronized (this) {
                Files.move(file, taken.path());
            }
            if (FileDigest.sha256(taken.path()).equals(digest)) {
                return taken;
            }
        } catch (IOException e) {
            taken.close();
            throw BackupException.of("cannot read the uploaded backup", e);
        }
        taken.close();
        throw new BackupException("the upload is incomplete, or does not have this digest; send it again");
    }

    private synchronized Taken reserve() throws BackupException {
        if (inUse.size() >= MAX_IN_USE) {
            throw new BackupException(
                    "this node is already working on " + MAX_IN_USE + " token backups; wait, or use another node");
        }
        String name = "in-use-" + System.nanoTime();
        inUse.add(name);
        return new Taken(directory.resolve(name), () -> inUse.remove(name));
    }

    private Path file(String operator, String digest) throws BackupException {
        if (!DIGEST.matcher(digest).matches()) {
            throw new BackupException("a token backup is named by its SHA-256 digest, in lower-case hexadecimal");
        }
        byte[] name = Sha256.newDigest().digest((digest + operator).getBytes(StandardCharsets.UTF_8));
        return directory.resolve(HexFormat.of().formatHex(name));
    }

    private synchronized void makeRoom() throws IOException {
        DirectoryStore.createPrivate(directory);
        List<Path> newestFirst;
        try (Stream<Path> files = Files.list(directory)) {
            newestFirst = files.filter(
                            file -> inUse.stream().noneMatch(file.toFile().getName()::startsWith))
                    .sorted(Comparator.comparingLong(file -> -file.toFile().lastModified()))
                    .toList();
        }
        long limit = Instant.now().minus(LIFETIME).toEpochMilli();
        for (int i = 0; i < newestFirst.size(); i++) {
            if (i >= MAX_FILES - 1 || newestFirst.get(i).toFile().lastModified() < limit) {
                Files.deleteIfExists(newestFirst.get(i));
            }
        }
    }

    private static BackupException tooLarge() {
        return new BackupException("a token backup must not exceed " + (MAX_BYTES >> 20) + " MiB");
    }
}
