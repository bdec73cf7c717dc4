package io.craton.hsm.ops.backup;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.formats.file.FileDigest;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.raft.storage.DamagedException;
import io.craton.hsm.raft.storage.SnapshotCheck;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The backup format: a ZIP archive with unmodified snapshot files (their contents are sealed with the cluster key), a
 * {@link Manifest} and the manifest's MAC. The archive is {@linkplain BackupEncryption encrypted} as a whole.
 */
public final class BackupFile {
    private static final String MANIFEST = "manifest.json";
    private static final String CODE = "manifest.hmac-sha256";
    private static final int MAX_MANIFEST_BYTES = 16 << 20;
    private static final int CODE_BYTES = 32;
    private static final int BUFFER_BYTES = 64 * 1024;

    private BackupFile() {}

    /** Returns the digests of all files under {@code directory}, by relative path. */
    public static Map<String, String> digests(Path directory) throws IOException {
        Map<String, String> digests = new TreeMap<>();
        for (Path file : files(directory)) {
            digests.put(directory.relativize(file).toString(), FileDigest.sha256(file));
        }
        return digests;
    }

    /** Writes the backup atomically and durably, with mode 0600. */
    static void write(Path target, Manifest manifest, Path directory, ClusterKey key, BackupProgress progress)
            throws IOException {
        write(BackupEnvelope.VERSION, target, manifest, directory, key, progress);
    }

    /**
     * The same for data that a build with another format has stored.
     *
     * @throws IOException also if the disk would have too little space left for the node
     */
    public static void write(
            int format, Path target, Manifest manifest, Path directory, ClusterKey key, BackupProgress progress)
            throws IOException {
        byte[] contents = manifest.encode();
        long bytes = bytes(directory);
        DataDiskReserve.requireRoomToWork(directory, bytes);
        progress.begin("Writing", bytes);
        PrivateFile.Content archive = out -> {
            ZipOutputStream zip = new ZipOutputStream(out);
            // Encrypted data does not compress.
            zip.setLevel(0);
            put(zip, MANIFEST, contents);
            put(zip, CODE, key.authenticate(Purpose.BACKUP, contents));
            for (String name : manifest.files().keySet()) {
                zip.putNextEntry(new ZipEntry(name));
                progress.add(Files.copy(directory.resolve(name), zip));
                zip.closeEntry();
            }
            zip.finish();
        };
        PrivateFile.replace(target, out -> BackupEncryption.encrypt(format, archive, key, out));
    }

    /**
     * Authenticates a backup, extracts its snapshots into a new directory, and reads all their records.
     * If the file still has the name of a backup, it must be that backup.
     *
     * @throws BackupException if it was created with a different cluster key, or is damaged, truncated or replaced
     */
    public static Manifest unpack(Path backup, ClusterKey key, Path directory, BackupProgress progress)
            throws BackupException {
        try {
            DirectoryStore.createPrivate(directory);
            Path decrypted = directory.resolve("archive.zip");
            try {
                progress.begin("Decrypting", Files.size(backup));
                decrypt(backup, key, decrypted);
                // As a stream, because ZipFile would first load a directory of any size that the file declares.
                try (ZipInputStream zip =
                        new ZipInputStream(new BufferedInputStream(Files.newInputStream(decrypted)))) {
                    Manifest manifest = manifest(zip, backup, key);
                    Optional<BackupName> name = BackupName.parse(String.valueOf(backup.getFileName()));
                    if (name.isPresent()) {
                        name.get().require(manifest);
                    }
                    extract(zip, backup, manifest, directory, progress);
                    progress.begin("Checking", Files.size(backup));
                    SnapshotCheck.checkAll(directory, manifest.tokenGroups());
                    return manifest;
                }
            } finally {
                Files.deleteIfExists(decrypted);
            }
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw new BackupException(backup + " is damaged or is not a backup: " + e.getMessage());
        } catch (DamagedException e) {
            throw new BackupException(backup + " cannot be restored; use an older backup: " + e.getMessage());
        } catch (IOException e) {
            throw new BackupException("cannot read or unpack " + backup + ": " + e, e);
        }
    }

    private static void decrypt(Path backup, ClusterKey key, Path archive) throws IOException, BackupException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(backup));
                OutputStream out = Files.newOutputStream(archive)) {
            BackupEncryption.decrypt(in, key, out);
        }
    }

    private static void put(ZipOutputStream zip, String name, byte[] content) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(content);
        zip.closeEntry();
    }

    /**
     * Reads and authenticates the manifest.
     *
     * @throws BackupException if the backup was created with a different cluster key or was modified
     */
    private static Manifest manifest(ZipInputStream zip, Path backup, ClusterKey key)
            throws IOException, BackupException {
        byte[] contents = content(zip, MANIFEST, MAX_MANIFEST_BYTES);
        if (!key.verify(Purpose.BACKUP, contents, content(zip, CODE, CODE_BYTES))) {
            throw new BackupException(
                    backup + " was created with a different cluster key, or its manifest was modified");
        }
        return Manifest.decode(contents);
    }

    private static byte[] content(ZipInputStream zip, String name, int max) throws IOException {
        ZipEntry entry = zip.getNextEntry();
        if (entry == null || !entry.getName().equals(name)) {
            throw new ZipException(name + " is missing");
        }
        byte[] content = zip.readNBytes(max + 1);
        if (content.length > max) {
            throw new ZipException(name + " exceeds the size limit");
        }
        return content;
    }

    /**
     * Extracts exactly the files listed in the manifest into {@code directory}. Backups are not compressed, so the
     * files together are smaller than the backup.
     *
     * @throws BackupException if a file is missing, is not listed or does not match its digest
     */
    private static void extract(
            ZipInputStream zip, Path backup, Manifest manifest, Path directory, BackupProgress progress)
            throws IOException, BackupException {
        TreeMap<String, String> missing = new TreeMap<>(manifest.files());
        long room = Files.size(backup);
        progress.begin("Unpacking", room);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            String expected = missing.remove(entry.getName());
            if (expected == null) {
                throw new BackupException(backup + " has a file that its manifest does not list");
            }
            Path target = directory.resolve(entry.getName());
            Files.createDirectories(target.resolveSibling(".").normalize());
            MessageDigest digest = Sha256.newDigest();
            try (OutputStream out = new DigestOutputStream(Files.newOutputStream(target), digest)) {
                room -= copy(zip, out, room);
            }
            progress.add(Files.size(target));
            if (room == 0 || !HexFormat.of().formatHex(digest.digest()).equals(expected)) {
                throw new BackupException("the file " + entry.getName() + " in " + backup + " is damaged");
            }
        }
        if (!missing.isEmpty()) {
            throw new BackupException(backup + " has no file " + missing.firstKey());
        }
    }

    /** Copies at most {@code max} bytes, and returns their number. */
    private static long copy(InputStream in, OutputStream out, long max) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long copied = 0;
        int read;
        while ((read = in.readNBytes(buffer, 0, (int) Math.min(buffer.length, max - copied))) > 0) {
            out.write(buffer, 0, read);
            copied += read;
        }
        return copied;
    }

    /** The size of all files under {@code directory}. */
    static long bytes(Path directory) throws IOException {
        return files(directory).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
